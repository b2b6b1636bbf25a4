import type { Millis } from "../../src/raft/index.ts";
import { allLines, findMeasuredLine, publishedMillis, type Figure16 } from "./figure-16.ts";
import type { ClaimVerdict } from "./check-claims.ts";
import { fractionOver, longest, median, type TrialOptions, type TrialResults } from "./measure.ts";
import { percentText, thousands, timeText } from "./text.ts";
import { maxTrialMillis } from "./trial.ts";
import type { Variation } from "./variations.ts";

/** Everything that one run of the command has measured. */
export interface Report {
  readonly series: TrialOptions;
  readonly figure: Figure16;
  readonly verdicts: readonly ClaimVerdict[];
  readonly variations: readonly Variation[];
  readonly jitter: TrialResults;
  readonly longestOf200: readonly Millis[];
}

/**
 * The text of the page beside the picture. Its figures come from the report, so they are never out
 * of date.
 */
export function renderPage(report: Report, picture: string): string {
  const { series, figure, verdicts, variations } = report;
  const { trials: fewer } = findMeasuredLine(figure, 150, 150);
  return `# Figure 16, measured again

How long is a cluster without a leader after its leader crashes? Figure 16 of the Raft paper (§9.3) shows this for ten election timeouts. \`npm run trial -- paper\` measures it with our Raft implementation in the simulator, and writes this page.

![Two plots of the time without leader, one line for each election timeout](${picture})

${lineTable(figure)}

Each row is based on ${thousands(series.trials)} trials, except the first, which uses ${fewer}, as in the paper. The seed is ${series.seed}; \`--seed ${series.seed + 1} --out FOLDER\` repeats the experiment with another seed. The paper's text gives one median; we read the others off the dissertation's figure.

## Claims in the paper's text

${verdictTable(verdicts)}

The command fails if a result is outside these limits. The limits tolerate random variation, but catch bugs such as fixed timeouts, too large a quorum, votes for outdated logs, or votes that do not restart the timer.

## The setup

As in the paper, there are five servers, and the heartbeat interval is half the shortest timeout. The leader sends its last heartbeats together, and crashes within the next interval. All logs differ in length, so two of the four survivors cannot become leader.

The paper does not specify two details:

- **How the broadcast time of about 15 ms divides between network and disk.** Here a message takes 0.1 to 0.5 ms, and a write 0 to 7 ms. A candidate saves its vote before requesting votes, and a voter saves before replying. The round trip takes at most 15 ms, and half that on average.
- **When the outage ends.** Here it ends once all survivors have heard from the new leader, as in the dissertation (§9.4).

## Where it differs, and why

**Disk write latency matters most**, and the paper does not give it. We chose 0 to 7 ms because it fits the paper's curves best; its disks may have differed. With slower writes, more servers become candidates before they hear from another candidate. Variation in write latency breaks ties in the same way as random timeouts:

${variationTable(variations)}

${aboutJitter(report)}

${aboutLongest(report)}
`;
}

function aboutJitter({ figure, jitter }: Report): string {
  const without = findMeasuredLine(figure, 150, 150);
  const never = 1 - without.times.length / without.trials;
  return `**Without randomness, the paper's servers always found a leader in the end.** Here ${percentText(never)} of the trials have no leader after ${maxTrialMillis / 1000} s, and ${percentText(1 - fractionOver(without, 10_000))} take less than 10 s. Simulated clocks are exact, unlike real ones, so the servers time out with the same gaps in every election. With timeouts of 150 to 150.02 ms the median is ${timeText(median(jitter))}, where the paper has ${timeText(without.paper.median)}.`;
}

function aboutLongest({ longestOf200, series }: Report): string {
  const [min, max] = [longestOf200[0] ?? 0, longestOf200.at(-1) ?? 0];
  return `**The longest of ${thousands(series.trials)} trials depends mostly on chance.** For 150–200 ms, five seeds give ${timeText(min)} to ${timeText(max)}.`;
}

function lineTable(figure: Figure16): string {
  return table(
    ["election timeout", "median", "in the paper", "longest"],
    allLines(figure).map((line) => {
      const times = [median(line), line.paper.median, longest(line)];
      return [line.name, ...times.map(timeText)];
    }),
  );
}

function verdictTable(verdicts: readonly ClaimVerdict[]): string {
  return table(
    ["", "here", "in the paper", "must be"],
    verdicts.map(({ about, value, paper, min, max, text }) => {
      return [about, text(value), paper, `${text(min)} to ${text(max)}`];
    }),
  );
}

function variationTable(variations: readonly Variation[]): string {
  return table(
    ["", "150–155 ms: median", "150–200 ms: longest", "12–24 ms: mean", "12–24 ms: longest"],
    [{ name: "**the paper**", ...publishedMillis }, ...variations].map(
      ({ name, median155, longest200, mean24, longest24 }) => {
        return [name, ...[median155, longest200, mean24, longest24].map(timeText)];
      },
    ),
  );
}

/**
 * A Markdown table. Each column is as wide as its widest cell; all columns but the first hold
 * numbers.
 */
export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const widths = head.map((_, column) => {
    return Math.max(3, ...[head, ...rows].map((row) => row[column]?.length ?? 0));
  });
  const line = (cells: readonly string[]): string => {
    const padded = widths.map((width, column) => {
      const cell = cells[column] ?? "";
      return column === 0 ? cell.padEnd(width) : cell.padStart(width);
    });
    return `| ${padded.join(" | ")} |`;
  };
  const rule = widths.map((width, column) =>
    column === 0 ? "-".repeat(width) : `${"-".repeat(width - 1)}:`,
  );
  return [line(head), line(rule), ...rows.map(line)].join("\n");
}

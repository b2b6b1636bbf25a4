import type { Millis } from "../../src/raft/index.ts";
import { allLines, lineOf, told, type Figure16 } from "./figure-16.ts";
import type { Judgement } from "./judge.ts";
import { longest, median, partOver, type Measured, type Series } from "./measure.ts";
import { percentText, thousands, timeText } from "./text.ts";
import { longestMillis } from "./trial.ts";
import type { Variation } from "./variations.ts";

/** Everything that one run of the command has measured. */
export interface Report {
  readonly series: Series;
  readonly figure: Figure16;
  readonly judgements: readonly Judgement[];
  readonly variations: readonly Variation[];
  readonly jitter: Measured;
  readonly longestOf200: readonly Millis[];
}

/**
 * The text of the page beside the picture. Its figures come from the report, so they are never out
 * of date.
 */
export function pageOf(report: Report, picture: string): string {
  const { series, figure, judgements, variations } = report;
  const { trials: fewer } = lineOf(figure, 150, 150);
  return `# Figure 16, measured again

For how long is a cluster without a leader when its leader crashes? Figure 16 of the Raft paper (§9.3) tells it for ten choices of election timeouts. \`npm run trial -- paper\` measures the same with the core of this project, in its simulator and in virtual time. It has written this page, too, and with the same seed it writes the same.

![Two plots of the time without leader, one line for each election timeout](${picture})

${lineTable(figure)}

Each line stands for ${thousands(series.trials)} trials, but the first for ${fewer}: the paper, too, has a tenth of them there. The seed is ${series.seed}; \`npm run trial -- paper --seed ${series.seed + 1} --out FOLDER\` takes another one.

## What the paper says in words

${judgementTable(judgements)}

The command ends with an error if a value leaves these limits. They leave room for chance, and none for a core that does not draw its timeouts, wants more votes than a majority, votes for who lacks entries, or does not start its timer anew when it votes.

## What is as in the paper

- There are five servers. The heartbeat interval is half of the shortest election timeout.
- The leader sends its last heartbeats to all at the same time, so that the others' timers start together. It crashes at any moment of the interval that follows.
- All logs have different lengths, so that two of the four servers that are left cannot become leader.

## What the paper leaves open

- **What a broadcast is made of.** It took about 15 ms, network and disk together. Here a message takes 0.1 to 0.5 ms and a write 0 to 7 ms. A candidate writes down its own vote before it asks for others, and they write theirs before they answer: that makes 15 ms at most, and half of it on average.
- **When the time ends.** Here it does when all servers that are left have heard from the new leader, as in the dissertation (§9.4).

The text of the paper tells one median. The others are read off the figure, in the form that the dissertation prints it in.

## Where it differs, and why

**How long a write takes matters more than anything else.** The paper does not tell it. 0 to 7 ms was chosen because then the lines come closest to the paper's: the figure shows that there is such a time, not that the paper's disks had it. The longer a write takes, the more servers stand for election before they hear that another does. Writes that differ in length help as random timeouts do:

${variationTable(variations)}

${aboutJitter(report)}

${aboutLongest(report)}
`;
}

function aboutJitter({ figure, jitter }: Report): string {
  const without = lineOf(figure, 150, 150);
  const never = 1 - without.times.length / without.trials;
  return `**Without randomness, the paper's servers always found a leader in the end.** Here ${percentText(never)} of the trials have none after ${longestMillis / 1000} s, and ${percentText(1 - partOver(without, 10_000))} take less than 10 s. Simulated clocks all go alike: who stands how long after whom is settled by the last heartbeats, and stays so in every election. No real timer is that exact. With timeouts of 150 to 150.02 ms the median is ${timeText(median(jitter))}, where the paper has ${timeText(without.paper.median)}.`;
}

function aboutLongest({ longestOf200, series }: Report): string {
  const [least, most] = [longestOf200[0] ?? 0, longestOf200.at(-1) ?? 0];
  return `**The longest of ${thousands(series.trials)} trials is mostly chance.** For 150–200 ms, five seeds give ${timeText(least)} to ${timeText(most)}.`;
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

function judgementTable(judgements: readonly Judgement[]): string {
  return table(
    ["", "here", "in the paper", "must be"],
    judgements.map(({ about, value, paper, least, most, text }) => {
      return [about, text(value), paper, `${text(least)} to ${text(most)}`];
    }),
  );
}

function variationTable(variations: readonly Variation[]): string {
  return table(
    ["", "150–155 ms: median", "150–200 ms: longest", "12–24 ms: mean", "12–24 ms: longest"],
    [{ name: "**the paper**", ...told }, ...variations].map(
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

/**
 * `npm run trial -- paper [--trials N] [--seed S] [--out FOLDER] [--json FILE]`: repeats the experiments
 * of Figure 16 of the paper, N trials for each line.
 *
 * Writes the figure and a page about it into FOLDER. Exits with code 1 if a statement of the paper
 * does not hold.
 */
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { figuresLine, type Figures } from "../fuzz/index.ts";
import { allLines, measureFigure16 } from "./figure-16.ts";
import { checkClaims } from "./check-claims.ts";
import { longest, mean, median, type TrialOptions } from "./measure.ts";
import { renderPage, type Report } from "./page.ts";
import { renderFigure16 } from "./picture.ts";
import { timeText } from "./text.ts";
import {
  assumedConditions,
  measureJitter,
  measureLongest,
  measureVariations,
} from "./variations.ts";

/** With fewer trials, randomness alone could push a value out of its limits. */
const minTrials = 200;
const pictureName = "figure-16.svg";

const { series, out, json } = readArguments();
const started = performance.now();
const figure = measureFigure16(series, assumedConditions);
const lines = allLines(figure);
console.log("time without leader: median, in the paper, longest");
for (const line of lines) {
  const times = [median(line), line.paper.median, longest(line)].map(timeText);
  console.log(`  ${line.name.padEnd(12)}${times.map((time) => time.padStart(12)).join("")}`);
}
const report: Report = {
  series,
  figure,
  verdicts: checkClaims(figure),
  variations: measureVariations(series),
  jitter: measureJitter(series),
  longestOf200: measureLongest(series),
};

await mkdir(out, { recursive: true });
await writeFile(join(out, pictureName), renderFigure16(figure));
await writeFile(join(out, "README.md"), renderPage(report, pictureName));

const broken = report.verdicts.filter(({ holds }) => !holds);
for (const { about, text, value, min, max } of broken) {
  console.log(`DOES NOT HOLD: ${about}: ${text(value)}, not ${text(min)} to ${text(max)}`);
}
console.log(`${out} written after ${((performance.now() - started) / 1000).toFixed(1)} s`);
const figures: Figures = {
  ...series,
  held: report.verdicts.length - broken.length,
  broken: broken.length,
  ...Object.fromEntries(report.verdicts.map(({ name, value }) => [name, rounded(value)])),
};
if (json !== undefined) {
  const measured = lines.map((line) => {
    const { name, trials, times } = line;
    return { name, trials, ended: times.length, median: median(line), mean: mean(line), times };
  });
  await writeFile(json, `${JSON.stringify({ ...figures, lines: measured }, undefined, 2)}\n`);
}
console.log(figuresLine(figures));
process.exitCode = broken.length === 0 ? 0 : 1;

function rounded(value: number): number {
  return Math.round(value * 1000) / 1000;
}

interface Arguments {
  readonly series: TrialOptions;
  readonly out: string;
  readonly json: string | undefined;
}

function readArguments(): Arguments {
  try {
    const { values } = parseArgs({
      options: {
        trials: { type: "string", default: "1000" },
        seed: { type: "string", default: "1" },
        out: { type: "string", default: join(import.meta.dirname, "../../docs/paper") },
        json: { type: "string" },
      },
    });
    const [trials, seed] = [Number(values.trials), Number(values.seed)];
    const areWhole = Number.isSafeInteger(trials) && Number.isSafeInteger(seed);
    if (areWhole && trials >= minTrials) {
      return { series: { trials, seed }, out: values.out, json: values.json };
    }
    console.error(`N and S are whole numbers, and N is at least ${minTrials}`);
  } catch (error) {
    console.error(error instanceof Error ? error.message : String(error));
  }
  console.error(
    "usage: npm run trial -- paper [--trials N] [--seed S] [--out FOLDER] [--json FILE]",
  );
  return process.exit(2);
}

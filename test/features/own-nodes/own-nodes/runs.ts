/**
 * `npm run trial -- own-nodes:runs N` runs the right Raft of each wire N times in the standard series, with the seeds
 * 1 to N. Each finding is a false positive. With `--of sample` it runs the right sample instead, and with `--of bugs`
 * each of the sample's marked bugs, which must be named as the first mistake. After any miss the exit code is 1.
 */
import { parseArgs } from "node:util";
import { setupOf } from "./running-nodes.ts";
import { describeMismatch, markedBugs, runSample, type MarkedBug } from "./sample-runs.ts";
import { smallRaft, testedWires, type TestedWire } from "./small-rafts.ts";
import { runStandardSeries } from "./standard-series.ts";

interface Subject {
  readonly name: string;
  /** Returns what was wrong with the run, and the aims that it has not reached. */
  run(seed: number): Promise<{ miss: string | undefined; unreached: readonly string[] }>;
}

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    "at-once": { type: "string", default: "6" },
    seconds: { type: "string" },
    of: { type: "string", default: "wires" },
  },
});
const [wanted, atOnce] = [Number(positionals[0] ?? "20"), Number(values["at-once"])];
const seconds = values.seconds === undefined ? undefined : Number(values.seconds);
const subjects = new Map([
  ["wires", testedWires.map(ofWire)],
  ["sample", [ofSample(undefined)]],
  ["bugs", markedBugs.map(ofSample)],
]).get(values.of);
const areWhole = [wanted, atOnce, seconds ?? 1].every((each) => Number.isInteger(each) && each > 0);
if (subjects === undefined || !areWhole) {
  console.error(
    "Usage: npm run trial -- own-nodes:runs [N] [--at-once N] [--seconds N | --of sample|bugs]",
  );
  process.exit(2);
}

function ofWire(wire: TestedWire): Subject {
  return {
    name: wire,
    async run(seed) {
      const ended = await runStandardSeries(setupOf(smallRaft(wire)), seed, seconds);
      return { miss: [...ended.findings, ...ended.warnings][0]?.text, unreached: ended.unreached };
    },
  };
}

function ofSample(bug: MarkedBug | undefined): Subject {
  return {
    name: bug === undefined ? "the right sample" : `the bug in ${bug.functionName}`,
    async run(seed) {
      const ended = await runSample(bug, seed);
      const unreached = ended.series.aims?.filter(({ isReached }) => !isReached) ?? [];
      return { miss: describeMismatch(bug, ended), unreached: unreached.map(({ id }) => id) };
    },
  };
}

const tallies = subjects.map((subject) => ({ subject, right: 0, whole: 0, seconds: 0 }));
const seeds = Array.from({ length: wanted }, (_, index) => index + 1);
const waiting = seeds.flatMap((seed) => tallies.map((tally) => ({ seed, tally }))).values();

async function work(): Promise<void> {
  for (const { seed, tally } of waiting) {
    const t = (text: string) => console.log(`${tally.subject.name}, seed ${seed}: ${text}`);
    const began = performance.now();
    try {
      const { miss, unreached } = await tally.subject.run(seed);
      if (miss === undefined) tally.right++;
      else t(miss);
      if (unreached.length === 0) tally.whole++;
      else t(`not reached: ${unreached.join(", ")}`);
    } catch (error) {
      t(String(error));
    }
    tally.seconds += (performance.now() - began) / 1000;
  }
}

await Promise.all(Array.from({ length: atOnce }, work));
for (const { subject, right, whole, seconds: all } of tallies) {
  console.log(
    `${subject.name}: ${right} of ${wanted} runs right, ${whole} reached every aim, ${Math.round(all / wanted)} s a run`,
  );
  if (right < wanted) process.exitCode = 1;
}

/**
 * Measures how long it takes to check the history of ten clients that all use a single key.
 *
 * One key is the hardest case: with many keys, each has few operations. The histories come from a
 * single copy of the data, so they are right. Some of them get one more read that is certainly
 * stale, and the checker must find it.
 */
import { checkHistory, type Operation } from "../src/rules/linearizability/index.ts";
import { encodeOperation } from "../tools/fuzz/index.ts";
import { generateSingleCopyHistory, type Workload } from "../test/support/single-copy.ts";
import { median } from "./median.ts";

export interface LinearizabilityFigure {
  readonly name: string;
  readonly operations: number;
  /** CPU time: the median of several rounds, each with another history. */
  readonly millis: number;
  /**
   * The length of the history as text. Where text is appended, the responses get longer and longer.
   */
  readonly characters: number;
  /** How many verdicts were wrong. */
  readonly wrongVerdicts: number;
}

interface Case extends Pick<Workload, "ops" | "unknown" | "values"> {
  readonly name: string;
  readonly isStale?: true;
}

const cases: readonly Case[] = [
  { name: "register", ops: ["put", "get"], unknown: 0 },
  { name: "register_unknown", ops: ["put", "get"], unknown: 0.3 },
  { name: "cas_unknown", ops: ["put", "get", "cas"], unknown: 0.3 },
  { name: "few_values_unknown", ops: ["put", "get", "cas"], unknown: 0.3, values: 5 },
  { name: "text_unknown", ops: ["append", "get"], unknown: 0.3 },
  { name: "register_unknown_stale", ops: ["put", "get"], unknown: 0.3, isStale: true },
  { name: "cas_unknown_stale", ops: ["put", "get", "cas"], unknown: 0.3, isStale: true },
  { name: "text_unknown_stale", ops: ["append", "get"], unknown: 0.3, isStale: true },
];

export const historyLengths = [1_000, 10_000] as const;
const rounds = 9;
const budget = { steps: 1_000_000 };

/**
 * Measures all cases in turn, several times, so that a slow moment of the machine affects them all.
 */
export function measureLinearizability(): readonly LinearizabilityFigure[] {
  const measured = cases.flatMap((each) =>
    historyLengths.map((operations) => {
      return { each, operations, times: [] as number[], characters: 0, wrongVerdicts: 0 };
    }),
  );
  for (let round = 0; round <= rounds; round++) {
    for (const figure of measured) {
      const { name: _, isStale, ...load } = figure.each;
      const { operations } = figure;
      const sound = generateSingleCopyHistory({
        ...load,
        seed: round,
        clients: 10,
        keys: 1,
        operations,
      });
      const history = isStale === true ? withStaleRead(sound) : sound;
      const start = process.cpuUsage();
      const { kind } = checkHistory(history, budget);
      const { user, system } = process.cpuUsage(start);
      // The first round does not count, because Node still compiles the code then.
      if (round > 0) figure.times.push((user + system) / 1000);
      else figure.characters = lengthOf(history);
      if (kind !== (isStale === true ? "violation" : "linearizable")) figure.wrongVerdicts++;
    }
  }
  return measured.map(({ each: { name }, times, ...figure }) => {
    return { ...figure, name, millis: median(times) };
  });
}

function lengthOf(history: readonly Operation[]): number {
  return history.reduce((sum, operation) => sum + encodeOperation(operation).length, 0);
}

/**
 * Adds a stale read: long after all other operations, a client reads a value from the beginning.
 */
function withStaleRead(history: readonly Operation[]): readonly Operation[] {
  const early = history.find(({ op, result }) => op === "get" && result !== null);
  if (early === undefined) throw new Error("nobody has read anything");
  const end = Math.max(...history.map(({ call, ret }) => ret ?? call));
  return [...history, { ...early, client: "late", call: end + 1, ret: end + 2 }];
}

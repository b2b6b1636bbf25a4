import type { Millis } from "../../../raft/index.ts";
import type { PlayedRound, Round, RoundPlayer } from "./play-rounds.ts";
import { scriptStep, scriptText, type FaultScript, type ScriptStep } from "../request/script.ts";
import { formatRoundSteps } from "./round-trace.ts";

/** Without a step, another node may win an election. So each smaller script gets this many seeds. */
const seedsOfScript = 10;

/** A script that fails often does so within this many seeds. */
const seedsOfFrequent = 4;

/**
 * Takes steps away while the same violation remains, for at most `millis`. Returns a round that shows the violation in a
 * process of its own; undefined if there is none, because the violation rests on what earlier rounds have left behind.
 *
 * A long script may show by luck what one of the `examples` shows in a few steps. A script that fails often is never
 * given up for one that needs luck: after an edit, each seed gives another run.
 */
export async function shrinkRound(
  found: PlayedRound,
  play: RoundPlayer,
  millis: Millis,
  examples: readonly FaultScript[] = [],
): Promise<PlayedRound | undefined> {
  const end = performance.now() + millis;
  const firstAmong = async (
    rounds: readonly Round[],
    isWanted: (round: PlayedRound) => Promise<boolean>,
  ) => {
    const fits = async (round?: PlayedRound) =>
      round?.violation === found.violation && (await isWanted(withoutRest(round)));
    for (let left = rounds; left.length > 0;) {
      const played = await play(left);
      const needsOwnProcess = played.length > 1 && (await fits(played.at(-1)));
      const [last] = needsOwnProcess ? await play(played.slice(-1)) : played.slice(-1);
      if (last === undefined || (await fits(last))) return last && withoutRest(last);
      left = performance.now() < end ? left.slice(played.length) : [];
    }
    return undefined;
  };
  const failsOften = frequencyTest(found, play);
  let best = await firstAmong(withSeeds([found.script], found.number, 4 * seedsOfScript), () =>
    Promise.resolve(true),
  );
  while (best !== undefined && performance.now() < end) {
    const known: PlayedRound = best;
    const isFrequent = await failsOften(known.script);
    const shorter = examples.filter(({ length }) => length < known.script.length);
    const rounds = withSeeds(
      [...shorter, ...smallerScripts(known.script), known.script],
      known.number,
      isFrequent ? seedsOfFrequent : seedsOfScript,
    );
    const smaller = await firstAmong(
      rounds,
      async (round) =>
        sizeOf(round) < sizeOf(known) && (!isFrequent || (await failsOften(round.script))),
    );
    if (smaller === undefined) break;
    best = smaller;
  }
  return best;
}

/** Makes a test of whether a script fails like `found` in each of two small samples of other seeds. */
function frequencyTest(found: PlayedRound, play: RoundPlayer) {
  const results = new Map<string, boolean>();
  return async (script: FaultScript): Promise<boolean> => {
    const failsFrom = async (offset: number) => {
      const played = await play(withSeeds([script], found.number + offset, seedsOfFrequent));
      return played.at(-1)?.violation === found.violation;
    };
    const text = scriptText(script);
    const result = results.get(text) ?? ((await failsFrom(1000)) && (await failsFrom(2000)));
    results.set(text, result);
    return result;
  };
}

/** The first number keeps the run as it was, up to the step that has changed. */
function withSeeds(
  scripts: readonly FaultScript[],
  first: number,
  count: number,
): readonly Round[] {
  return Array.from({ length: count }, (_, at) =>
    scripts.map((script) => ({ script, number: first + at })),
  ).flat();
}

function withoutRest(round: PlayedRound): PlayedRound {
  return { ...round, script: round.script.slice(0, round.trace.lines.at(-1)?.steps) };
}

/** How much a student must read: a fault weighs most, then a step, then an act in it, then a message. */
function sizeOf({ script, trace }: PlayedRound): number {
  const acts = trace.lines.filter(({ act }) => act !== undefined).length;
  return (
    100 * trace.faults +
    20 * formatRoundSteps(trace).length +
    5 * acts +
    5 * script.length +
    trace.requests
  );
}

/** The boldest cuts come first. The first step makes the cluster, and stays. */
function smallerScripts(script: FaultScript): readonly FaultScript[] {
  const cuts = [16, 8, 4, 3, 2, 1].flatMap((length) => {
    const stride = Math.ceil(length / 3);
    const count = Math.max(0, Math.ceil((script.length - length) / stride));
    return Array.from({ length: count }, (_, at) =>
      script.toSpliced(script.length - length - at * stride, length),
    );
  });
  const milder = script.flatMap((step, at) =>
    milderSteps(step).map((each) => script.with(at, each)),
  );
  return [...cuts, ...milder];
}

function milderSteps({ kind, value }: ScriptStep): readonly ScriptStep[] {
  if (kind === "cluster") return value > 3 ? [scriptStep(kind, 3)] : [];
  if (kind === "submit") return value > 1 ? [scriptStep(kind, value - 1)] : [];
  if (kind === "snapshots") return value > 2 ? [scriptStep(kind, 2)] : [];
  // If no node wins, the script waits long.
  if (kind === "untilWin") return [scriptStep("pause", 300)];
  if (kind === "slowPartition") return [scriptStep("partition", value)];
  if (kind !== "restart" && kind !== "holdNextRequest" && kind !== "holdNextReply") return [];
  const nodes = [1, 2, 4, 8, 16].filter((bit) => (value & bit) !== 0 && value !== bit);
  return nodes.map((bit) => scriptStep(kind, value - bit));
}

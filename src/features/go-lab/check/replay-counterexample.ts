import type { Millis } from "../../../raft/index.ts";
import {
  firstCauseOf,
  isSameFailure,
  mayBeSameMistake,
  maySoonBeGone,
  requiredPasses,
  type Counterexample,
  type CounterexampleReplay,
  type FailureRate,
  type OtherFailure,
  type ShortTestRun,
} from "../lab-check/index.ts";
import { scriptText, type FaultScript } from "../request/script.ts";
import type { PlayedRound, Round } from "../short/play-rounds.ts";
import {
  confirmShortTestRun,
  roundOfSeed,
  shortTestRunOf,
  type ShortTestRunner,
} from "./short-test-runner.ts";

export interface ReplayResult extends Omit<CounterexampleReplay, "counterexample"> {
  readonly runs: readonly ShortTestRun[];
}

/** A counterexample that rarely fails must not hold up the others. The next check goes on with it. */
const replayTimeoutMillis: Millis = 10_000;

/** Not every run shows the same cause of one mistake. So a replay fails in another way only after this many. */
const maxOtherFailures = 4;

/** Replays a counterexample with changed code on this many cores, until it has a verdict. */
export async function replayCounterexample(
  replay: CounterexampleReplay,
  runner: ShortTestRunner,
  cores: number,
): Promise<ReplayResult> {
  const { counterexample } = replay;
  // The edit may have made each round very slow, so the timeout also stops the processes.
  const timeout = AbortSignal.timeout(replayTimeoutMillis);
  const runs: ShortTestRun[] = [];
  const others: OtherFailure[] = [];
  const count = (kind: ShortTestRun["kind"]) => runs.filter((run) => run.kind === kind).length;
  const passed = () => replay.passed + count("passed");
  // Code that makes no progress cannot show a violation, but is not fixed.
  const isStuck = () =>
    count("stalled") + count("inconclusive") >= Math.max(maxOtherFailures, 2 * passed());
  for await (const { round, brokenRule } of runsOfScripts(
    counterexample,
    runner,
    cores,
    replay.passed,
    timeout,
  )) {
    const run = await diagnosedRunOf(round, brokenRule, runner);
    if (
      run.kind === "failed" &&
      run.isDiagnosed &&
      isSameFailure(counterexample.diagnosis, run.counterexample.diagnosis)
    ) {
      const again = successorOf(counterexample, run.counterexample, round);
      return {
        failure: "same",
        passed: passed(),
        runs: [{ ...run, counterexample: again }, ...runs],
      };
    }
    runs.push(run);
    if (run.kind === "failed") {
      const relation = relationOf(round, run.counterexample, counterexample);
      others.push({ symptom: run.symptom, relation });
    } else if (run.kind === "stalled") others.push({ symptom: "", relation: "earlier" });
    const failsOtherwise =
      count("failed") >= maxOtherFailures &&
      !maySoonBeGone({ ...replay, others, passed: passed() });
    const isDecided = passed() >= requiredPasses(replay) || failsOtherwise || isStuck();
    if (isDecided || timeout.aborted) break;
  }
  return {
    failure: count("failed") > 0 || isStuck() ? "other" : null,
    passed: passed(),
    ...(others.length > 0 && { others }),
    runs,
  };
}

function relationOf(
  { script, trace }: PlayedRound,
  now: Counterexample,
  { diagnosis, seconds }: Counterexample,
): OtherFailure["relation"] {
  const cause = firstCauseOf(diagnosis);
  if (mayBeSameMistake(cause, diagnosis, now.diagnosis)) return "alike";
  const hasPlayedScript = (trace.lines.at(-1)?.steps ?? 0) >= script.length;
  return hasPlayedScript && now.seconds > (cause?.seconds ?? seconds) ? "later" : "earlier";
}

async function diagnosedRunOf(
  round: PlayedRound,
  brokenRule: string | undefined,
  runner: ShortTestRunner,
): Promise<ShortTestRun & { readonly isDiagnosed?: true }> {
  const run =
    brokenRule === undefined
      ? await confirmShortTestRun(round, runner)
      : shortTestRunOf(round, runner.identity, brokenRule);
  if (run.kind !== "failed") return run;
  const found = await runner.diagnose(roundOfSeed(run.seed) ?? round);
  if (found === undefined || found.diagnosis.harm?.kind !== run.counterexample.diagnosis.harm?.kind)
    return run;
  return { ...run, isDiagnosed: true, counterexample: { ...run.counterexample, ...found } };
}

/** The old rate holds until the new one is measured, and a script that was shrunk before needs no more shrinking. */
function successorOf(old: Counterexample, next: Counterexample, { script }: Round): Counterexample {
  const isShrunk =
    old.stage !== "seen" && scriptText(script) === scriptText(roundOfSeed(old.seed)?.script ?? []);
  return {
    ...next,
    originalSeed: old.originalSeed,
    baseline: old.baseline,
    stage: isShrunk ? "shrunk" : "seen",
  };
}

/** A rate is known well enough after this many failures, runs or milliseconds. */
const baselineLimits = { failed: 10, runs: 400, millis: 4000 };

/** How often the code that has this counterexample fails under the seeds of a replay. */
export async function measureBaseline(
  counterexample: Counterexample,
  symptom: string,
  runner: ShortTestRunner,
): Promise<FailureRate> {
  const deadline = performance.now() + baselineLimits.millis;
  let [failed, runs] = [0, 0];
  for await (const { round, brokenRule } of runsOfScripts(counterexample, runner, 1, 0)) {
    runs++;
    if ((round.violation || brokenRule) === symptom) failed++;
    if (
      failed >= baselineLimits.failed ||
      runs >= baselineLimits.runs ||
      performance.now() > deadline
    )
      break;
  }
  return { failed, runs };
}

/** Few enough that a verdict never waits long for a process. */
const roundsPerProcess = 24;

/**
 * Changed code has another schedule, so the counterexample's own seed proves little. This plays its two scripts in
 * turn, under one seed after the other. If it has only broken a rule, the rules read each run.
 */
async function* runsOfScripts(
  { seed, originalSeed, diagnosis }: Counterexample,
  runner: ShortTestRunner,
  cores: number,
  skipped: number,
  signal?: AbortSignal,
): AsyncGenerator<{ readonly round: PlayedRound; readonly brokenRule?: string }, void> {
  const [shrunk, original] = [roundOfSeed(seed), roundOfSeed(originalSeed)];
  if (shrunk === undefined || original === undefined) return;
  let next = skipped;
  const nextRound = (): Round => ({
    script: next % 2 === 0 ? shrunk.script : withMovedPauses(original.script, next),
    number: shrunk.number + next++,
  });
  const playBatch = () => runner.play(Array.from({ length: roundsPerProcess }, nextRound), signal);
  for (;;) {
    const played = (await Promise.all(Array.from({ length: cores }, playBatch))).flat();
    if (played.length === 0) return;
    for (const round of played) {
      if (diagnosis.harm !== undefined || round.violation !== "" || round.mismatch !== "") {
        yield { round };
        continue;
      }
      const read = await runner.read(round);
      if (read === undefined) return;
      yield { round, brokenRule: read.symptom };
    }
  }
}

/** A pause counts the locks up to its own. An edit may add or remove one, so the neighbours get their turns, too. */
function withMovedPauses(script: FaultScript, turn: number): FaultScript {
  const offset = (turn % 5) - 2;
  return script.map((step) => {
    const countsLocks = step.kind === "pauseAtLine" || step.kind === "pauseInStart";
    return countsLocks ? { ...step, value: Math.max(1, step.value + offset) } : step;
  });
}

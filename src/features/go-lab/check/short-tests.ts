import type { Millis } from "../../../raft/index.ts";
import {
  countFailedRuns,
  isViolation,
  requiredPasses,
  shortTestScopeOf,
  withCounterexample,
  withShortTestRun,
  withUncheckedRules,
  type Counterexample,
  type LabCheck,
  type ShortTestRecord,
  type ShortTestRun,
} from "../lab-check/index.ts";
import { seedText } from "../request/seed.ts";
import { generateScript, generateTargetedScript } from "../short/generate-script.ts";
import { maxRoundsPerProcess, type PlayedRound, type Round } from "../short/play-rounds.ts";
import { exampleScriptsIn, exampleScriptsToRecord } from "../short/example-scripts.ts";
import { shrinkRound } from "../short/shrink-round.ts";
import { measureBaseline, replayCounterexample } from "./replay-counterexample.ts";
import type { SharedCheck } from "./shared-check.ts";
import {
  confirmShortTestRun,
  reproduce,
  roundOfSeed,
  seedOfRound,
  shortTestRunOf,
  type ShortTestRunner,
} from "./short-test-runner.ts";

interface ShortContext {
  readonly shared: Pick<SharedCheck, "change" | "check">;
  readonly runner: ShortTestRunner;
  /** The number of the first new seed. */
  readonly firstNumber: number;
  /** Aborts when the check is stopped. */
  readonly signal: AbortSignal;
  /** Is called when the result has something that the user must see at once. */
  readonly onUpdate: () => void;
}

const shrinkTimeoutMillis: Millis = 8000;

/** A broken rule gets this many processes of aimed rounds. */
const aimedBatches = 4;

/** The rules read their own example scripts in these searches. The first ones are left to the quicker violations. */
const readingSearches = new Set([4, 8]);

/** The search ends after this many violations. A frequent one must not end it before a rarer one has shown. */
const maxViolations = 200;

/** Our own short tests in a check: replay, search, shrink, diagnose and measure. All workers share one instance. */
export class ShortTests {
  readonly #context: ShortContext;
  /** The counterexamples that a worker has begun to explain. */
  readonly #claimed = new Set<string>();
  #number: number;
  #searches = 0;
  /** A slow Raft must not keep the course's tests waiting. It doubles when it is reached, so that each round can end. */
  #searchTimeoutMillis: Millis = 3000;

  constructor(context: ShortContext) {
    this.#context = context;
    this.#number = context.firstNumber;
  }

  /** Replays the counterexamples of earlier code, the quickest first. */
  async replay(cores: number): Promise<void> {
    const { shared, runner, onUpdate } = this.#context;
    const open = [...shared.check.replays.entries()]
      .filter(([, each]) => each.failure === null && each.passed < requiredPasses(each))
      .toSorted(([, one], [, other]) => requiredPasses(one) - requiredPasses(other));
    for (const [at, replay] of open) {
      const { runs, ...result } = await replayCounterexample(replay, runner, cores);
      this.#change((check) => {
        const replays = check.replays.map((each, index) =>
          index === at ? { ...each, ...result } : each,
        );
        return { ...check, replays };
      });
      this.#record(runs);
      onUpdate();
    }
  }

  get maySearch(): boolean {
    const violations = countFailedRuns(this.#failures.filter(isViolation));
    return shortTestScopeOf(this.#context.shared.check).mayRun && violations < maxViolations;
  }

  /** Plays one process of new rounds. If none fails, the rules read one. */
  async search(signal: AbortSignal): Promise<void> {
    const { shared, runner, firstNumber } = this.#context;
    const scope = shortTestScopeOf(shared.check);
    if (readingSearches.has(++this.#searches)) await this.#readExamples(signal);
    // The first rounds play the example scripts unchanged. They cost least, and their counterexamples are the clearest.
    const examples = this.#number === firstNumber ? exampleScriptsIn(scope) : [];
    const timeout = AbortSignal.timeout(this.#searchTimeoutMillis);
    const played = await runner.play(
      this.#batch((number, at) => ({
        number,
        script: examples[at % examples.length] ?? generateScript(number, scope),
      })),
      AbortSignal.any([signal, timeout]),
    );
    if (timeout.aborted) this.#searchTimeoutMillis *= 2;
    // Only the first round of a process is surely the same when it runs alone.
    const [first, ...others] = played;
    if (
      timeout.aborted ||
      first?.mismatch !== "" ||
      played.some(({ violation }) => violation !== "")
    )
      return await this.#recordRounds(played);
    await this.#recordRounds(others);
    await this.#read(first, signal);
  }

  /** Shrinks, diagnoses and measures each counterexample that no other worker has taken. */
  async explain(): Promise<void> {
    for (const { symptom, counterexamples } of this.#failures) {
      for (const each of counterexamples) {
        const claim = `${symptom} ${each.originalSeed}`;
        if (each.stage === "measured" || this.#claimed.has(claim)) continue;
        this.#claimed.add(claim);
        const shrunk = each.stage === "seen" ? await this.#shrunk(each, symptom) : each;
        this.#update(symptom, shrunk);
        const baseline = await measureBaseline(shrunk, symptom, this.#context.runner);
        this.#update(symptom, {
          ...shrunk,
          stage: "measured",
          ...(baseline.failed > 0 && { baseline }),
        });
      }
    }
  }

  get #failures(): ShortTestRecord["failures"] {
    return this.#context.shared.check.short?.failures ?? [];
  }

  #isKnown(symptom: string): boolean {
    return this.#failures.some((each) => each.symptom === symptom);
  }

  #batch(roundOf: (number: number, at: number) => Round): readonly Round[] {
    return Array.from({ length: maxRoundsPerProcess }, (_, at) => roundOf(this.#number++, at));
  }

  async #readExamples(signal: AbortSignal): Promise<void> {
    const { shared, runner } = this.#context;
    for (const script of exampleScriptsToRecord(shortTestScopeOf(shared.check))) {
      const played = await runner.play([{ number: this.#number++, script }], signal);
      if (played[0]?.trace.end === "passed") await this.#read(played[0], signal);
      else await this.#recordRounds(played);
    }
  }

  async #read(round: PlayedRound, signal: AbortSignal): Promise<void> {
    const { runner } = this.#context;
    const { symptom, unjudged = [] } = (await runner.read(round)) ?? {};
    this.#change((check) => ({
      ...check,
      unjudged: unjudged.reduce(withUncheckedRules, check.unjudged),
    }));
    const run = shortTestRunOf(round, runner.identity, symptom);
    if (run.kind !== "failed" || this.#isKnown(run.symptom)) return this.#record([run]);
    const found = await runner.diagnose(round);
    this.#record([
      { ...run, counterexample: { ...run.counterexample, ...found, stage: "shrunk" } },
    ]);
    const cause = found?.diagnosis.cause;
    if (cause) await this.#aimAt(round, 1000 * cause.seconds, signal);
  }

  /** A rule is broken at this moment, but nothing has come of it. Other faults from then on may bring a violation. */
  async #aimAt(round: PlayedRound, moment: Millis, signal: AbortSignal): Promise<void> {
    const { shared, runner } = this.#context;
    const scope = shortTestScopeOf(shared.check);
    for (let batch = 0; batch < aimedBatches; batch++) {
      const aimed = this.#batch((number) => ({
        number: round.number,
        script: generateTargetedScript(round, moment, number, scope),
      }));
      const played = await runner.play(aimed, signal);
      await this.#recordRounds(played);
      if (played.at(-1)?.violation !== "") return;
    }
  }

  /** If a step does not show the violation again, the counterexample stays as it was. */
  async #shrunk(seen: Counterexample, symptom: string): Promise<Counterexample> {
    const { shared, runner } = this.#context;
    const round = seen.diagnosis.harm && roundOfSeed(seen.seed);
    const found = round && (await reproduce(round, symptom, runner));
    if (found === undefined) return { ...seen, stage: "shrunk" };
    const examples = exampleScriptsIn(shortTestScopeOf(shared.check));
    const shrunk =
      (await shrinkRound(found, (rounds) => runner.play(rounds), shrinkTimeoutMillis, examples)) ??
      found;
    const diagnosed = await runner.diagnose(shrunk);
    if (diagnosed?.diagnosis.harm === undefined) return { ...seen, stage: "shrunk" };
    return {
      ...seen,
      ...diagnosed,
      seed: seedText(seedOfRound(shrunk, runner.identity)),
      stage: "shrunk",
    };
  }

  async #recordRounds(rounds: readonly PlayedRound[]): Promise<void> {
    this.#record(
      await Promise.all(rounds.map((round) => confirmShortTestRun(round, this.#context.runner))),
    );
  }

  #record(runs: readonly ShortTestRun[]): void {
    const isNewResult = runs.some((run) => run.kind === "failed" && !this.#isKnown(run.symptom));
    this.#change((check) => ({
      ...check,
      short: check.short && runs.reduce(withShortTestRun, check.short),
    }));
    if (isNewResult) this.#context.onUpdate();
  }

  #update(symptom: string, next: Counterexample): void {
    this.#change((check) => ({
      ...check,
      short: check.short && withCounterexample(check.short, symptom, next),
    }));
    this.#context.onUpdate();
  }

  /** Work that was stopped halfway has no result. */
  #change(change: (check: LabCheck) => LabCheck): void {
    if (!this.#context.signal.aborted) this.#context.shared.change(change);
  }
}

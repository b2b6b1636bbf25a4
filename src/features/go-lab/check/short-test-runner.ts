import { mkdtemp } from "node:fs/promises";
import { join } from "node:path";
import {
  diagnosisWithoutCause,
  shortTestName,
  type Counterexample,
  type ShortTestRun,
  type UncheckedRules,
} from "../lab-check/index.ts";
import { digestOfLab } from "../debugging/lab-digest.ts";
import { parseFaultScript, scriptText } from "../request/script.ts";
import { parseSeed, seedText, shortTestSeed, type CompleteSeed } from "../request/seed.ts";
import { createSeedRunner, type SeedEnvironment } from "../search/try-seed.ts";
import { createRoundPlayer, type PlayedRound, type Round } from "../short/play-rounds.ts";
import { findViolation } from "../short/round-trace.ts";
import { diagnoseSeed, type CheckEnvironment } from "./test-worker-job.ts";
import { uncheckedRulesIn } from "./ended-runs.ts";

/** Runs short tests with one build of a lab. Calls may overlap. A round that was stopped has no result. */
export interface ShortTestRunner {
  /** As in a seed. */
  readonly identity: string;
  /** Plays rounds in one process, until one shows a violation, or until `signal` or the check stops it. */
  play(rounds: readonly Round[], signal?: AbortSignal): Promise<readonly PlayedRound[]>;
  /** Lets the rules read a round. */
  read(round: Round): Promise<ReadRound | undefined>;
  /** Records a round that has failed, with its variables and lines. */
  diagnose(round: Round): Promise<Pick<Counterexample, "diagnosis" | "seconds"> | undefined>;
}

interface ReadRound {
  /** The first broken rule; empty if there is none. */
  readonly symptom: string;
  readonly unjudged: readonly UncheckedRules[];
}

/** `onEdited` is called if a diagnosis finds that the code has changed. It would then name wrong lines. */
export function createShortTestRunner(
  checkEnvironment: CheckEnvironment & SeedEnvironment,
  ofCheck: AbortSignal,
  onEdited?: () => void,
): ShortTestRunner {
  const { identity } = checkEnvironment.program;
  const idleFolders: string[] = [];
  let seedRunner: ReturnType<typeof createSeedRunner> | undefined;
  return {
    identity,
    async play(rounds, own) {
      const signal = own === undefined ? ofCheck : AbortSignal.any([ofCheck, own]);
      const folder = idleFolders.pop() ?? (await mkdtemp(join(checkEnvironment.folder, "rounds-")));
      const played = await createRoundPlayer({ ...checkEnvironment, folder }, signal)(rounds);
      idleFolders.push(folder);
      return played;
    },
    async read(round) {
      seedRunner ??= createSeedRunner(checkEnvironment, ofCheck);
      const tried = await (await seedRunner)(seedOfRound(round, identity));
      if (tried === undefined || tried.isRefused || !(tried.isJudged || tried.hasFailed))
        return undefined;
      return { symptom: tried.symptom, unjudged: uncheckedRulesIn(tried.coverage) };
    },
    async diagnose(round) {
      const { failure } =
        (await diagnoseSeed(seedOfRound(round, identity), "harsh", checkEnvironment, ofCheck)) ??
        {};
      const isEdited = (await digestOfLab(checkEnvironment.lab)) !== checkEnvironment.digest;
      if (isEdited) onEdited?.();
      if (isEdited || ofCheck.aborted || !failure?.diagnosis) return undefined;
      return { diagnosis: failure.diagnosis, seconds: failure.seconds };
    },
  };
}

export function seedOfRound({ number, script }: Round, identity: string): CompleteSeed {
  return { ...shortTestSeed(number, scriptText(script)), identity };
}

/** Undefined if the seed is not that of a short test. */
export function roundOfSeed(seed: string): Round | undefined {
  const { number = 0, script: text = "" } = parseSeed(seed) ?? {};
  const script = parseFaultScript(text);
  return script && { number, script };
}

/** The result of a round, before any diagnosis. `brokenRule` is what the rules have found, if they have read it. */
export function shortTestRunOf(
  round: PlayedRound,
  identity: string,
  brokenRule?: string,
): ShortTestRun {
  const seed = seedText(seedOfRound(round, identity));
  const run = { seed, isRead: brokenRule !== undefined };
  if (round.mismatch !== "") return { ...run, kind: "inconclusive", why: round.mismatch };
  const symptom = round.violation || brokenRule;
  if (!symptom) return { ...run, kind: round.trace.end === "stalled" ? "stalled" : "passed" };
  const violation = findViolation(round.trace, "");
  const diagnosis = {
    ...diagnosisWithoutCause(shortTestName, violation?.steps.at(-1) ?? symptom),
    ...(violation && { harm: violation }),
  };
  const seconds = (round.trace.lines.at(-1)?.time ?? 0) / 1000;
  const counterexample = {
    seed,
    originalSeed: seed,
    stage: "seen",
    seconds,
    diagnosis,
    baseline: null,
  } as const;
  return { ...run, kind: "failed", symptom, counterexample };
}

/** Earlier rounds in a process may have changed the student's package variables, such as a random generator. */
const maxReproductions = 20;

/** Runs a script in processes of its own until it shows this violation again. Only then is the failure proven. */
export async function reproduce(
  { number, script }: Round,
  symptom: string,
  runner: ShortTestRunner,
): Promise<PlayedRound | undefined> {
  for (let tries = 0; tries < maxReproductions; tries++) {
    const [again] = await runner.play([{ number: number + tries, script }]);
    if (again === undefined || again.violation === symptom) return again;
  }
  return undefined;
}

/** As `shortTestRunOf`, but a violation counts only if it can be reproduced. */
export async function confirmShortTestRun(
  round: PlayedRound,
  runner: ShortTestRunner,
): Promise<ShortTestRun> {
  const proven = round.violation === "" ? round : await reproduce(round, round.violation, runner);
  const mismatch = "it failed, but not again when it ran alone";
  return shortTestRunOf(proven ?? { ...round, mismatch }, runner.identity);
}

import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Millis } from "../../../raft/index.ts";
import { findCorrections, type Coverage, type Corrections } from "../../message-checks/index.ts";
import { hasTesterGivenUp, isReported, reportedCoverage } from "../diagnosis/seed-verdict.ts";
import { resolveLineClue } from "../diagnosis/source-locations.ts";
import { FaultFinder } from "../faults/fault-finder.ts";
import { readStackSource, type StackSource } from "../faults/stack-source.ts";
import type { GoLab } from "../lab/lab.ts";
import { readStudentCode } from "../lab/student-code.ts";
import { parseTesterComplaints, TesterOutput } from "../output/tester-output.ts";
import { followFile } from "../recording/follow-file.ts";
import { createRecordingReader } from "../recording/service-reader.ts";
import type { InsightSource } from "../records/insight-reader.ts";
import type { CompleteSeed } from "../request/seed.ts";
import { recordingFileName } from "../running/run-tests.ts";
import { runSeed, type VirtualProgram } from "../running/virtual-program.ts";
import { RecordingBudget, type RecordingDepth } from "./recording-budget.ts";
import { scheduleDurationMillis } from "./replay-notice.ts";

/** What one core needs to try seeds. */
export interface SeedEnvironment {
  readonly lab: GoLab;
  readonly program: VirtualProgram;
  readonly environment: Readonly<Record<string, string>>;
  /** A temporary folder that all cores share. */
  readonly folder: string;
}

/** A seed that has run to its end. */
export interface SeedRunResult {
  readonly seed: CompleteSeed;
  /** Whether the tester has failed it, or a rule is broken. */
  readonly hasFailed: boolean;
  /** Whether the tester has failed it. Under harsh faults, a tester that only gives up has not. */
  readonly isRefused: boolean;
  /** The first broken rule and its method, or else the tester's complaint without its numbers. Empty if it passed. */
  readonly symptom: string;
  /** Names the loop that has stopped virtual time before a rule was broken. Such a seed has no result. */
  readonly endlessLoop: string | null;
  /** Whether a rule has given a hint. That alone is no failure. */
  readonly hasHint: boolean;
  /** The text of the hint about too many messages, or about a loop that never sleeps. */
  readonly wasteHint?: string | undefined;
  /** False if the seed was not recorded, so that the tester alone has checked it. */
  readonly isRead: boolean;
  /** Whether the rules have got the whole recording. `coverage` says what they could check in it. */
  readonly isJudged: boolean;
  /** Whether the recording has the nodes' own variables, too. */
  readonly hasVariables: boolean;
  /** How long its test has run, in virtual time. */
  readonly millis: Millis;
  readonly messages: number;
  /** Says what the recording lacks, in one sentence for each thing. */
  readonly missing: readonly string[];
  readonly coverage: Coverage;
  /** The fingerprint of its schedule if it has failed; otherwise empty. */
  readonly schedule: string;
}

/**
 * To read a recording takes longer than to make it, and much longer if the nodes never wait. So the rules get
 * only this many bytes of each seed, and the tester alone checks the rest.
 */
const largestRead = 16 * 1024 * 1024;

/**
 * Reads the lab's source once, and returns a function that tries one seed. That function reads the recording after
 * the run, so it needs one core. It returns undefined if it was stopped. It calls `onRefused` as soon as the tester
 * has failed the seed, which may be long before the recording is read.
 *
 * Some seeds of a costly test are not recorded, and the tester alone checks them. If it fails such a seed, the seed
 * runs again and is read. The recorder does not change the run.
 */
export async function createSeedRunner(seedEnvironment: SeedEnvironment, signal: AbortSignal) {
  const { lab, program } = seedEnvironment;
  const raft = await readStudentCode([lab.raftFolder], lab.folder);
  const known: Known = {
    code: await readStackSource(lab),
    corrections: await findCorrections(lab.folder),
    // `all` and `tests` only name the line of a print, and a search shows no print.
    source: { raft, all: raft, tests: "", statements: program.statements },
  };
  const budget = new RecordingBudget(lab.folder !== lab.raftFolder);
  const tryAt = async (seed: CompleteSeed, depth: RecordingDepth, onRefused?: () => void) => {
    const folder = await mkdtemp(join(seedEnvironment.folder, "seed-"));
    const begin = performance.now();
    const ran = await runAt(depth, seed, { ...seedEnvironment, folder }, known, signal);
    const running = performance.now() - begin;
    if (ran !== undefined && isRefusedByTester(ran) && ran.faults.endlessLoop === null)
      onRefused?.();
    const tried = ran && (await checkSeedRun(ran, lab, known, signal));
    const reading = performance.now() - begin - running;
    await rm(folder, { recursive: true, force: true });
    if (ran === undefined || tried === undefined) return undefined;
    budget.spend(seed, { depth, messages: tried.messages, running, reading });
    return { tried, needsReading: depth === "nothing" && isSuspect(ran) };
  };
  return async (seed: CompleteSeed, onRefused?: () => void): Promise<SeedRunResult | undefined> => {
    const first = await tryAt(seed, budget.depthOf(seed), onRefused);
    if (first?.needsReading !== true) return first?.tried;
    const again = await tryAt(seed, budget.readDepthOf(seed));
    // A failure that does not come again is still reported: the test depends on something besides its seed.
    return again?.tried.hasFailed === false && first.tried.hasFailed ? first.tried : again?.tried;
  };
}

/** What all seeds need to know about the lab. */
interface Known {
  readonly code: StackSource;
  readonly corrections: Corrections;
  readonly source: InsightSource;
}

/** A seed that has run, and is not checked yet. */
interface SeedRun {
  readonly seed: CompleteSeed;
  /** The path of its recording; null if it has none. */
  readonly recording: string | null;
  readonly exitCode: number;
  readonly schedule: string;
  readonly output: TesterOutput;
  readonly faults: FaultFinder;
}

async function runAt(
  depth: RecordingDepth,
  seed: CompleteSeed,
  { lab, program, folder, environment }: SeedEnvironment,
  { code }: Known,
  signal: AbortSignal,
): Promise<SeedRun | undefined> {
  const recording = depth === "nothing" ? null : join(folder, recordingFileName);
  if (recording !== null) await writeFile(recording, "");
  const [output, faults] = [new TesterOutput(), new FaultFinder(code)];
  const { exitCode, schedule } = await runSeed(program, lab, seed, folder, {
    environment: {
      RAFTLAB_INSIGHT: depth === "variables" ? "1" : "",
      ...environment,
      RAFTLAB_RECORDING: recording ?? "",
      RAFTLAB_LIMIT: String(largestRead),
      // Since 2025 the tester leaves a file there for each test that it gives up.
      TMPDIR: folder,
    },
    signal,
    onOutput(text) {
      output.add(text);
      faults.read(text);
    },
  });
  return exitCode === null ? undefined : { seed, recording, exitCode, schedule, output, faults };
}

/**
 * Whether a run without a recording may have failed. Under harsh faults, the tester often gives up on a correct Raft.
 * That counts as harmless only if we know its complaint, and Go has reported no panic and no data race.
 */
function isSuspect({ seed: { test, faults: kind }, exitCode, output, faults }: SeedRun): boolean {
  if (exitCode === 0) return false;
  const isKnown = parseTesterComplaints(output.verdictOf(test) ?? "").length > 0;
  const hasReport = faults.end(test, { isLast: true }).length > 0;
  return !hasTesterGivenUp(test, kind, output) || !isKnown || hasReport;
}

function isRefusedByTester(ran: Pick<SeedRun, "exitCode" | "output" | "seed">): boolean {
  return ran.exitCode !== 0 && !hasTesterGivenUp(ran.seed.test, ran.seed.faults, ran.output);
}

async function checkSeedRun(
  { seed, recording, exitCode, schedule, output, faults }: SeedRun,
  lab: GoLab,
  { corrections, source }: Known,
  signal: AbortSignal,
): Promise<SeedRunResult | undefined> {
  const seen = { isBroken: false, rule: "", hasHint: false, hasVariables: false, from: 0, to: 0 };
  let trafficHint: string | undefined;
  const reader = createRecordingReader(lab, undefined, {
    faults,
    corrections,
    source,
    verdictOf: (test) => output.verdictOf(test),
    onEvent({ kind, time }) {
      if (kind === "testBegan") seen.from = time;
      if (kind === "variablesChanged") seen.hasVariables = true;
      seen.to = time;
    },
    onFinding(finding) {
      if (!isReported(finding, seed.faults)) return;
      if (finding.rule === "messages-are-few") trafficHint = finding.text;
      if (finding.certainty !== "proved") seen.hasHint = true;
      else if (!seen.isBroken)
        [seen.isBroken, seen.rule] = [true, `${finding.code} ${finding.method ?? ""}`];
    },
  });
  const take = (piece: Buffer) => (signal.aborted || seen.isBroken ? [] : reader.take(piece));
  if (recording !== null) {
    await followFile(
      recording,
      () => true,
      take,
      () => {},
    );
  }
  if (signal.aborted) return undefined;
  reader.end(exitCode === 0 ? null : output.exitOutput);
  const endlessLoop = seen.isBroken ? null : faults.endlessLoop;
  const isRefused = isRefusedByTester({ seed, exitCode, output });
  const hasFailed = seen.isBroken || (isRefused && endlessLoop === null);
  const complaint = output.verdictOf(seed.test) ?? output.exitOutput;
  const { messages, missing, coverage, isWhole } = reader;
  return {
    seed,
    hasFailed,
    isRefused: isRefused && endlessLoop === null,
    symptom: hasFailed ? seen.rule || complaint.replaceAll(/\d+/g, "").slice(0, 80) : "",
    endlessLoop,
    hasHint: seen.hasHint,
    wasteHint: trafficHint ?? busyLoopHint(output, source),
    isRead: recording !== null,
    isJudged: isWhole && messages > 0 && endlessLoop === null,
    hasVariables: seen.hasVariables,
    millis: recording === null ? scheduleDurationMillis(schedule) : seen.to - seen.from,
    messages,
    missing,
    coverage: reportedCoverage(coverage, seed.faults),
    schedule: hasFailed ? schedule : "",
  };
}

function busyLoopHint({ busyLoop }: TesterOutput, { raft }: InsightSource): string | undefined {
  const at = busyLoop && resolveLineClue({ kind: "line", ...busyLoop }, raft);
  if (!at?.function) return undefined;
  return `a loop runs through ${at.function} (${at.file}:${at.line}) without ever sleeping or waiting. It keeps a processor busy, so the check makes far fewer runs`;
}

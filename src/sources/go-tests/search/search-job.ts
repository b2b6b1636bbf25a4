import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { isPresence, type ThreadChannel } from "../../../platform/node/index.ts";
import type { Millis } from "../../../raft/index.ts";
import type { Coverage } from "../../../rules/observed/index.ts";
import { findCorrections, type Corrections } from "../../translation/index.ts";
import { FaultFinder } from "../faults/fault-finder.ts";
import { followFile } from "../recording/follow-file.ts";
import type { GoLab } from "../lab/lab.ts";
import { recordingName } from "../running/run-tests.ts";
import type { RunnableSeed, WholeSeed } from "../request/seed.ts";
import { hasGivenUp, isReported, reportedCoverage } from "../diagnosis/seed-verdict.ts";
import { readerFor } from "../recording/service-reader.ts";
import { readStackSource, type StackSource } from "../faults/stack-source.ts";
import { TesterOutput } from "../output/tester-output.ts";
import { Turns } from "./turns.ts";
import { runSeed, wholeSeedOf, type VirtualProgram } from "../running/virtual-program.ts";

/** The part of a search that one core does. */
export interface SearchLane {
  readonly lab: GoLab;
  readonly program: VirtualProgram;
  readonly isRace: boolean;
  readonly environment: Readonly<Record<string, string>>;
  /** A temporary folder that all lanes share. */
  readonly folder: string;
  readonly tests: readonly string[];
  readonly plan: Share | Once;
}

/** The lane's seeds are `first + lane`, then `lanes` more each time. It ends with the first that fails. */
interface Share {
  readonly kind: "share";
  readonly lane: number;
  readonly lanes: number;
  readonly first: number;
  readonly seeds: number;
  readonly millis: Millis;
}

/** The lane tries this number with each test that no other lane has taken. */
interface Once {
  readonly kind: "once";
  readonly number: number;
}

/** A seed that has run to its end. */
export interface TriedSeed {
  readonly seed: WholeSeed;
  /** Whether the tester has failed it, or a rule is broken. */
  readonly hasFailed: boolean;
  /** Names the loop that has stopped virtual time before a rule was broken. Such a seed has no result. */
  readonly endlessLoop: string | null;
  /** Whether a rule has given a hint. That alone is no failure. */
  readonly hasHint: boolean;
  /** Whether the rules have got the whole recording. `coverage` says what they could judge in it. */
  readonly isJudged: boolean;
  /** How long its test has run, in virtual time. */
  readonly millis: Millis;
  readonly messages: number;
  /** Says what the recording lacks, in one sentence for each thing. */
  readonly missing: readonly string[];
  readonly coverage: Coverage;
  /** The fingerprint of its schedule if it has failed; otherwise empty. */
  readonly schedule: string;
}

export function endsSearch({ hasFailed, endlessLoop }: TriedSeed): boolean {
  return hasFailed || endlessLoop !== null;
}

/**
 * To read a recording takes longer than to make it, and much longer if the nodes never wait. So the rules get
 * only this many bytes of each seed, and the tester alone judges the rest.
 */
const largestRead = 16 * 1024 * 1024;

/** Tries one seed after the other. It reads each recording after its run, so that a lane needs one core. */
export async function searchJob(
  lane: SearchLane,
  link: Pick<ThreadChannel<TriedSeed>, "say" | "signal">,
): Promise<void> {
  const { lab, program, isRace, plan } = lane;
  const known = {
    code: await readStackSource(lab),
    corrections: await findCorrections(lab.folder),
  };
  const seeds = plan.kind === "share" ? seedsOfShare(lane, plan) : seedsNotTaken(lane, plan);
  for await (const next of seeds) {
    const seed = wholeSeedOf(program, next, isRace);
    const folder = await mkdtemp(join(lane.folder, "seed-"));
    const tried = await trySeed(seed, { ...lane, folder }, known, link.signal);
    await rm(folder, { recursive: true, force: true });
    if (tried === undefined) return;
    link.say(tried);
    if (endsSearch(tried) && plan.kind === "share") return;
  }
}

function* seedsOfShare(
  { tests }: SearchLane,
  { lane, lanes, first, seeds, millis }: Share,
): Generator<RunnableSeed, void> {
  const end = performance.now() + millis;
  const turns = new Turns(tests, lane, lanes);
  for (let count = 0; count < seeds; count++) {
    const begin = performance.now();
    yield { ...turns.next, number: first + lane + count * lanes };
    if (performance.now() >= end) return;
    turns.spend(performance.now() - begin);
  }
}

/** The lanes share no memory. So a lane takes a test by making a folder for it, which only one of them can. */
async function* seedsNotTaken(
  { tests, folder }: SearchLane,
  { number }: Once,
): AsyncGenerator<RunnableSeed, void> {
  for (const [at, test] of tests.entries()) {
    try {
      await mkdir(join(folder, `test-${at}`));
    } catch (error) {
      if (isPresence(error)) continue;
      throw error;
    }
    yield { number, faults: "own", test };
  }
}

/** Undefined if the search was stopped. */
async function trySeed(
  seed: WholeSeed,
  { lab, program, folder, environment }: SearchLane,
  { code, corrections }: { readonly code: StackSource; readonly corrections: Corrections },
  signal: AbortSignal,
): Promise<TriedSeed | undefined> {
  const recording = join(folder, recordingName);
  await writeFile(recording, "");
  const [output, faults] = [new TesterOutput(), new FaultFinder(code)];
  const { exitCode, schedule } = await runSeed(program, lab, seed, folder, {
    environment: {
      ...environment,
      RAFTLAB_RECORDING: recording,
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
  if (exitCode === null) return undefined;
  const seen = { isBroken: false, hasHint: false, from: 0, to: 0 };
  const reader = readerFor(lab, undefined, {
    faults,
    corrections,
    verdictOf: (test) => output.verdictOf(test),
    onEvent({ kind, time }) {
      if (kind === "testBegan") seen.from = time;
      seen.to = time;
    },
    onFinding(finding) {
      if (!isReported(finding, seed.faults)) return;
      if (finding.certainty === "proved") seen.isBroken = true;
      else seen.hasHint = true;
    },
  });
  const take = (piece: Buffer) => (signal.aborted || seen.isBroken ? [] : reader.take(piece));
  await followFile(
    recording,
    () => true,
    take,
    () => {},
  );
  if (signal.aborted) return undefined;
  reader.end(exitCode === 0 ? null : output.lastWords);
  const endlessLoop = seen.isBroken ? null : faults.endlessLoop;
  const isRefused = exitCode !== 0 && !hasGivenUp(seed.test, seed.faults, output);
  const hasFailed = seen.isBroken || (isRefused && endlessLoop === null);
  const { messages, missing, coverage, isWhole } = reader;
  return {
    seed,
    hasFailed,
    endlessLoop,
    hasHint: seen.hasHint,
    isJudged: isWhole && messages > 0 && endlessLoop === null,
    millis: seen.to - seen.from,
    messages,
    missing,
    coverage: reportedCoverage(coverage, seed.faults),
    schedule: hasFailed ? schedule : "",
  };
}

import { resolve } from "node:path";
import { counted } from "../../../cluster/index.ts";
import { unreachable } from "../../../raft/index.ts";
import { oneLine } from "../../../sources/file-text/index.ts";
import {
  hasFailureOrBrokenRule,
  seedText,
  virtualSource,
  type RecordedTests,
  type Seed,
  type SeedRunResult,
  type VirtualOutcome,
  type VirtualRunMessage,
  type VirtualTask,
} from "../index.ts";
import { UsageError } from "../../../hosts/cli/failure.ts";
import { exitCodeOf } from "../../../hosts/cli/check/exit-code.ts";
import { accountOfRecording } from "./recording-exit-code.ts";
import { ProgressLine } from "./progress-line.ts";
import type { RecordArguments } from "./record-arguments.ts";
import { runRecordingSource, type Recording } from "./run-recording-source.ts";
import { recordingJson, recordingText, summaryText } from "./recording-report.ts";
import type { Terminal } from "../../../hosts/cli/terminal.ts";
import {
  buildProgressLine,
  formatVirtualReport,
  isImmediateNotice,
  seedResultLine,
} from "./virtual-report.ts";

export type VirtualRecordResult =
  | { readonly kind: "reported"; readonly recording: Recording; readonly exitCode: number | null }
  /** The tests must run in real time. `json` has the fields that the report gets besides its own. */
  | {
      readonly kind: "realTime";
      readonly run: string;
      readonly isOnce: boolean;
      readonly json: object;
      /** Sentences that end the summary. */
      readonly notes: readonly string[];
    };

/** Runs `raft-lab record --virtual`, and prints its report. */
export async function recordInVirtualTime(
  options: RecordArguments,
  go: string,
  terminal: Terminal,
  signal: AbortSignal,
): Promise<VirtualRecordResult> {
  const { folder, run, isRace, group, seed, isJson } = options;
  const progress = new ProgressLine(terminal);
  const write = (text: string): void => {
    progress.clear();
    (isJson ? terminal.err : terminal.out)(text);
  };
  const aim = aimOf(options, terminal);
  const seeds: SeedRunResult[] = [];
  const source = virtualSource({
    folder: resolve(folder),
    run,
    isRace,
    group,
    go,
    aim,
    onOutput: write,
    onMessage: messagePrinter(progress, write, seeds),
    onTried(tried) {
      if (aim.kind !== "once") return;
      seeds.push(tried);
      write(seedResultLine(tried));
    },
  });
  const { result, ...fed } = await runRecordingSource(source, options, signal).finally(() =>
    progress.clear(),
  );
  if (result.kind === "whichTest") throw new UsageError(whichText(seed, result.tests));
  const json = { virtual: virtualJson(result.virtual, seeds) };
  if (result.kind === "realTime") {
    const loops = result.virtual.notices.filter(({ about }) => about === "neverWaits");
    if (loops.length > 0) write("\nVirtual time stands still, so a run in real time follows.\n");
    return { ...result, json, notes: loops.map(({ text }) => text) };
  }
  const { recorded, virtual } = result;
  const search = virtual.seed === null ? virtual.search : null;
  const report = recordingText(recorded, fed.chapters) + summaryText(recorded, search);
  terminal.out(
    isJson
      ? recordingJson(recorded, fed.chapters, json)
      : report + formatVirtualReport(options, recorded, virtual),
  );
  const recording = { ...fed, result: recorded, run: virtual.seed === null ? undefined : fed.run };
  return { kind: "reported", recording, exitCode: exitCodeOfSeed(recorded, virtual) };
}

function aimOf(
  { seed, times }: RecordArguments,
  { searchThread: thread }: Terminal,
): VirtualTask["aim"] {
  if (times === undefined)
    return seed === undefined ? { kind: "once", thread } : { kind: "seed", seed };
  const millis = Number.POSITIVE_INFINITY;
  return { kind: "search", search: { seeds: times, millis, first: seed?.number, thread } };
}

/** `once` fills with the seeds of the tests, if each runs once. */
function messagePrinter(
  progress: ProgressLine,
  write: (text: string) => void,
  once: readonly SeedRunResult[],
) {
  let searched = "";
  return (message: VirtualRunMessage): void => {
    switch (message.kind) {
      case "building":
        return progress.show(buildProgressLine(message));
      case "searching": {
        const { count, perSecond } = message;
        const seeds = `${counted(count.seeds, "seed")} in ${(count.millis / 1000).toFixed(1)} s`;
        const failed = once.filter(({ hasFailed }) => hasFailed).length;
        searched =
          failed === 0
            ? `A failure after ${seeds}. `
            : `\n${failed} of ${once.length} tests failed. `;
        if (count.seeds === 0) return progress.show("The first seeds are running. Ctrl+C stops");
        return progress.show(`${seeds}, ${perSecond.toFixed(1)} a second. Ctrl+C stops`);
      }
      case "seed":
        return write(`${searched}Recording seed ${seedText(message.seed)} in virtual time.\n`);
      case "notice":
        return isImmediateNotice(message.notice)
          ? write(`${oneLine(message.notice.text)}\n`)
          : undefined;
      default:
        return unreachable(message);
    }
  };
}

function whichText(seed: Seed | undefined, tests: readonly string[]): string {
  if (tests.length === 0 && seed?.test === null) return "--run matches no test of this lab";
  return typeof seed?.test === "string"
    ? `the seed is for ${seed.test}, which is not among the chosen tests of this lab`
    : `a seed runs one test, but ${tests.length} are chosen. Name one: --run '^${tests[0]}$'`;
}

function virtualJson({ seed, search, notices }: VirtualOutcome, seeds: readonly SeedRunResult[]) {
  return {
    seed: seed && seedText(seed),
    search,
    seeds: seeds.map((tried) => {
      const { hasFailed, isJudged } = tried;
      return { seed: seedText(tried.seed), test: tried.seed.test, hasFailed, isJudged };
    }),
    notices,
  };
}

/** A seed that has failed in the search is a failure, even if it passes when it is recorded. */
function exitCodeOfSeed(recorded: RecordedTests, { seed, search }: VirtualOutcome): number | null {
  if (recorded.exitCode === null) return null;
  if (search === null) return exitCodeOf(accountOfRecording(recorded));
  return exitCodeOf({ hasError: seed !== null || hasFailureOrBrokenRule(recorded), doubts: [] });
}

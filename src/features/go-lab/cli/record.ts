import { access } from "node:fs/promises";
import { resolve } from "node:path";
import { errorName } from "../../../cluster/index.ts";
import { oneLine } from "../../../sources/file-text/index.ts";
import { unreachable } from "../../../raft/index.ts";
import {
  BuildCache,
  findGoForLab,
  findLab,
  findRecordingObstacle,
  hasFailureOrBrokenRule,
  labFoldersAt,
  oneRunSource,
} from "../index.ts";
import {
  readCheckArguments,
  readRecordArguments,
  recordOptions,
  type LabCheckArguments,
  type RecordArguments,
} from "./record-arguments.ts";
import { exitCodeOfRecording } from "./recording-exit-code.ts";
import { runLabCheck } from "./run-lab-check.ts";
import { recordInVirtualTime } from "./record-virtual.ts";
import { runRecordingSource, type Recording } from "./run-recording-source.ts";
import { recordingJson, recordingText, summaryText } from "./recording-report.ts";
import { refuseUnwritable } from "../../../hosts/cli/out-file.ts";
import { saveRunToOutFile } from "../../../hosts/cli/save-run-file.ts";
import type { Terminal } from "../../../hosts/cli/terminal.ts";
import { errorExitCode, formatReadError, UsageError } from "../../../hosts/cli/failure.ts";
import { subcommand } from "../../../hosts/cli/subcommand.ts";

const help = `Usage: raft-lab record FOLDER --check [--run NAME] [--minutes N] [--race | --real-time]
                       [--verbose] [--format text|json]
       raft-lab record FOLDER --run NAME [--race] [--until-failure N]
                       [--group NAME] [--out FILE.rafttrace] [--format text|json]
       raft-lab record FOLDER --virtual [--run NAME] [--until-failure N] [--seed SEED] ...

record runs tests of the MIT 6.5840 Raft lab with go test, and reports which rules of Raft
the nodes break. FOLDER is the folder with the tests, such as 6.5840/src/raft, or that of
a key/value lab on top of Raft. You may also name a test file, or a folder above the lab.
The command changes no file in FOLDER, and nothing leaves this machine.

  --check            show which parts of the lab pass, and each kind of failure. After
                     an edit, the earlier failures are replayed first. Then short tests of
                     our own run, and then the course's tests, seed after seed, in virtual
                     time. The result is saved, and another check adds to it
  --verbose          with --check, print every item in full, each part's runs and the caveats
  --minutes N        with --check, how long the seeds run; 5 by default
  --real-time        with --check, run each test once in real time
  --run NAME         the tests to run, as for go test -run, such as 3B. With --check, only
                     names, |, ^ and $ count, and the other tests keep their results
  --race             use Go's race detector
  --until-failure N  repeat the tests up to N times, until a test fails or a rule is broken
  --virtual          run in virtual time: sleeps take no time, and a seed reproduces its run.
                     Each test runs once, and its seed is printed. With --until-failure,
                     up to N seeds run in parallel, and the tests take turns. The first
                     seed that fails is recorded. Without --run, all tests are chosen.
                     Some bugs are much rarer in virtual time, so use real time, too
  --seed SEED        with --virtual, run this seed again. A plain number needs --run with
                     one test. With --until-failure, the search begins at this number
  --group NAME       in a sharded lab, the group that the saved run shows, such as 101 or
                     controller. The rules are checked for all groups
  --out FILE         save the run as a .rafttrace file, which VS Code with Raft Lab opens.
                     If FILE exists, it is kept under another name
  --format FORM      text or json; with json, the output of the tests goes to stderr

The exit code is that of go test. It is 1 if the command ends a test because a node hangs.
It is also 1 if a rule is broken although the tests pass, and 3 if no test ran or checking
was cut off. If a loop never waits,
virtual time stands still: that test then runs once in real time, and that run counts.
With --check, it is 0 if all parts pass and no bug was found, and otherwise 1. With --run,
only the chosen tests count. It is also 1 if your code changes during the check.
It is 2 if the command is wrong, if the lab or Go is missing, or if FILE cannot be written.
It is 130 if you stop the command; it then still reports and saves what it has recorded.
`;

const stopped = 130;

export const recordSubcommand = subcommand({
  name: "record",
  options: recordOptions,
  help,
  run: async (parsed, terminal) =>
    parsed.values.check
      ? check(await withLabFolder(readCheckArguments(parsed)), terminal)
      : record(await withLabFolder(readRecordArguments(parsed)), terminal),
});

/** Replaces the path that the user has named by the folder of its lab. If it has none, `goIn` says why. */
async function withLabFolder<Options extends LabCheckArguments | RecordArguments>(
  options: Options,
): Promise<Options> {
  const folders = await labFoldersAt(options.folder);
  if (folders.length > 1) {
    throw new UsageError(
      `${options.folder} holds ${folders.length} labs. Specify one of them: ${folders.join(", ")}`,
    );
  }
  return { ...options, folder: folders[0] ?? options.folder };
}

async function check(options: LabCheckArguments, terminal: Terminal): Promise<number> {
  const go = await goIn({ ...options, group: undefined });
  const signal = terminal.interrupted?.() ?? new AbortController().signal;
  const isSound = await runLabCheck(options, go, terminal, signal);
  return signal.aborted ? stopped : Number(!isSound);
}

async function record(options: RecordArguments, terminal: Terminal): Promise<number> {
  const go = await goIn(options);
  await refuseUnwritable(options.out);
  const signal = terminal.interrupted?.() ?? new AbortController().signal;
  const finish = async (recording: Recording, exitCode: number | null): Promise<number> => {
    if (options.out !== undefined && !(await save(recording, options.out, terminal)))
      return errorExitCode;
    return signal.aborted ? stopped : (exitCode ?? stopped);
  };
  const virtual = options.isVirtual
    ? await recordInVirtualTime(options, go, terminal, signal)
    : undefined;
  if (virtual?.kind === "reported") return finish(virtual.recording, virtual.exitCode);
  const times = virtual?.isOnce === true ? 1 : (options.times ?? 1);
  const run = virtual?.run ?? options.run;
  const recording = await recordUntilFailure({ ...options, run, times }, go, terminal, signal);
  if (recording === undefined) return stopped;
  const { result, chapters } = recording;
  terminal.out(
    options.isJson
      ? recordingJson(result, chapters, virtual?.json)
      : recordingText(result, chapters) + summaryText(result, null, virtual?.notes),
  );
  return finish(recording, exitCodeOfRecording(result));
}

/** Finds the `go` program for the tests in the folder. A `UsageError` says why they cannot run. */
async function goIn({ folder, group }: Pick<RecordArguments, "folder" | "group">): Promise<string> {
  const lab = await findLab(folder);
  if (lab === undefined) {
    const unread = await access(folder).catch(errorName);
    if (unread !== undefined) throw new UsageError(formatReadError(folder, unread));
    const cause = await findRecordingObstacle(folder);
    if (cause !== undefined)
      throw new UsageError(`the tests in ${folder} cannot be recorded: ${cause}`);
    throw new UsageError(
      `${folder} contains no tests of the Raft lab. Name the folder with the tests, such as 6.5840/src/raft`,
    );
  }
  if (group !== undefined && lab.groups.length === 0) {
    throw new UsageError("--group is for a sharded lab, but these tests have only one group");
  }
  const found = await findGoForLab(lab);
  switch (found.kind) {
    case "found":
      return found.go.path;
    case "windows":
      throw new UsageError("this lab does not run on Windows. Run it in WSL, on Linux or on a Mac");
    case "missing":
      throw new UsageError("Go was not found on this machine. Install it from https://go.dev/dl");
    case "old": {
      const { path, version } = found.go;
      throw new UsageError(
        `this lab needs Go ${lab.minimumGo} or newer, but ${path} is Go ${version}`,
      );
    }
    default:
      return unreachable(found);
  }
}

type RealTime = RecordArguments & { readonly times: number };

async function recordUntilFailure(
  options: RealTime,
  go: string,
  terminal: Terminal,
  signal: AbortSignal,
): Promise<Recording | undefined> {
  const builds = options.times === 1 ? undefined : new BuildCache();
  try {
    return await recordRuns(options, go, terminal, signal, builds);
  } finally {
    await builds?.close();
  }
}

async function recordRuns(
  options: RealTime,
  go: string,
  terminal: Terminal,
  signal: AbortSignal,
  builds: BuildCache | undefined,
): Promise<Recording | undefined> {
  const { folder, run, isRace, group, times } = options;
  const write = options.isJson ? terminal.err : terminal.out;
  let last: Recording | undefined;
  for (let round = 1; round <= times && !signal.aborted; round++) {
    // If the tests run several times, only the output of a failed run or of the last run is printed.
    let output = "";
    const onOutput = times === 1 ? write : (text: string) => void (output += text);
    const source = oneRunSource(
      { folder: resolve(folder), run, isRace, group, go, onOutput },
      builds,
    );
    const recording = await runRecordingSource(source, options, signal);
    const { result } = recording;
    // If the user stops a run before its first test, the run before it is the last one.
    if (signal.aborted && result.tests.length === 0) break;
    last = recording;
    if (hasFailureOrBrokenRule(result) || round === times) write(output);
    if (hasFailureOrBrokenRule(result)) break;
    if (times > 1) terminal.err(`run ${round} of ${times} passed\n`);
  }
  return last;
}

/** Saves the run, unless it is empty. Returns false if the file cannot be written. */
async function save(
  { result, run }: Recording,
  path: string,
  terminal: Terminal,
): Promise<boolean> {
  if (run === undefined || result.tests.length === 0) {
    terminal.err(`${oneLine(path)} is not written, because no test was recorded.\n`);
    return true;
  }
  return saveRunToOutFile(run, path, terminal);
}

import { access, lstat, rename, rm } from "node:fs/promises";
import { resolve } from "node:path";
import { parseArgs } from "node:util";
import { Run, type RunInput } from "../../run/index.ts";
import { errorName } from "../../cluster/index.ts";
import { keepOld, temporaryBeside } from "../../platform/node/index.ts";
import { visible } from "../../sources/files/node/index.ts";
import { unreachable } from "../../raft/index.ts";
import {
  Builds,
  findLab,
  goFor,
  isWrong,
  obstacleIn,
  oneRunSource,
  type RecordedTests,
} from "../../sources/go-tests/index.ts";
import { aboutOf, saveRun } from "../../sources/saved/index.ts";
import type { TraceEvent } from "../../trace/index.ts";
import { recordingJson, recordingText, type Chapter } from "./recording-report.ts";
import type { Terminal } from "./terminal.ts";
import { unreadText } from "./unread.ts";

const recordHelp = `Usage: raft-lab record FOLDER --run NAME [--race] [--until-failure N]
                       [--group NAME] [--out FILE.rafttrace] [--format text|json]

record runs tests of the MIT 6.5840 Raft lab with go test, and reports which rules of Raft
the nodes break. FOLDER is the folder with the tests, such as 6.5840/src/raft, or that of
a key/value lab on top of Raft. The command changes no file in FOLDER, and nothing leaves
this machine.

  --run NAME         the tests to run, as for go test -run
  --race             use Go's race detector
  --until-failure N  repeat the tests up to N times, until a test fails or a rule is broken
  --group NAME       in a sharded lab, the group that the saved run shows, such as 101 or
                     controller. The rules are checked for all groups
  --out FILE         save the run as a .rafttrace file, which VS Code with Raft Lab opens.
                     If FILE exists, it is kept under another name
  --format FORM      text or json; with json, the output of the tests goes to stderr

The exit code is that of go test. It is 1 if the command ends a test because a node hangs.
It is 2 if the command is wrong, if the lab or Go is missing, or if FILE cannot be written.
It is 130 if you stop the command; it then still reports and saves what it has recorded.
`;

const wrong = 2;
const stopped = 130;

interface Asked {
  readonly folder: string;
  readonly run: string;
  readonly isRace: boolean;
  readonly group: string | undefined;
  readonly times: number;
  readonly out: string | undefined;
  readonly isJson: boolean;
}

/** Runs `raft-lab record` with the arguments after it. Returns the exit code. */
export async function record(words: readonly string[], terminal: Terminal): Promise<number> {
  const refuse = (reason: string): number => {
    terminal.err(`raft-lab: ${visible(reason)}\nSee raft-lab record --help.\n`);
    return wrong;
  };
  const asked = read(words);
  if (asked === null) {
    terminal.out(recordHelp);
    return 0;
  }
  if (typeof asked === "string") return refuse(asked);
  const go = await goIn(asked);
  if (go.path === undefined) return refuse(go.problem);
  const signal = terminal.interrupted?.() ?? new AbortController().signal;
  const recording = await recordUntilFailure(asked, go.path, terminal, signal);
  if (recording === undefined) return stopped;
  const report = asked.isJson ? recordingJson : recordingText;
  terminal.out(report(recording.result, recording.chapters));
  if (asked.out !== undefined && !(await save(recording, asked.out, terminal))) return wrong;
  return signal.aborted ? stopped : (recording.result.exitCode ?? stopped);
}

/** Reads the arguments. Returns a sentence if they are wrong, and null if they ask for help. */
function read(words: readonly string[]): Asked | string | null {
  let parsed;
  try {
    parsed = parseArgs({
      args: [...words],
      allowPositionals: true,
      options: {
        run: { type: "string" },
        race: { type: "boolean", default: false },
        "until-failure": { type: "string", default: "1" },
        group: { type: "string" },
        out: { type: "string" },
        format: { type: "string", default: "text" },
        help: { type: "boolean", short: "h", default: false },
      },
    });
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
  const { values, positionals } = parsed;
  if (values.help) return null;
  const [folder, ...more] = positionals;
  if (folder === undefined || folder === "") return "name the FOLDER that holds the tests";
  if (more.length > 0) return "name one FOLDER only";
  if (values.run === undefined) return "name the tests: --run TestInitialElection3A";
  const times = Number(values["until-failure"]);
  if (!Number.isInteger(times) || times < 1) return "--until-failure needs a whole number above 0";
  const { format, group, out } = values;
  if (format !== "text" && format !== "json") return `--format must be text or json, not ${format}`;
  if (out !== undefined && !out.endsWith(".rafttrace")) return "--out needs a .rafttrace file";
  return {
    folder,
    run: values.run,
    isRace: values.race,
    group,
    times,
    out,
    isJson: format === "json",
  };
}

type GoFound = { readonly path: string } | { readonly path?: undefined; readonly problem: string };

/** Finds the `go` program for the tests in the folder, or says why they cannot run. */
async function goIn({ folder, group }: Asked): Promise<GoFound> {
  const lab = await findLab(folder);
  if (lab === undefined) {
    const unread = await access(folder).catch(errorName);
    if (unread !== undefined) return { problem: unreadText(folder, unread) };
    const cause = await obstacleIn(folder);
    if (cause !== undefined)
      return { problem: `the tests in ${folder} cannot be recorded: ${cause}` };
    const problem = `${folder} holds no tests of the Raft lab. Name the folder with the tests, such as 6.5840/src/raft`;
    return { problem };
  }
  if (group !== undefined && lab.groups.length === 0) {
    return { problem: "--group is for a sharded lab, but these tests have only one group" };
  }
  const found = await goFor(lab);
  switch (found.kind) {
    case "found":
      return found.go;
    case "windows":
      return { problem: "this lab does not run on Windows. Run it in WSL, on Linux or on a Mac" };
    case "missing":
      return { problem: "Go was not found on this machine. Install it from https://go.dev/dl" };
    case "old": {
      const { path, version } = found.go;
      return {
        problem: `this lab needs Go ${lab.minimumGo} or newer, but ${path} is Go ${version}`,
      };
    }
    default:
      return unreachable(found);
  }
}

interface Recording {
  readonly result: RecordedTests;
  readonly chapters: readonly Chapter[];
  readonly run: Run | undefined;
}

async function recordUntilFailure(
  asked: Asked,
  go: string,
  terminal: Terminal,
  signal: AbortSignal,
): Promise<Recording | undefined> {
  const builds = asked.times === 1 ? undefined : new Builds();
  try {
    return await recordRuns(asked, go, terminal, signal, builds);
  } finally {
    await builds?.close();
  }
}

async function recordRuns(
  asked: Asked,
  go: string,
  terminal: Terminal,
  signal: AbortSignal,
  builds: Builds | undefined,
): Promise<Recording | undefined> {
  const { folder, run, isRace, group, times } = asked;
  const write = asked.isJson ? terminal.err : terminal.out;
  let last: Recording | undefined;
  for (let round = 1; round <= times && !signal.aborted; round++) {
    const chapters: Chapter[] = [];
    // If the tests run several times, only the output of a failed run or of the last run is printed.
    let output = "";
    const onOutput = times === 1 ? write : (text: string) => void (output += text);
    const onEvent = (event: TraceEvent) => {
      if (event.kind === "testBegan") chapters.push({ name: event.name, from: event.time });
    };
    const source = oneRunSource(
      { folder: resolve(folder), run, isRace, group, go, onOutput },
      builds,
    );
    // The past of a run costs time and memory, so it is kept only if it will be saved.
    const kept = asked.out === undefined ? undefined : new Run(source);
    const result = await (kept?.start(signal, { onEvent }) ?? source.feed(unkept(onEvent), signal));
    // If the user stops a run before its first test, the run before it is the last one.
    if (signal.aborted && result.tests.length === 0) break;
    last = { result, chapters, run: kept };
    if (isWrong(result) || round === times) write(output);
    if (isWrong(result)) break;
    if (times > 1) terminal.err(`run ${round} of ${times} passed\n`);
  }
  return last;
}

function unkept(take: RunInput["take"]): RunInput {
  return { take, begin() {}, note() {}, describe() {}, rest: () => undefined };
}

/** Saves the run, unless it is empty. Returns false if the file cannot be written. */
async function save({ result, run }: Recording, path: string, { err }: Terminal): Promise<boolean> {
  if (run === undefined || result.tests.length === 0) {
    err(`${visible(path)} is not written, because no test was recorded.\n`);
    return true;
  }
  const temporary = temporaryBeside(path);
  try {
    await saveRun(run.history, temporary, aboutOf(run));
    // No two runs are the same, and the old one may show a failure that is rare.
    const old = await lstat(path).catch(() => undefined);
    if (old !== undefined && !old.isDirectory()) {
      err(`The old ${visible(path)} is kept as ${visible(await keepOld(path))}.\n`);
    }
    await rename(temporary, path);
    return true;
  } catch (error) {
    await rm(temporary, { force: true }).catch(() => {});
    err(`raft-lab: ${visible(path)} cannot be written (${visible(errorName(error))})\n`);
    return false;
  }
}

import { chmod, link, readdir, readFile, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import type { Millis } from "../../../raft/index.ts";
import type { GoLab } from "../lab/lab.ts";
import type { RecordOptions } from "../request/recording.ts";
import { runProcess, type ProcessExitStatus } from "../lab/run-process.ts";
import {
  buildFlags,
  buildServers,
  goTest,
  realTimeOverlay,
  type GoTestExit,
  type TestConfig,
} from "./run-tests.ts";
import { prepareServers } from "./server-processes.ts";

/** Tests that Go has built, and how `go test` starts them. */
export interface TestProgram {
  readonly path: string;
  readonly parameters: readonly string[];
  /** The PATH for the tests. Go puts its own folder first. */
  readonly searchPath?: string;
  readonly packageName: string;
  /** The folder with the servers' programs, if each server is a process of its own. */
  readonly servers?: string | undefined;
  /** Says what the recording lacks, in one sentence for each thing. */
  readonly missing: readonly string[];
}

/**
 * Builds the tests with the recorder into `folder`. Go does everything that `go test` does, such as
 * `go vet`, but in place of the tests it starts a script. The script keeps the program and its parameters.
 *
 * Returns undefined if this fails, for example because the student's code has an error.
 */
export async function buildTests(
  lab: GoLab,
  folder: string,
  options: RecordOptions,
  config: TestConfig,
): Promise<TestProgram | undefined> {
  const { path: overlay, missing } = await realTimeOverlay(lab, folder);
  const flags = buildFlags(options, overlay);
  let servers: string | undefined;
  if (lab.shape === "processes") {
    const prepared = await prepareServers(lab, folder);
    if ((await buildServers(lab, prepared, flags, config)) !== 0) return undefined;
    servers = prepared.folder;
  }
  const path = join(folder, `${basename(lab.folder)}.test`);
  const start = join(folder, "start");
  const captureScriptPath = join(folder, "keep-tests");
  await writeFile(captureScriptPath, captureScript(path, start));
  await chmod(captureScriptPath, 0o755);
  let output = "";
  const exitCode = await goTest(lab, options, [...flags, "-exec", quoted(captureScriptPath)], {
    ...config,
    onOutput: (text) => void (output += text),
  });
  const packageName = /^ok[ \t]+(\S+)/m.exec(output)?.[1];
  if (exitCode !== 0 || packageName === undefined) return undefined;
  const [searchPath = "", ...parameters] = (await readFile(start, "utf8")).trimEnd().split("\n");
  return { path, parameters, searchPath, packageName, servers, missing };
}

/**
 * After the tests, Go removes its own temporary folder. So the script fails if a parameter names a file
 * there, such as the one for the coverage.
 */
function captureScript(path: string, start: string): string {
  return `#!/bin/sh
program="$1"
shift
case "$*" in *"\${program%/*}/"*) exit 1 ;; esac
cp "$program" ${quoted(path)} && printf '%s\\n' "$PATH" "$@" > ${quoted(start)}
`;
}

function quoted(path: string): string {
  return `'${path.replaceAll("'", `'\\''`)}'`;
}

/** Runs tests that are already built. The output and the exit code are those of `go test`. */
export async function runProgram(
  program: TestProgram,
  lab: GoLab,
  folder: string,
  { environment, onOutput, signal }: Omit<TestConfig, "go">,
): Promise<GoTestExit> {
  const { path, parameters, searchPath, packageName, servers, missing } = program;
  const timeoutMillis = killTimeoutMillis(parameters);
  const begin = performance.now();
  const ended = await runProcess({
    // Like Go, we give both streams of the tests one pipe. With two pipes, lines could change their order.
    ...(process.platform === "win32"
      ? { program: path, parameters }
      : { program: "/bin/sh", parameters: ["-c", 'exec "$0" "$@" 2>&1', path, ...parameters] }),
    folder: servers === undefined ? lab.folder : await folderWith(servers, lab, folder),
    environment: { ...environment, ...(searchPath !== undefined && { PATH: searchPath }) },
    signal,
    onOutput,
    ...(timeoutMillis !== undefined && { timeoutMillis }),
  });
  if (ended === null) return { exitCode: null, missing };
  const seconds = ((performance.now() - begin) / 1000).toFixed(3);
  const [verdict, exitCode] = ended.code === 0 ? ["ok  ", 0] : [`${endOf(ended)}\nFAIL`, 1];
  onOutput(`${verdict}\t${packageName}\t${seconds}s\n`);
  return { exitCode, missing };
}

/** Makes a folder in which the test finds the servers' programs. */
async function folderWith(servers: string, lab: GoLab, folder: string): Promise<string> {
  const { folder: main, testFolder } = await prepareServers(lab, folder);
  for (const name of await readdir(servers)) await link(join(servers, name), join(main, name));
  return testFolder;
}

function endOf({ code, killedBy, wasTooLong }: ProcessExitStatus): string {
  const how =
    killedBy === null ? `exit status ${code}` : `signal: ${signalNames[killedBy] ?? killedBy}`;
  return wasTooLong ? `*** Test killed: ran too long.\n${how}` : how;
}

/** Go's words for signals. The system kills a program if the memory is full. */
const signalNames: Partial<Record<NodeJS.Signals, string>> = { SIGKILL: "killed" };

/**
 * Tests that reach their timeout end by themselves. If they hang so badly that they cannot, `go test` ends
 * them a minute later. Undefined if they have no timeout.
 */
export function killTimeoutMillis(parameters: readonly string[]): Millis | undefined {
  const timeout = parameters.find((each) => each.startsWith("-test.timeout=")) ?? "";
  // Go writes a time like `10m0s`.
  const parts = [...timeout.matchAll(/([\d.]{1,20})(ms|[hms])/g)];
  const millis = parts.reduce((sum, [, count, unit = ""]) => {
    return sum + Number(count) * (unitMillis[unit] ?? 0);
  }, 0);
  return millis === 0 ? undefined : Math.min(millis + 60_000, maxTimerDelayMillis);
}

const unitMillis: Readonly<Record<string, Millis>> = { h: 3_600_000, m: 60_000, s: 1000, ms: 1 };

/** A timer with a longer delay would end at once. */
const maxTimerDelayMillis: Millis = 2 ** 31 - 1;

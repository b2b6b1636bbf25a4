import { spawn, type ChildProcess } from "node:child_process";
import { errorText } from "../../../platform/node/index.ts";
import type { SourceLocation } from "../../../rules/index.ts";
import { formatProcessExit, formatSpawnFailure, showsStartupError } from "./exit-message.ts";
import { watchdogProgram } from "./watchdog.ts";
import type { ProcessLaunchConfig } from "./launch.ts";
import { LineSplitter } from "./line-splitter.ts";
import { maxPrintedLineBytes, ProcessOutputLimiter } from "./output-limiter.ts";
import { findOwnCodeInStack } from "./stack-location.ts";

export interface ProcessListener {
  /** A line of stderr or stdout. Long lines are cut, and a flood is thinned out with a note. */
  printed(line: string): void;
  /** If this is given, stdout carries messages: all its lines come here, and none is printed. */
  readonly stdout?:
    | {
        readonly maxBytes: number;
        line(line: string): void;
        /** A line has more than `maxBytes`, and is left out. */
        tooLong(): void;
      }
    | undefined;
}

export interface ProcessEnd {
  /** `killed`: by `kill`. `failed`: the program could not start. `exited`: it has ended by itself. */
  readonly kind: "killed" | "failed" | "exited";
  /** What has happened and what to do, in whole sentences. They do not name the node. */
  readonly sentence: string;
  readonly lastLines: readonly string[];
  /** Only if the process has ended with a code other than 0, or by a signal that we did not send. */
  readonly death?: ProcessDeath | undefined;
}

export interface ProcessDeath {
  /** Such as `exit code 1` or `the signal SIGSEGV`. */
  readonly how: string;
  /** The line of the student's code that its stack names. */
  readonly location?: SourceLocation | undefined;
  /** True if its last lines show a common reason why a program cannot start, such as a taken port. */
  readonly isLikeFailedStart: boolean;
}

/** What the watchdog reports. */
interface WatchdogMessage {
  readonly failure?: unknown;
  readonly code?: unknown;
  readonly signal?: unknown;
}

/** A node with more unread input than this has stopped reading. */
const unreadBytesLimit = 8 * 1024 * 1024;

/** How long we read on after the end, if an unknown process still holds the node's stdout. */
const lastOutputMillis = 2000;

/** One process of a node, from its start to its end. It ends with all its children, at the latest when we do. */
export class NodeProcess {
  /** Resolves when the process has ended, after its last line. Never rejects. */
  readonly ended: Promise<ProcessEnd>;
  readonly #printed: ProcessOutputLimiter;
  #watchdog: ChildProcess | undefined;
  #isKilled = false;

  constructor(launch: ProcessLaunchConfig, listener: ProcessListener) {
    this.#printed = new ProcessOutputLimiter((line) => listener.printed(line));
    this.ended = this.#run(launch, listener).catch((error: unknown) => {
      const sentence = `The process could not start: ${errorText(error)}.`;
      return { kind: "failed", sentence, lastLines: [] };
    });
  }

  /** The last lines that the process has printed. */
  get lastLines(): readonly string[] {
    return this.#printed.last;
  }

  /** Writes to stdin. Returns false, and writes nothing, if the process has ended or has stopped reading. */
  write(text: string): boolean {
    const stdin = this.#watchdog?.stdin;
    if (this.#isKilled || stdin?.writable !== true) return false;
    if (stdin.writableLength > unreadBytesLimit) return false;
    stdin.write(text);
    return true;
  }

  /** Adds a line to the output, within the same limits as the lines that the process prints. */
  print(line: string): void {
    this.#printed.add(line.slice(0, maxPrintedLineBytes), line.length > maxPrintedLineBytes);
  }

  /** Ends the process and its children as a power cut would: they get no time to save anything. */
  kill(): Promise<ProcessEnd> {
    this.#isKilled = true;
    // The watchdog ends the node when its channel closes.
    if (this.#watchdog?.connected === true) this.#watchdog.disconnect();
    return this.ended;
  }

  async #run(launch: ProcessLaunchConfig, listener: ProcessListener): Promise<ProcessEnd> {
    const watchdog = spawn(process.execPath, ["-e", watchdogProgram], {
      // In VS Code, `execPath` is the editor itself. This variable makes it run as Node.
      env: { ...process.env, ELECTRON_RUN_AS_NODE: "1", NODE_OPTIONS: "" },
      stdio: ["pipe", "pipe", "pipe", "ipc"],
      detached: true,
      windowsHide: true,
    });
    this.#watchdog = watchdog;
    const exited = new Promise((done, fail) => watchdog.on("exit", done).on("error", fail));
    const disconnected = new Promise((done) => watchdog.on("disconnect", done));
    let lastMessage: WatchdogMessage = {};
    watchdog.on("message", (message: WatchdogMessage) => (lastMessage = message));
    // The process may end before it has read its input.
    watchdog.stdin?.on("error", () => {});
    if (launch.input) this.write(launch.input);
    const read = this.#read(watchdog, listener);
    if (watchdog.pid !== undefined) {
      watchdog.send(
        { words: launch.words, env: environmentOf(launch), cwd: launch.folder },
        () => {},
      );
    }
    await exited;
    const isKilled = this.#isKilled;
    endGroupOf(watchdog);
    const timer = setTimeout(
      () => watchdog.stdio.forEach((pipe) => pipe?.destroy()),
      lastOutputMillis,
    );
    await Promise.all([read, disconnected]);
    clearTimeout(timer);
    this.#printed.endGap();
    const { lastLines } = this;
    if (isKilled) return { kind: "killed", sentence: "The process was stopped.", lastLines };
    if (typeof lastMessage.failure === "string")
      return {
        kind: "failed",
        sentence: await formatSpawnFailure(lastMessage.failure, launch),
        lastLines,
      };
    const death = await this.#deathOf(lastMessage, launch);
    const sentence = formatProcessExit(lastMessage, lastLines);
    return { kind: "exited", sentence, lastLines, ...(death && { death }) };
  }

  async #deathOf(
    { code, signal }: WatchdogMessage,
    launch: ProcessLaunchConfig,
  ): Promise<ProcessDeath | undefined> {
    const hasFailed = typeof code === "number" && code !== 0;
    if (!hasFailed && typeof signal !== "string") return undefined;
    return {
      how: hasFailed ? `exit code ${code}` : `the signal ${String(signal)}`,
      location: await findOwnCodeInStack(this.#printed.tail, launch),
      isLikeFailedStart: showsStartupError(this.lastLines),
    };
  }

  /** Resolves when stdout and stderr are closed. */
  async #read(watchdog: ChildProcess, { stdout }: ProcessListener): Promise<void> {
    const printing = () =>
      new LineSplitter(maxPrintedLineBytes, (line, isCut) => this.#printed.add(line, isCut));
    const messages =
      stdout &&
      new LineSplitter(stdout.maxBytes, (line, isCut) =>
        isCut ? stdout.tooLong() : stdout.line(line),
      );
    const pipes = [
      [watchdog.stdout, messages ?? printing()],
      [watchdog.stderr, printing()],
    ] as const;
    await Promise.all(
      pipes.map(async ([pipe, lines]) => {
        pipe?.on("error", () => {});
        pipe?.on("data", (chunk: Buffer) => {
          lines.add(chunk);
          // Node would read a flood 2 MB at a time, and messages would wait that long.
          pipe.pause();
          setImmediate(() => pipe.resume());
        });
        await new Promise((done) => pipe?.on("close", done));
        lines.end();
      }),
    );
  }
}

function environmentOf({ environment }: ProcessLaunchConfig): NodeJS.ProcessEnv {
  // Windows ignores the case of these names, and calls one of them "Path".
  const spelt = (name: string) => (process.platform === "win32" ? name.toUpperCase() : name);
  const replaced = new Set(["ELECTRON_RUN_AS_NODE", ...Object.keys(environment).map(spelt)]);
  const inherited = Object.entries(process.env).filter(([name]) => !replaced.has(spelt(name)));
  // Python holds back what it prints to a pipe, and on Windows fails to print an emoji there.
  const python = { PYTHONUNBUFFERED: "1", PYTHONIOENCODING: "utf-8" };
  return { ...Object.fromEntries(inherited), ...python, ...environment };
}

/** The watchdog ends its group itself, unless somebody has killed the watchdog. */
function endGroupOf({ pid }: ChildProcess): void {
  if (pid === undefined || process.platform === "win32") return;
  try {
    process.kill(-pid, "SIGKILL");
  } catch {
    // The group is empty.
  }
}

import { spawn } from "node:child_process";
import { killGroupOnExit } from "../../../platform/node/index.ts";

export interface RunProcessOptions {
  readonly program: string;
  readonly parameters: readonly string[];
  readonly folder: string;
  readonly environment?: Readonly<Record<string, string>>;
  /**
   * A temporary folder of ours, in which Go builds unless the user has chosen another in GOTMPDIR. A Go that
   * is killed leaves its files behind, and they then go with this folder.
   */
  readonly buildFolder?: string | undefined;
  readonly signal?: AbortSignal | undefined;
  /** A Go program that still runs after this time has to print its stacks and end. */
  readonly timeoutMillis?: number;
  readonly onOutput?: (text: string) => void;
}

/** How a process ended: with an exit code or by a signal. */
export interface ProcessExitStatus {
  readonly code: number | null;
  readonly killedBy: NodeJS.Signals | null;
  /** True if the process ran longer than it may. */
  readonly wasTooLong: boolean;
}

/** When Go and its tests are told to end, they have this long to do it by themselves. */
const stopTimeoutMillis = 2000;

/**
 * Runs Go or a test program, and returns how it ended; null if it was stopped. Stopping also ends the
 * processes that it has started, and so does our own end.
 */
export function runProcess(run: RunProcessOptions): Promise<ProcessExitStatus | null> {
  const { program, parameters, folder, environment, signal, onOutput = () => {} } = run;
  const { timeoutMillis, buildFolder } = run;
  const isWindows = process.platform === "win32";
  if (signal?.aborted === true) return Promise.resolve(null);
  return new Promise((resolve, reject) => {
    const child = spawn(program, parameters, {
      cwd: folder,
      env: {
        ...process.env,
        PWD: folder,
        ...(buildFolder && { GOTMPDIR: buildFolder }),
        ...environment,
      },
      stdio: ["ignore", "pipe", "pipe"],
      // The program gets a process group of its own, so that we can stop all processes of the test.
      detached: !isWindows,
    });
    killGroupOnExit(child);
    const timers: NodeJS.Timeout[] = [];
    let wasTooLong = false;
    const send = (how: NodeJS.Signals): void => {
      if (child.pid === undefined) return;
      if (isWindows) spawn("taskkill", ["/pid", String(child.pid), "/t", "/f"]);
      else {
        try {
          process.kill(-child.pid, how);
        } catch {
          // All processes of the group have already ended.
        }
      }
    };
    const end = (how: NodeJS.Signals): void => {
      send(how);
      timers.push(setTimeout(() => send("SIGKILL"), stopTimeoutMillis));
    };
    const stop = (): void => end("SIGINT");
    const endLate = (): void => {
      wasTooLong = true;
      end("SIGQUIT");
    };
    if (timeoutMillis !== undefined) timers.push(setTimeout(endLate, timeoutMillis));
    signal?.addEventListener("abort", stop, { once: true });
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding("utf8").on("data", onOutput);
    }
    const settle = (): void => {
      for (const timer of timers) clearTimeout(timer);
      signal?.removeEventListener("abort", stop);
    };
    child.on("error", (error) => {
      settle();
      reject(error);
    });
    child.on("close", (code, killedBy) => {
      settle();
      resolve(signal?.aborted === true ? null : { code, killedBy, wasTooLong });
    });
  });
}

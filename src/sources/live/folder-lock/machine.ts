import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { readFile, readlink } from "node:fs/promises";
import { hostname, uptime } from "node:os";
import { hasErrorCode, isNotFoundError } from "../../../platform/node/index.ts";

/** Where a process runs. The id of a process has a meaning only for other processes on the same machine. */
export interface MachineIdentity {
  /** A hash of its name, because students hand in the folder. The marks of versions up to 0.12.0 have the name. */
  readonly host: string;
  /**
   * Names one start of one system. On Linux, each container has a name of its own. WSL has another
   * name than Windows.
   */
  readonly boot: string;
  /** The id that macOS gives each boot. There, the host name and the time of the boot may change while it runs. */
  readonly bootId?: string | undefined;
}

/** What this process knows about itself and about other processes on the same system. */
export interface Machine extends MachineIdentity {
  readonly processId: number;
  /** The time of the clock, which goes on while a laptop sleeps. */
  now(): number;
  /** Finds out whether a process runs. */
  lookFor(processId: number): Promise<FoundProcess>;
}

export type FoundProcess =
  | { readonly kind: "gone" }
  /**
   * `start` tells this process from an earlier one with the same id. Null if the system does not say when
   * a process started.
   */
  | { readonly kind: "alive"; readonly start: string | null };

let cachedMachine: Promise<Machine> | undefined;

export function thisMachine(): Promise<Machine> {
  cachedMachine ??= detectMachine();
  return cachedMachine;
}

async function detectMachine(): Promise<Machine> {
  return {
    host: hashOfHost(hostname()),
    boot: await bootOf(),
    bootId: process.platform === "darwin" ? await macBootId() : undefined,
    processId: process.pid,
    now: () => Date.now(),
    lookFor,
  };
}

/** A hash stays as it is. No host name has a `#`. */
function hashOfHost(host: string): string {
  if (host.startsWith("#")) return host;
  return `#${createHash("sha256").update(host).digest("hex").slice(0, 8)}`;
}

export function isSameMachine(one: MachineIdentity, other: MachineIdentity): boolean {
  if (one.bootId !== undefined && other.bootId !== undefined) return one.bootId === other.bootId;
  if (hashOfHost(one.host) !== hashOfHost(other.host)) return false;
  if (one.boot === other.boot) return true;
  const [first, second] = [secondsOf(one.boot), secondsOf(other.boot)];
  return Math.abs(first - second) <= bootTolerance;
}

/**
 * In seconds. We know the time of a boot only this exactly, because the clock may be set while
 * the system runs.
 */
const bootTolerance = 10;

/**
 * The time of the boot in seconds. If the system has an id for the boot instead, this is NaN,
 * which equals nothing.
 */
function secondsOf(boot: string): number {
  return /^\d+$/.test(boot) ? Number(boot) : Number.NaN;
}

async function bootOf(): Promise<string> {
  try {
    const boot = await readFile("/proc/sys/kernel/random/boot_id", "utf8");
    return `${boot.trim()} ${await readlink("/proc/self/ns/pid")}`;
  } catch {
    // This is not Linux, which has an id for each boot. So we use the time of the boot.
    return String(Math.round(Date.now() / 1000 - uptime()));
  }
}

/** Undefined if the system does not say. */
function macBootId(): Promise<string | undefined> {
  return new Promise((resolve) => {
    execFile(
      "/usr/sbin/sysctl",
      ["-n", "kern.bootsessionuuid"],
      { timeout: 2000 },
      (error, printed) => {
        const id = printed.trim();
        resolve(error === null && /^[\da-f-]{36}$/i.test(id) ? id : undefined);
      },
    );
  });
}

async function lookFor(processId: number): Promise<FoundProcess> {
  if (!isAlive(processId)) return { kind: "gone" };
  if (process.platform !== "linux") return { kind: "alive", start: null };
  try {
    return parseProcStat(await readFile(`/proc/${processId}/stat`, "utf8"));
  } catch (error) {
    return isNotFoundError(error) ? { kind: "gone" } : { kind: "alive", start: null };
  }
}

/**
 * Reads the text of `/proc/PID/stat`, see proc_pid_stat(5). The second field is the name in parentheses,
 * which may contain any character.
 */
export function parseProcStat(stat: string): FoundProcess {
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  const [state, start] = [fields[0], fields[19]];
  // The process has ended, but its parent has not read the exit code yet.
  if (state === "Z" || state === "X") return { kind: "gone" };
  return { kind: "alive", start: start ?? null };
}

function isAlive(processId: number): boolean {
  try {
    // Signal 0 is not really sent. The call only checks whether the process exists (kill(2)).
    process.kill(processId, 0);
    return true;
  } catch (error) {
    return hasErrorCode(error, "EPERM");
  }
}

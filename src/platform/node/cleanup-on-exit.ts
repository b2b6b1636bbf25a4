import { spawn, type ChildProcess } from "node:child_process";

/** `read` fails if its input ends without a line. */
const killGroupScript = 'read -r line || kill -s KILL -- "-$0"';

/**
 * Ends the process group of `leader` if this process or thread ends before it, also by `kill -9`. Call it
 * right after `leader` was spawned as `detached`. It does nothing on Windows, which has no such groups.
 *
 * The watchdog is a shell, whose input the system closes when we end. A search starts many programs a second,
 * and a watchdog that runs Node would take longer to start than they run.
 */
export function killGroupOnExit(leader: ChildProcess): void {
  if (leader.pid === undefined) return;
  // After its exit, the system may give the leader's id to a process that is not ours.
  leader.once("exit", killGroupIdOnExit(leader.pid));
}

/** As `killGroupOnExit`, for a group that another program has started. Call the result when the leader has ended. */
export function killGroupIdOnExit(leader: number): () => void {
  return startWatchdog(killGroupScript, String(leader));
}

/** Removes a temporary folder if we end before the result is called. The programs that use it end first. */
export function removeFolderOnExit(folder: string): () => void {
  return startWatchdog('read -r line || { sleep 1; rm -rf -- "$0"; }', folder);
}

function startWatchdog(script: string, parameter: string): () => void {
  if (process.platform === "win32") return () => {};
  const watchdog = spawn("/bin/sh", ["-c", script, parameter], {
    stdio: ["pipe", "ignore", "ignore"],
    // A signal to our own group must not end the watchdog, too.
    detached: true,
  });
  // The work can go on without a watchdog.
  watchdog.on("error", () => {});
  watchdog.stdin?.on("error", () => {});
  return () => void watchdog.stdin?.end("\n");
}

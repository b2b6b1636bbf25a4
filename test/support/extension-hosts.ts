import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { until } from "./until.ts";

/** An extension host that was told to end has done so within this time, in seconds. */
const secondsToEnd = 6;

/** The process of the newest extension host that a VS Code server has started, from the server's logs. */
export function newestExtensionHost(logs: string): Promise<number> {
  return until("the log of an extension host", async () => {
    const [newest] = (await readdir(logs, { recursive: true }))
      .filter((name) => name.endsWith("remoteexthost.log"))
      .toSorted((one, other) => other.localeCompare(one, "en", { numeric: true }));
    const log = newest === undefined ? "" : await readFile(join(logs, newest), "utf8");
    const found = /Extension host with pid (\d+) started/.exec(log)?.[1];
    return found === undefined ? undefined : Number(found);
  });
}

/**
 * Waits until the extension host of a window that was reloaded has ended. A browser sometimes leaves the page
 * before it has told the host to end. The server then keeps that host for a reconnection, and its cluster
 * keeps the lab's folder. Such a host is ended here, as the server would do minutes later.
 */
export async function endOldHost(processId: number): Promise<void> {
  const ended = (seconds?: number) =>
    until("the old extension host to end", () => (isAlive(processId) ? undefined : true), seconds);
  try {
    await ended(secondsToEnd);
  } catch {
    console.log("The reload left the old extension host running. The test ends it.");
    if (isAlive(processId)) process.kill(processId, "SIGKILL");
    await ended();
  }
}

function isAlive(processId: number): boolean {
  try {
    return process.kill(processId, 0);
  } catch {
    return false;
  }
}

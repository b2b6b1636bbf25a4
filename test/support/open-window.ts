import { after } from "node:test";
import { versionNamed } from "../../tools/start/vscode-server.mjs";
import { WindowPool } from "./window-pool.ts";
import { Workbench, type WorkbenchOptions } from "./workbench.ts";

/** RAFT_LAB_VSCODE_VERSION chooses the version of VS Code: newest or oldest. */
export const version = versionNamed(process.env["RAFT_LAB_VSCODE_VERSION"] ?? "newest");

/** By `isolatesWebviews`, which is a setting of the browser. */
const pools = new Map<boolean, Promise<WindowPool>>();
after(() => Promise.all([...pools.values()].map(async (pool) => (await pool).close())));

/**
 * Opens a window with a workspace and an extension host of its own. All tests in this process share the browser
 * and the server, so each must close its window before the next one opens.
 */
export async function openWindow(
  options: Omit<WorkbenchOptions, "version"> = {},
): Promise<Workbench> {
  // With the default timing, a heartbeat that comes 0.3 s late can start an election. With this one, it takes 1.2 s.
  const timing = options.isNewUser === true ? {} : { "raftLab.timing": "raftos" };
  const settings = { ...timing, ...options.settings };
  const { isolatesWebviews = false } = options;
  const pool = pools.get(isolatesWebviews) ?? WindowPool.start(isolatesWebviews);
  pools.set(isolatesWebviews, pool);
  return await Workbench.open({ ...options, version, settings }, await pool);
}

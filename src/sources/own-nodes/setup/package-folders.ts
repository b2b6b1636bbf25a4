import { basename, join } from "node:path";
import { pathExists, runFoldersName } from "../../../platform/node/index.ts";

/** Whether a folder has installed packages, a compiler's output or earlier runs, and none of the student's code. */
export async function holdsPackages(folder: string): Promise<boolean> {
  if (["node_modules", "vendor", "target", runFoldersName].includes(basename(folder))) return true;
  return (await pathExists(join(folder, "pyvenv.cfg"))) || pathExists(join(folder, "conda-meta"));
}

import { basename, join } from "node:path";
import { pathExists, runFoldersName } from "../../../platform/node/index.ts";

const packageFolders = ["node_modules", "site-packages", "vendor", "target", runFoldersName];

/** Whether a folder has installed packages, a compiler's output or earlier runs, and none of the student's code. */
export async function holdsPackages(folder: string): Promise<boolean> {
  if (packageFolders.includes(basename(folder))) return true;
  return (await pathExists(join(folder, "pyvenv.cfg"))) || pathExists(join(folder, "conda-meta"));
}

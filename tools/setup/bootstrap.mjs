import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { installedNode, installNode, isNewEnough, pinnedNode } from "./node-package.mjs";
import { npm, root, timed } from "./npm.mjs";

/**
 * Installs what is missing: the packages of package-lock.json, and a newer Node if ours is too old.
 *
 * @returns {Promise<string>} the path of the Node for our tools and tests
 */
export async function bootstrap() {
  if (!isInstalled()) {
    if (process.platform === "win32" && process.execPath.startsWith(join(root, "node_modules"))) {
      throw new Error(
        "The packages have changed. Run `npm ci` first: Windows cannot replace the Node that runs this.",
      );
    }
    // No package needs its script. Our own would build the library, which only `npm pack` needs.
    const parameters = ["ci", "--include=dev", "--include=optional", "--ignore-scripts"];
    await timed("Installing the packages of package-lock.json", () => npm(parameters));
  }
  return nodeForTools();
}

/**
 * The user's own Node if it is new enough. Otherwise the pinned one, which goes into node_modules, so that
 * `npx node FILE.ts` finds it, too.
 */
export async function nodeForTools() {
  // If this process runs on the pinned Node, `npm ci` may have just removed its file.
  if (isNewEnough(process.versions.node) && existsSync(process.execPath)) return process.execPath;
  if (existsSync(installedNode(root))) return installedNode(root);
  return timed(`Fetching Node ${pinnedNode}`, () => installNode(pinnedNode, root));
}

/** Whether the packages that npm has installed are those of package-lock.json. */
function isInstalled() {
  const wanted = packagesOf(join(root, "package-lock.json"));
  const installed = packagesOf(join(root, "node_modules", ".package-lock.json"));
  return Object.entries(wanted).every(([path, { version, optional }]) => {
    if (path === "") return true;
    const there = installed[path];
    return there === undefined ? optional === true : there.version === version;
  });
}

/**
 * @param {string} lock
 * @returns {Record<string, { version?: string, optional?: boolean }>}
 */
function packagesOf(lock) {
  return existsSync(lock) ? JSON.parse(readFileSync(lock, "utf8")).packages : {};
}

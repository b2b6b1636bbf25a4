/** Downloads programs that tests need from the npm registry, and keeps them between runs. */
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, readFile, readdir, rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { npm, root, runQuietly, timed } from "./npm.mjs";

const cache = join(root, ".vscode-test");

/**
 * @typedef {object} Release one version of a package
 * @property {string} name
 * @property {string} version
 * @property {string} integrity its checksum, as the registry writes it
 */

/**
 * Makes a folder once and keeps it. The folder gets its name only when it is complete, so an
 * interrupted run leaves no incomplete folder under that name.
 *
 * @param {string} name
 * @param {string} what the text to print while the folder is made
 * @param {(folder: string) => Promise<void>} fill gets an empty folder
 * @returns {Promise<string>} the path of the finished folder
 */
export async function cachedFolder(name, what, fill) {
  const finished = join(cache, name);
  if (existsSync(finished)) return finished;
  await removeLeftovers();
  const partial = join(cache, `partial-${process.pid}`);
  await mkdir(partial, { recursive: true });
  await timed(what, () => fill(partial));
  try {
    await rename(partial, finished);
  } catch (error) {
    // Another run may have finished the same folder first. Then we use that one.
    if (!existsSync(finished)) throw error;
    await rm(partial, { recursive: true, force: true });
  }
  return finished;
}

/**
 * Unpacks a package of the npm registry after comparing its checksum. The archive stays until
 * `deleteArchive`, so if the run fails later, the next one need not download it again.
 *
 * @param {Release} release
 * @param {string} folder
 */
export async function unpack({ name, version, integrity }, folder) {
  const archive = archiveOf(name, version);
  if (!existsSync(archive) || (await hashOf(archive)) !== integrity) {
    await npm(["pack", `${name}@${version}`], cache);
    if ((await hashOf(archive)) !== integrity) {
      throw new Error(`${name} ${version} is not the file it was: its checksum differs`);
    }
  }
  await runQuietly("tar", ["-xzf", archive, "--strip-components=1", "-C", folder]);
}

/** @param {Release} release */
export async function deleteArchive({ name, version }) {
  await rm(archiveOf(name, version), { force: true });
}

/**
 * @param {string} name
 * @param {string} version
 */
function archiveOf(name, version) {
  return join(cache, `${name}-${version}.tgz`);
}

/**
 * Removes the incomplete folders that interrupted runs have left. Folders of runs that still work
 * stay.
 */
async function removeLeftovers() {
  await mkdir(cache, { recursive: true });
  for (const name of await readdir(cache)) {
    const [, owner] = /^partial-(\d+)$/.exec(name) ?? [];
    if (owner === undefined || (Number(owner) !== process.pid && isRunning(Number(owner))))
      continue;
    await rm(join(cache, name), { recursive: true, force: true });
  }
}

/** @param {number} processId */
function isRunning(processId) {
  try {
    return process.kill(processId, 0);
  } catch {
    return false;
  }
}

/** @param {string} path */
async function hashOf(path) {
  const hash = createHash("sha512").update(await readFile(path));
  return `sha512-${hash.digest("base64")}`;
}

import { copyFile } from "node:fs/promises";
import { join } from "node:path";
import { runQuietly } from "../setup/npm.mjs";

/**
 * Makes a copy of a Node whose file events are those of a Mac, and of WSL below a folder `mnt/c`. VS Code removes
 * LD_PRELOAD for its watcher and its extension host, so the library is linked into the copy.
 *
 * @param {string} node
 * @param {string} folder gets the copy and the library
 * @returns {Promise<string>} the path of the copy
 */
export async function withLaptopFileEvents(node, folder) {
  const [copy, library] = [join(folder, "node"), join(folder, "file-events.so")];
  const source = join(import.meta.dirname, "file-events.c");
  await runQuietly("cc", ["-shared", "-fPIC", "-o", library, source]);
  await copyFile(node, copy);
  await runQuietly("patchelf", ["--add-needed", library, copy]);
  return copy;
}

/** Lets `npm start` leave out a build or an installation whose sources have not changed. */
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { lstat, readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";

/** What is built, installed or written while Raft Lab is used. A name that is missing here costs a build. */
const notSources = /^(?:\.git|\.vscode-test|node_modules|dist|out|lab|test|raft-lab\.\w+)$/;

/**
 * Does the work, unless it has succeeded before with the same sources.
 *
 * @param {string} project
 * @param {string} stampFile remembers the sources; it must vanish with the work's result
 * @param {() => Promise<unknown>} work
 */
export async function unlessUpToDate(project, stampFile, work) {
  // The stamp is taken first, so that an edit during the work counts as a change.
  const stamp = await stampOf(project);
  if (existsSync(stampFile) && (await readFile(stampFile, "utf8")) === stamp) return;
  await rm(stampFile, { force: true });
  await work();
  await writeFile(stampFile, stamp);
}

/**
 * A hash of the name, size and time of each source file.
 *
 * @param {string} project
 */
async function stampOf(project) {
  const tops = (await readdir(project)).filter((name) => !notSources.test(name));
  const lines = await Promise.all(tops.map((name) => linesOf(join(project, name))));
  return createHash("sha256").update(lines.flat().toSorted().join("\n")).digest("hex");
}

/**
 * A line for each file at or below this path. The types come from `lstat`, because in OneDrive a listing calls
 * every file and folder a link.
 *
 * @param {string} path
 * @returns {Promise<string[]>}
 */
async function linesOf(path) {
  if ((await lstat(path).catch(() => undefined))?.isDirectory()) {
    const names = await readdir(path);
    return (await Promise.all(names.map((name) => linesOf(join(path, name))))).flat();
  }
  // An editor's lock may be a link to nothing.
  const file = await stat(path).catch(() => undefined);
  return file?.isFile() ? [`${path} ${file.size} ${file.mtimeMs}`] : [];
}

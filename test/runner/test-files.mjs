import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { root } from "../../tools/setup/npm.mjs";

/** The folders below a `unit` folder whose tests wait for disks, sockets, processes and clocks. */
const runtime = [
  "platform",
  "sources/live",
  "sources/node-files/disk",
  "sources/other-logs/node",
  "node",
  "processes",
  "wires",
  "commands",
  "hosts/language-server",
  "node",
];

/** The folders whose tests have a stand-in for VS Code. Some of them start clusters. */
const editor = ["hosts/vscode", "vscode"];

/** The features that have tests. */
export const featureNames = existsSync(join(root, "test/features"))
  ? readdirSync(join(root, "test/features")).filter((name) => !name.includes("."))
  : [];

/**
 * The feature to which a test file belongs, or `main` for the main path.
 *
 * @param {string} file
 */
export function featureOf(file) {
  return /^test\/features\/([^/]+)\//.exec(file)?.[1] ?? "main";
}

/**
 * The folder for the unit tests of a folder of src. It need not exist.
 *
 * @param {string} folder
 */
export function unitFolderOf(folder) {
  return folder.replace(/^src(\/features\/[^/]+)?/, "test$1/unit");
}

/**
 * The files of all unit tests, in three groups. Every file is in exactly one: a file that is in none of
 * the folders above is pure.
 */
export function unitTests(files = testsAt("unit")) {
  const others = [...runtime, ...editor];
  return {
    runtime: files.filter((file) => isIn(runtime, file)),
    editor: files.filter((file) => isIn(editor, file)),
    pure: files.filter((file) => !isIn(others, file)),
  };
}

/**
 * The test files of one level, from the main path and from all features.
 *
 * @param {string} level such as `unit` or `window`
 */
export function testsAt(level) {
  return ["test", ...featureNames.map((name) => `test/features/${name}`)]
    .flatMap((folder) => testsBelow(`${folder}/${level}`))
    .toSorted();
}

/**
 * The test files in a folder of the project and in its subfolders.
 *
 * @param {string} folder
 */
export function testsBelow(folder) {
  if (!existsSync(join(root, folder))) return [];
  const names = readdirSync(join(root, folder), { recursive: true, encoding: "utf8" });
  const tests = names.filter((name) => name.endsWith(".test.ts"));
  return tests.map((name) => `${folder}/${name.replaceAll("\\", "/")}`).toSorted();
}

/**
 * @param {string} name of a file in test/support
 * @param {readonly string[]} files
 */
export function testsImporting(name, files) {
  return files.filter((file) => readFileSync(join(root, file), "utf8").includes(`/${name}";`));
}

/**
 * Deals test files out to at most `count` processes, the largest files first, so that the shards take about
 * the same time. A process for each file would cost most of a second each.
 *
 * @param {readonly string[]} files
 * @param {number} count
 */
export function shardsOf(files, count) {
  const size = (/** @type {string} */ file) => statSync(resolve(root, file)).size;
  const bySize = files.toSorted((a, b) => size(b) - size(a));
  return Array.from({ length: Math.min(count, files.length) }, (_, shard) =>
    files.filter((file) => bySize.indexOf(file) % count === shard),
  );
}

/**
 * @param {readonly string[]} folders
 * @param {string} file
 */
function isIn(folders, file) {
  return folders.some((folder) => file.includes(`/unit/${folder}/`));
}

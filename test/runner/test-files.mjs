import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../../tools/npm.mjs";

/** The folders of test/unit whose tests wait for disks, sockets, processes and clocks. */
const runtime = [
  "platform",
  "sources/live",
  "sources/files/node",
  "sources/own-nodes/processes",
  "sources/own-nodes/wires",
  "commands",
  "hosts/language-server",
];

/** The folders whose tests have a stand-in for VS Code. Some of them start clusters. */
const editor = ["hosts/vscode"];

/**
 * The test files of test/unit, in three groups. Every file is in exactly one: a file that is in none of
 * the folders above is pure.
 */
export function unitTests() {
  const files = testsBelow("test/unit");
  const others = [...runtime, ...editor];
  return {
    runtime: files.filter((file) => isIn(runtime, file)),
    editor: files.filter((file) => isIn(editor, file)),
    pure: files.filter((file) => !isIn(others, file)),
  };
}

/** The test files of `npm test` with a long series of seeds or random cases, which only a release runs whole. */
export function testsWithSeries() {
  return ["test/commands", "test/unit"]
    .flatMap(testsBelow)
    .filter((file) =>
      /^import .*\/support\/case-count\.ts";$/m.test(readFileSync(join(root, file), "utf8")),
    );
}

/**
 * The test files in a folder of the project and in its subfolders.
 *
 * @param {string} folder
 * @throws if there is none, because the folder has probably moved
 */
export function testsBelow(folder) {
  const names = readdirSync(join(root, folder), { recursive: true, encoding: "utf8" });
  const tests = names.filter((name) => name.endsWith(".test.ts"));
  if (tests.length === 0) throw new Error(`there are no tests in ${folder}`);
  return tests.map((name) => `${folder}/${name.replaceAll("\\", "/")}`).toSorted();
}

/**
 * @param {readonly string[]} folders
 * @param {string} file
 */
function isIn(folders, file) {
  return folders.some((folder) => file.startsWith(`test/unit/${folder}/`));
}

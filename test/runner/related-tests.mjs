import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { root } from "../../tools/setup/npm.mjs";
import { testsAt, unitFolderOf } from "./test-files.mjs";

/** These tests read the whole source or all documents, so any change can break them. */
export const wholeTreeTests = [
  "test/unit/architecture.test.ts",
  "test/unit/command-table.test.ts",
  "test/unit/documents.test.ts",
  "test/unit/hosts/vscode/manifest-texts.test.ts",
  "test/unit/lab-steps.test.ts",
  "test/unit/readme-figures.test.ts",
  "test/unit/reference.test.ts",
  "test/unit/rules/checks-page.test.ts",
  "test/unit/sabotage.test.ts",
  "test/unit/scenario-copies.test.ts",
  "test/unit/views/pictures/style-rules.test.ts",
];

/**
 * The folders of unit tests for files that no test imports.
 *
 * @type {Readonly<Record<string, readonly string[]>>}
 */
const foldersFor = {
  "package.json": ["test/unit/hosts/vscode"],
  media: ["test/unit/hosts/vscode"],
  scenarios: ["test/unit/sources/scenario", "test/features/teaching/unit/puzzles"],
  syntaxes: ["test/unit/syntaxes"],
};

/**
 * The unit tests beside these files: the tests that have changed themselves, the tests that import a
 * changed file, and the tests in the folder that mirrors its folder.
 *
 * @param {readonly string[]} changed paths from the project's folder
 * @returns {readonly string[]}
 */
export function relatedTests(changed) {
  const tests = testsAt("unit");
  const withTests = new Set(tests.map((test) => posix.dirname(test)));
  const folders = new Set(changed.flatMap((file) => mirrorsOf(file, withTests)));
  // Nearly every test imports an index, and a change there is one of names, which the types check.
  const imported = new Set(changed.filter((file) => !file.endsWith("/index.ts")));
  return tests.filter(
    (test) =>
      wholeTreeTests.includes(test) ||
      changed.includes(test) ||
      folders.has(posix.dirname(test)) ||
      importsOf(test).some((file) => imported.has(file)),
  );
}

/**
 * A folder of src without tests of its own is tested from the nearest folder above it that has some.
 *
 * @param {string} file
 * @param {ReadonlySet<string>} withTests
 * @returns {readonly string[]}
 */
function mirrorsOf(file, withTests) {
  const [top = "", ...rest] = file.split("/");
  if (top !== "src") return foldersFor[top] ?? [];
  for (let depth = rest.length - 1; depth > 0; depth--) {
    const mirror = unitFolderOf([top, ...rest.slice(0, depth)].join("/"));
    if (withTests.has(mirror)) return [mirror];
  }
  return [];
}

/** @param {string} test */
function importsOf(test) {
  const found = readFileSync(join(root, test), "utf8").matchAll(/(?:from |import\()"(\.[^"]+)"/g);
  return [...found].map(([, path = ""]) => posix.join(posix.dirname(test), path));
}

import { existsSync, readFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { root } from "../../tools/setup/npm.mjs";
import { shardsOf, unitTests } from "./test-files.mjs";
import { relatedTests } from "./related-tests.mjs";

/**
 * @typedef {object} Step
 * @property {string} name
 * @property {readonly string[]} parameters of Node
 * @property {boolean} isWaiting it waits for disks, sockets and clocks most of the time
 */

/** Each project of the type checker, and the file in which it keeps what it has checked. */
const projects = [
  { name: "types", folder: ".", cache: "all" },
  { name: "types:pages", folder: "src/views", cache: "pages" },
  { name: "types:page tests", folder: "test/panel", cache: "test-panel" },
];

/** After a change to one of these files, the results for all other files may change, too. */
const settings = /^(?:\.oxlintrc\.json|\.oxfmtrc\.json|package-lock\.json)$|tsconfig\.json$/;

/** The linter and the type checker are written in Go, and take a third less time with this variable. */
export const relaxedGoGcEnvironment = { GOGC: "400" };

/** The command line of Windows holds about this many paths. */
const maxPaths = 400;

/**
 * The steps of `npm run check:all`. Of those that compute, the longest come first.
 *
 * @returns {readonly Step[]}
 */
export function stepsForAll() {
  return [...checksOfAllFiles(), ...tests(() => true)];
}

/** Lint, types and format. */
export function checksOfAllFiles() {
  return [lint([]), ...projects.map(types), format([])];
}

/**
 * The steps of `npm run check`.
 *
 * @param {readonly string[]} changed paths from the project's folder, also of deleted files
 * @returns {readonly Step[]}
 */
export function stepsFor(changed) {
  if (changed.length > maxPaths || changed.some((file) => settings.test(file))) {
    return stepsForAll();
  }
  const present = changed.filter((file) => existsSync(join(root, file)));
  const code = present.filter(isCode);
  const beside = new Set(relatedTests(changed));
  return [
    ...projects.filter((project) => mayUse(project, changed.filter(isCode))).map(types),
    ...(code.length > 0 ? [lint(code)] : []),
    ...tests((file) => beside.has(file)),
    ...(present.length > 0 ? [format(present)] : []),
  ];
}

/** @param {string} file */
function isCode(file) {
  return /\.(?:ts|[cm]?js)$/.test(file);
}

/**
 * Whether a project may hold one of these files. A file that no project has seen may belong to any.
 *
 * @param {(typeof projects)[number]} project
 * @param {readonly string[]} files
 */
function mayUse(project, files) {
  const seen = projects.map(filesSeenBy);
  const own = seen[projects.indexOf(project)];
  return files
    .map((file) => resolve(root, file).toLowerCase())
    .some((path) => (own?.has(path) ?? true) || !seen.some((each) => each?.has(path)));
}

/**
 * The files that a project had when it was last checked; undefined if it never was. The paths are in
 * lower case, as the type checker writes them on Windows and on a Mac.
 *
 * @param {(typeof projects)[number]} project
 * @returns {ReadonlySet<string> | undefined}
 */
function filesSeenBy({ cache }) {
  const path = join(root, "node_modules/.cache/types", `${cache}.tsbuildinfo`);
  if (!existsSync(path)) return undefined;
  /** @type {{ fileNames?: readonly string[] }} */
  const { fileNames } = JSON.parse(readFileSync(path, "utf8"));
  return fileNames && new Set(fileNames.map((name) => resolve(dirname(path), name).toLowerCase()));
}

/** @param {(typeof projects)[number]} project */
function types({ name, folder }) {
  return tool(name, "typescript/bin/tsc", ["--project", folder]);
}

/** @param {readonly string[]} files none stands for all */
function lint(files) {
  const flags = ["--type-aware", "--deny-warnings", "--no-error-on-unmatched-pattern"];
  return tool("lint", "oxlint/bin/oxlint", [...flags, ...files]);
}

/** @param {readonly string[]} files none stands for all */
function format(files) {
  return tool("format", "oxfmt/bin/oxfmt", [
    "--check",
    "--no-error-on-unmatched-pattern",
    ...files,
  ]);
}

/**
 * @param {string} name
 * @param {string} script in node_modules
 * @param {readonly string[]} args
 * @returns {Step}
 */
function tool(name, script, args) {
  return { name, parameters: [`node_modules/${script}`, ...args], isWaiting: false };
}

/** @param {(file: string) => boolean} isChosen */
function tests(isChosen) {
  const { runtime, editor, pure } = unitTests();
  return [
    ...inShards("unit:runtime", runtime.filter(isChosen), 15, true),
    ...inShards("unit:editor", editor.filter(isChosen), Infinity, true),
    ...inShards("unit:pure", pure.filter(isChosen), 150, false),
  ];
}

/**
 * @param {string} name
 * @param {readonly string[]} files
 * @param {number} maxFiles in one process
 * @param {boolean} isWaiting
 * @returns {readonly Step[]}
 */
function inShards(name, files, maxFiles, isWaiting) {
  const count = Math.max(1, Math.ceil(files.length / maxFiles));
  const flags = ["--test", "--test-isolation=none", "--test-reporter=spec"];
  return shardsOf(files, count).map((shard, at) => ({
    name: count === 1 ? name : `${name} ${at + 1}/${count}`,
    parameters: [...flags, ...shard],
    isWaiting,
  }));
}

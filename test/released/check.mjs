/**
 * `node test/released/check.mjs`: checks that this checkout keeps the interface of the newest release, and
 * opens what was stored with any release.
 * Exits with code 0 only if all these promises hold. A promise that cannot be checked counts as broken.
 */
import { execFile } from "node:child_process";
import { readdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { builtCommand } from "./built-command.mjs";

/** The folders of each release, oldest first. They are listed here, so that a missing folder is a failure. */
const releases = {
  e9fd98e: {
    opened: [
      "1-restarts",
      "2-members",
      "3-killed",
      "4-raftos",
      "5-ours-as-raftos",
      "6-vscode",
      "traces",
    ],
    isRead: false,
  },
  "225f3d1": { opened: ["1-kept-run"], isRead: true },
  "01388a2": { opened: [], isRead: true },
  bc53a7f: { opened: [], isRead: true },
  "393e0ce": { opened: ["5-crashed"], isRead: true },
  "6086e86": { opened: [], isRead: true },
  "7f486c4": { opened: [], isRead: true },
  "73910c4": { opened: [], isRead: true },
  "2b2267b": { opened: [], isRead: true },
  "993df6e": { opened: ["1-wal-cut", "2-replaced"], isRead: true },
  "1b91bce": { opened: ["1-blank-lines"], isRead: true },
  e28e1f5: { opened: ["1-differs", "2-lost-wal"], isRead: true },
  "16728c2": { opened: [], isRead: true },
};

const here = import.meta.dirname;
const root = resolve(here, "../..");

try {
  builtCommand(root);
  for (const entry of readdirSync(here, { withFileTypes: true })) {
    if (entry.isDirectory() && !entry.name.startsWith(".") && !(entry.name in releases)) {
      throw new Error(`the release ${entry.name} is not named in check.mjs`);
    }
  }
} catch (error) {
  console.log(`FAILED ${error instanceof Error ? error.message : String(error)}`);
  process.exit(1);
}

const newest = Object.keys(releases).at(-1) ?? "";
/** @typedef {{ name: string, script: string, words: readonly string[] }} Step */

/** @type {readonly Step[]} */
const clusterSteps = Object.entries(releases)
  .filter(([, { opened }]) => opened.length > 0)
  .map(([name, { opened }]) => {
    return { name, script: "open-stored.ts", words: opened.map((folder) => join(name, folder)) };
  });
/** @type {readonly Step[]} The longest come first. */
const otherSteps = [
  { name: newest, script: "surface.ts", words: [`--against=${join(newest, "surface.json")}`] },
  ...Object.entries(releases)
    .filter(([, { isRead }]) => isRead)
    .map(([name]) => ({ name, script: "read-stored.ts", words: [name] }))
    .toReversed(),
];
const steps = [...clusterSteps, ...otherSteps];
/** @type {string[]} */
const failed = [];
// The stored clusters have the same ports, so only one runs at a time. Two workers share the other steps.
const queue = otherSteps.values();
await Promise.all([clusterSteps, queue, queue].map(runInTurn));
console.log(
  failed.length === 0
    ? `All promises hold: ${steps.length} steps, ${Object.keys(releases).length} releases.`
    : `FAILED ${failed.length} of ${steps.length} steps: ${failed.join(", ")}`,
);
process.exitCode = failed.length === 0 ? 0 : 1;

/** @param {Iterable<Step>} waiting */
async function runInTurn(waiting) {
  for (const step of waiting) {
    if (!(await passes(step))) failed.push(`${step.name} ${step.script}`);
  }
}

/**
 * Prints the output of a step at its end, so that the lines of two steps do not mix.
 *
 * @param {Step} step
 * @returns {Promise<boolean>}
 */
function passes({ name, script, words }) {
  const options = { cwd: here, timeout: 1_200_000 };
  return new Promise((done) => {
    execFile(process.execPath, [script, ...words], options, (error, stdout, stderr) => {
      console.log(`== ${name}: ${script}\n${stdout}${stderr}`.trimEnd());
      if (error !== null) console.log(`FAILED the script ended with ${error.signal ?? error.code}`);
      done(error === null);
    });
  });
}

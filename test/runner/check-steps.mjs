import { statSync } from "node:fs";
import { join } from "node:path";
import { root } from "../../tools/npm.mjs";
import { unitTests } from "./test-files.mjs";

/**
 * @typedef {object} Step
 * @property {string} name
 * @property {readonly string[]} command
 * @property {boolean} isWaiting it waits for disks, sockets and clocks most of the time
 */

const { runtime, editor, pure } = unitTests();

/**
 * The steps of `npm run check`. Of those that compute, the longest come first.
 *
 * @type {readonly Step[]}
 */
export const checkSteps = [
  ...inParts("unit:runtime", runtime, 5, true),
  ...inParts("unit:editor", editor, 1, true),
  // The linter also reports every error of the compiler. It needs the types anyway, and tsc would double that work.
  script("lint"),
  ...inParts("unit:pure", pure, 3, false),
  script("format"),
];

/**
 * @param {string} name of a script in package.json
 * @returns {Step}
 */
function script(name) {
  return { name, command: ["npm", "run", "--silent", name], isWaiting: false };
}

/**
 * Deals test files out to a few processes, the largest files first, so that the parts take about the same
 * time. A process for each file would cost half a second each.
 *
 * @param {string} name
 * @param {readonly string[]} files
 * @param {number} count
 * @param {boolean} isWaiting
 * @returns {readonly Step[]}
 */
function inParts(name, files, count, isWaiting) {
  const node = ["node", "--test", "--test-isolation=none", "--test-reporter=spec"];
  const size = (/** @type {string} */ file) => statSync(join(root, file)).size;
  const dealt = files.toSorted((a, b) => size(b) - size(a));
  return Array.from({ length: count }, (_, part) => ({
    name: count === 1 ? name : `${name} ${part + 1}/${count}`,
    command: [...node, ...dealt.filter((_file, at) => at % count === part).toSorted()],
    isWaiting,
  }));
}

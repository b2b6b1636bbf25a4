/**
 * @typedef {object} TestResult
 * @property {string} name
 * @property {"passed" | "failed" | "skipped"} ending
 * @property {string} text the output about the test, or the reason if it was skipped
 */

/**
 * Reads the tests from the output of `node --test-reporter=tap`, which may be incomplete. Leaves
 * out suites, and tests that failed only because a test inside them failed.
 *
 * @param {string} tap
 * @returns {readonly TestResult[]}
 */
export function testsInTap(tap) {
  const results = tap.matchAll(
    /^( *)(not )?ok \d+ - (.*?)(?: # SKIP ?(.*))?\n\1 {2}---\n([^]*?)\n\1 {2}\.{3}$/gm,
  );
  return Array.from(results)
    .filter(([, , , , , about = ""]) => !/type: 'suite'|'subtestsFailed'/.test(about))
    .map(([text, , not, name = "", why]) => {
      if (why !== undefined) return { name, ending: "skipped", text: why };
      return { name, ending: not === undefined ? "passed" : "failed", text };
    });
}

/**
 * Whether the run reached its end. Node prints the plan, such as `1..7`, after the last test.
 *
 * @param {string} tap
 */
export function isTapComplete(tap) {
  return /^1\.\.\d+$/m.test(tap);
}

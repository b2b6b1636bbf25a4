const lateFocus =
  "When a menu closes, VS Code gives the focus back to the webview. If that comes late, VS Code closes the list that the command has opened.";

/**
 * The tests inside VS Code that run a second time if they fail, each with the cause that is not ours. No
 * other test does: with a second try, a bug that shows in 12 of 100 runs shows in 1 of 70.
 *
 * Before you add a test, find out why it fails. Mostly it does not wait for something, or it has found a bug.
 *
 * @type {ReadonlyMap<string, string>} the title of the suite and of the test → the cause
 */
export const retriedTests = new Map([
  ["Export Picture the menu of the logs exports the logs, and Open shows them", lateFocus],
  ["while the panel shows the past a menu of the panel does so, too", lateFocus],
]);

/**
 * How often a test runs again if it fails.
 *
 * @param {string} title of the suite and of the test
 */
export function retriesOf(title) {
  return retriedTests.has(title) ? 1 : 0;
}

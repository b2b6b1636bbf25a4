import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type MochaClass from "mocha";
import { Mocha } from "mocha";
import { commands } from "vscode";
import { retriedTests, retriesOf } from "../runner/retried-tests.mjs";
import type { SuiteResults } from "../support/results.ts";
import { reportSecondTry } from "../support/second-try.ts";

declare global {
  namespace Mocha {
    /** The types lack this export. On Node 20, the default export of our bundle's `require` is not the class. */
    const Mocha: typeof MochaClass;
  }
}

/**
 * VS Code calls this in its extension host. It runs the test files in this folder that RAFT_LAB_FILES names,
 * or else all.
 *
 * The results go to the console, and to the file that RAFT_LAB_RESULTS names.
 */
export async function run(): Promise<void> {
  const grep = process.env["RAFT_LAB_GREP"];
  const mocha = new Mocha({
    ui: "tdd",
    // Ends a test that hangs. The time is long, because tests are slow on a busy machine.
    timeout: 120_000,
    // This reporter prints nothing. The results are printed below.
    reporter: Mocha.reporters.Base,
    rootHooks: {
      // The lab's list checks the lab again and again while it is in sight, and the explorer follows every file.
      beforeEach: async () => void (await commands.executeCommand("workbench.action.closeSidebar")),
    },
    ...(grep === undefined ? {} : { grep: new RegExp(grep) }),
  });
  const chosen = process.env["RAFT_LAB_FILES"] ?? "";
  for (const name of (chosen === "" ? readdirSync(__dirname) : chosen.split(",")).toSorted()) {
    if (name.endsWith(".test.cjs")) mocha.addFile(join(__dirname, name));
  }
  const results = await resultsOf(mocha);
  const file = process.env["RAFT_LAB_RESULTS"];
  if (file !== undefined) writeFileSync(file, JSON.stringify(results, undefined, 2));
  if (results.failed.length > 0) throw new Error(`${results.failed.length} tests failed`);
  if (results.passed.length === 0) throw new Error("no test ran");
}

function resultsOf(mocha: Mocha): Promise<SuiteResults> {
  const results: SuiteResults = { passed: [], failed: [], skipped: [] };
  return new Promise((resolve) => {
    mocha
      .run(() => resolve(results))
      .on("test", (test) => test.retries(retriesOf(test.fullTitle())))
      .on("pass", (test) => {
        results.passed.push({ title: test.fullTitle(), millis: test.duration ?? 0 });
        console.log(`✔ ${test.fullTitle()} (${test.duration ?? 0} ms)`);
      })
      .on("pending", (test) => {
        results.skipped.push({ title: test.fullTitle() });
        console.log(`- ${test.fullTitle()} (skipped)`);
      })
      .on("retry", (test, error: Error) => {
        console.error(error.stack ?? error.message);
        reportSecondTry(`${test.fullTitle()}: ${retriedTests.get(test.fullTitle())}`);
      })
      .on("fail", (test, error: Error) => {
        const stack = error.stack ?? error.message;
        results.failed.push({ title: test.fullTitle(), stack });
        console.error(`✖ ${test.fullTitle()}\n${stack}`);
      });
  });
}

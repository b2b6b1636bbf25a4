import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { namedPrograms } from "../../../tools/testing/named-programs.mjs";
import { missingSentence } from "../../../tools/setup/programs.mjs";
import { longTest } from "../../support/long-test.ts";

const root = join(import.meta.dirname, "../../..");

/** Runs one of our scripts on a machine that has no program but Node. */
function withOnlyNode(...args: readonly string[]) {
  const others = Object.entries(process.env).filter(([name]) => name.toUpperCase() !== "PATH");
  const env = { ...Object.fromEntries(others), PATH: import.meta.dirname };
  const { status, stdout, stderr } = spawnSync(process.execPath, args, {
    cwd: root,
    env,
    encoding: "utf8",
  });
  return { status, printed: stdout + stderr, lastLine: stdout.trimEnd().split("\n").at(-1) };
}

// These tests name a stage that needs no build, because other tests are using dist/.
test("a missing program fails its stage, and the summary says how to install it", () => {
  const { status, printed, lastLine } = withOnlyNode("test/run.mjs", "windows");
  assert.match(printed, /^Wine .* is missing\..*\n.*--without wine$/m);
  assert(printed.includes(missingSentence("wine")));
  assert.deepEqual([status, lastLine], [1, "0 passed, 1 failed"]);
});

test("stages that are left out on request are counted in the last line", () => {
  const args = ["windows", "--without", "go,wine"];
  const { status, lastLine } = withOnlyNode("test/run.mjs", ...args);
  assert.deepEqual([status, lastLine], [0, "0 passed, 0 failed, 1 skipped"]);
});

longTest("an unknown program, benchmark or trial is refused with the names that there are", () => {
  for (const [names, ...args] of [
    [/chromium, go, /, "test/run.mjs", "--without", "golang"],
    [/^ {2}virtual /m, "tools/testing/run-named.mjs", "bench", "virtuel"],
    [/^ {2}logs:seeds /m, "tools/testing/run-named.mjs", "trial", "constructor"],
  ] as const) {
    const { status, printed } = withOnlyNode(...args);
    assert.match(printed, names);
    assert.equal(status, 2);
  }
});

longTest("a trial gets the words after its name, and its exit code is passed on", () => {
  const { status, printed } = withOnlyNode(
    "tools/setup/run.mjs",
    "tools/testing/run-named.mjs",
    "trial",
    "branches",
    "none",
  );
  assert.match(printed, /^usage: npm run trial -- branches /);
  assert.equal(status, 2);
});

test("each benchmark and trial names a file that exists", () => {
  const commands = Object.values(namedPrograms).flatMap((each) => Object.values(each));
  for (const { command } of commands) {
    assert(
      command.some((word) => existsSync(join(root, word))),
      command.join(" "),
    );
  }
});

import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { checkLabProgress } from "../../features/teaching/support/check-lab-progress.ts";
import { runCommandOnFiles } from "../../support/vault-logs.ts";
import { log, one, three, two } from "../../unit/sources/node-files/lab.ts";

test("a blank last line in a log of raftos fails check, but changes no step of the lab", async (t) => {
  const entries = log("1:1 2:2");
  const outcomeWith = async (end: string) => {
    const files = { [one.log]: entries, [two.log]: entries + end, [three.log]: entries };
    const { code, folder } = await runCommandOnFiles(t, files, "check", ".");
    const none = join(folder, "none");
    const paths = { workspace: null, folder, run: none, report: none };
    const { requirements, fileError } = await checkLabProgress(paths);
    return { code, requirements, fileError };
  };
  const correct = await outcomeWith("");
  assert.equal(correct.code, 0);
  assert.deepEqual(await outcomeWith("\n"), { ...correct, code: 1 });
});

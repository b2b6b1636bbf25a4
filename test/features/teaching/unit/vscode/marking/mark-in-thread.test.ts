import assert from "node:assert/strict";
import { cp, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { markInThread } from "../../../../../../src/features/teaching/vscode/marking/mark-in-thread.ts";
import { folderWith, fullMarks, zipWith } from "../../../support/class-fixtures.ts";
import { longTest } from "../../../../../support/long-test.ts";
import { workerThread } from "../../../../../unit/hosts/vscode/thread.ts";

const root = join(import.meta.dirname, "../../../../../..");
const thread = workerThread("marking");
const never = new AbortController().signal;

/** The folder of a class of three students, each with the same files of raftos. */
async function classOf3(t: TestContext): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-thread-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  const files = join(root, "test/fixtures/raftos-sets/b2_crash_task3_py39");
  for (const name of ["anna", "ben", "cem"])
    await cp(files, join(folder, name), { recursive: true });
  return folder;
}

longTest("a class is marked in a thread, which says how far it is", async (t) => {
  const folder = await classOf3(t);
  const told: string[] = [];
  const marking = await markInThread(thread, folder, never, (done, all) => {
    told.push(`${done} of ${all}`);
  });
  assert(marking?.kind === "marked");
  assert.deepEqual(
    marking.marked.submissions.map(({ name, points }) => `${name} ${points}`),
    ["anna 10", "ben 10", "cem 10"],
  );
  assert.equal(marking.task, null);
  assert.deepEqual(told, ["0 of 3", "1 of 3", "2 of 3", "3 of 3"]);
});

longTest("whoever cancels gets nothing, and the thread ends", async (t) => {
  const folder = await classOf3(t);
  const cancelling = new AbortController();
  const marking = markInThread(thread, folder, cancelling.signal, () => cancelling.abort());
  assert.equal(await marking, undefined);
  assert.equal(await markInThread(thread, folder, cancelling.signal, () => {}), undefined);
});

longTest("what goes wrong in the thread is told to who waits for it", async () => {
  const folder = join(tmpdir(), "raft-lab-there-is-no-such-folder");
  await assert.rejects(
    markInThread(thread, folder, never, () => {}),
    /ENOENT/,
  );
});

longTest("a submission that fills the heap gets a remark, and the others are marked", async (t) => {
  const folder = await folderWith(t, {
    "anna.zip": zipWith(fullMarks),
    "ben/127.0.0.1_8000.log": '{"term":1,"command":{"x":1}}\n'.repeat(900_000),
    "cem.zip": zipWith(fullMarks),
  });
  const marking = await markInThread({ ...thread, heapMegabytes: 96 }, folder, never, () => {});
  assert(marking?.kind === "marked");
  assert.deepEqual(
    marking.marked.submissions.map(({ problem, points }) => problem ?? points),
    [10, "Raft Lab ran out of memory while it read this submission.", 10],
  );
});

import assert from "node:assert/strict";
import { mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { reportInThread } from "../../../../../../src/features/teaching/vscode/report/report-in-thread.ts";
import { longTest } from "../../../../../support/long-test.ts";
import { workerThread } from "../../../../../unit/hosts/vscode/thread.ts";

const root = join(import.meta.dirname, "../../../../../..");
const source = join(root, "test/fixtures/runs/version-2.rafttrace");

longTest("a report that is cancelled leaves nothing", async () => {
  const folder = await mkdtemp(join(tmpdir(), "report-"));
  try {
    const cancelling = new AbortController();
    const out = join(folder, "lab.html");
    const request = { source, folder: null, out, replaces: false };
    const writing = reportInThread({
      thread: workerThread("report"),
      request,
      signal: cancelling.signal,
      progress: () => {},
    });
    cancelling.abort();
    await assert.rejects(writing, { name: "AbortError" });
    assert.deepEqual(await readdir(folder), []);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
});

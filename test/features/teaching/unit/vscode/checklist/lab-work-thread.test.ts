import assert from "node:assert/strict";
import { mkdir, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { LabWorkThread } from "../../../../../../src/features/teaching/vscode/checklist/lab-work-thread.ts";
import { longTest } from "../../../../../support/long-test.ts";
import { workerThread } from "../../../../../unit/hosts/vscode/thread.ts";

longTest(
  "one thread serves all reads, also after an error, and is replaced if it ends",
  async (context) => {
    const folder = await mkdtemp(join(tmpdir(), "raft-lab-thread-"));
    const thread = new LabWorkThread(workerThread("checklist"));
    const posts = context.mock.method(Worker.prototype, "postMessage");
    context.after(() => (thread.dispose(), rm(folder, { recursive: true, force: true })));
    const workers = () => [...new Set(posts.mock.calls.map((call) => call.this))];
    const report = join(folder, "lab-report.html");
    const read = () => thread.read({ workspace: null, folder, run: join(folder, "run"), report });

    assert.equal((await read()).hasBegun, false);
    await mkdir(report);
    await assert.rejects(read(), /lab-report\.html/);
    await rm(report, { recursive: true });
    await read();
    const [first, ...others] = workers();
    assert(first instanceof Worker && others.length === 0);

    await first.terminate();
    // A read that meets the end of the thread fails.
    await read().catch(read);
    assert.equal(workers().length, 2);
    thread.dispose();
    await assert.rejects(read(), { name: "AbortError" });
  },
);

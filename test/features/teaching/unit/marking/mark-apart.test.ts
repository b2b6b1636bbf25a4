import assert from "node:assert/strict";
import { join } from "node:path";
import { defaultTask } from "../../../../../src/features/teaching/marking/index.ts";
import { markInWorker } from "../../../../../src/features/teaching/marking/node/mark-in-worker.ts";
import { folderWith, fullMarks } from "../../support/class-fixtures.ts";
import { longTest } from "../../../../support/long-test.ts";

const module = join(import.meta.dirname, "../../support/failing-thread.ts");

longTest(
  "a submission that ends its thread, or never ends, costs no other its marks",
  async (t) => {
    const root = await folderWith(t, fullMarks);
    const inputs = ["anna", "fatal", "ben", "endless", "cem"].map((name) => {
      return { name, folder: name, root, uploads: [{ name: ".", at: "" }] };
    });
    const rows: string[] = [];
    await markInWorker(
      { inputs, config: { task: defaultTask, forms: [] } },
      { thread: { module, job: "submissions" }, timeoutSeconds: 3 },
      ({ submission: { name, problem, points } }) => rows.push(`${name}: ${problem ?? points}`),
    );
    assert.deepEqual(
      rows.map((row) => row.replace(/ \(.*/, "")),
      [
        "anna: 10",
        "fatal: Raft Lab failed while it read this submission",
        "ben: 10",
        "endless: Raft Lab gave up on this submission after 3 seconds.",
        "cem: 10",
      ],
    );
  },
);

import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { checkLabProgress } from "../../support/check-lab-progress.ts";
import { folderOf, Lab } from "../../../../unit/sources/live/lab.ts";
import { longTest } from "../../../../support/long-test.ts";

longTest(
  "of two logs that contradict each other, the list offers the edited one",
  async (context) => {
    const folder = await folderOf(context);
    const lab = await Lab.open(context, folder, { size: 3 });
    await lab.act({ kind: "crash", node: "n3" }, "crashed");
    // After the second entry, no .state_machine shows which first entry is right.
    for (const x of [1, 2]) await lab.write(`{"x": ${x}}`);
    await lab.agreed();
    const none = join(folder, "none");
    for (const node of ["n1", "n2"]) {
      const { log } = lab.cluster.filesOf(node);
      const text = await readFile(log, "utf8");
      await writeFile(log, text.replace('"x": 1', '"x": 7'));
      const { requirements, fileError } = await checkLabProgress({
        workspace: null,
        folder,
        run: none,
        report: none,
      });
      assert.equal(requirements.find(({ id }) => id === "agree")?.place?.file, basename(log));
      assert.equal(fileError?.file, basename(log));
      await writeFile(log, text);
    }
  },
);

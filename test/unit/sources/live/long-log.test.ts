import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { monitorEventLoopDelay } from "node:perf_hooks";
import { caseCount } from "../../../support/case-count.ts";
import { folderOf, Lab } from "./lab.ts";
import { longTest } from "../../../support/long-test.ts";

longTest(
  "a long log is taken in, opened, gone on with and compared without holding anybody up",
  async (t) => {
    const folder = await folderOf(t);
    const count = caseCount(60_000);
    // The first start imports the files of raftos, and the second opens the imported ones.
    const lines = Array.from(
      { length: count },
      (_, i) => `{"term": 1, "command": {"x${i % 100}": "${i} ${"x".repeat(300)}"}}\n`,
    );
    await writeFile(join(folder, "127.0.0.1_8000.log"), lines.join(""));
    await writeFile(join(folder, "127.0.0.1_8000.storage"), '{"term": 1, "voted_for": null}');

    const delay = monitorEventLoopDelay({ resolution: 1 });
    const begin = performance.now();
    delay.enable();
    const first = await Lab.open(t, folder, { size: 1 });
    await first.cluster.close();
    const lab = await Lab.open(t, folder, { size: 1 });
    assert((await lab.write('{"next": 1}')) > count);
    await lab.cluster.settled();
    assert.deepEqual(await lab.cluster.compareFiles(), []);
    delay.disable();
    const millis = performance.now() - begin;
    // On a busy machine everything takes longer, so the time of a piece is compared with the whole
    // time.
    const piece = delay.percentile(95) / 1e6;
    t.diagnostic(`of ${millis.toFixed(0)} ms most pieces took at most ${piece.toFixed(1)}`);
    assert(piece < millis / 20, `a piece took ${piece} of ${millis} ms`);
  },
);

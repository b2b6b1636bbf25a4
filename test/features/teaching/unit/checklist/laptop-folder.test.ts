import assert from "node:assert/strict";
import { appendFile, readFile, rename } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { checkLabProgress } from "../../support/check-lab-progress.ts";
import { checkOutWithCrlf } from "../../../../support/crlf.ts";
import { RestartableCluster } from "../../../../support/restartable-cluster.ts";
import { folderOf, Lab } from "../../../../unit/sources/live/lab.ts";
import { longTest } from "../../../../support/long-test.ts";

async function statusOf(folder: string) {
  const none = join(folder, "none");
  const paths = { workspace: null, folder, run: none, report: none };
  const { requirements, fileError } = await checkLabProgress(paths);
  return { fileError, verdicts: requirements.map(({ id, verdict }) => `${id} ${verdict}`) };
}

longTest(
  "a failed start writes no term, and costs no points, nor does the term 0 of older releases",
  async (t) => {
    const folder = await folderOf(t);
    const first = await Lab.open(t, folder, { size: 3 });
    await first.write('{"x": 1}');
    await first.agreed();
    await first.cluster.close();
    const { wal, nodeOutput } = first.cluster.filesOf("n2");
    const before = await statusOf(folder);
    assert.equal(before.fileError, undefined);

    await rename(wal, `${wal}.away`);
    const second = await Lab.open(t, folder, { size: 3 });
    await second.cluster.close();
    assert.match(await readFile(nodeOutput, "utf8"), /\| term \? \| follower {2}\| stopped: .+\n$/);
    await rename(`${wal}.away`, wal);
    assert.deepEqual(await statusOf(folder), before);

    await appendFile(nodeOutput, "2026-11-25 12:20:31.250 | term 0 | follower  | stopped: EBUSY\n");
    assert.deepEqual(await statusOf(folder), before);
  },
);

longTest("a cluster that Git has given CRLF goes on, without a notice or an error", async (t) => {
  const folder = await folderOf(t);
  const first = await Lab.open(t, folder, { size: 3 });
  await first.write('{"x": 1}');
  await first.agreed();
  await first.cluster.close();
  await checkOutWithCrlf(folder);
  const second = await Lab.open(t, folder, { size: 3 });
  const notices = () => second.events.filter(({ kind }) => kind === "noticed" || kind === "failed");
  assert.deepEqual(
    notices().filter((each) => !JSON.stringify(each).includes("portMoved")),
    [],
  );
  await second.write('{"x": 2}');
  await second.agreed();
  assert.deepEqual(await second.cluster.compareFiles(), []);
  assert.equal((await statusOf(folder)).fileError, undefined);
});

test("a lab and its saved runs give the same points and the same report with CRLF", async (t) => {
  const lab = await RestartableCluster.open(t, 1);
  await lab.start();
  const leader = await lab.elect();
  await lab.submit();
  await lab.run(1000, { kind: "crash", node: leader });
  await lab.elect(leader);
  await lab.submit();
  await lab.stop();
  const read = async () => [await statusOf(lab.folder), (await lab.report()).text];
  const before = await read();
  await checkOutWithCrlf(lab.folder);
  assert.deepEqual(await read(), before);
});

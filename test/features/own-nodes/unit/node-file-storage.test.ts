import assert from "node:assert/strict";
import { mkdir, mkdtemp, readdir, readFile, rm, truncate, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join, relative, sep } from "node:path";
import { test, type TestContext } from "node:test";
import { NodeFileStorage } from "../../../../src/features/own-nodes/node-file-storage.ts";
import { prepareLaunches, readSetup } from "../../../../src/features/own-nodes/setup/index.ts";
import { until } from "../../../support/until.ts";
import { longTest } from "../../../support/long-test.ts";

async function write(path: string, text = "text"): Promise<string> {
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, text);
  return path;
}

async function namesIn(folder: string): Promise<readonly string[]> {
  return (await readdir(folder, { recursive: true, withFileTypes: true }))
    .filter((each) => each.isFile())
    .map((each) => relative(folder, join(each.parentPath, each.name)).replaceAll(sep, "/"))
    .toSorted();
}

/** Two nodes in a project that has a script and an earlier run. The test writes their files. */
async function started(t: TestContext, keys: object = {}) {
  const project = await mkdtemp(join(tmpdir(), "raft-lab-keeper-"));
  await write(join(project, "node.py"));
  await write(join(project, "raft-lab-runs/run-9/task3_node1.txt"), "earlier");
  const file = { wire: "raftos", command: "node", nodes: 2, copy: true, ...keys };
  const parsed = readSetup(JSON.stringify(file), project);
  assert(parsed.kind === "read");
  const wired = ["a", "b"].map((id) => ({ id, address: "", reaches: [] }));
  const launches = await prepareLaunches(parsed.setup, wired);
  const storage = new NodeFileStorage(parsed.setup, launches.scratchFolders);
  await storage.start();
  t.after(async () => {
    await storage.close();
    await launches.remove();
    await rm(project, { recursive: true });
  });
  const at = (node: number, name: string) => join(launches.nodes[node - 1]?.folder ?? "", name);
  return { storage, at, project, kept: join(project, "raft-lab-runs", "run-10") };
}

test("the files of raftos lie side by side in a new folder, and other files apart", async (t) => {
  const { storage, at, project, kept: saved } = await started(t);
  assert.deepEqual(await readdir(at(1, ".")), ["node.py"]);
  const names = ["logs/127.0.0.1_8000.log", "task3_node1.txt", "notes", "__pycache__/node.pyc"];
  for (const name of names) await write(at(1, name));
  for (const name of ["notes", "task3_node1.txt"]) await write(at(2, name));
  const folder = relative(project, saved);
  assert.deepEqual(await storage.close(), { folder, files: 5, problems: [] });
  assert.equal(
    (await namesIn(saved)).join(" "),
    "127.0.0.1_8000.log node1/notes node2/notes node2/task3_node1.txt task3_node1.txt",
  );
  assert.equal(await readFile(join(saved, "../run-9/task3_node1.txt"), "utf8"), "earlier");
});

test("the files of another program are not taken for those of raftos", async (t) => {
  const { storage, at, kept: saved } = await started(t, { wire: "grpc" });
  await write(at(1, "a.storage"));
  await storage.close();
  assert.deepEqual(await namesIn(saved), ["node1/a.storage"]);
});

test("without copies, only the files of raftos are kept, and no file means no folder", async (t) => {
  const { storage, at, kept: saved } = await started(t, { copy: false });
  await write(at(1, "essay.txt"));
  assert.equal(await storage.close(), undefined);
  await write(at(1, "a.storage"));
  await storage.close();
  assert.deepEqual(await namesIn(saved), ["a.storage"]);
});

longTest("a copy follows its file during the run, unless the student has edited it", async (t) => {
  const { storage, at, kept: saved } = await started(t);
  const names = ["a.storage", "b.storage", "c.storage", "d.storage"];
  for (const name of names) await write(at(1, name));
  await until("the copies", () => readFile(join(saved, "d.storage")).catch(() => undefined));
  for (const name of ["a.storage", "c.storage"]) await write(join(saved, name), "edited");
  for (const name of ["a.storage", "b.storage"]) await write(at(1, name), "newer");
  for (const name of ["c.storage", "d.storage"]) await rm(at(1, name));
  assert.match((await storage.close())?.problems.join() ?? "", /changed a\.storage, so it stays/);
  const texts = (await namesIn(saved)).map((name) => readFile(join(saved, name), "utf8"));
  assert.deepEqual(await Promise.all(texts), ["edited", "newer", "edited"]);
});

test("the limit is told, with a file that it has left out", async (t) => {
  const { storage, at, kept: saved } = await started(t);
  await truncate(await write(at(1, "film")), 50_000_000);
  await write(at(2, "b.storage"));
  assert.deepEqual((await storage.close())?.problems, [
    "The limit for a run is 500 files and 50 MB, and it was reached. Not saved, or saved only in part: node1/film.",
  ]);
  assert.deepEqual(await namesIn(saved), ["b.storage"]);
});

test("a sleep during a look does not put off the next look for hours", async (t) => {
  let now = 0;
  t.mock.method(performance, "now", () => (now += 3_600_000));
  const realTimeout = setTimeout;
  const rests: number[] = [];
  const twice = new Promise<void>((resolve) => {
    t.mock.method(globalThis, "setTimeout", (end: () => void, millis: number) => {
      if (rests.push(millis) === 2) resolve();
      return realTimeout(end, rests.length === 1 ? 0 : millis);
    });
  });
  await started(t);
  await twice;
  assert.deepEqual(rests, [500, 5000]);
});

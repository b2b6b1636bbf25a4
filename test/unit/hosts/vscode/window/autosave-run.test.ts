import assert from "node:assert/strict";
import { mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { History } from "../../../../../src/run/history/index.ts";
import { openRun } from "../../../../../src/sources/saved/index.ts";
import { modeOf, needsFileModes, setUmask } from "../../../../support/file-modes.ts";
import { simulateRun } from "../../../run/history/runs.ts";
import { standInForVscode } from "../vscode-stand-in.ts";

standInForVscode();
const vscode = await import("vscode");
const { autosaveRun } = await import("../../../../../src/hosts/vscode/window/autosave-run.ts");

/** Keeps runs in a storage folder, and records the messages to the output. */
async function storage(context: TestContext) {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-storage-"));
  context.after(() => rm(folder, { recursive: true }));
  const told: string[] = [];
  // Set here, because other tests in this process use another `Uri`.
  Object.assign(vscode.Uri, {
    joinPath: ({ fsPath }: { fsPath: string }, ...path: readonly string[]) => ({
      fsPath: join(fsPath, ...path),
    }),
  });
  const windowContext = {
    extension: { storageUri: { fsPath: folder } },
    channel: { warn: (text: string) => void told.push(text) },
  };
  // The stand-ins have only what is used here.
  const cluster = { members: [], subscribe: () => () => {} };
  const ofRun = { description: { about: { kind: "live" } } };
  const keep = (history: History): ReturnType<typeof autosaveRun> =>
    Reflect.apply(autosaveRun, undefined, [{ cluster, history, run: ofRun }, windowContext]);
  return { folder, told, keep };
}

test("the run of a cluster is kept in the storage of the extension, with the one before", async (context) => {
  const { folder, told, keep } = await storage(context);
  const lengths: number[] = [];
  for (const seed of [3, 4]) {
    const run = new History();
    const saved = keep(run);
    for (const event of simulateRun(seed, 20).events) run.take(event);
    await saved.close();
    lengths.unshift(run.count);
  }
  assert.deepEqual(await readdir(join(folder, "runs")), ["last.rafttrace", "previous.rafttrace"]);
  for (const [at, name] of ["last.rafttrace", "previous.rafttrace"].entries()) {
    const opened = await openRun(join(folder, "runs", name));
    assert(opened.kind === "run");
    assert.equal(opened.history.count, lengths[at]);
  }
  assert.deepEqual(told, []);
});

test("the saved run is private, whatever the umask allows", needsFileModes, async (context) => {
  setUmask(context, 0);
  const { folder, keep } = await storage(context);
  const run = new History();
  const saved = keep(run);
  for (const event of simulateRun(3, 20).events) run.take(event);
  await saved.close();
  assert.equal(await modeOf(join(folder, "runs", "last.rafttrace")), "600");
});

test("where nothing can be written that is told once, and the run goes on", async (context) => {
  const { folder, told, keep } = await storage(context);
  await writeFile(join(folder, "runs"), "a file has the name of the folder");
  const run = new History();
  const saved = keep(run);
  for (const event of simulateRun(3, 20).events) run.take(event);
  await saved.close();
  await saved.close();
  assert.equal(told.length, 1);
  assert.match(
    told[0] ?? "",
    /^This run is no longer being saved, but the cluster keeps running\. EEXIST/,
  );
});

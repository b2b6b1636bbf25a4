import assert from "node:assert/strict";
import { mkdir, mkdtemp, rename, rm, utimes, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { imitateOneDrive } from "../../support/one-drive.ts";
import { unlessUpToDate } from "../../../tools/start/source-stamp.mjs";

async function builtProject(t: TestContext) {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-stamp-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  const at = (path: string) => join(folder, path);
  for (const name of ["src/raft", "dist", "lab"]) await mkdir(at(name), { recursive: true });
  await writeFile(at("src/raft/node.ts"), "1");
  const builds = async (work: () => Promise<unknown> = () => Promise.resolve()) => {
    let hasBuilt = false;
    await unlessUpToDate(folder, at("dist/stamp"), () => {
      hasBuilt = true;
      return work();
    });
    return hasBuilt;
  };
  assert.equal(await builds(), true);
  return { at, builds };
}

test("a second start builds nothing, also after work in the lab", async (t) => {
  const { at, builds } = await builtProject(t);
  for (const name of ["lab/node1.log", "raft-lab.vsix"]) await writeFile(at(name), "");
  assert.equal(await builds(), false);
});

test("a source that is edited, added, renamed or removed causes one build", async (t) => {
  const { at, builds } = await builtProject(t);
  const changes = [
    () => utimes(at("src/raft/node.ts"), 1, 1),
    () => writeFile(at("package.json"), "{}"),
    () => rename(at("src/raft/node.ts"), at("src/node.ts")),
    () => rm(at("src/node.ts")),
  ];
  for (const change of changes) {
    await change();
    assert.deepEqual([await builds(), await builds()], [true, false], String(change));
  }
});

test("a changed source causes a build in OneDrive, too", async (t) => {
  imitateOneDrive(t);
  const { at, builds } = await builtProject(t);
  await writeFile(at("src/raft/node.ts"), "changed");
  assert.deepEqual([await builds(), await builds()], [true, false]);
});

test("a build that failed, or during which a source changed, is repeated", async (t) => {
  const { at, builds } = await builtProject(t);
  await writeFile(at("src/new.ts"), "");
  await assert.rejects(builds(() => Promise.reject(new Error("broken"))));
  await rm(at("src/new.ts"));
  assert.equal(await builds(() => writeFile(at("src/later.ts"), "")), true);
  assert.equal(await builds(), true);
});

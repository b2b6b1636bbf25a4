import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { chown, mkdir, mkdtemp, readdir, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { test, type TestContext } from "node:test";
import { promisify } from "node:util";
import { makeTemporaryFolder } from "../../../src/platform/node/index.ts";

/** A parent with one folder, whose process has ended without removing it. */
async function withAbandoned(t: TestContext) {
  const parent = await mkdtemp(join(tmpdir(), "temporary-"));
  t.after(() => rm(parent, { recursive: true, force: true }));
  const module = JSON.stringify(
    import.meta.resolve("../../../src/platform/node/temporary-folder.ts"),
  );
  const code = `import(${module}).then((it) => it.makeTemporaryFolder("old", process.argv[1]))`;
  await promisify(execFile)(process.execPath, ["-e", code, parent]);
  const [name = ""] = await readdir(parent);
  await writeFile(join(parent, name, "file"), "");
  /** Makes a new folder, and lists the others. */
  const afterNext = async () => {
    const next = basename(await makeTemporaryFolder("next", parent));
    return new Set((await readdir(parent)).filter((each) => each !== next));
  };
  return { parent, name, afterNext };
}

test("the next folder removes that of a process that is gone, and no other", async (t) => {
  const { parent, name, afterNext } = await withAbandoned(t);
  const ofOtherContainer = name.split("-").with(3, "00000000").join("-");
  const others = [ofOtherContainer, `${name} copy`, "raft-lab-record-aB3dE9", "work"];
  for (const other of others) await mkdir(join(parent, other));
  await writeFile(join(parent, "work", "mine"), "");
  const link = name.replace("old", "link");
  for (const path of [link, join(name, "inner")]) {
    await symlink(join(parent, "work"), join(parent, path), "junction");
  }
  const live = basename(await makeTemporaryFolder("live", parent));
  assert.deepEqual(await afterNext(), new Set([...others, link, live]));
  assert.deepEqual(await readdir(join(parent, "work")), ["mine"]);
});

const skip = process.getuid?.() !== 0 && "only root can give a folder to another user";

test("the folder of another user stays", { skip }, async (t) => {
  const { parent, name, afterNext } = await withAbandoned(t);
  await chown(join(parent, name), 65_534, 65_534);
  assert.deepEqual(await afterNext(), new Set([name]));
});

import assert from "node:assert/strict";
import { cp, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { findLab } from "../../../../../src/features/go-lab/index.ts";
import { writeOverlay } from "../../../../../src/features/go-lab/instrument/overlay.ts";

/** What the recording of the stand-in lab lacks after a piece of raft.go is replaced. */
async function missingWith(t: TestContext, piece: string, changed: string): Promise<string> {
  const root = await mkdtemp(join(tmpdir(), "raft-lab-overlay-"));
  t.after(() => rm(root, { recursive: true, force: true }));
  await cp(join(import.meta.dirname, "../../recorder/lab"), root, { recursive: true });
  const lab = (await findLab(join(root, "raft"))) ?? assert.fail("the lab is not found");
  const path = join(lab.folder, "raft.go");
  await writeFile(path, (await readFile(path, "utf8")).replace(piece, changed));
  return (await writeOverlay(lab, root)).missing.join("\n");
}

test("the recording of the lab as it is lacks nothing", async (t) => {
  assert.equal(await missingWith(t, "", ""), "");
});

test("the user is told if Start or Make is not recorded", async (t) => {
  assert.match(
    await missingWith(t, ") Start(", ") Submit("),
    /^Calls of Start are not recorded: .*$/,
  );
  assert.match(await missingWith(t, "func Make(", "func New("), /^Make is not recorded, .*$/);
  assert.match(
    await missingWith(t, "type Raft struct", "type Node struct"),
    /^Calls of Start .*\nMake /,
  );
});

import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { findLab, updateSavedCheck } from "../../../../../src/features/go-lab/index.ts";
import { checkOf, failing } from "../lab-check/checks.ts";
import { standInForVscode } from "../../../../unit/hosts/vscode/vscode-stand-in.ts";

standInForVscode();
const { CheckedLabs } =
  await import("../../../../../src/features/go-lab/vscode/check/checked-labs.ts");

test("a save runs no code for a stored failure, until the user has started a check in this window", async (context) => {
  const [folder, cache] = [
    await mkdtemp(join(tmpdir(), "raft-lab-cache-")),
    process.env["XDG_CACHE_HOME"],
  ];
  process.env["XDG_CACHE_HOME"] = folder;
  context.after(async () => {
    if (cache === undefined) delete process.env["XDG_CACHE_HOME"];
    else process.env["XDG_CACHE_HOME"] = cache;
    await rm(folder, { recursive: true });
  });
  const found =
    (await findLab(join(import.meta.dirname, "../../recorder/lab/raft"))) ?? assert.fail("no lab");
  const lab = { ...found, name: "raft", uri: Object.create({ toString: () => "file:///raft" }) };
  await updateSavedCheck(lab.folder, () => checkOf(["TestB3B"], [failing("TestB3B", null)]));
  const labs = new CheckedLabs(
    Object.create({ asAbsolutePath: () => assert.fail("a worker starts") }),
  );
  const { signal } = new AbortController();
  await labs.read([lab]);
  await labs.replay(lab, signal);
  assert(!labs.canReplay(lab));
  await assert.rejects(
    labs.run(lab, { go: "go", way: "own", millis: 1 }, signal),
    /a worker starts/,
  );
  await assert.rejects(labs.replay(lab, signal), /a worker starts/);
});

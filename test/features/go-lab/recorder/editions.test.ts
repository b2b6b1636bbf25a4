/** Copies of the stand-in lab that are laid out like older editions, none of which has a go.mod. */
import assert from "node:assert/strict";
import { cp, mkdtemp, readdir, readFile, realpath, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { findGo, recordTests } from "../../../../src/features/go-lab/index.ts";

/** Until 2020, the function that makes a node also reads what the node applies. */
function withOldTester(text: string): string {
  const loop = "go func() {\nfor m := range applyCh {\nc.note(i, m)\n}\n}()";
  return text.replace("go c.applier(i, applyCh, rf)", loop);
}

const editions: Readonly<Record<string, (text: string) => string>> = {
  "the lab of 2018": (text) => withOldTester(text).replaceAll('"standin/', '"'),
  "the lab of 2020": (text) => withOldTester(text).replaceAll('"standin/', '"../'),
  "a lab that has lost its go.mod": (text) => text,
};

for (const [name, change] of Object.entries(editions)) {
  test(`${name} is recorded, and gets no new file`, async (t) => {
    const go = await findGo();
    assert(go !== undefined, "there is no Go on this machine");
    const folder = await realpath(await mkdtemp(join(tmpdir(), "raft-lab-edition-")));
    t.after(() => rm(folder, { recursive: true, force: true }));
    const root = join(folder, "src");
    await cp(join(import.meta.dirname, "lab"), root, { recursive: true });
    await rm(join(root, "go.mod"));
    const files = (await readdir(folder, { recursive: true })).toSorted();
    for (const file of files.filter((each) => each.endsWith(".go"))) {
      const text = await readFile(join(folder, file), "utf8");
      await writeFile(join(folder, file), change(text).replaceAll(/2[A-D]\(t /g, "(t "));
    }

    const kinds = new Set<string>();
    const { exitCode, tests, findings, missing } = await recordTests({
      folder: join(root, "raft"),
      run: "^TestBasicAgree$",
      go: go.path,
      onEvent: ({ kind }) => void kinds.add(kind),
    });
    assert.deepEqual([exitCode, tests.length, findings, missing], [0, 1, [], []]);
    for (const kind of ["received", "saved", "applied"]) assert(kinds.has(kind), kind);
    assert.deepEqual((await readdir(folder, { recursive: true })).toSorted(), files);
  });
}

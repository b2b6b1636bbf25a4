import assert from "node:assert/strict";
import { test } from "node:test";
import { standInForVscode } from "../vscode-stand-in.ts";

standInForVscode();
const { sizeChoices, startsAnew } =
  await import("../../../../../src/hosts/vscode/ui/size-choices.ts");

test("an empty folder offers one to nine nodes, and says how many crashes each survives", () => {
  const choices = sizeChoices({ kind: "nothing" }, "raft-lab", false);
  assert.deepEqual(
    choices.map(({ size }) => size),
    [1, 2, 3, 4, 5, 6, 7, 8, 9],
  );
  assert(choices.every(({ startAnew }) => !startAnew));
  assert.equal(choices[0]?.description, "cannot survive a crash");
  assert.equal(choices[1]?.description, "cannot survive a crash");
  assert.equal(choices[3]?.description, "survives 1 crashed node");
  assert.equal(choices[4]?.description, "survives 2 crashed nodes");
});

test("a cluster that is there comes first; anything else moves its files, and says so", () => {
  const [first, ...others] = sizeChoices({ kind: "cluster", size: 3 }, "raft-lab", false);
  assert.equal(first?.label, "Continue with 3 nodes");
  assert.deepEqual([first?.size, first?.startAnew], [3, false]);
  assert.equal(others.length, 9);
  for (const { startAnew, description } of others) {
    assert.equal(startAnew, true);
    assert.match(description, /raft-lab\/earlier\//);
  }
});

test("if the folder is empty, a cluster elsewhere in the workspace comes first, and moves nothing", () => {
  const found = { path: "/lab/monday", name: "monday", size: 5 };
  const choices = sizeChoices({ kind: "nothing" }, "raft-lab", false, [found]);
  assert.equal(choices[0]?.label, "Continue with 5 nodes");
  assert.equal(choices[0]?.description, "the cluster in monday");
  assert.equal(choices[0]?.elsewhere, found);
  assert.equal(choices[5]?.label, "Start over with 5 nodes");
  assert(choices.every(({ startAnew }) => !startAnew));
});

test("who types the size of the cluster that is there goes on with it", () => {
  for (const kind of ["cluster", "raftosFiles"] as const) {
    const choices = sizeChoices({ kind, size: 3 }, "raft-lab", false);
    // VS Code sorts like this: labels that begin with what was typed, then the others by name.
    const found = choices.filter(({ label }) => label.includes("3"));
    const begins = ({ label }: { readonly label: string }) => Number(label.startsWith("3"));
    found.sort((a, b) => begins(b) - begins(a) || a.label.localeCompare(b.label));
    assert.deepEqual(
      found.map(({ startAnew }) => startAnew),
      [false, true],
    );
  }
});

test("files of raftos are offered for import", () => {
  const [first] = sizeChoices({ kind: "raftosFiles", size: 3 }, "raft-lab", false);
  assert.equal(first?.label, "Import 3 nodes");
  assert.equal(first?.startAnew, false);
});

test("who starts anew is not offered to go on", () => {
  const choices = sizeChoices({ kind: "cluster", size: 3 }, "raft-lab", true);
  assert.equal(choices.length, 9);
  assert(choices.every(({ startAnew }) => startAnew));
});

test("a size that is given goes on with a cluster of that size, and replaces another", () => {
  assert.equal(startsAnew({ kind: "cluster", size: 3 }, 3), false);
  assert.equal(startsAnew({ kind: "cluster", size: 3 }, 5), true);
  assert.equal(startsAnew({ kind: "raftosFiles", size: 3 }, 3), false);
  assert.equal(startsAnew({ kind: "nothing" }, 5), false);
  assert.equal(startsAnew({ kind: "unusable", problems: [] }, 5), false);
});

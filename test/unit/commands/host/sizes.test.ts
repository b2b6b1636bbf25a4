import assert from "node:assert/strict";
import { test } from "node:test";
import { pickSize } from "../../../../src/commands/host/sizes.ts";
import type { PickItem } from "../../../../src/commands/index.ts";

/** Chooses these labels in turn, and then presses Enter. */
async function choosing(preferred: number, ...labels: string[]) {
  const lists: (readonly PickItem[])[] = [];
  const chosen = await pickSize(
    { title: "", placeholder: "", preferred },
    {
      pickOne({ items, active }) {
        const wanted = labels[lists.push(items) - 1];
        return Promise.resolve(items.find(({ label }) => label === wanted) ?? active);
      },
    },
  );
  return { size: chosen?.size, first: lists[0]?.map(({ label }) => label).join(), all: lists[1] };
}

test("three and five nodes come first; Other… has one to nine, with the crashes that each survives", async () => {
  const { size, first, all = [] } = await choosing(3, "Other…", "9 nodes");
  assert.deepEqual([size, first], [9, "3 nodes,5 nodes,Other…"]);
  assert.equal(all.map(({ label }) => label[0]).join(""), "123456789");
  assert.deepEqual(
    [0, 1, 3, 4].map((at) => all[at]?.description),
    [
      "cannot survive a crash",
      "cannot survive a crash",
      "survives 1 crashed node",
      "survives 2 crashed nodes",
    ],
  );
});

test("Enter chooses the size of the task or of the last cluster, also an uncommon one", async () => {
  const { size, first } = await choosing(7);
  assert.deepEqual([size, first], [7, "3 nodes,5 nodes,7 nodes,Other…"]);
});

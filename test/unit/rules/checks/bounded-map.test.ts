import assert from "node:assert/strict";
import { test } from "node:test";
import { BoundedMap } from "../../../../src/rules/checks/bounded-map.ts";

test("of the keys that came first one is forgotten for each that is too many", () => {
  const recent = new BoundedMap<string, number>(3);
  for (const [at, key] of ["a", "b", "c"].entries()) recent.set(key, at);
  assert.equal(recent.get("a"), 0);
  recent.set("a", 7);
  recent.set("d", 3);
  assert.deepEqual(
    ["a", "b", "c", "d"].map((key) => recent.get(key)),
    [undefined, 1, 2, 3],
    "a new value does not make a key new",
  );
});

test("a key that was deleted frees its slot, and comes last when it comes again", () => {
  const recent = new BoundedMap<string, number>(2);
  recent.set("a", 1);
  recent.set("b", 2);
  recent.delete("a");
  assert.equal(recent.get("a"), undefined);
  recent.set("a", 3);
  recent.set("c", 4);
  assert.deepEqual(
    ["a", "b", "c"].map((key) => recent.get(key)),
    [3, undefined, 4],
  );
});

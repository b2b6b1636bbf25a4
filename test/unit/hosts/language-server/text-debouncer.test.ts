import assert from "node:assert/strict";
import { test } from "node:test";
import {
  TextDebouncer,
  type FileTextOrMissing,
} from "../../../../src/hosts/language-server/text-debouncer.ts";

const settleMillis = 1_000;

/** For each text, seen at its time, how long it still has to wait before it counts. */
function waits(
  whole: FileTextOrMissing,
  ...seen: readonly (readonly [FileTextOrMissing, number])[]
): readonly number[] {
  const settling = new TextDebouncer(whole, settleMillis);
  return seen.map(([text, now]) => settling.observe(text, now));
}

const one = '{"term": 1, "command": {}}\n';
const two = '{"term": 2, "command": {}}\n';

test("what ends as it did counts at once", () => {
  assert.deepEqual(waits(one, [one + two, 0], [two + one, 1], [one, 2]), [0, 0, 0]);
  assert.deepEqual(waits('{"a": 12}', ['{"b": 1}', 0]), [0]);
  assert.deepEqual(waits("any words", ["other words", 0]), [0]);
});

test("an emptied file counts once it has stayed empty", () => {
  assert.deepEqual(waits(one, ["", 0], ["", 999], ["", 1_000], ["", 1_001]), [1_000, 1, 0, 0]);
});

test("a file that is gone counts once it has stayed away", () => {
  assert.deepEqual(waits(one, [null, 0], [null, 400], [null, 1_000]), [1_000, 600, 0]);
});

test("a cut file counts once it has stayed so", () => {
  assert.deepEqual(waits(one + two, [one, 0], [one, 1_000]), [1_000, 0]);
  assert.deepEqual(waits(one + two, [one.slice(0, 9), 0]), [1_000]);
});

test("a line that is still being written counts once it has stayed so", () => {
  assert.deepEqual(waits(one, [one + two.slice(0, 9), 0], [one + two, 10]), [1_000, 0]);
  assert.deepEqual(waits("", [one.slice(0, 9), 0], [one, 10]), [1_000, 0]);
  // The text ends with a brace, but is still incomplete.
  assert.deepEqual(waits(one, [one + two.slice(0, -2), 0]), [1_000]);
});

test("a state that is still being written counts once it has stayed so", () => {
  assert.deepEqual(waits('{"a": 1}', ['{"b": 2, "c', 0], ['{"b": 2, "c": 3}', 5]), [1_000, 0]);
});

test("a file that is whole again starts anew", () => {
  assert.deepEqual(waits(one, ["", 0], [one, 900], ["", 1_000]), [1_000, 0, 1_000]);
});

test("what was written long ago is not waited for", () => {
  const settling = new TextDebouncer(null, settleMillis);
  assert.equal(settling.observe("", 5_000, 4_500), 1_000);
  assert.equal(settling.observe("", 5_500, 4_500), 0);
});

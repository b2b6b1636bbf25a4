import assert from "node:assert/strict";
import { test } from "node:test";
import { bareTimeText, timeText } from "../../../../src/views/wording/index.ts";

const hour = 3_600_000;

test("a time is as exact as its neighbours are near", () => {
  assert.equal(timeText(12_480, 1000), "12 s");
  assert.equal(timeText(12_480, 200), "12.5 s");
  assert.equal(timeText(12_480), "12.480 s");
});

test("from a minute on a time reads like that of a clock", () => {
  assert.equal(timeText(59_999), "59.999 s");
  assert.equal(timeText(62_480), "1:02.480");
  assert.equal(timeText(754_000, 1000), "12:34");
  assert.equal(timeText(hour + 43_788, 100), "1:00:43.8");
  assert.equal(timeText(25 * hour + 7000, 1000), "25:00:07");
});

test("what is rounded up to a minute is one", () => {
  assert.equal(timeText(59_960, 100), "1:00.0");
  assert.equal(timeText(hour - 1, 1000), "1:00:00");
});

test("in a column a time stands without its unit", () => {
  assert.equal(bareTimeText(12_480), "12.480");
  assert.equal(bareTimeText(hour + 43_788), "1:00:43.788");
});

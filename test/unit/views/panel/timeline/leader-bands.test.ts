import assert from "node:assert/strict";
import { test } from "node:test";
import { bandScale, leaderBands } from "../../../../../src/views/panel/timeline/leader-bands.ts";

/** The bands of a bar of 1000 pixels. Each key of `leaders` is a time. */
function bandsOf(
  leaders: Record<number, string | null>,
  from: number,
  to: number,
  wanted: readonly number[] = [],
) {
  const spans = Object.entries(leaders).map(([time, leader]) => ({
    from: Number(time),
    seq: 0,
    leader,
    term: 1,
  }));
  return leaderBands(spans, { from, to }, { left: 0, right: 1000, wantedWidths: () => wanted });
}

function widthsOf(...given: Parameters<typeof bandsOf>): readonly string[] {
  return bandsOf(...given).map(
    ({ leader, left, right }) => `${leader ?? "none"} ${Math.round(right - left)}`,
  );
}

test("a band lasts until the next, and those outside are left out", () => {
  assert.deepEqual(widthsOf({ 0: "a", 1000: "b", 2000: "c", 3000: "d" }, 1500, 2500), [
    "b 500",
    "c 500",
  ]);
});

test("the time before the first leader is one gap", () => {
  assert.deepEqual(widthsOf({}, 0, 100), ["none 1000"]);
  assert.deepEqual(widthsOf({ 5: null, 20: "a" }, 0, 100), ["none 200", "a 800"]);
});

const afterTenMinutes = { 0: "a", 600_000: null, 602_000: "b" };

test("after ten quiet minutes, a gap and a new leader have room for their texts at once", () => {
  assert.deepEqual(widthsOf(afterTenMinutes, 0, 602_000, [50, 100]), [
    "a 800",
    "none 100",
    "b 100",
  ]);
});

test("if not all names have room, the newest do, and the bar keeps its length", () => {
  const many = Object.fromEntries(Array.from({ length: 100 }, (_, at) => [at, `n${at}`]));
  assert.equal(widthsOf(many, 0, 100, [50, 100]).at(-1), "n99 50");
  assert.equal(Math.round(bandsOf(many, 0, 100, [50, 100]).at(-1)?.right ?? 0), 1000);
});

test("a click into a widened band leads to a time within it", () => {
  const { at, timeAt } = bandScale(bandsOf(afterTenMinutes, 0, 602_100, [100]));
  assert.deepEqual([400, 850, 950].map(timeAt).map(Math.round), [300_000, 601_000, 602_050]);
  assert.deepEqual([300_000, 601_000, 602_050].map(at).map(Math.round), [400, 850, 950]);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  backgroundColours,
  curveStyles,
  draw,
  type Axis,
  type Point,
} from "../../../tools/paper/drawing.ts";

const texts = { title: "Times", description: "One line.", marks: "of others" };

test("half of the trials stand at half the height, and a time where the axis has it", () => {
  const linear: Axis = { scale: "linear", from: 0, to: 600, ticks: [300] };
  const logarithmic: Axis = { scale: "logarithmic", from: 100, to: 10_000, ticks: [1000] };
  for (const axis of [linear, logarithmic]) {
    const [tick = 0] = axis.ticks;
    const [start, middle, end] = curveOf(axis, [
      { time: axis.from, part: 0 },
      { time: tick, part: 0.5 },
      { time: axis.to, part: 1 },
    ]);
    assert(start && middle && end);
    assert.equal(middle.x, (start.x + end.x) / 2, axis.scale);
    assert.equal(middle.y, (start.y + end.y) / 2, axis.scale);
    assert(end.y < start.y, "more trials stand higher");
  }
});

test("what the axis does not reach is not drawn", () => {
  const axis: Axis = { scale: "logarithmic", from: 100, to: 1000, ticks: [] };
  const times = [99, 100, 1000, 1001].map((time) => ({ time, part: 1 }));
  assert.equal(curveOf(axis, times).length, 2);
  assert.equal(curveOf(axis, []).length, 0);
});

test("lines stand out from their background, and differ in more than their colour", () => {
  for (const theme of ["light", "dark"] as const) {
    for (const look of curveStyles) {
      const ratio = contrast(look[theme], backgroundColours[theme]);
      assert(ratio >= 4.5, `${look[theme]} on ${backgroundColours[theme]}: ${ratio.toFixed(1)}`);
    }
  }
  assert.equal(new Set(curveStyles.map(({ dashes }) => dashes)).size, curveStyles.length);
});

test("a picture has a title and a description, and its texts cannot break it", () => {
  const picture = draw([], { ...texts, title: "a < b & c", description: "<script>" });
  assert.match(picture, /aria-labelledby="title description"/);
  assert.match(picture, /<title id="title">a &lt; b &amp; c<\/title>/);
  assert.match(picture, /<desc id="description">&lt;script><\/desc>/);
});

/** The positions in the picture at which the points of a curve are drawn. */
function curveOf(axis: Axis, points: readonly Point[]): readonly { x: number; y: number }[] {
  const curves = [{ name: "a", look: 0, points, known: [] }];
  const picture = draw([{ title: "", axis, curves }], texts);
  // The last curve is the sample beside the name.
  const [path = "", sample] = [...picture.matchAll(/class="curve look0" d="M([^"]+)"/g)].map(
    ([, found = ""]) => found,
  );
  if (sample === undefined) return [];
  return path.split("L").map((point) => {
    const [x = Number.NaN, y = Number.NaN] = point.split(" ").map(Number);
    return { x, y };
  });
}

/** The contrast ratio of WCAG 2. */
function contrast(one: string, other: string): number {
  const [darker = 0, lighter = 0] = [one, other].map(luminance).toSorted((a, b) => a - b);
  return (lighter + 0.05) / (darker + 0.05);
}

function luminance(colour: string): number {
  const [red = 0, green = 0, blue = 0] = [1, 3, 5].map((at) => {
    const value = Number.parseInt(colour.slice(at, at + 2), 16) / 255;
    return value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4;
  });
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

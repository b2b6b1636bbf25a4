import assert from "node:assert/strict";
import { test } from "node:test";
import { clipPath } from "../../../../src/views/pictures/clip.ts";

const clip = { left: 0, right: 100 };

test("lines are cut where they leave the picture", () => {
  assert.equal(clipPath("M10 0L90 80", clip), "M10 0L90 80");
  assert.equal(clipPath("M50 0L150 100", clip), "M50 0L100 50");
  assert.equal(clipPath("M-50 0L50 100", clip), "M0 50L50 100");
  assert.equal(clipPath("M-50 0L150 200", clip), "M0 50L100 150");
  assert.equal(clipPath("M110 0L150 100M-9 0L-1 5", clip), "");
});

test("a sign is whole or not there", () => {
  const triangle = "M99 0L92 4L92 -4Z";
  assert.equal(clipPath(`${triangle}M101 0L94 4L94 -4Z`, clip), triangle);
});

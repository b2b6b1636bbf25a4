import assert from "node:assert/strict";
import { test } from "node:test";
import {
  messageTipPath,
  timelineMessageOf,
} from "../../../../../src/views/panel/timeline/message-paths.ts";
import { scaleOf } from "../../../../../src/views/panel/timeline/model.ts";
import { flight } from "../pictures.ts";

test("a message to a crashed node ends in a bar at that node, and not in a cross at its sender", () => {
  const window = { from: 0, to: 100 };
  const lanes = new Map([
    ["n1", 0],
    ["n2", 50],
  ]);
  const context = {
    window,
    scale: scaleOf(window, 0, 100),
    time: 100,
    laneOf: (id: string) => lanes.get(id),
  };
  const message = timelineMessageOf(
    flight(1, { sent: 20, end: { time: 20, how: "down" } }),
    context,
  );
  assert.equal(message && messageTipPath(message), "M16 44h8");
});

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  partitionLineBetween,
  sketchLayout,
  sketchSizes,
  type SketchPosition,
} from "../../../../../src/views/panel/lessons/sketch-layout.ts";

const ratios = [0.4, 0.7, 1, 1.14, 1.15, 1.6, 2.4, 4];

/** The boxes of the nodes, of their full logs, and of the clients, as left, top, right and bottom. */
function boxesOf(nodes: number, clients: number, ratio: number) {
  const layout = sketchLayout(nodes, clients, ratio);
  const { radius, log, cell } = sketchSizes;
  const box = (x: number, y: number, width: number, height: number) =>
    [x - width / 2, y - height / 2, x + width / 2, y + height / 2] as const;
  const ofNode = ({ x, y, side }: SketchPosition) => [
    box(x, y, 2 * radius, 2 * radius),
    box(x, y + side * log, layout.cells * cell.width, cell.height),
  ];
  const ofClients = layout.clients.slice(0, clients).map(({ x, y }) => box(x, y, 66, 100));
  return { layout, boxes: [...layout.nodes.slice(0, nodes).flatMap(ofNode), ...ofClients] };
}

test("in any room, all nodes, logs and clients are inside the picture, and none covers another", () => {
  for (const ratio of ratios) {
    for (const [nodes, clients] of [1, 2, 3, 4, 5].flatMap((n) =>
      [0, 1, 2].map((c) => [n, c] as const),
    )) {
      const { layout, boxes } = boxesOf(nodes, clients, ratio);
      const what = `${nodes} nodes and ${clients} clients at ${ratio}`;
      assert.equal(boxes.length, 2 * nodes + clients, what);
      for (const [at, [left, top, right, bottom]] of boxes.entries()) {
        assert(left >= 0 && top >= 0 && right <= layout.width && bottom <= layout.height, what);
        const covered = boxes
          .slice(0, at)
          .find(([l, t, r, b]) => l < right && left < r && t < bottom && top < b);
        assert.equal(covered, undefined, what);
      }
    }
  }
});

test("in any room, a line can cut off the first of three nodes, and the first two of five", () => {
  for (const ratio of ratios) {
    for (const [size, apart] of [
      [3, 1],
      [5, 2],
    ] as const) {
      const { nodes } = sketchLayout(size, 1, ratio);
      assert.notEqual(partitionLineBetween(nodes.slice(0, apart), nodes.slice(apart)), undefined);
    }
  }
});

test("no line is drawn between groups that are mixed", () => {
  const { nodes } = sketchLayout(5, 2, 2);
  const [even, odd] = [0, 1].map((rest) => nodes.filter((_, at) => at % 2 === rest));
  assert.equal(partitionLineBetween(even ?? [], odd ?? []), undefined);
});

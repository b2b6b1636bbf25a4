import assert from "node:assert/strict";
import { test } from "node:test";
import {
  partitionSides,
  tolerableFailures,
} from "../../../../../src/views/panel/cluster/partition.ts";
import type { PanelPicture } from "../../../../../src/views/panel/protocol/protocol.ts";
import { simpleConfiguration } from "../../../../../src/raft/index.ts";
import {
  distanceToSegment,
  linkLaneBetween,
  overlaps,
  pointOnLane,
  type Box,
} from "../../../../../src/views/panel/ring/ring-layout.ts";
import {
  cutFractionOnLane,
  cutLines,
  partitionLayout,
} from "../../../../../src/views/panel/ring/partition-layout.ts";
import { node, picture } from "../pictures.ts";

const ids = ["n1", "n2", "n3", "n4", "n5"];

/** A picture with cut links: `n1-n2` is cut both ways, `n1>n2` only from n1 to n2. */
function cuts(...links: readonly string[]): PanelPicture {
  const cutLinks = links.flatMap((link) => {
    const [one = "", other = ""] = link.split(/[->]/);
    const there = { from: one, to: other };
    return link.includes(">") ? [there] : [there, { from: other, to: one }];
  });
  return picture(
    ids.map((id) => node(id)),
    { cutLinks },
  );
}

/** Cuts all links between these nodes and the others. */
function apart(...minority: readonly string[]): PanelPicture {
  const others = ids.filter((id) => !minority.includes(id));
  return cuts(...minority.flatMap((one) => others.map((other) => `${one}-${other}`)));
}

test("a cluster has come apart only when no way leads from one side to the other", () => {
  assert.deepEqual(partitionSides(cuts()), []);
  assert.deepEqual(partitionSides(cuts("n1-n2", "n1-n3", "n1-n4", "n1>n5")), []);
  assert.deepEqual(partitionSides(cuts("n1-n2", "n3-n4")), []);
});

test("of the sides, the one with a quorum is the majority", () => {
  assert.deepEqual(partitionSides(apart("n4", "n1")), [
    { nodes: ["n1", "n4"], isMajority: false },
    { nodes: ["n2", "n3", "n5"], isMajority: true },
  ]);
});

test("when all are cut off, none is the majority", () => {
  const all = ids.flatMap((one) => ids.map((other) => `${one}-${other}`));
  const sides = partitionSides(cuts(...all));
  assert.equal(sides.length, 5);
  assert(sides.every(({ isMajority }) => !isMajority));
});

test("what a voter can reach tells how many may still be lost", () => {
  const all = simpleConfiguration(ids);
  assert.equal(tolerableFailures(cuts(), all), 2);
  assert.equal(tolerableFailures(apart("n1", "n2"), all), 0);
  // n1 hears n2 but cannot answer it. The other nodes still reach all.
  assert.equal(tolerableFailures(cuts("n1>n2"), all), 2);
  // No node hears n1, so n1 cannot help a leader: its replies never arrive.
  assert.equal(tolerableFailures(cuts("n1>n2", "n1>n3", "n1>n4", "n1>n5"), all), 1);
  const down = ids.map((id) => node(id, { life: id === "n5" ? "crashed" : "running" }));
  assert.equal(tolerableFailures(picture(down), all), 1);
});

test("§6: while two configurations are joint the scarcer majority counts, and learners never do", () => {
  const joint = { voters: ["n1", "n2", "n3"], outgoing: ["n3", "n4", "n5"], learners: [] };
  assert.equal(tolerableFailures(cuts(), joint), 1);
  assert.equal(tolerableFailures(apart("n4", "n5"), joint), -1);
  assert.deepEqual(
    partitionSides(apart("n4", "n5"), joint).map(({ isMajority }) => isMajority),
    [false, false],
  );
  const learning = { voters: ["n1", "n2", "n3"], outgoing: [], learners: ["n4", "n5"] };
  assert.equal(tolerableFailures(cuts(), learning), 1);
  assert.deepEqual(
    partitionSides(apart("n1", "n2"), learning).map(({ isMajority }) => isMajority),
    [true, false],
  );
  assert.equal(tolerableFailures(apart("n4", "n5"), learning), 1);
});

/** Every way to divide these nodes into sides. */
function divisions([first, ...rest]: readonly string[]): readonly (readonly string[])[][] {
  if (first === undefined) return [[]];
  return divisions(rest).flatMap((sides) => [
    [[first], ...sides],
    ...sides.map((side, at) => sides.with(at, [first].concat(side))),
  ]);
}

/** Asserts that each node stands in the field of its side, clear of its name, and that nothing touches. */
function assertApart(sides: readonly (readonly string[])[], width: number, height: number): void {
  const where = `${sides.join(" | ")} in ${width} × ${height}`;
  const layout = partitionLayout(sides, width, height);
  assert(layout !== null, where);
  const { positions, fields, radius } = layout;
  const boxes = sides.map((side) => {
    const [field, ...others] = new Set(side.map((id) => fields.get(id)));
    assert(field !== undefined && others.length === 0, where);
    assert(holds({ left: 0, top: 10, width, height: height - 10 }, field.box), where);
    const belowName = { ...field.box, top: field.box.top + 10, height: field.box.height - 10 };
    for (const { x, y } of side.flatMap((id) => positions.get(id) ?? [])) {
      const circle = { left: x - radius, top: y - radius, width: 2 * radius, height: 2 * radius };
      assert(holds(belowName, circle), where);
    }
    return field.box;
  });
  for (const [one, other] of pairsOf(boxes)) assert(!overlaps(one, other), where);
  assert.equal(positions.size, sides.flat().length);
  for (const [one, other] of pairsOf([...positions.values()])) {
    assert(Math.hypot(one.x - other.x, one.y - other.y) > 2 * radius, where);
  }
}

function holds(outer: Box, { left, top, width, height }: Box): boolean {
  const [x, y] = [left - outer.left, top - outer.top];
  return Math.min(x, y, outer.width - x - width, outer.height - y - height) > -0.01;
}

function pairsOf<Item>(items: readonly Item[]): readonly (readonly [Item, Item])[] {
  return items.flatMap((one, at) => items.slice(at + 1).map((other) => [one, other] as const));
}

test("however five nodes are divided, each side has a field of its own", () => {
  const all = divisions(ids).filter((sides) => sides.length > 1);
  assert.equal(all.length, 51);
  for (const sides of all) {
    assertApart(sides, 290, 170);
    assertApart(sides, 430, 500);
  }
});

test("in a space of any size the fields keep apart, and their names cover no node", () => {
  const sides = partitionSides(apart("n1", "n3")).map(({ nodes }) => nodes);
  for (let width = 260; width <= 900; width += 20) {
    for (let height = 160; height <= 700; height += 20) assertApart(sides, width, height);
  }
});

test("the sides of a large cluster move apart too, unless there is no room", () => {
  const many = Array.from({ length: 25 }, (_, at) => `n${at + 1}`);
  const sides = [many.slice(0, 3), many.slice(3)];
  assertApart(sides, 430, 500);
  assert.equal(partitionLayout(sides, 200, 120), null);
});

test("a message to another side stays clear of a pair, and at most grazes a node of a side of three", () => {
  for (const split of ["a bc", "ab c", "ab cde", "abc de", "ab cd e"]) {
    const sides = split.split(" ").map((side) => side.split(""));
    for (const [width, height] of [
      [370, 200],
      [370, 250],
      [525, 220],
      [715, 300],
      [430, 500],
    ] as const) {
      const { positions, radius } = partitionLayout(sides, width, height) ?? assert.fail(split);
      for (const side of sides) {
        const near = side.flatMap((id) => positions.get(id) ?? []);
        const far = [...positions.values()].filter((point) => !near.includes(point));
        const distances = pairsOf(near).flatMap(([one, other]) =>
          far.flatMap((to) => [
            distanceToSegment(one, other, to),
            distanceToSegment(other, one, to),
          ]),
        );
        const min = radius * (side.length < 3 ? 1.2 : 0.75);
        assert(Math.min(...distances) > min, `${split} in ${width} × ${height}`);
      }
    }
  }
});

test("every link between two sides is cut on the line between them", () => {
  const sides = partitionSides(apart("n1", "n3")).map(({ nodes }) => nodes);
  const layout = partitionLayout(sides, 430, 500);
  assert(layout !== null);
  const [line, ...more] = cutLines(layout);
  assert(line !== undefined && more.length === 0);
  for (const ends of apart("n1", "n3").cutLinks) {
    const [from, to] = [layout.positions.get(ends.from), layout.positions.get(ends.to)];
    assert(from !== undefined && to !== undefined);
    const lane = linkLaneBetween(from, to, layout.radius, 5);
    assert(Math.abs(pointOnLane(lane, cutFractionOnLane(lane, ends, layout)).x - line[0].x) < 0.01);
  }
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { placeGroupLabels } from "../../../../../src/views/panel/ring/group-label-positions.ts";
import { placeNodeLabels } from "../../../../../src/views/panel/ring/label-positions.ts";
import {
  crossingOf,
  isInPolygon,
  minDistanceTo,
  partitionLayout,
  segmentsOf,
  sideOf,
} from "../../../../../src/views/panel/ring/partition-layout.ts";
import {
  distanceToSegment,
  maxNodesInLowRing,
  minRingHeight,
  nodeBoxes,
  overlapsAny,
  ringLayout,
} from "../../../../../src/views/panel/ring/ring-layout.ts";
import { ringOrder } from "../../../../../src/views/panel/ring/ring-order.ts";

// A node is a letter, and a group is a word.

type Groups = readonly (readonly string[])[];

const sizes = [
  [373, 230],
  [373, 320],
  [718, 380],
  [700, 700],
] as const;

/** Every way to divide these nodes into groups. */
function divisions([first, ...rest]: readonly string[]): readonly Groups[] {
  if (first === undefined) return [[]];
  return divisions(rest).flatMap((groups) => [
    [[first], ...groups],
    ...groups.map((group, at) => groups.with(at, [first].concat(group))),
  ]);
}

function permutations(items: readonly string[]): readonly (readonly string[])[] {
  if (items.length < 2) return [items];
  return items.flatMap((item, at) =>
    permutations(items.toSpliced(at, 1)).map((rest) => [item].concat(rest)),
  );
}

function standTogether(order: readonly string[], groups: Groups): boolean {
  const groupOf = (id = "") => groups.findIndex((group) => group.includes(id));
  return (
    order.filter((id, at) => groupOf(id) !== groupOf(order.at(at - 1))).length <= groups.length
  );
}

function groupsOf(text: string): Groups {
  return text.split(" ").map((word) => word.split(""));
}

function drawn(groups: Groups, width: number, height: number) {
  const ring =
    ringLayout(ringOrder(groups.flat().toSorted(), groups), width, height, 1) ?? assert.fail();
  return {
    ring,
    partition: partitionLayout(groups, ring),
    where: `${groups.join(" | ")} in ${width} × ${height}`,
  };
}

test("however six nodes are divided, each group stands together, and as few nodes as possible have moved", () => {
  const ids = "abcdef".split("");
  const orders = permutations(ids);
  const moved = (order: readonly string[]) => order.filter((id, at) => id !== ids[at]).length;
  const all = divisions(ids);
  assert.equal(all.length, 203);
  for (const groups of all) {
    const order = ringOrder(ids, groups);
    assert.deepEqual(order.toSorted(), ids);
    assert(standTogether(order, groups), groups.join(" | "));
    const min = Math.min(...orders.filter((each) => standTogether(each, groups)).map(moved));
    assert.equal(moved(order), min, groups.join(" | "));
  }
});

test("many groups of a large cluster stand together, too", () => {
  for (const count of [2, 10, 11]) {
    const ids = Array.from({ length: 25 }, (_, at) => `n${at}`);
    const groups = Array.from({ length: count }, (_, group) =>
      ids.filter((id) => Number(id.slice(1)) % count === group),
    );
    assert(standTogether(ringOrder(ids, groups), groups), `${count} groups`);
  }
});

const splits = [
  ...["ab", "abc", "abcde"]
    .flatMap((ids) => divisions(ids.split("")))
    .filter(({ length }) => length > 1),
  ...["a bcdefg", "abc defg", "b acdefghi", "ab cdefg hi", "aceg bdfhi"].map(groupsOf),
];

test("no red line touches a node, and no wash reaches a node of another group", () => {
  for (const groups of splits) {
    for (const [width, height] of sizes) {
      const { ring, partition, where } = drawn(groups, width, height);
      assert.equal(partition.cuts.length, groups.length === 2 ? 1 : groups.length, where);
      for (const [id, point] of ring.positions) {
        const distanceTo = (lines: typeof partition.cuts) =>
          Math.min(
            ...lines.flatMap(segmentsOf).map(([from, to]) => distanceToSegment(point, from, to)),
          );
        assert(distanceTo(partition.cuts) > ring.radius, `${id}: ${where}`);
        const others = partition.washes.filter((_, at) => groups[at]?.includes(id) !== true);
        const closed = others.map((corners) => corners.concat(corners.slice(0, 1)));
        assert(distanceTo(closed) > partition.washRadius + ring.radius / 2, `${id}: ${where}`);
      }
    }
  }
});

test("every link between two groups of up to five nodes crosses the red line, and no other link does", () => {
  for (const groups of splits.filter((each) => each.length === 2 && each.flat().length <= 5)) {
    const { ring, partition, where } = drawn(groups, 373, 320);
    for (const [one, from] of ring.positions) {
      for (const [other, to] of ring.positions) {
        const isAcross = groups[0]?.includes(one) !== groups[0]?.includes(other);
        assert.equal(
          crossingOf({ from, to }, partition.cuts) !== undefined,
          isAcross,
          `${one}${other}: ${where}`,
        );
      }
    }
  }
});

test("two groups have a border from edge to edge, and each side holds exactly its own nodes", () => {
  for (const groups of splits.filter(({ length }) => length === 2)) {
    for (const [width, height] of sizes) {
      const { ring, partition, where } = drawn(groups, width, height);
      const border = partition.cuts[0] ?? assert.fail();
      for (const { x, y } of [border[0], border.at(-1)].flatMap((end) => end ?? []))
        assert(Math.abs(Math.min(x, y, width - x, height - y)) < 0.01, where);
      for (const group of groups) {
        const side = sideOf(border, ring.positions.get(group[0] ?? "") ?? assert.fail(), ring);
        const inside = [...ring.positions].filter(([, point]) => isInPolygon(point, side));
        assert.deepEqual(inside.map(([id]) => id).toSorted(), group.toSorted(), where);
      }
    }
  }
});

test("no role stands beyond the border, where it would seem to belong to the other side", () => {
  const { ring, partition } = drawn(groupsOf("ab cde"), 388, 190);
  const labels = [...ring.positions.keys()].map((id) => ({
    id,
    titleWidth: 44,
    weight: 2,
    away: ring.radius + 10,
  }));
  const placed = placeNodeLabels(labels, ring, [], partition.cuts);
  assert(placed.size >= 4);
  for (const [id, { at }] of placed)
    assert.equal(
      crossingOf({ from: ring.positions.get(id) ?? assert.fail(), to: at }, partition.cuts),
      undefined,
      id,
    );
});

test("the name of the majority does not stand beside an isolated node, beyond the end of the line", () => {
  const groups = groupsOf("a bcde");
  const { ring, partition } = drawn(groups, 373, 215);
  const labels = groups.map((nodes) => ({ nodes, forms: [{ text: "", width: 96 }] }));
  const lineBottom = Math.max(...partition.cuts.flat().map(({ y }) => y));
  const [minority, majority] = placeGroupLabels(labels, ring, partition).map(({ box }) => box.top);
  assert((minority ?? Infinity) < lineBottom && lineBottom < (majority ?? 0));
});

test("the name of a group covers no node and no other name, and stands on its own side", () => {
  for (const groups of ["a bc", "ac b", "ab cde", "ac bde", "ab cdefg hi"].map(groupsOf)) {
    const { ring, partition, where } = drawn(groups, 373, 300);
    const labels = groups.map((nodes) => ({ nodes, forms: [{ text: nodes.join(""), width: 96 }] }));
    const placed = placeGroupLabels(labels, ring, partition);
    assert.equal(placed.length, groups.length, where);
    for (const [at, { text, box }] of placed.entries()) {
      assert(
        !overlapsAny(box, [...nodeBoxes(ring, 6), ...placed.slice(at + 1).map((each) => each.box)]),
        where,
      );
      const away = ([, { x, y }]: readonly [string, { x: number; y: number }]) =>
        Math.hypot(x - box.left - box.width / 2, y - box.top - box.height / 2);
      const [nearest = ""] =
        [...ring.positions].toSorted((one, other) => away(one) - away(other))[0] ?? [];
      const middle = { x: box.left + box.width / 2, y: box.top + box.height / 2 };
      const own = ring.positions.get(text.charAt(0)) ?? assert.fail();
      const border = groups.length === 2 ? partition.cuts[0] : undefined;
      assert(
        border ? isInPolygon(middle, sideOf(border, own, ring)) : text.includes(nearest),
        where,
      );
    }
  }
});

test("in the lowest ring, no red line touches a node", () => {
  const ids = "abcde".slice(0, maxNodesInLowRing).split("");
  for (const groups of divisions(ids).filter(({ length }) => length > 1)) {
    const layout = ringLayout(groups.flat(), 340, minRingHeight) ?? assert.fail();
    for (const cut of partitionLayout(groups, layout).cuts)
      assert(minDistanceTo([...layout.positions.values()], cut) > layout.radius, groups.join(" "));
  }
});

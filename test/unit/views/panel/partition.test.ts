import assert from "node:assert/strict";
import { test } from "node:test";
import { caughtBy } from "../../../../src/views/panel/group-choice.ts";
import { hullsOf, nameBox, type Hull } from "../../../../src/views/panel/hull.ts";
import { sidesOf, spareNodes } from "../../../../src/views/panel/partition.ts";
import type { Picture } from "../../../../src/views/panel/protocol.ts";
import { simpleConfiguration } from "../../../../src/raft/index.ts";
import { overlaps, ringLayout, type RingLayout } from "../../../../src/views/panel/ring-layout.ts";
import { node, picture } from "./pictures.ts";

const ids = ["n1", "n2", "n3", "n4", "n5"];

/** A picture with cut links: `n1-n2` is cut both ways, `n1>n2` only from n1 to n2. */
function cuts(...links: readonly string[]): Picture {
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
function apart(...minority: readonly string[]): Picture {
  const others = ids.filter((id) => !minority.includes(id));
  return cuts(...minority.flatMap((one) => others.map((other) => `${one}-${other}`)));
}

function layout(): RingLayout {
  const found = ringLayout(ids, 430, 500, true);
  assert(found !== null);
  return found;
}

test("a cluster has come apart only when no way leads from one side to the other", () => {
  assert.deepEqual(sidesOf(cuts()), []);
  assert.deepEqual(sidesOf(cuts("n1-n2", "n1-n3", "n1-n4", "n1>n5")), []);
  assert.deepEqual(sidesOf(cuts("n1-n2", "n3-n4")), []);
});

test("of the sides, the one with a quorum is the majority", () => {
  assert.deepEqual(sidesOf(apart("n4", "n1")), [
    { nodes: ["n1", "n4"], isMajority: false },
    { nodes: ["n2", "n3", "n5"], isMajority: true },
  ]);
});

test("when all are cut off, none is the majority", () => {
  const all = ids.flatMap((one) => ids.map((other) => `${one}-${other}`));
  const sides = sidesOf(cuts(...all));
  assert.equal(sides.length, 5);
  assert(sides.every(({ isMajority }) => !isMajority));
});

test("what a voter can reach tells how many may still be lost", () => {
  const all = simpleConfiguration(ids);
  assert.equal(spareNodes(cuts(), all), 2);
  assert.equal(spareNodes(apart("n1", "n2"), all), 0);
  // n1 hears n2 but cannot answer it. The other nodes still reach all.
  assert.equal(spareNodes(cuts("n1>n2"), all), 2);
  // No node hears n1, so n1 cannot help a leader: its answers never arrive.
  assert.equal(spareNodes(cuts("n1>n2", "n1>n3", "n1>n4", "n1>n5"), all), 1);
  const down = ids.map((id) => node(id, { life: id === "n5" ? "crashed" : "running" }));
  assert.equal(spareNodes(picture(down), all), 1);
});

test("§6: while two configurations are joint the scarcer majority counts, and learners never do", () => {
  const joint = { voters: ["n1", "n2", "n3"], outgoing: ["n3", "n4", "n5"], learners: [] };
  assert.equal(spareNodes(cuts(), joint), 1);
  assert.equal(spareNodes(apart("n4", "n5"), joint), -1);
  assert.deepEqual(
    sidesOf(apart("n4", "n5"), joint).map(({ isMajority }) => isMajority),
    [false, false],
  );
  const learning = { voters: ["n1", "n2", "n3"], outgoing: [], learners: ["n4", "n5"] };
  assert.equal(spareNodes(cuts(), learning), 1);
  assert.deepEqual(
    sidesOf(apart("n1", "n2"), learning).map(({ isMajority }) => isMajority),
    [true, false],
  );
  assert.equal(spareNodes(apart("n4", "n5"), learning), 1);
});

test("a hull is drawn around each side while the nodes of each stand together", () => {
  const hulls = hullsOf(sidesOf(apart("n1", "n5")), layout(), ids);
  assert.deepEqual(
    hulls.map(({ side }) => side.nodes),
    [
      ["n1", "n5"],
      ["n2", "n3", "n4"],
    ],
  );
  for (const { path } of hulls) assert.match(path, /^M[-\d. AL]+Z$/);
  assert.deepEqual(hullsOf(sidesOf(apart("n1", "n3")), layout(), ids), []);
});

test("the name of a hull stands outwards of its nodes", () => {
  const { centre, places } = layout();
  for (const { side, name } of hullsOf(sidesOf(apart("n2", "n3")), layout(), ids)) {
    const away = (point: { readonly x: number; readonly y: number }) =>
      Math.hypot(point.x - centre.x, point.y - centre.y);
    const inner = side.nodes.map((id) => away(places.get(id) ?? centre));
    assert(away(name) > Math.min(...inner) * 0.9, `${away(name)} among ${inner.join(", ")}`);
  }
});

test("on a small ring hulls keep apart, and their names cover no node", () => {
  const sides = sidesOf(apart("n1", "n2"));
  let drawn = 0;
  for (let width = 260; width <= 700; width += 20) {
    for (let height = 320; height <= 700; height += 20) {
      const small = ringLayout(ids, width, height, true);
      if (small?.kind !== "full") continue;
      const where = `${width} × ${height}`;
      const hulls = hullsOf(sides, small, ids);
      assert(!isOverlapping(hulls), `hulls overlap at ${where}`);
      drawn += hulls.length;
      for (const hull of hulls) {
        const name = nameBox(hull, 76, small);
        assert(name.left >= 0 && name.left + name.width <= width, `cut off at ${where}`);
        const size = 2 * small.radius;
        const covered: boolean = [...small.places.values()].some(({ x, y }) =>
          overlaps(name, { left: x - size / 2, top: y - size / 2, width: size, height: size }),
        );
        // If a ring is as wide as its space, the name has no other place.
        if (width >= 400) assert(!covered, `a node is covered at ${where}`);
      }
    }
  }
  assert(drawn > 500, `only ${drawn} hulls`);
});

/**
 * Whether a corner of one outline is inside another. This looks only at the lines, because the arcs
 * bend outwards.
 */
function isOverlapping(hulls: readonly Hull[]): boolean {
  const outlines = hulls.map(({ path }) =>
    [...path.matchAll(/(-?[\d.]+) (-?[\d.]+)(?=[LAZ])/g)].map(([, x, y]) => ({
      x: Number(x),
      y: Number(y),
    })),
  );
  return outlines.some((one) =>
    outlines.some((other) => {
      const corners = new Map(one.map((corner, at) => [`${at}`, corner]));
      return one !== other && caughtBy(other, corners, 0).length > 0;
    }),
  );
}

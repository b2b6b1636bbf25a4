import assert from "node:assert/strict";
import { test } from "node:test";
import {
  findLinkFault,
  healthyLinks,
  linkName,
  linksAfter,
  type ClusterHappening,
  type Disturbance,
  type NetworkLinks,
} from "../../../src/trace/index.ts";

// Tests the state of the links after what users have done to them. Everyone who reads a trace finds
// it in this way.

const action = "a";
const nothing = { delay: { min: 0, max: 0 }, loss: 0 };
const cut = (from: string, to: string) => ({ kind: "linkCut", from, to, action }) as const;
const partitioned = (...groups: readonly string[]) =>
  ({ kind: "partitioned", groups: groups.map((group) => group.split(" ")), action }) as const;

function lossy(from: string | null, to: string | null, loss: number) {
  return { kind: "disturbed", from, to, delay: { min: 0, max: 0 }, loss, action } as const;
}

function after(...happened: readonly ClusterHappening[]): NetworkLinks {
  return happened.reduce(linksAfter, healthyLinks);
}

/** The loss of messages on each of some links; undefined for a link that is not disturbed. */
function losses(links: NetworkLinks): readonly (number | undefined)[] {
  return ["n1 n2", "n2 n1", "n3 n1"].map((link) => {
    const [from = "", to = ""] = link.split(" ");
    return findLinkFault(links, from, to)?.loss;
  });
}

test("a partition cuts the links between its groups, both ways, and heals those within them", () => {
  const { cutLinks } = after(cut("n1", "n2"), partitioned("n1 n2", "n3"));
  const between = [
    ["n1", "n3"],
    ["n2", "n3"],
    ["n3", "n1"],
    ["n3", "n2"],
  ] as const;
  assert.deepEqual(cutLinks, new Set(between.map(([from, to]) => linkName(from, to))));
});

test("of all that was said of a link, the last counts", () => {
  assert.deepEqual(losses(after(lossy("n1", "n2", 0.5))), [0.5, undefined, undefined]);
  assert.deepEqual(losses(after(lossy(null, null, 0.1), lossy("n1", "n2", 0.5))), [0.5, 0.1, 0.1]);
  assert.deepEqual(losses(after(lossy("n1", "n2", 0.5), lossy(null, null, 0.1))), [0.1, 0.1, 0.1]);
  const allTo = after(lossy("n1", "n2", 0.5), lossy(null, "n1", 0.2));
  assert.deepEqual(losses(allTo), [0.5, 0.2, 0.2]);
});

test("a link can be as usual while all others are disturbed", () => {
  const links = after(lossy(null, null, 0.1), lossy("n1", "n2", 0));
  assert.deepEqual(losses(links), [0, 0.1, 0.1]);
});

test("what is over leaves nothing behind", () => {
  const one: Disturbance = { from: "n1", to: "n2", ...nothing };
  assert.deepEqual(after(lossy("n1", "n2", 0.5), lossy("n1", "n2", 0)), healthyLinks);
  assert.deepEqual(after({ kind: "disturbed", ...one, action }), healthyLinks);
  const others = after(lossy("n3", "n1", 0.5), lossy("n1", "n2", 0));
  assert.equal(others.disturbances.length, 1);
  const all = [cut("n1", "n2"), partitioned("n1", "n2"), lossy(null, null, 1)];
  assert.deepEqual(after(...all, { kind: "allHealed", action }), healthyLinks);
});

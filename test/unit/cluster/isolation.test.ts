import assert from "node:assert/strict";
import { test } from "node:test";
import { isolationOf, type Action } from "../../../src/cluster/index.ts";
import { healthyLinks, linkName, linksAfter, type NetworkLinks } from "../../../src/trace/index.ts";

const members = ["n1", "n2", "n3", "n4", "n5"];

function isPart(action: Action): action is Extract<Action, { kind: "partition" | "cutLink" }> {
  return action.kind === "partition" || action.kind === "cutLink";
}

/** The links after a user's action. */
function after(links: NetworkLinks, action: Action): NetworkLinks {
  assert(isPart(action), action.kind);
  return linksAfter(
    links,
    action.kind === "partition"
      ? { kind: "partitioned", action: "a1", groups: action.groups }
      : { kind: "linkCut", action: "a1", from: action.from, to: action.to },
  );
}

const parted = (...groups: readonly (readonly string[])[]): NetworkLinks =>
  after(healthyLinks, { kind: "partition", groups });

test("a node is isolated by one partition", () => {
  assert.deepEqual(isolationOf(["n2"], members, healthyLinks), [
    { kind: "partition", groups: [["n1", "n3", "n4", "n5"], ["n2"]] },
  ]);
});

test("a partition that is there already stays", () => {
  assert.deepEqual(isolationOf(["n3"], members, parted(["n1", "n2"], ["n3", "n4", "n5"])), [
    { kind: "partition", groups: [["n1", "n2"], ["n3"], ["n4", "n5"]] },
  ]);
});

test("nodes that are cut off one group after the other leave no majority", () => {
  const links = parted(["n1", "n2"], ["n3", "n4", "n5"]);
  assert.deepEqual(isolationOf(["n3", "n4"], members, links), [
    { kind: "partition", groups: [["n1", "n2"], ["n3", "n4"], ["n5"]] },
  ]);
});

test("single links that are cut stay so, one way or both", () => {
  const links = after(healthyLinks, { kind: "cutLink", from: "n4", to: "n5" });
  const actions = isolationOf(["n1"], members, links);
  assert.equal(actions.length, 8);
  const { cutLinks } = actions.reduce(after, links);
  assert.equal(cutLinks.size, 9);
  assert(cutLinks.has(linkName("n4", "n5")) && !cutLinks.has(linkName("n5", "n4")));
});

test("for a node that nobody can reach nothing is to be done", () => {
  assert.deepEqual(isolationOf(["n1"], members, parted(["n1"], ["n2", "n3", "n4", "n5"])), []);
  assert.deepEqual(isolationOf(["n1"], ["n1"], healthyLinks), []);
});

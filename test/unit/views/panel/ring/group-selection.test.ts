import assert from "node:assert/strict";
import { test } from "node:test";
import {
  canBePartitioned,
  nodesInLasso,
  selectedMembers,
  toggleInGroup,
} from "../../../../../src/views/panel/ring/group-selection.ts";
import { stoppedSource } from "../../../../support/sources.ts";
import { node, picture } from "../pictures.ts";

/** Four nodes at the corners of a square of 100 pixels. */
const positions = new Map([
  ["n1", { x: 0, y: 0 }],
  ["n2", { x: 100, y: 0 }],
  ["n3", { x: 100, y: 100 }],
  ["n4", { x: 0, y: 100 }],
]);

function caught(...points: readonly (readonly [number, number])[]): string {
  return nodesInLasso(
    points.map(([x, y]) => ({ x, y })),
    positions,
    10,
  ).join(" ");
}

test("a lasso catches the nodes that it goes around, though its end is open", () => {
  assert.equal(caught([-30, -30], [130, -30], [130, 30], [-30, 30]), "n1 n2");
  assert.equal(caught([60, 130], [60, -30], [140, -30], [140, 130]), "n2 n3");
});

test("a lasso catches the nodes that it goes across", () => {
  assert.equal(caught([-30, 5], [130, 5]), "n1 n2");
  assert.equal(caught([-30, -30], [130, 130]), "n1 n3");
});

test("a lasso that goes past all nodes catches none", () => {
  assert.equal(caught([30, 30], [70, 30], [70, 70], [30, 70]), "");
  assert.equal(caught([-30, 15], [130, 15]), "");
  assert.equal(caught([50, 50]), "");
});

test("a node is taken into the group, and out of it again", () => {
  assert.deepEqual(toggleInGroup(["n1"], "n3"), ["n1", "n3"]);
  assert.deepEqual(toggleInGroup(["n1", "n3"], "n1"), ["n3"]);
});

test("who has left the cluster is in no group, and nobody is parted in a scenario", () => {
  const shown = picture([node("n1"), node("n2")]);
  assert.deepEqual(selectedMembers(shown, ["n3", "n2", "n1"]), ["n1", "n2"]);
  assert(canBePartitioned(shown));
  assert(!canBePartitioned({ ...shown, source: stoppedSource }));
  assert(!canBePartitioned(picture([node("n1")])));
});

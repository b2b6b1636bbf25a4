import assert from "node:assert/strict";
import { test } from "node:test";
import {
  at,
  exchange,
  findingTextsBy,
  install,
  noAgreement,
  restored,
  snapshotted,
  type Timeline,
} from "../timeline.ts";

const outOfOrder = "apply error: server 1 apply out of order, expected index 10, got 20";
const own = at(10, ...snapshotted(1, 9));

/** Node 1 receives the snapshot up to entry 19. */
function said(complaint: string, ...timelines: readonly Timeline[]): string {
  const request = exchange(20, [0, 1], install(1, 19), {});
  return findingTextsBy("received-snapshot-is-applied", complaint, 500, request, ...timelines);
}

test("a node that applies the snapshot that it had before is named", () => {
  assert.match(
    said("nil snapshot", at(30, restored(1, 0))),
    /^1: node 1 receives the snapshot up to entry 19 from node 0, but then applies a snapshot with SnapshotIndex 0 and no data\. The ApplyMsg/,
  );
  assert.match(said(outOfOrder, own, at(30, restored(1, 9))), /with SnapshotIndex 9\. /);
});

test("an older snapshot is no mistake if a request has brought it, or the right one follows", () => {
  assert.equal(said(outOfOrder, own, at(30, restored(1, 19))), "");
  assert.equal(said(outOfOrder, own, at(30, restored(1, 9), restored(1, 19))), "");
  const brought = exchange(15, [0, 1], install(1, 9), {});
  assert.equal(said(outOfOrder, own, brought, at(30, restored(1, 9))), "");
  assert.equal(said(noAgreement, own, at(30, restored(1, 9))), "");
});

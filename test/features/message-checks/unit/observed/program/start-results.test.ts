import assert from "node:assert/strict";
import { test } from "node:test";
import {
  append,
  at,
  every,
  exchange,
  findingTextsBy,
  noAgreement,
  yes,
  type Timeline,
} from "../timeline.ts";

function leading(node: number, term: number, from = 0, until = 1000): Timeline {
  return every(100, from, until, (time) =>
    exchange(time, [node, (node + 1) % 3], append(term), yes),
  );
}

function start(time: number, node: number, index: number, term: number): Timeline {
  return at(time, { kind: "started", node, command: "101", index, term, isLeader: true });
}

test("a term that Start's node has never led is named if the tester complains about terms", () => {
  const said = (complaint: string, ...timelines: readonly Timeline[]) =>
    findingTextsBy("start-returns-term", complaint, 1000, ...timelines);
  const changes = "term changed too often";
  assert.equal(
    said(changes, leading(0, 2), start(250, 0, 1, -1)),
    "0: Start on node 0 returns term -1, but the node leads term 2. Start must return currentTerm",
  );
  assert.equal(said(noAgreement, leading(0, 2), start(250, 0, 1, -1)), "");
  assert.equal(said(changes, leading(0, 2), start(250, 0, 1, 2)), "");
  // Start may return before the first request of a new term, and after that of the next one.
  assert.equal(said(changes, leading(0, 2, 0, 200), start(250, 0, 1, 3)), "");
  assert.equal(said(changes, leading(0, 1, 0, 100), leading(0, 2, 100), start(250, 0, 1, 1)), "");
});

test("a Start that is not written, or that only followers pass, is named", () => {
  const said = (...timelines: readonly Timeline[]) =>
    findingTextsBy("leader-accepts-commands", noAgreement, 1000, leading(0, 1), ...timelines);
  assert.match(said(start(250, 0, -1, -1)), /^0: Start on node 0 returns true with index -1/);
  assert.match(said(start(250, 1, 1, 1)), /^1: .* returns true, although the node follows node 0/);
  assert.equal(said(start(250, 0, 1, 1)), "");
  assert.equal(said(start(250, 0, 1, 1), start(350, 0, -1, -1), start(450, 1, 1, 1)), "");
  assert.equal(findingTextsBy("leader-accepts-commands", null, 1000, start(250, 0, -1, -1)), "");
});

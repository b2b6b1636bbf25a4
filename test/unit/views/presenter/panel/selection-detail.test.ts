import assert from "node:assert/strict";
import { test } from "node:test";
import type { Selection, SelectionDetail } from "../../../../../src/views/panel/index.ts";
import { events, history, pictureAt, simulator } from "../picture-at.ts";

test("of a node the end of its log is told, and what it has applied", () => {
  const detail = detailOf(Infinity, { kind: "node", node: "n1" });
  assert(detail.kind === "node");
  const { log } = history.moment(events.length).view.nodes.get("n1") ?? { log: { length: 0 } };
  assert.equal(detail.entries.at(-1)?.index, log.length);
  assert.equal(detail.earlier + detail.entries.length, log.length);
  assert(detail.state.some(([name]) => name === "y"));
});

test("of an entry every copy is told, and why it is committed", () => {
  const detail = detailOf(Infinity, { kind: "entry", index: 1 });
  assert(detail.kind === "entry");
  assert.deepEqual(
    detail.copies.map(({ node }) => node),
    simulator.members.map(({ id }) => id),
  );
  assert(detail.copies.some(({ isSaved, isCommitted }) => isSaved && isCommitted));
  assert(detail.why.length >= 3);
});

test("of a message no more is told than had happened", () => {
  const sent = events.find((event) => {
    return event.kind === "sent" && history.journey(event.id)?.end?.how === "received";
  });
  assert(sent?.kind === "sent");
  const ended = history.journey(sent.id)?.end;
  assert(ended);
  const selection = { kind: "message", id: sent.id } as const;
  assert.equal(pictureAt(sent.seq, selection).detail, null);
  const flying = detailOf(sent.seq + 1, selection);
  assert(flying.kind === "message" && flying.flight.end === null);
  const landed = detailOf(ended.seq, selection);
  assert(landed.kind === "message");
  assert.deepEqual(landed.flight.end, { time: ended.time, how: "received" });
});

function detailOf(seq: number, selection: Selection): SelectionDetail {
  const { detail } = pictureAt(seq, selection);
  assert(detail);
  return detail;
}

import assert from "node:assert/strict";
import { test } from "node:test";
import type { TraceEvent } from "../../../../../src/trace/index.ts";
import { eventLookOf } from "../../../../../src/views/presenter/panel/event-line.ts";

test("a refused vote names both rules that may be its reason: the vote of the term, and the log", () => {
  const message = { kind: "RequestVoteReply", term: 2, voteGranted: false } as const;
  const sent = { kind: "sent", id: 1, arrival: null } as const;
  const route = { from: "n1", to: "n2" };
  const event: TraceEvent = {
    seq: 0,
    time: 0,
    node: "n1",
    ...sent,
    message: { ...message, ...route },
  };
  assert.equal(eventLookOf(event, () => undefined)?.section, "§5.2, §5.4");
});

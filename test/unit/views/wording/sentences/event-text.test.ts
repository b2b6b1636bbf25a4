import assert from "node:assert/strict";
import { test } from "node:test";
import type { TraceEvent } from "../../../../../src/trace/index.ts";
import {
  eventText,
  eventLevelOf,
  eventLookOf,
} from "../../../../../src/views/wording/sentences/event-text.ts";
import { events, format } from "../../presenter/faulty-cluster.ts";

test("every event of a stormy cluster is a sentence that names its node", () => {
  const kinds = new Set(events.map(({ kind }) => kind));
  assert(kinds.size >= 20, `only ${[...kinds].join(", ")}`);
  for (const event of events) {
    const text = eventText(event, format);
    if (event.node !== null) assert(text.includes(format.nameOf(event.node)), text);
    assert.doesNotMatch(text, /undefined|null|\[object|\{\d|\bn[123]\b/);
  }
});

test("a cluster whose logs are played is not called a test", () => {
  const begins = { seq: 0, time: 0, node: null, kind: "testBegan", name: "region 8" } as const;
  assert.equal(eventText(begins, format), "Beginning of region 8");
});

test("a log that begins anew after a snapshot is no warning, but an edited one is", () => {
  const file = { file: "a.log", keptAs: "a.log.differs" };
  const noticed = { seq: 0, time: 0, node: "n1", kind: "noticed" } as const;
  const notice = { kind: "logFileBegins", after: 7, ...file } as const;
  assert.equal(eventLevelOf({ ...noticed, notice }), "info");
  assert.equal(eventLevelOf({ ...noticed, notice: { kind: "fileDiffers", ...file } }), "warning");
});

test("what a reader of the output sees at the default level is what changes a cluster", () => {
  const shown = new Set(
    events.flatMap((event) =>
      ["trace", "debug"].includes(eventLevelOf(event)) ? [] : [event.kind],
    ),
  );
  for (const kind of ["roleChanged", "started", "crashed", "paused", "answered"] as const) {
    assert(shown.has(kind), kind);
  }
  for (const kind of ["sent", "received", "woke", "saved", "committed"] as const) {
    assert(!shown.has(kind), kind);
  }
});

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
  assert.equal(eventLookOf(event, () => undefined).section, "§5.2, §5.4");
});

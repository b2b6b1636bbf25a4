import assert from "node:assert/strict";
import { test } from "node:test";
import { EventPacker, EventUnpacker } from "../../../src/run/packed-events.ts";
import { paperTiming, type Entry } from "../../../src/raft/index.ts";
import { fairWeather, Simulator } from "../../../src/sources/simulator/index.ts";
import type { TraceEvent } from "../../../src/trace/index.ts";
import { longTest } from "../../support/long-test.ts";

/**
 * Sends events in packs of `size`, as one thread sends them to another. `sent` are the entries in
 * the packs.
 */
function handedOver(events: readonly TraceEvent[], size: number) {
  const [packer, unpacker] = [new EventPacker(), new EventUnpacker()];
  const [got, sent]: [TraceEvent[], Entry[]] = [[], []];
  for (let at = 0; at < events.length; at += size) {
    for (const event of events.slice(at, at + size)) packer.add(event);
    const pack = structuredClone(packer.take());
    sent.push(...pack.entries);
    got.push(...unpacker.unpack(pack));
  }
  return { got, sent };
}

const cluster = new Simulator({ seed: 3, size: 5, timing: paperTiming, weather: fairWeather });
const events: TraceEvent[] = [];
cluster.subscribe((event) => events.push(event));
cluster.runUntil(2000);
for (const at of [1, 2, 3]) {
  cluster.act(`a${at}`, { kind: "submit", node: null, command: `{"x": ${at}}` });
  cluster.runUntil(2000 + at * 500);
}

test("the events are the same before and after they pass between threads", () => {
  assert(events.some((event) => event.kind === "appended" && event.entries.length > 0));
  assert.deepEqual(handedOver(events, 7).got, events);
});

longTest("in a long run both threads forget old entries, and the events stay the same", () => {
  const appended = events.find((event) => event.kind === "appended") ?? assert.fail();
  const entry = appended.entries[0] ?? assert.fail();
  const many = { ...appended, entries: Array.from({ length: 100_001 }, () => ({ ...entry })) };
  const later = { ...appended, entries: [{ ...entry, term: 77 }, entry] };
  const { got, sent } = handedOver([appended, many, later], 1);
  assert.deepEqual(got.at(-1), later);
  assert.equal(sent.length, appended.entries.length + 100_001 + 2);
});

test("each entry is sent once, and all events then share one object for it", () => {
  const { got, sent } = handedOver(events, 100);
  const different = new Set(
    events.flatMap((event) =>
      event.kind === "appended" || event.kind === "applied" ? event.entries : [],
    ),
  );
  assert.equal(sent.length, different.size);
  const copies = got.flatMap((event) =>
    event.kind === "sent" && event.message.kind === "AppendEntries" ? event.message.entries : [],
  );
  assert(copies.length > new Set(copies).size);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { logOf, type Entry } from "../../../../../src/raft/index.ts";
import {
  lineLimit,
  decodeTrace,
  encodeEvent,
  TraceEncoder,
  traceText,
  type TraceMetadata,
} from "../../../../../src/sources/saved/codec/codec.ts";
import {
  initialMoment,
  type NodeHappening,
  type TraceEvent,
} from "../../../../../src/trace/index.ts";

// Tests that everything that was written can be read again, however long a text or a list in it is.

const about: TraceMetadata = { members: [], date: 0, run: { kind: "live" } };
const configuration = { voters: ["n1"], outgoing: [], learners: [] };

/**
 * The text of a state machine, with characters that JSON must escape. The short one also has
 * characters that take two units.
 */
const state = JSON.stringify({ x: `"\\\n${"x".repeat(60)}`.repeat(140_000) });
const short = JSON.stringify({ x: '"\\\n🚢é'.repeat(20_000) });
const snapshot = { index: 5, term: 1, configuration, data: state };

function event(seq: number, happening: NodeHappening): TraceEvent {
  return { seq, time: seq, node: `n${seq}`, ...happening };
}

function started(seq: number, entries: readonly Entry[]): TraceEvent {
  return event(seq, {
    kind: "started",
    members: ["n1"],
    timing: { electionTimeoutMillis: { min: 150, max: 300 }, heartbeatMillis: 50 },
    seed: 7,
    saved: { currentTerm: 1, votedFor: null, log: logOf(entries), snapshot },
    action: null,
  });
}

function commands(count: number, length: number): readonly Entry[] {
  return Array.from({ length: count }, (_, i) => ({
    kind: "command",
    term: 1,
    command: `{"x":"${i}${"y".repeat(length)}"}`,
  }));
}

function written(events: readonly TraceEvent[]): readonly string[] {
  const encoder = new TraceEncoder();
  const lines = [...encoder.beginning(about, initialMoment)];
  for (const each of events) lines.push(...encoder.event(each));
  return lines;
}

test("a state of 9 MB is read back, and no line of it is long", () => {
  assert(state.length > 9_000_000);
  const events = [
    event(0, { kind: "snapshotTaken", index: 5, data: state, keep: 0, action: null }),
    event(1, {
      kind: "saving",
      changes: [{ vote: null, log: null, snapshot: { snapshot, logStart: 5 } }],
    }),
    started(2, []),
  ];
  const lines = written(events);
  assert(lines.every((line) => line.length < lineLimit / 8));
  assert.deepEqual(decodeTrace(lines.join("\n")), { events, problems: [] });
});

test("an event that is written by itself is read back, too", () => {
  const events = [0, 1].map((seq) =>
    event(seq, { kind: "snapshotTaken", index: 5, data: short + seq, keep: 0, action: null }),
  );
  const text = traceText(events.map(encodeEvent));
  assert.deepEqual(decodeTrace(text), { events, problems: [] });
});

test("what several nodes hold alike is written once", () => {
  const log = commands(2000, 100);
  const one = written([started(0, log)]).join("\n").length;
  const five = written([0, 1, 2, 3, 4].map((seq) => started(seq, log))).join("\n").length;
  assert(five < one * 1.01, `${five} characters for five nodes, ${one} for one`);
});

test("long lists are read back: of long texts, of short ones, and of both", () => {
  const long = 80_000;
  const entries = [...commands(3, long), ...commands(4000, 1), ...commands(1, 0)];
  const events = [
    event(0, { kind: "appended", first: 1, entries }),
    event(1, { kind: "applied", first: 1, entries: commands(2, long) }),
    started(2, entries),
    started(3, [...entries.slice(0, 3000), { kind: "noOp", term: 2 }]),
    event(4, {
      kind: "requested",
      requests: entries.flatMap((entry, i) =>
        entry.kind === "command" ? [{ id: `a${i}`, command: entry.command }] : [],
      ),
    }),
  ];
  const lines = written(events);
  assert(lines.every((line) => line.length < lineLimit / 8));
  assert.deepEqual(decodeTrace(lines.join("\n")), { events, problems: [] });
});

test("a long event whose parts are damaged is a problem, and what follows is read", () => {
  const long = event(0, { kind: "snapshotTaken", index: 5, data: short, keep: 0, action: null });
  const lines = written([long, event(1, { kind: "woke" })]);
  const whole = lines.length - 2;
  const without = (at: number) => decodeTrace(lines.toSpliced(at, 1).join("\n"));
  assert.deepEqual(without(2).problems.at(-1), {
    kind: "damaged",
    line: whole,
    text: "a part of this record is missing",
  });
  assert.deepEqual(
    without(2).events.map(({ seq }) => seq),
    [1],
  );
});

test("a record names no location but its own", () => {
  const lines = [
    `{"part":0,"first":"changed"}`,
    `{"whole":{"x":{}},"parts":[[["x","__proto__","y"],0]]}`,
    `{"whole":{"x":{}},"parts":[[["x","constructor","prototype","y"],0]]}`,
    `{"whole":{"x":{}},"parts":[[[],0]]}`,
    `{"whole":1,"parts":[[["toFixed"],0]]}`,
  ];
  const { problems } = decodeTrace(['{"rafttrace":2}', ...lines].join("\n"));
  assert.deepEqual(
    problems.map(({ line }) => line),
    [3, 4, 5, 6],
  );
  assert(!("y" in {}));
});

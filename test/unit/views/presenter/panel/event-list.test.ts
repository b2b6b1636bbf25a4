import assert from "node:assert/strict";
import { test } from "node:test";
import { book } from "../../../../../src/rules/index.ts";
import type { TraceEvent } from "../../../../../src/trace/index.ts";
import type { EventLine } from "../../../../../src/views/panel/index.ts";
import { PanelSession } from "../../../../../src/views/presenter/panel/panel-session.ts";
import { historyOf } from "../../../run/history/runs.ts";
import { findingOf } from "../../../../support/findings.ts";
import { stoppedSource } from "../../../../support/sources.ts";
import { events, history, pictureAt, simulator } from "../picture-at.ts";

test("the list of events has about 60 lines before a moment, and 40 after one of the past", () => {
  const half = events.length >> 1;
  const past = pictureAt(half).events;
  assert.equal(past.filter(({ seq, isDetail }) => seq <= half && !isDetail).length, 60);
  assert.equal(past.filter(({ seq }) => seq > half).length, 40);
  assert.equal(pictureAt(Infinity).events.filter(({ isDetail }) => !isDetail).length, 60);
  assertInOrder(past);
});

test("the list of events leaves out what only repeats or comes all the time", () => {
  const kinds = new Set<string>();
  for (let seq = 0; seq < events.length; seq += 50) {
    for (const line of pictureAt(seq).events) kinds.add(eventAt(line.seq).kind);
  }
  for (const noise of ["woke", "saving", "saved", "received"]) assert(!kinds.has(noise), noise);
  for (const told of ["roleChanged", "voted", "appended", "committed", "crashed", "requested"]) {
    assert(kinds.has(told), told);
  }
});

test("what a check found stands in the list where it was shown", () => {
  const own = historyOf(events.slice(0, 100));
  const at = events[80];
  assert(at);
  own.addFinding(findingOf("election-safety", "Two leaders.", at));
  const { members } = simulator;
  const source = () => stoppedSource;
  const session = new PanelSession({ history: own, members, source });
  const update = session.nextUpdate();
  assert(update?.kind === "opened");
  const { events: lines, findings, timeline } = update.picture;
  const line = { seq: 81, time: at.time, icon: "finding", text: "Two leaders.", section: "§5.2" };
  assert.deepEqual(
    lines.find(({ icon }) => icon === "finding"),
    line,
  );
  assert.deepEqual(findings, [
    {
      check: "election-safety",
      text: "Two leaders.",
      details: book["election-safety"].otherwise,
      section: "§5.2",
      seq: 81,
      because: [],
    },
  ]);
  assert.equal(timeline.marks.find(({ kind }) => kind === "finding")?.text, "Two leaders.");
});

function assertInOrder(lines: readonly EventLine[]): void {
  for (const [at, { seq }] of lines.entries()) assert(seq > (lines[at - 1]?.seq ?? 0));
}

function eventAt(seq: number): TraceEvent {
  const event = history.eventBefore(seq);
  assert(event);
  return event;
}

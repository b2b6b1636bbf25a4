import assert from "node:assert/strict";
import { test } from "node:test";
import type {
  MarkPicture,
  MarkPictureKind,
} from "../../../../../src/views/panel/protocol/protocol.ts";
import {
  positionOnMessageLine,
  timelineMessageOf,
} from "../../../../../src/views/panel/timeline/message-paths.ts";
import {
  adjacentMark,
  markPriority,
  thinOutMarks,
} from "../../../../../src/views/panel/timeline/marks.ts";
import {
  initialZoom,
  lanePieces,
  pannedTo,
  resumeFollowingPlayhead,
  roundStep,
  scaleOf,
  ticksIn,
  visibleSpan,
  wholeSpan,
  zoomedBy,
  zoomFollowingPlayhead,
} from "../../../../../src/views/panel/timeline/model.ts";
import { liveSource, stoppedSource } from "../../../../support/sources.ts";
import { flight } from "../pictures.ts";

const whole = { from: 0, to: 60_000 };
const held = { length: 10_000, to: 20_000, isHeld: true };

test("the lanes follow the moment in leaps and stand still in between", () => {
  let zoom = initialZoom(600);
  let leaps = 0;
  for (let time = 0; time <= 60_000; time += 50) {
    const next = zoomFollowingPlayhead(zoom, time, "live", whole);
    if (next !== zoom) leaps++;
    zoom = next;
    const { from, to } = visibleSpan(zoom);
    assert(from <= time && time <= to, `${time} is outside of ${from} to ${to}`);
  }
  assert(leaps > 5 && leaps < 60, `${leaps} leaps in a minute`);
});

test("at the start of a run the lanes begin with it", () => {
  assert.equal(visibleSpan(zoomFollowingPlayhead(initialZoom(600), 10, "live", whole)).from, 0);
});

test("what the user has put somewhere stays there", () => {
  assert.equal(zoomFollowingPlayhead(held, 55_000, "live", whole), held);
});

test("it is let go of on the way back to live, and by a journey to a moment outside", () => {
  const [live, past] = [
    { position: "live", time: 50_000 },
    { position: "past", time: 15_000 },
  ] as const;
  assert.equal(resumeFollowingPlayhead(held, past, live).isHeld, false);
  assert.equal(resumeFollowingPlayhead(held, past, { ...past, time: 40_000 }).isHeld, false);
  assert.equal(resumeFollowingPlayhead(held, past, { ...past, time: 16_000 }).isHeld, true);
  assert.equal(resumeFollowingPlayhead(held, past, past).isHeld, true);
});

test("a run of a few milliseconds fills the lanes, and stays so when one zooms in", () => {
  const short = { from: 0, to: 6 };
  const zoom = zoomFollowingPlayhead(initialZoom(600), 3, "past", short);
  assert.deepEqual(visibleSpan(zoom), short);
  const nearer = { ...zoomedBy(zoom, 0.5, 3), isHeld: true };
  assert.deepEqual(visibleSpan(zoomFollowingPlayhead(nearer, 3, "past", short)), short);
});

test("zooming keeps the time below the pointer in its place", () => {
  const zoom = { length: 10_000, to: 30_000, isHeld: false };
  const near = zoomedBy(zoom, 0.5, 22_000);
  const part = (z: typeof zoom) => (22_000 - visibleSpan(z).from) / z.length;
  assert.equal(near.length, 5000);
  assert(Math.abs(part(near) - part(zoom)) < 1e-9);
});

test("the lanes cannot be dragged out of the run", () => {
  assert.equal(visibleSpan(pannedTo(held, -5000, whole)).from, 0);
  assert.equal(visibleSpan(pannedTo(held, 99_000, whole)).to, 60_000);
});

test("while a run goes on its end is a round time ahead, which it seldom leaves", () => {
  const source = liveSource;
  const ends = new Set<number>();
  for (let end = 30_000; end < 40_000; end += 100) {
    const { to } = wholeSpan(timeline(end), { clock: clock(end), source });
    assert(to >= end);
    ends.add(to);
  }
  assert(ends.size <= 3, `${ends.size} different ends in ten seconds`);
  // This is also true if the first events are no longer kept.
  const late = { ...timeline(90_000), start: 61_234 };
  assert.equal(wholeSpan(late, { clock: clock(90_000), source }).to, 95_000);
});

test("a run that is over ends where it ended", () => {
  const span = wholeSpan(timeline(12_345), { clock: clock(12_345), source: stoppedSource });
  assert.deepEqual(span, { from: 0, to: 12_345 });
});

test("a position on the scale and the time there are each other's inverse", () => {
  const scale = scaleOf({ from: 1000, to: 3000 }, 58, 700);
  assert.equal(scale.at(1000), 58);
  assert.equal(scale.at(3000), 700);
  assert(Math.abs(scale.timeAt(scale.at(1234)) - 1234) < 1e-6);
});

test("steps are 1, 2 or 5 times a power of ten", () => {
  assert.deepEqual([1, 3, 7, 12, 60, 450].map(roundStep), [1, 5, 10, 20, 100, 500]);
});

test("long steps divide a minute or an hour", () => {
  const seconds = [4, 7, 25, 50, 70, 500, 1500, 4000];
  const steps = seconds.map((each) => roundStep(each * 1000) / 1000);
  assert.deepEqual(steps, [5, 10, 30, 60, 120, 600, 1800, 7200]);
});

test("ticks are round, within the span and as far apart as asked", () => {
  const ticks = ticksIn({ from: 2140, to: 2620 }, 1300, 90);
  assert.deepEqual(ticks, [2150, 2200, 2250, 2300, 2350, 2400, 2450, 2500, 2550, 2600]);
});

test("a lane is cut to the window, with what it was when that began", () => {
  const lane = [
    { from: 0, what: "follower", term: 1 },
    { from: 500, what: "candidate", term: 2 },
    { from: 700, what: "leader", term: 2 },
    { from: 1500, what: "down", term: 2 },
  ] as const;
  const pieces = lanePieces(lane, { from: 600, to: 1200 });
  assert.deepEqual(
    pieces.map(({ what, from, to, hasStart }) => [what, from, to, hasStart]),
    [
      ["candidate", 600, 700, false],
      ["leader", 700, 1200, true],
    ],
  );
});

test("only the first stretch of a term is said to be of a new one", () => {
  const lane = [
    { from: 0, what: "follower", term: 1 },
    { from: 500, what: "candidate", term: 2 },
    { from: 700, what: "leader", term: 2 },
  ] as const;
  const pieces = lanePieces(lane, { from: 100, to: 1200 });
  assert.deepEqual(
    pieces.map(({ isNewTerm }) => isNewTerm),
    [false, true, false],
  );
});

test("a leader's mark is never dropped for a lesser one", () => {
  const kept = (...marks: readonly MarkPicture[]) =>
    thinOutMarks(marks, (time) => time, { left: 0, right: 1000, apart: 12 }).map(
      (each) => each.mark.kind,
    );
  assert.deepEqual(kept(mark("crash", 100), mark("leader", 110), mark("commit", 114)), ["leader"]);
  assert.deepEqual(kept(mark("finding", 100), mark("leader", 110), mark("commit", 114)), [
    "finding",
  ]);
});

test("where marks are dense, a finding is kept before a crash, and a crash before a commit", () => {
  const marks = [mark("commit", 100), mark("crash", 101), mark("finding", 102)];
  const kept = thinOutMarks(marks, (time) => time, { left: 0, right: 1000, apart: 12 });
  assert.deepEqual(
    kept.map((each) => each.mark.kind),
    ["finding"],
  );
});

test("marks that are kept stand apart, in order, and every kind has its place in it", () => {
  const kinds: readonly MarkPictureKind[] = [...markPriority];
  const marks = Array.from({ length: 3000 }, (_, at) =>
    mark(kinds[at % kinds.length] ?? "commit", at * 0.7),
  );
  const kept = thinOutMarks(marks, (time) => time, { left: 0, right: 2100, apart: 12 });
  for (let at = 1; at < kept.length; at++) {
    assert((kept[at]?.x ?? 0) - (kept[at - 1]?.x ?? 0) >= 11, `mark ${at} is too near`);
  }
  assert(kept.length > 100);
  // The compiler makes sure that no kind is missing here.
  const all: Readonly<Record<MarkPictureKind, true>> = {
    finding: true,
    branch: true,
    crash: true,
    leader: true,
    election: true,
    restart: true,
    cut: true,
    heal: true,
    submit: true,
    commit: true,
  };
  assert.deepEqual(markPriority.toSorted(), Object.keys(all).toSorted());
});

test("from mark to mark one goes past the moment one is at", () => {
  const marks = [mark("election", 1, 10), mark("leader", 2, 20), mark("crash", 3, 30)];
  assert.equal(adjacentMark(marks, 20, 1)?.seq, 30);
  assert.equal(adjacentMark(marks, 20, -1)?.seq, 10);
  assert.equal(adjacentMark(marks, 30, 1), undefined);
});

test("a message begins at the sender's lane when it is sent and ends at the receiver's on arrival", () => {
  const message = timelineMessageOf(flight(1, trip), context);
  assert.deepEqual(
    [message?.start, message?.end],
    [
      { x: 100, y: 15 },
      { x: 200, y: 44 },
    ],
  );
  assert.equal(message?.isLost, false);
});

test("what was lost ends on its way", () => {
  const message = timelineMessageOf(
    flight(1, { ...trip, end: { time: 150, how: "lost" } }),
    context,
  );
  assert.equal(message?.isLost, true);
  assert.equal(message?.end.x, 150);
  assert((message?.end.y ?? 0) > 15 && (message?.end.y ?? 0) < 44);
});

test("messages outside the window or from nobody known are not drawn", () => {
  assert.equal(timelineMessageOf(flight(1, { sent: 2000, arrival: 2100 }), context), null);
  assert.equal(timelineMessageOf(flight(1, { ...trip, from: "n7" }), context), null);
});

test("a message crosses the playhead as far along as time has gone", () => {
  const message = timelineMessageOf(flight(1, trip), context);
  assert(message !== null);
  assert.equal(positionOnMessageLine(message, 150)?.x, 150);
  assert.equal(positionOnMessageLine(message, 250), null);
  const lost = timelineMessageOf(flight(1, { ...trip, end: { time: 180, how: "lost" } }), context);
  assert(lost !== null);
  assert.equal(positionOnMessageLine(lost, 150), null, "what was lost is marked where it ended");
});

const trip = { sent: 100, arrival: 200 };

const context = {
  scale: { at: (time: number) => time, timeAt: (x: number) => x },
  window: { from: 0, to: 1000 },
  time: 150,
  laneOf: (id: string) => ({ n1: 10, n2: 50 })[id],
};

function mark(kind: MarkPictureKind, time: number, seq = Math.round(time)): MarkPicture {
  return { kind, time, seq, text: kind };
}

function timeline(end: number) {
  return { start: 0, forgotten: 0, end, leaders: [], marks: [], lanes: {} };
}

function clock(end: number) {
  return { position: "live", time: end, seq: 1, count: 1, end, runs: true, speed: 1 } as const;
}

test("after a run is over, the lanes show nothing beyond its end", () => {
  const short = { from: 100, to: 400 };
  assert.deepEqual(visibleSpan(zoomFollowingPlayhead(initialZoom(50), 390, "past", short)), short);
  const end = zoomFollowingPlayhead(initialZoom(50), 59_990, "past", whole);
  assert.equal(visibleSpan(end).to, whole.to);
  assert.equal(zoomFollowingPlayhead(end, 59_995, "past", whole), end);
});

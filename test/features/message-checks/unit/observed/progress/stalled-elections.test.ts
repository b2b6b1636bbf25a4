import assert from "node:assert/strict";
import { test } from "node:test";
import {
  append,
  at,
  cutOff,
  every,
  exchange,
  findingTextsBy,
  no,
  noAgreement,
  noLeader,
  requestVote,
  savedLog,
  started,
  yes,
  type Timeline,
} from "../timeline.ts";

/** Every 400 ms, node 0 starts an election in the next term. */
function elections(timeline: (time: number, term: number) => Timeline): Timeline {
  return every(400, 300, 5000, (time, round) => timeline(time, round + 1));
}

const waiting = elections((time, term) => [
  ...exchange(time, [0, 2], requestVote(term), null),
  ...exchange(time, [0, 1], requestVote(term), yes),
]);

test("a candidate with a majority is said to wait for the node that is cut off", () => {
  assert.match(
    findingTextsBy("majority-makes-leader", noLeader, 5000, cutOff(1, 2), waiting),
    /^0: node 0 has 2 of 3 votes in term 1, .* Perhaps it still waits for node 2,/,
  );
});

test("a candidate that has all replies and does not lead waits for nobody", () => {
  const won = elections((time, term) => [
    ...exchange(time, [0, 1], requestVote(term), yes),
    ...exchange(time, [0, 2], requestVote(term), no),
  ]);
  const said = (complaint: string, ...more: Timeline[]) =>
    findingTextsBy("majority-makes-leader", complaint, 5000, won, ...more);
  assert.match(
    said(noLeader),
    /which is a majority, but does not become leader in the next 397 ms/,
  );
  assert.match(said(noAgreement, at(350, started(0, 1))), /but sends no AppendEntries for 397 ms/);
  assert.equal(
    said(
      noLeader,
      elections((time, term) => exchange(time + 50, [0, 1], append(term), yes)),
    ),
    "",
  );
});

test("nothing is said if the test passes, fails for another reason, or has no connected majority", () => {
  const said = (complaint: string | null, ...more: Timeline[]) =>
    findingTextsBy("majority-makes-leader", complaint, 5000, cutOff(1, 2), waiting, ...more);
  assert.equal(said(null), "");
  assert.equal(said("too many RPCs (90) for 1 second of idleness"), "");
  assert.equal(said(noLeader, cutOff(2, 1)), "");
});

test("a tester that takes the cluster apart before the test ends does not hide the cause, but a repair does", () => {
  const said = (...more: Timeline[]) =>
    findingTextsBy("majority-makes-leader", noLeader, 5000, cutOff(1, 2), waiting, ...more);
  assert.match(said(cutOff(4990, 0), at(4995, { kind: "crashed", node: 0 })), /waits for node 2/);
  assert.equal(said(cutOff(4990, 2, true)), "");
});

test("nothing is said about progress if a handler never returns", () => {
  const stuck = exchange(2000, [1, 0], requestVote(1), no).slice(0, 2);
  assert.equal(
    findingTextsBy("majority-makes-leader", noLeader, 5000, cutOff(1, 2), waiting, stuck),
    "",
  );
});

test("a candidate that asks one node after the other is named", () => {
  const blocked = elections((time, term) => exchange(time, [0, 2], requestVote(term), null));
  assert.match(
    findingTextsBy("votes-are-asked-at-once", noLeader, 5000, cutOff(1, 2), blocked),
    /^0: in term 1, node 0 waits 400 ms for the vote of node 2, .* does not ask node 1 meanwhile/,
  );
  assert.equal(
    findingTextsBy("votes-are-asked-at-once", noLeader, 5000, cutOff(1, 2), waiting),
    "",
  );
});

const refused = elections((time, term) => exchange(time, [0, 1], requestVote(term + 1), no));

test("the only node that can win is named if each refusal resets its timer", () => {
  const ahead = [...exchange(10, [2, 1], append(1, 0, 1), yes), ...cutOff(20, 2)];
  assert.match(
    findingTextsBy("refusal-keeps-timer", noLeader, 5000, ahead, refused),
    /^1: only node 1 can win, .* it refuses 12 requests for its vote in 4.4 s\. Perhaps each request or its newer term resets/,
  );
  assert.match(
    findingTextsBy("refusal-keeps-timer", noLeader, 5000, refused),
    /^1: no node leads, but/,
  );
});

test("a node that refuses votes, but starts elections or hears a leader, keeps its timer", () => {
  const stands = every(1000, 500, 5000, (time) => exchange(time, [1, 0], requestVote(1), no));
  const led = every(100, 50, 5000, (time) => exchange(time, [2, 1], append(1), yes));
  assert.equal(findingTextsBy("refusal-keeps-timer", noLeader, 5000, refused, stands), "");
  assert.equal(findingTextsBy("refusal-keeps-timer", noLeader, 5000, refused, led), "");
});

test("a vote that is refused without a reason is traced to the length of the log, or to an old vote", () => {
  const refusal = exchange(500, [0, 1], requestVote(3, 1, 2), no);
  const said = (timeline: Timeline) =>
    findingTextsBy("refusal-has-reason", noLeader, 5000, timeline, refusal);
  assert.match(
    said(at(10, savedLog(1, "101", "102"))),
    /^1: .* Perhaps it compares the lengths before the last terms/,
  );
  assert.match(
    said(exchange(10, [2, 1], requestVote(1), yes)),
    /Perhaps it does not reset votedFor in a new term/,
  );
});

test("silence is explained by an election that never starts, or never starts again", () => {
  const said = (...timelines: Timeline[]) =>
    findingTextsBy("timeout-starts-election", noLeader, 5000, ...timelines);
  assert.match(said(), /^0: nodes 0, 1 and 2 hear from no leader for 5 s, but no node starts/);
  const alone = every(100, 100, 5000, (time) => exchange(time, [2, 0], append(1), null));
  assert.match(said(cutOff(1, 2), alone), /^0: nodes 0 and 1 hear from no leader/);
  assert.match(said(exchange(300, [1, 0], requestVote(1), no)), /^1: .* must start a new election/);
  assert.equal(said(refused), "");
});

test("a node that refuses a request without taking over its term is named", () => {
  const stands = (lag: number) =>
    elections((time, term) => exchange(time + 200, [1, 0], requestVote(term + lag), no));
  assert.match(
    findingTextsBy("newer-term-is-adopted", noLeader, 5000, refused, stands(0)),
    /^1: node 1 sees term 2 in RequestVote of node 0, but later starts an election for term 1\./,
  );
  const turns = every(200, 300, 5000, (time, round) =>
    exchange(time, round % 2 === 0 ? [0, 1] : [1, 0], requestVote(round + 1), no),
  );
  assert.equal(findingTextsBy("newer-term-is-adopted", noLeader, 5000, turns), "");
});

test("a leader that ignores the term of a reply is named, but not one that only repeats an old call", () => {
  const stale = every(100, 100, 5000, (time) =>
    exchange(time, [0, 1], append(1), { ...no, term: 4 }),
  );
  assert.match(
    findingTextsBy("newer-term-is-adopted", noAgreement, 5000, stale),
    /^0: node 0 sees term 4 in a reply to its AppendEntries, but goes on leading term 1\./,
  );
  const moved = exchange(450, [0, 2], requestVote(5), no);
  assert.equal(findingTextsBy("newer-term-is-adopted", noAgreement, 5000, stale, moved), "");
});

test("a leader whose GetState or Start denies that it leads is named", () => {
  const led = every(100, 100, 5000, (time) => exchange(time, [0, 1], append(1), yes));
  assert.match(
    findingTextsBy("leader-says-so", noLeader, 5000, led),
    /^0: .* its GetState does not say/,
  );
  const denial = {
    kind: "started",
    node: 0,
    command: "",
    index: -1,
    term: 1,
    isLeader: false,
  } as const;
  assert.match(
    findingTextsBy("leader-says-so", noAgreement, 5000, led, at(4900, denial)),
    /its Start says/,
  );
  assert.equal(findingTextsBy("leader-says-so", noAgreement, 5000, led, at(50, denial)), "");
});

/** Nodes 0 and 1 depose each other in turn. `timeline` is what each leader does after it has won. */
function leaderships(
  length: number,
  timeline: (time: number, link: readonly [number, number], term: number) => Timeline,
): Timeline {
  return every(length, 100, 5000, (time, round) => {
    const link = round % 2 === 0 ? ([0, 1] as const) : ([1, 0] as const);
    return [
      ...exchange(time, link, requestVote(round + 1), yes),
      ...timeline(time + 5, link, round + 1),
    ];
  });
}

function heartbeats(interval: number, duration: number, reply = yes) {
  return (begin: number, link: readonly [number, number], term: number) =>
    every(interval, begin, begin + duration, (time) => exchange(time, link, append(term), reply));
}

test("leaders that send one heartbeat only, or send too rarely, are named", () => {
  const said = (timeline: Timeline) =>
    findingTextsBy("leader-sends-heartbeats", noAgreement, 5000, timeline);
  assert.match(
    said(leaderships(400, heartbeats(100, 1))),
    /^0: node 0 leads term 1, but sends nothing to node 1 for 394 ms, .* must repeat its heartbeat/,
  );
  assert.match(
    said(leaderships(600, heartbeats(350, 400))),
    /heartbeats usually come every 350 ms/,
  );
  assert.equal(said(leaderships(460, heartbeats(100, 450))), "");
});

test("leaders that wait for a node that is cut off are named", () => {
  const timeline = leaderships(400, (time, link, term) => [
    ...exchange(time, link, append(term), yes),
    ...exchange(time, [link[0], 2], append(term), null),
  ]);
  assert.match(
    findingTextsBy("leader-sends-heartbeats", noAgreement, 5000, cutOff(1, 2), timeline),
    /^0: node 0 leads term 1, but sends nothing .* Perhaps it waits for the reply of node 2,/,
  );
});

test("followers that start elections between two heartbeats are named", () => {
  const said = (timeline: Timeline) =>
    findingTextsBy("heartbeat-resets-timer", "term changed too often", 5000, timeline);
  assert.match(
    said(leaderships(460, heartbeats(100, 450))),
    /^1: node 1 starts an election only 54 ms after AppendEntries of its leader, node 0, has arrived/,
  );
  assert.match(
    said(leaderships(460, heartbeats(100, 450, no))),
    /Perhaps a request whose log does not match does not reset/,
  );
  assert.equal(said(leaderships(800, heartbeats(100, 450))), "");
});

test("a leader whose heartbeats the network loses is not blamed", () => {
  const timeline = leaderships(600, (time, link, term) => [
    ...heartbeats(100, 150)(time, link, term),
    ...every(100, time + 200, time + 590, (each) => exchange(each, link, append(term), null)),
  ]);
  assert.equal(findingTextsBy("leader-sends-heartbeats", noAgreement, 5000, timeline), "");
  assert.equal(findingTextsBy("heartbeat-resets-timer", noAgreement, 5000, timeline), "");
});

test("the timer is not blamed if the node had already stopped as a leader, with a call still open", () => {
  const led = (until: number) =>
    every(20, 10, until, (time) => exchange(time, [1, 0], append(1), yes));
  const open = exchange(50, [1, 2], append(1), null);
  const said = (until: number) =>
    findingTextsBy("refusal-keeps-timer", noLeader, 5000, cutOff(1, 2), led(until), open, refused);
  assert.equal(said(60), "");
  assert.match(said(300), /resets the election timer, .* or node 1 waits for the reply of node 2,/);
});

test("a silent candidate with an open call may be waiting for it", () => {
  const asks = [0, 2].map((to) => exchange(300, [1, to], requestVote(1), to === 0 ? no : null));
  assert.match(
    findingTextsBy("timeout-starts-election", noLeader, 5000, cutOff(1, 2), ...asks),
    /Perhaps node 1 waits for the reply of node 2,/,
  );
});

import assert from "node:assert/strict";
import { test } from "node:test";
import type {
  Reply,
  Request,
} from "../../../../../../src/features/message-checks/observed/index.ts";
import { longTest } from "../../../../../support/long-test.ts";
import {
  append,
  applied,
  at,
  cutOff,
  every,
  exchange,
  findingTextsBy,
  install,
  no,
  noAgreement,
  requestVote,
  savedLog,
  snapshotted,
  started,
  yes,
  type Timeline,
} from "../timeline.ts";

/** Node 0 sends a request to node 1 every 100 ms. */
function rounds(request: (round: number) => Request, reply: Partial<Reply>, from = 100): Timeline {
  return every(100, from, 10_000, (time, round) => exchange(time, [0, 1], request(round), reply));
}

function said(rule: string, ...timelines: readonly Timeline[]): string {
  return findingTextsBy(rule, noAgreement, 10_000, ...timelines);
}

const backoff = (...timelines: readonly Timeline[]) => said("next-index-finds-match", ...timelines);

test("a nextIndex that goes back by one is named, with the index that it must reach", () => {
  const common = [
    ...exchange(1, [2, 0], append(1, 0, 378), yes),
    ...exchange(1, [2, 1], append(1, 0, 12), yes),
    ...cutOff(10, 2),
  ];
  const request = (round: number) => ({
    ...append(2, 378 - Math.floor(round / 8), 1),
    prevLogTerm: 1,
  });
  const oldEntries = (round: number): Request => {
    const sent = request(round);
    return sent.kind === "AppendEntries" && round > 0 ? { ...sent, entries: [] } : sent;
  };
  assert.match(
    backoff(common, rounds(oldEntries, no)),
    /^0: .* in 9.9 s PrevLogIndex goes from 378 to 366, by about 1 for each reply, and must reach 12\. /,
  );
});

test("a nextIndex that stays, rises or starts again is named", () => {
  assert.match(backoff(rounds(() => append(1, 7, 1), no)), /^0: .* PrevLogIndex stays at 7\b/);
  assert.match(backoff(rounds((round) => append(1, 7 + round, 1), no)), /goes up from 7 to 105/);
  assert.match(
    backoff(rounds((round) => append(1, 9 - (round % 4), 1), no)),
    /back and forth between 9 and 6.*Perhaps the leader .* or the follower/,
  );
});

test("a follower that refuses the beginning of the log is blamed, and not its leader", () => {
  assert.match(
    backoff(rounds(() => append(1, 0, 1), no)),
    /^1: .* every log matches before its first entry/,
  );
});

test("a follower that refuses a wrong PrevLogTerm is not blamed, and neither is nextIndex", () => {
  const logs = [
    ...exchange(1, [0, 1], append(1, 0, 1), yes),
    ...at(10, savedLog(0, "101", "102"), savedLog(1, "101")),
  ];
  const wrong = { ...append(1, 1, 1), prevLogTerm: 0, sent: { prevLogTerm: -1 } };
  assert.match(
    backoff(
      logs,
      rounds(() => wrong, no),
    ),
    /^0: .*: the leader sends PrevLogTerm -1, but that entry is of term 1$/,
  );
});

test("refusals are no cause if they end soon, are of heartbeats only, or come from a newer term", () => {
  const soon = every(100, 100, 1500, (time, round) =>
    exchange(time, [0, 1], append(1, 20 - round, 1), no),
  );
  assert.equal(
    backoff(
      soon,
      rounds(() => append(1, 5, 1), yes, 1500),
    ),
    "",
  );
  assert.equal(
    backoff(
      exchange(50, [0, 1], append(1, 0, 1), yes),
      rounds(() => append(1, 1), no),
    ),
    "",
  );
  assert.equal(backoff(rounds(() => append(1, 7, 1), { ...no, term: 2 })), "");
});

test("refused heartbeats count if the program accepts other heartbeats", () => {
  const accepted = exchange(50, [0, 2], append(1), yes);
  assert.match(
    backoff(
      accepted,
      rounds(() => append(1, 7), no),
    ),
    /PrevLogIndex stays at 7\b/,
  );
});

test("a follower behind the leader's snapshot is named if no snapshot is sent", () => {
  const snapshot = at(10, ...snapshotted(0, 19));
  const found = (...more: Timeline[]) => said("snapshot-reaches-follower", snapshot, ...more);
  const expected = /^0: node 1 has applied nothing, .* no InstallSnapshot is sent to node 1$/;
  assert.match(found(rounds(() => append(1, 19, 1), no)), expected);
  assert.match(
    found(every(100, 100, 10_000, (time) => exchange(time, [0, 2], append(1, 19, 1), yes))),
    expected,
  );
  assert.equal(
    found(
      cutOff(5, 2),
      rounds(() => append(1, 40, 1), no),
    ),
    "",
  );
});

test("a snapshot that is sent again and again is blamed on the side that does not move on", () => {
  const found = (...more: Timeline[]) =>
    said(
      "snapshot-reaches-follower",
      rounds(() => install(1, 19), {}),
      ...more,
    );
  assert.match(found(), /^0: .* node 0 must continue with entry 20$/);
  assert.match(
    found(rounds(() => append(1, 19, 1), no, 150)),
    /^1: .* still refuses PrevLogIndex 19/,
  );
  assert.match(found(exchange(9950, [1, 0], requestVote(2), no)), /^1: .* with LastLogIndex 0/);
  assert.equal(found(rounds(() => append(1, 19, 1), yes, 5050)), "");
});

const start = at(50, started(0, 1));
const taken = exchange(60, [0, 1], append(1, 0, 1), yes);

test("an entry that Start accepts and no request carries is named", () => {
  const idle = rounds(() => append(1), yes);
  assert.match(
    said("started-entry-is-sent", start, idle),
    /^0: Start on node 0 accepts 101 as entry 1, but in 9.9 s no AppendEntries to node 1 carries this entry/,
  );
  assert.equal(said("started-entry-is-sent", start, taken, idle), "");
});

test("a leader that sends one entry at a time, or the same one again, is named", () => {
  const found = (request: (round: number) => Request) =>
    said("started-entry-is-sent", at(50, started(0, 300)), rounds(request, yes));
  assert.match(
    found((round) => append(1, round, 1)),
    /only went from 0 to 98\. A request should carry all/,
  );
  assert.match(
    found(() => append(1, 4, 1)),
    /stays at 4, .* A success must raise nextIndex$/,
  );
});

test("a leader that does not commit with a majority is said to wait for the others", () => {
  const stuck = [start, taken, rounds(() => append(1, 1), yes)];
  assert.match(
    said("majority-commits", cutOff(1, 2), ...stuck),
    /^0: nodes 0 and 1 hold entry 1, .* or it waits for the reply of node 2/,
  );
  const all = exchange(60, [0, 2], append(1, 0, 1), yes);
  assert.match(said("majority-commits", all, ...stuck), /or a success does not raise matchIndex$/);
  assert.match(
    said("majority-commits", at(70, applied(0, 1)), ...stuck),
    /must carry the leader's commitIndex/,
  );
});

test("a leader need not commit an entry of an older term, nor one that it has committed", () => {
  const old = { ...append(1, 0, 1), term: 2 };
  assert.equal(
    said(
      "majority-commits",
      rounds(() => old, yes),
    ),
    "",
  );
  assert.equal(
    said(
      "majority-commits",
      start,
      taken,
      rounds(() => append(1, 1, 0, 1), yes),
    ),
    "",
  );
});

test("a node that does not apply a committed entry is named, the leader first", () => {
  const found = (...more: Timeline[]) =>
    said(
      "committed-is-applied",
      cutOff(1, 2),
      start,
      taken,
      rounds(() => append(1, 1, 0, 1), yes),
      ...more,
    );
  assert.match(
    found(),
    /^0: node 0 leads, and sends LeaderCommit 1, but in 9.9 s it sends no entry/,
  );
  assert.match(
    found(at(70, applied(0, 1))),
    /^1: .* Perhaps a request without entries does not raise its commitIndex, or/,
  );
  assert.equal(found(at(70, applied(0, 1)), at(200, applied(1, 1))), "");
});

longTest("the cause is still found after more calls than are kept", () => {
  const flood = every(0.5, 100, 10_000, (time) => exchange(time, [0, 1], append(1, 7, 1), no));
  assert.match(backoff(flood), /PrevLogIndex stays at 7\b/);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { verdictGapsIn } from "../../../../../src/features/message-checks/wording/verdict-summary.ts";
import { citeRule } from "../../../../../src/rules/finding.ts";
import { appendOf, ScriptedMessages } from "./scripted-messages.ts";

/** `ann` leads term 1, and has committed so many entries with `bob`. `over` is added to each commit. */
function withEntries(count: number, over = 0, talk = new ScriptedMessages()): ScriptedMessages {
  talk.elect(0, 1, 1);
  talk.copy(0, 1, appendOf(1, [0, 0], []));
  for (let index = 0; index < count; index++) {
    talk.copy(0, 1, appendOf(1, [index, Math.min(index, 1)], [`c${index}`], index && index + over));
  }
  talk.copy(0, 1, appendOf(1, [count, 1], [], count + over));
  return talk;
}

test("a right cluster gets no finding, and nothing is missing", () => {
  const talk = withEntries(8);
  talk.elect(1, 2, 2, [8, 1]);
  talk.copy(1, 0, appendOf(2, [8, 1], ["y"], 8));
  assert.deepEqual([talk.reader.end(), talk.broken, talk.missing], [[], [], ""]);
});

test("a vote for an older log is the cause, and the replaced entry its effect", () => {
  const talk = withEntries(3);
  talk.elect(2, 1, 2);
  talk.lose(2, 1, "append_entries", appendOf(2, [0, 0], ["other"]));
  assert.deepEqual(
    talk.findings.map(({ text }) => text),
    [
      "node bob votes for node cy in term 2, although node cy's log is empty and node bob has acknowledged entry 3 of term 1. A voter must refuse a log that is older than its own",
      "node ann has said in term 1 that entry 1 of term 1 is committed, but node cy leads term 2 and replaces it with an entry of term 2. Node bob had that entry, and has voted for node cy, whose log was older",
    ],
  );
  const [{ cause } = { cause: null }] = talk.reader.end();
  assert.deepEqual([cause?.check, cause?.node], ["vote-for-up-to-date-log", 1]);
});

test("a candidate that names one entry too few gets its vote rightly", () => {
  const talk = withEntries(3);
  talk.t(0, 2, "append_entries", appendOf(1, [0, 0], ["c0", "c1", "c2"], 3));
  talk.elect(2, 1, 2, [2, 1]);
  assert.deepEqual(talk.broken, []);
});

test("a voter has not promised what it has only been given", () => {
  const talk = withEntries(0);
  talk.t(0, 1, "append_entries", appendOf(1, [0, 0], ["x"]));
  talk.elect(2, 1, 2);
  assert.deepEqual(talk.broken, []);
});

test("an old leader may still send entries that a later one has replaced", () => {
  const talk = withEntries(0);
  talk.elect(2, 1, 2);
  talk.copy(2, 1, appendOf(2, [0, 0], ["a", "b"]));
  talk.copy(2, 1, appendOf(2, [2, 2], [], 2));
  talk.lose(0, 1, "append_entries", appendOf(1, [0, 0], ["x"]));
  assert.deepEqual(talk.broken, []);
});

test("a commit without a majority is found", () => {
  const talk = withEntries(6);
  talk.lose(0, 1, "append_entries", appendOf(1, [6, 1], ["x"], 7));
  assert.deepEqual(talk.broken, ["quorum-holds-committed"]);
});

test("a program that counts its commits one higher is not blamed, but told", () => {
  const talk = withEntries(8, 1);
  assert.deepEqual(talk.broken, []);
  assert.match(talk.missing, /is read as a count of entries/);
});

test("a follower may accept entries silently, and tell of them in a later reply", () => {
  const talk = withEntries(6);
  talk.t(0, 1, "append_entries", appendOf(1, [6, 1], ["x"], 6));
  const heartbeat = talk.t(0, 1, "append_entries", appendOf(1, [6, 1], [], 6));
  talk.t(1, 0, "append_entries_res", { term: 1, success: true, match_index: 7 }, heartbeat);
  talk.lose(0, 1, "append_entries", appendOf(1, [7, 1], [], 7));
  assert.deepEqual(talk.broken, []);
});

test("a commit of an entry of an older term is found", () => {
  const talk = withEntries(6);
  talk.lose(0, 1, "append_entries", appendOf(1, [6, 1], ["x"], 6));
  talk.elect(0, 1, 2, [7, 1]);
  talk.copy(0, 1, { ...appendOf(1, [6, 1], ["x"], 6), term: 2 });
  talk.copy(0, 1, appendOf(2, [7, 1], [], 7));
  assert.deepEqual(talk.broken, ["leader-commits-own-term"]);
});

test("a reply without a term that may be for two elections causes no finding, and counts for both", () => {
  const talk = new ScriptedMessages();
  const ask = (from: number, term: number) =>
    talk.t(from, 2, "request_vote", { term, last_log_index: 0 });
  talk.lose(0, 1, "request_vote", { term: 1, last_log_index: 0 });
  ask(1, 1);
  talk.t(2, 1, "vote_reply", { granted: true });
  ask(0, 1);
  ask(0, 2);
  talk.t(2, 0, "vote_reply", { granted: true });
  talk.t(0, 2, "append_entries", appendOf(2, [0, 0], []));
  assert.deepEqual(talk.broken, []);
  assert.match(talk.missing, /^1 message was not checked. A reply vote_reply could not be matched/);
});

test("a reply without an answer causes no finding, since an encoder may leave out false", () => {
  const talk = new ScriptedMessages();
  for (const candidate of [0, 1]) {
    talk.t(candidate, 2, "request_vote", { term: 1, last_log_index: 0 });
    talk.t(2, candidate, "vote_reply", { term: 1 });
  }
  assert.deepEqual(talk.broken, []);
  assert.match(talk.missing, /vote_reply has no field that says yes or no/);
});

test("a vote that names another candidate is none for its receiver", () => {
  const talk = new ScriptedMessages();
  for (const candidate of [0, 1])
    talk.t(candidate, 2, "request_vote", { term: 1, last_log_index: 0 });
  for (const to of [0, 1])
    talk.t(2, to, "vote_reply", { term: 1, granted: true, voted_for: "ann" });
  assert.deepEqual(talk.broken, []);
});

test("a leader without a majority is found, unless it has got a message that was not read", () => {
  for (const isUnread of [false, true]) {
    const talk = new ScriptedMessages();
    talk.elect(1, 2, 1);
    for (const to of [1, 2]) talk.t(0, to, "request_vote", { term: 2, last_log_index: 0 });
    talk.t(2, 0, "request_vote_res", { term: 2, vote_granted: false });
    if (isUnread) talk.t(1, 0, "aye", {});
    talk.t(0, 1, "append_entries", appendOf(2, [0, 0], []));
    assert.deepEqual(talk.broken, isUnread ? [] : ["leader-elected-by-quorum"]);
    assert.equal(talk.missing.includes("may be a vote that was not read"), isUnread);
  }
});

test("nodes may begin with old logs from their disks", () => {
  const talk = new ScriptedMessages();
  talk.elect(0, 1, 8, [40, 7]);
  talk.copy(0, 1, appendOf(8, [40, 7], [], 39));
  talk.copy(0, 1, appendOf(8, [40, 7], ["x"], 40));
  talk.copy(0, 1, appendOf(8, [41, 8], [], 41));
  assert.deepEqual([talk.reader.end(), talk.logOf("bob")], [[], ["8 x"]]);
  assert.match(talk.missing, /entries from an earlier run/);
});

test("a leader that sends its whole log each time breaks no rule that we can check", () => {
  const talk = withEntries(0);
  const log = ["a", "b", "c", "d"];
  for (const last of log.keys()) talk.copy(0, 1, appendOf(1, [last, 1], log.slice(0, last + 1)));
  assert.deepEqual(talk.broken, []);
  assert.match(talk.missing, /one entry at two indexes/);
});

test("a node that restarts with nothing is named, and no other rule is blamed", () => {
  const voter = withEntries(3);
  voter.restart(1);
  voter.elect(2, 1, 2);
  voter.copy(2, 1, appendOf(2, [0, 0], ["other"]));
  assert.deepEqual(voter.broken, ["log-survives-restart?"]);
  assert.equal(voter.reader.end()[0]?.cause?.check, "log-survives-restart");
  assert.match(voter.missing, /bob has forgotten its state/);

  const candidate = withEntries(3);
  candidate.restart(1);
  candidate.elect(1, 2, 1);
  candidate.copy(1, 2, appendOf(1, [0, 0], ["other"]));
  assert.deepEqual([candidate.broken, candidate.reader.hasLostTerm], [[], true]);
  assert.match(candidate.missing, /bob has restarted without its term\./);
  const gap = verdictGapsIn(candidate.reader.coverage).find(({ text }) =>
    text?.includes("without its term"),
  );
  assert.match(gap?.head ?? "", /^Not checked after the restart: \d+ rules\.$/);
  assert.deepEqual(candidate.logOf("bob"), ["1 other"]);
});

test("a request for votes that names no last entry shows a lost term, and nothing about the log", () => {
  const talk = withEntries(3);
  talk.restart(1);
  talk.lose(1, 2, "request_vote", { term: 1 });
  assert.match(talk.missing, /bob has restarted without its term\./);
  assert.doesNotMatch(talk.missing, /its log|save nothing/);
});

test("a node that keeps its log and loses its term gets an error", () => {
  const talk = withEntries(3);
  talk.restart(1);
  talk.elect(1, 2, 1, [3, 1]);
  assert.deepEqual(talk.broken, ["terms-never-go-back"]);
});

test("a node that keeps its term and loses its log gets an error, unless it may have heard the term", () => {
  for (const hasHeard of [false, true]) {
    const talk = withEntries(3);
    talk.elect(0, 1, 2, [3, 1]);
    talk.copy(0, 1, appendOf(2, [3, 1], ["y"], 3));
    talk.restart(1);
    if (hasHeard) talk.t(0, 1, "put", { key: "1", value: "2" });
    talk.lose(1, 0, "request_vote", { term: 3, last_log_index: 0, last_log_term: 0 });
    assert.deepEqual(talk.broken, [`log-survives-restart${hasHeard ? "?" : ""}`]);
    assert.deepEqual([talk.reader.hasForgotten, talk.reader.hasLostTerm], [true, false]);
  }
});

test("a follower that refuses its own last entry after a late request gets a hint", () => {
  for (const success of [true, false]) {
    const talk = withEntries(3);
    talk.copy(0, 1, appendOf(1, [0, 0], ["c0"]));
    talk.t(0, 1, "append_entries", appendOf(1, [3, 1], ["x"], 3));
    talk.t(1, 0, "append_entries_res", { term: 1, success });
    assert.deepEqual(talk.broken, success ? [] : ["late-request-keeps-log?"]);
  }
});

test("a node that restarts with its state is not blamed", () => {
  const talk = withEntries(3);
  talk.restart(1);
  talk.elect(1, 2, 2, [3, 1]);
  talk.copy(1, 0, appendOf(2, [3, 1], ["y"], 3));
  assert.deepEqual([talk.reader.end(), talk.missing], [[], ""]);
});

test("a winner that waits for a lease is not blamed, but one that never leads gets a hint", () => {
  for (const elections of [1, 3]) {
    const talk = new ScriptedMessages();
    for (let term = 1; term <= elections; term++) {
      talk.elect(0, 1, term);
      talk.wait(9000);
    }
    talk.reader.end();
    assert.deepEqual(talk.broken, elections === 1 ? [] : ["majority-makes-leader?"]);
    assert.match(talk.missing, /No leader was seen/);
  }
});

test("no rule is checked once messages were left out", () => {
  const talk = withEntries(3);
  talk.reader.stopChecking();
  talk.elect(2, 1, 2);
  assert.deepEqual(talk.broken, []);
});

test("a later leader may send an entry in other words, but not at another index", () => {
  for (const [command, broken] of [
    ["c1, as bob has stored it", []],
    ["c0", ["log-matching"]],
  ] as const) {
    const talk = withEntries(3);
    talk.elect(1, 2, 2, [3, 1]);
    const request = { ...appendOf(1, [1, 1], [command]), term: 2 };
    for (const to of [0, 2]) talk.lose(1, to, "append_entries", request);
    assert.deepEqual([talk.broken, talk.missing], [broken, ""]);
  }
});

test("a vote that we delivered in time may be read only in the next term", () => {
  const talk = new ScriptedMessages();
  talk.elect(0, 1, 1);
  talk.t(0, 2, "request_vote", { term: 2, last_log_index: 0 });
  talk.t(2, 0, "request_vote_res", { term: 2, vote_granted: false });
  talk.t(0, 1, "append_entries", appendOf(2, [0, 0], []));
  assert.match(talk.findings[0]?.text ?? "", /^node ann leads term 2 .{1,90}1 late vote/);
});

test("split votes get a hint, but not if a slow machine brings no reply in time", () => {
  for (const isSlow of [false, true]) {
    const talk = new ScriptedMessages();
    for (let term = 1; term <= 8; term++) {
      for (const from of [0, 1])
        talk.t(from, 1 - from, "request_vote", { term, last_log_index: 0 });
      for (const from of isSlow ? [] : [0, 1])
        talk.t(from, 1 - from, "vote_reply", { term, granted: false });
    }
    talk.reader.end();
    assert.deepEqual(talk.broken, isSlow ? [] : ["elections-are-apart?"]);
  }
});

test("voters that refuse while still in an older term are named, and the timeouts are not", () => {
  for (const isBehind of [false, true]) {
    const talk = new ScriptedMessages();
    for (let term = 1; term <= 8; term++) {
      talk.t(0, 1, "request_vote", { term, last_log_index: 0 });
      talk.t(1, 0, "vote_reply", { term: isBehind ? term - 1 : term, granted: false });
      talk.t(1, 0, "request_vote", { term, last_log_index: 0 });
      talk.t(0, 1, "vote_reply", { term, granted: false });
    }
    talk.reader.end();
    const hint = talk.findings.find(({ rule }) => rule === "elections-are-apart");
    assert.match(
      hint?.text ?? "",
      isBehind ? /Perhaps a voter does not/ : /Perhaps their election/,
    );
    assert.equal(hint?.text.includes("too similar"), !isBehind);
    assert.equal(hint?.text.includes("in 8 terms, a voter refused while"), isBehind);
  }
});

test("a leader is not blamed for votes that may have gone past the router", () => {
  for (const seen of ["nothing", "empty replies", "the answers of one node"]) {
    const talk = new ScriptedMessages();
    const ask = (to: number, term: number) =>
      talk.t(0, to, "/vote", { term, last_log_index: 0, last_log_term: 0 });
    const [toBob, toCy] = [ask(1, 1), ask(2, 1)];
    if (seen !== "nothing") talk.t(1, 0, "/vote", {}, toBob);
    if (seen === "the answers of one node")
      talk.t(2, 0, "/vote", { term: 1, granted: false }, toCy);
    ask(1, 2);
    talk.t(0, 1, "/append", appendOf(2, [0, 0], []));
    assert.deepEqual(talk.broken, [], seen);
    assert.match(talk.missing, /Replies to vote requests were not seen/);
  }
});

test("a leader is not blamed for copies if no answer to an append is seen", () => {
  const talk = new ScriptedMessages();
  talk.elect(0, 1, 1);
  talk.t(0, 1, "append_entries", appendOf(1, [0, 0], ["a", "b", "c"]));
  talk.t(0, 1, "append_entries", appendOf(1, [3, 1], [], 3));
  assert.deepEqual(talk.broken, []);
  assert.match(talk.missing, /Replies to appends were not seen/);
});

test("an index that may be that of the first entry sent is not trusted", () => {
  const fromOne = [
    [1, ["a"]],
    [2, ["b"]],
  ] as const;
  const wholeLogFirst = [
    [-1, ["a"]],
    [0, ["a", "b"]],
  ] as const;
  for (const requests of [fromOne, wholeLogFirst]) {
    const talk = new ScriptedMessages();
    talk.elect(0, 1, 1);
    for (const [index, commands] of requests) {
      const entries = commands.map((command) => ({ term: 1, command }));
      talk.copy(0, 1, { term: 1, prev_index: index, entries, commit: 0 });
    }
    talk.elect(1, 2, 2, [2, 1]);
    assert.deepEqual(talk.broken, []);
    assert.match(talk.missing, /may be the index of the first entry that is sent/);
  }
});

test("commits are not compared with entries whose positions are unknown", () => {
  const talk = new ScriptedMessages();
  talk.elect(0, 1, 1);
  for (let commit = 0; commit < 9; commit++)
    talk.copy(0, 1, { term: 1, entries: [{ term: 1, command: `c${commit}` }], commit });
  assert.match(talk.missing, /no field shows where they belong/);
  assert.doesNotMatch(talk.missing, /one more than a majority/);
});

test("a node that gets its first message late is not said to have got none", () => {
  const talk = new ScriptedMessages();
  talk.t(0, 1, "request_vote", { term: 1, last_log_index: 0 });
  talk.t(1, 0, "vote_reply", { term: 1, granted: false });
  talk.t(0, 1, "append_entries", appendOf(1, [0, 0], []));
  talk.t(0, 2, "append_entries", appendOf(1, [0, 0], []));
  assert.deepEqual(talk.broken, []);
  assert.match(talk.missing, /not checked while no node had sent anything to cy/);
});

test("pings of term 0 make no leader, but the steady heartbeats of one node do", () => {
  for (const senders of [[0, 1], [0]]) {
    const talk = new ScriptedMessages();
    for (let round = 0; round < 5; round++) {
      for (const from of senders) {
        const id = talk.t(from, 2, "append_entries", appendOf(0, [0, 0], []));
        talk.t(2, from, "append_entries", { term: 0, success: true }, id);
      }
    }
    const leaders = talk.events.filter((each) => "role" in each && each.role === "leader");
    assert.deepEqual([talk.broken, leaders.length], [[], senders.length === 1 ? 1 : 0]);
    assert.doesNotMatch(talk.missing, /append_entries/);
  }
});

test("the first cause is not later than a wrong response to a client", () => {
  const talk = withEntries(3);
  const at = talk.events.at(-1);
  assert(at !== undefined);
  const rule = citeRule("clients", "answers-are-linearizable");
  talk.wait(5000);
  talk.elect(2, 1, 2);
  assert.deepEqual(talk.broken, ["vote-for-up-to-date-log"]);
  const [diagnosis] = talk.reader.end([
    { ...rule, text: "", certainty: "proved", at, because: [] },
  ]);
  assert.equal(diagnosis?.cause?.check, "answers-are-linearizable");
});

test("a leader that commits alone is not told that its matchIndex is wrong", () => {
  const talk = new ScriptedMessages();
  talk.elect(0, 1, 1);
  talk.copy(0, 1, appendOf(1, [0, 0], ["a"]));
  talk.lose(0, 1, "append_entries", appendOf(1, [1, 1], ["b", "c"], 1));
  talk.lose(0, 1, "append_entries", appendOf(1, [1, 1], ["b", "c"], 3));
  const cause = talk.findings.find(({ rule }) => rule === "only-success-is-counted");
  assert.match(cause?.text ?? "", /A leader must wait until a majority has the entry$/);
});

function causeIn(talk: ScriptedMessages, ...others: Parameters<ScriptedMessages["reader"]["end"]>) {
  return talk.reader.end(...others)[0]?.cause?.check;
}

test("a leader that votes for an older log is held to the entries that it has sent", () => {
  const talk = withEntries(3);
  talk.elect(2, 0, 2);
  assert.match(talk.findings[0]?.text ?? "", /node ann has sent entry 3 of term 1/);
  assert.equal(causeIn(talk), "vote-for-up-to-date-log");
});

test("a leader may lose in a crash what it has only sent", () => {
  const talk = withEntries(0);
  talk.lose(0, 1, "append_entries", appendOf(1, [0, 0], ["a", "b"]));
  talk.restart(0);
  talk.elect(0, 1, 2);
  assert.deepEqual(talk.broken, []);
});

test("a voter is held to an entry that its next leader has, too", () => {
  const talk = withEntries(3);
  talk.elect(0, 1, 2, [3, 1]);
  talk.copy(0, 1, appendOf(2, [3, 1], [], 3));
  talk.elect(2, 1, 3);
  assert.deepEqual(talk.broken, ["vote-for-up-to-date-log"]);
});

test("a committed entry that is replaced goes back to the vote that allowed it", () => {
  const talk = withEntries(3);
  talk.elect(0, 1, 2, [3, 1]);
  talk.copy(0, 1, appendOf(2, [0, 0], []));
  talk.elect(2, 1, 3);
  talk.lose(2, 1, "append_entries", appendOf(3, [0, 0], ["other"]));
  assert.deepEqual(talk.broken, ["committed-stays"]);
  assert.equal(causeIn(talk), "committed-stays");
  assert.deepEqual(talk.findings[0]?.clues?.[0], { kind: "handler", method: "request_vote" });
});

test("a candidate does not hold the entries that an older leader still sends to it", () => {
  const talk = withEntries(3);
  talk.lose(2, 1, "request_vote", { term: 2, last_log_index: 0, last_log_term: 0 });
  talk.t(0, 2, "append_entries", appendOf(1, [0, 0], ["c0", "c1", "c2"], 3));
  talk.elect(2, 1, 3);
  assert.deepEqual(talk.broken, ["vote-for-up-to-date-log"]);
});

test("an early commit is the cause of what a client was told just before, and no refusal is blamed", () => {
  const talk = withEntries(6);
  const at = talk.events.at(-1) ?? assert.fail();
  talk.t(0, 2, "append_entries", appendOf(1, [6, 1], ["x"], 6));
  talk.t(2, 0, "append_entries_res", { term: 1, success: false });
  talk.lose(0, 1, "append_entries", appendOf(1, [6, 1], ["x"], 7));
  assert.doesNotMatch(talk.findings.map(({ text }) => text).join(), /refusal/);
  const reported = {
    ...citeRule("clients", "answers-are-linearizable"),
    text: "",
    at,
    because: [],
  };
  assert.equal(causeIn(talk, [{ ...reported, certainty: "proved" }]), "only-success-is-counted");
});

test("a former leader that sends in a newer term gets no advice on locks", () => {
  const talk = withEntries(1);
  talk.elect(1, 0, 2, [1, 1]);
  talk.lose(0, 2, "append_entries", appendOf(2, [1, 1], []));
  assert.match(talk.findings[0]?.text ?? "", /that it still leads when it builds the request/);
});

test("candidates that never try again get a hint, unless their timeout may be that long", () => {
  for (const firstTimeout of [1000, 5000]) {
    const talk = new ScriptedMessages();
    talk.wait(firstTimeout);
    for (const from of [0, 1, 2]) {
      for (const to of [(from + 1) % 3, (from + 2) % 3]) {
        const id = talk.t(from, to, "request_vote", { term: 1, last_log_index: 0 });
        talk.t(to, from, "vote_reply", { term: 1, granted: false }, id);
      }
    }
    talk.wait(10_000);
    talk.reader.end();
    assert.deepEqual(talk.broken, firstTimeout === 1000 ? ["timeout-starts-election?"] : []);
  }
});

test("the summary counts the first commits as the panel shows them", () => {
  const talk = new ScriptedMessages();
  talk.elect(0, 1, 1);
  talk.copy(0, 1, appendOf(1, [0, 0], ["a", "b", "c"]));
  const counts = [0, 1, 2].map((commit) => {
    talk.copy(0, 1, appendOf(1, [3, 1], [], commit));
    return talk.reader.coverage.exercised.commits;
  });
  assert.deepEqual(counts, [0, 1, 2]);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { readSetup } from "../../../../../src/features/own-nodes/setup/index.ts";
import { appendOf, ScriptedMessages } from "./scripted-messages.ts";

function corrected(messages: object): ScriptedMessages {
  const read = readSetup(JSON.stringify({ wire: "udp", command: "node", messages }), "/project");
  assert(read.kind === "read");
  return new ScriptedMessages(read.setup.messages);
}

function leadersIn({ events }: ScriptedMessages): readonly (string | null)[] {
  const leads = events.filter((each) => each.kind === "roleChanged" && each.role === "leader");
  return leads.map(({ node }) => node);
}

const everything = { term: 1, prev: 0, prev_term: 0, entries: [], commit: 0, success: null };

test("if all messages have the same fields, the name decides, and the rules are checked", () => {
  const talk = new ScriptedMessages();
  for (const candidate of [0, 1]) talk.t(candidate, 2, "ask_vote", everything);
  talk.t(2, 0, "vote_yes", everything);
  talk.t(0, 2, "append", everything);
  talk.t(2, 0, "hello", everything);
  assert.deepEqual(talk.kinds, [
    "ask_vote: RequestVote",
    "vote_yes: RequestVoteReply",
    "append: AppendEntries",
    "hello: other",
  ]);
  assert.deepEqual([leadersIn(talk), talk.broken], [["ann"], []]);
  talk.t(2, 1, "vote_yes", everything);
  assert.deepEqual(talk.broken, ["one-vote-per-term"]);
});

test("no rule reports anything while a name and its fields contradict each other", () => {
  const talks = [new ScriptedMessages(), corrected({ election: { is: "RequestVote" } })] as const;
  for (const talk of talks) {
    for (const candidate of [0, 1]) {
      talk.t(candidate, 2, "election", appendOf(1, [0, 0], []));
      talk.t(2, candidate, "election_res", { term: 1, granted: true });
    }
  }
  assert.deepEqual([talks[0].broken, talks[1].broken], [[], ["one-vote-per-term"]]);
  assert.match(talks[0].missing, /The name of election and its fields suggest different/);
});

test("a correction for a name that replies carry too leaves them replies", () => {
  const replies = [{ success: true }, { success: false }, {}, { success: true, load: null }];
  for (const reply of replies) {
    const talk = corrected({ push: { is: "AppendEntries", request: { entries: "load" } } });
    talk.elect(0, 1, 1);
    talk.t(0, 1, "push", { term: 1, load: null });
    talk.t(1, 0, "push", { term: 1, ...reply });
    assert.deepEqual(talk.kinds.slice(2), ["push: AppendEntries", "push: AppendEntriesReply"]);
    assert.deepEqual([leadersIn(talk), talk.broken], [["ann"], []]);
  }
});

test("a correction for a request leaves the reply that names it a reply", () => {
  const talk = corrected({ push: { is: "AppendEntries" } });
  talk.elect(0, 1, 1);
  talk.t(1, 0, "done", { term: 1, success: true }, talk.t(0, 1, "push", { term: 1 }));
  assert.deepEqual(talk.kinds.slice(2), ["push: AppendEntries", "done: AppendEntriesReply"]);
});

test("a request that a node passes on shows no leader and no candidate", () => {
  const talk = new ScriptedMessages();
  const asking = { term: 1, candidate_id: "host:1", last_log_index: 0, last_log_term: 0 };
  talk.t(0, 1, "request_vote", asking);
  talk.t(1, 2, "request_vote", asking);
  talk.t(1, 0, "request_vote_res", { term: 1, vote_granted: true });
  const request = { ...appendOf(1, [0, 0], ["x"]), leader_id: "host:1" };
  talk.t(0, 1, "append_entries", request);
  talk.t(1, 2, "append_entries", request);
  assert.deepEqual([leadersIn(talk), talk.broken], [["ann"], []]);
  assert.match(talk.missing, /pass on request_vote[^]{1,200}pass on append_entries/);
});

test("a second leader that has never asked for votes is only a hint, and any other is an error", () => {
  const [misread, wrong] = [new ScriptedMessages(), new ScriptedMessages()];
  wrong.elect(1, 2, 1);
  for (const talk of [misread, wrong]) {
    talk.elect(0, 2, 2);
    for (const leader of [0, 1]) talk.t(leader, 2, "append_entries", appendOf(2, [0, 0], []));
  }
  assert.deepEqual(misread.broken, ["election-safety?"]);
  assert.match(misread.missing, /has never asked for votes sends append_entries/);
  assert(wrong.broken.includes("election-safety"));
});

const askFor = (term: number) => ({ term, last_log_index: 0, last_log_term: 0 });

test("a repeated vote is no vote in the next term", () => {
  const talk = new ScriptedMessages();
  talk.elect(0, 2, 1);
  talk.elect(1, 2, 2);
  talk.t(0, 2, "request_vote", askFor(2));
  talk.t(2, 0, "request_vote_res", { term: 1, vote_granted: true });
  assert.deepEqual(talk.broken, []);
});

test("a vote with an old term is not tied to a request that was dropped long before", () => {
  const talk = new ScriptedMessages();
  talk.elect(0, 2, 1);
  talk.elect(1, 2, 2);
  talk.t(0, 2, "request_vote", askFor(2));
  talk.wait(2000);
  talk.t(0, 2, "request_vote", askFor(3));
  talk.t(2, 0, "request_vote_res", { term: 2, vote_granted: true });
  assert.deepEqual(talk.broken, []);
  assert.match(
    talk.missing,
    /1 message was not checked. A reply request_vote_res could not be matched/,
  );
});

test("entries that could not be read are not said to be absent", () => {
  const [empty, unread] = [new ScriptedMessages(), new ScriptedMessages()];
  for (const talk of [empty, unread]) talk.elect(0, 1, 1);
  empty.copy(0, 1, appendOf(1, [0, 0], []));
  unread.copy(0, 1, { term: 1, commit: 0, slot: "x", content: "7" });
  assert.match(empty.missing, /^No entry was sent/);
  assert.match(unread.missing, /^No entry could be read in append_entries/);
});

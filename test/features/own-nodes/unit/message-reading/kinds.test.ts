import assert from "node:assert/strict";
import { test } from "node:test";
import { readSetup } from "../../../../../src/features/own-nodes/setup/index.ts";
import { withoutWrappers } from "../../../../../src/features/own-nodes/message-reading/payload.ts";
import { appendOf, ScriptedMessages } from "./scripted-messages.ts";

type Said = readonly [name: string, values: unknown];

/** An election and a first entry, in one program's words. */
const programs: Readonly<Record<string, readonly [Said, Said, Said, Said]>> = {
  "short names": [
    ["q1", { term: 1, llogIdx: 0, llogTerm: 0 }],
    ["a1", { term: 1, vote: true }],
    ["q2", { term: 1, plogIdx: 0, plogTerm: 0, entries: [{ term: 1, cmd: "x" }], commit: 0 }],
    ["a2", { term: 1, sucess: true }],
  ],
  "lengths for indexes": [
    ["voteRequest", { cTerm: 1, cLogLength: 0, cLastTerm: 0 }],
    ["voteResponse", { vTerm: 1, vVoteGranted: true }],
    [
      "logRequest",
      {
        lTerm: 1,
        lPrefixLength: 0,
        lPrefixTerm: 0,
        lCommitLength: 0,
        lSuffix: [{ term: 1, msg: "x" }],
      },
    ],
    ["logResponse", { fTerm: 1, fAck: 1, fSuccess: true }],
  ],
  "a payload, and counting from 0": [
    ["ask", { payload: { Term: 1, LastLogIndex: -1, LastLogTerm: -1 } }],
    ["ask_reply", { payload: { Term: 1, VoteGranted: true } }],
    [
      "push",
      {
        payload: {
          Term: 1,
          PrevLogIndex: -1,
          PrevLogTerm: null,
          Entries: [{ Term: 1, Command: "x" }],
        },
      },
    ],
    ["push_reply", { payload: { Term: 1, Success: true } }],
  ],
  "a term both beside and in its payload": [
    ["RequestVote", { term: 1, body: { Term: 1, LastLogIndex: 0, LastLogTerm: 0 } }],
    ["RequestVoteReply", { term: 1, body: { Term: 1, VoteGranted: true } }],
    ["AppendEntries", { term: 1, body: appendOf(1, [0, 0], ["x"]) }],
    ["AppendEntriesReply", { term: 1, body: { Term: 1, Success: true } }],
  ],
  "answers in names, and a placeholder at index 1": [
    ["request_vote", { term: 1, last_log_idx: 1, last_log_term: 0 }],
    ["grant_vote", { term: 1 }],
    ["append", { term: 1, prev_log_idx: 1, prev_log_term: 0, entries: [{ term: 1, op: "x" }] }],
    ["accept_append", { term: 1 }],
  ],
  "answers as texts, and a placeholder that is sent": [
    ["Election", { newterm: "1", lastIndex: 0 }],
    ["Ballot", { term: 1, "voted?": "true" }],
    ["Append", { term: 1, lastIndex: -1, log: [{ term: 0 }, { term: 1, data: "x" }] }],
    ["Appended", { term: 1, success: "yes" }],
  ],
  "replies that repeat the request": [
    ["RequestVote", { term: 1, lastLogIndex: 0, lastLogTerm: 0 }],
    ["vote", { term: 1 }],
    ["AppendEntries", appendOf(1, [0, 0], ["x"])],
    ["ok", appendOf(1, [0, 0], ["x"])],
  ],
};

for (const [title, said] of Object.entries(programs)) {
  test(`a program is read that has ${title}`, () => {
    const talk = new ScriptedMessages();
    for (const [at, [name, values]] of said.entries()) talk.t(at % 2, 1 - (at % 2), name, values);
    const kinds = ["RequestVote", "RequestVoteReply", "AppendEntries", "AppendEntriesReply"];
    assert.deepEqual(
      talk.kinds,
      said.map(([name], at) => `${name}: ${kinds[at]}`),
    );
    assert.deepEqual([talk.logOf("ann"), talk.logOf("bob"), talk.broken], [["1 x"], ["1 x"], []]);
  });
}

test("an entry may be a bare list or a text, with its term first or last", () => {
  const forms = [
    [["k", 7, 2], '["k",7,2]'],
    [[2, { k: 1 }], '[2,{"k":1}]'],
    ["SET k 1 2", "SET k 1 2"],
  ] as const;
  for (const [entry, command] of forms) {
    const talk = new ScriptedMessages();
    talk.elect(0, 1, 2);
    talk.copy(0, 1, { ...appendOf(2, [0, 0], []), entries: [entry] });
    assert.deepEqual([talk.logOf("bob"), talk.missing], [[`2 ${command}`], ""]);
  }
});

test("a call may have JSON in a text, and a list as its reply", () => {
  const talk = new ScriptedMessages();
  for (const candidate of [0, 1]) {
    const request = JSON.stringify({ term: 4, last_log_index: -1, last_log_term: -1 });
    talk.t(2, candidate, "/raft/vote", [true, 4, 2], talk.t(candidate, 2, "/raft/vote", request));
  }
  assert.deepEqual(
    talk.findings.map(({ text }) => text),
    ["node cy votes for node ann and for node bob in term 4"],
  );
});

test("one call may serve for both jobs, with all fields in each message", () => {
  const talk = new ScriptedMessages();
  const all = {
    term: 1,
    lastLogIndex: 0,
    lastLogTerm: 0,
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries: [],
    success: false,
  };
  for (const type of ["VOTE", "APPEND"]) {
    talk.t(1, 0, "Step", { term: 1, success: true }, talk.t(0, 1, "Step", { ...all, type }));
  }
  assert.deepEqual(talk.kinds, [
    "Step VOTE: RequestVote",
    "Step: RequestVoteReply",
    "Step APPEND: AppendEntries",
    "Step: AppendEntriesReply",
  ]);
});

test("a bare heartbeat or commit shows a leader only if its sender has won", () => {
  const talk = new ScriptedMessages();
  talk.elect(0, 1, 1);
  talk.t(0, 1, "heartbeat", { term: 1 });
  talk.t(1, 0, "heartbeat", { term: 1 });
  talk.t(0, 1, "commit", { term: 1, commit_index: 0 });
  assert.deepEqual(talk.kinds.slice(2), [
    "heartbeat: AppendEntries",
    "heartbeat: other",
    "commit: AppendEntries",
  ]);
  assert.deepEqual(talk.broken, []);
  assert.match(talk.missing, /^1 message was not checked.{1,60} heartbeat is/);
});

test("a heartbeat without an index leaves the logs as they are", () => {
  const talk = new ScriptedMessages();
  talk.elect(0, 1, 1);
  talk.copy(0, 1, appendOf(1, [0, 0], ["x"]));
  talk.copy(0, 1, {
    term: 1,
    prev_log_index: null,
    prev_log_term: null,
    entries: null,
    leader_commit: 1,
  });
  assert.deepEqual([talk.logOf("bob"), talk.broken, talk.missing], [["1 x"], [], ""]);
});

test("a trial election is no vote, and a lease is no term", () => {
  const talk = new ScriptedMessages();
  for (const candidate of [0, 1]) {
    talk.t(candidate, 2, "request_vote", {
      term: 1,
      lease_term: 9,
      last_log_index: 0,
      pre_vote: true,
    });
    talk.t(2, candidate, "request_vote_res", { term: 0, vote_granted: true });
  }
  assert.deepEqual(
    [talk.kinds, talk.broken],
    [["request_vote: PreVote", "request_vote_res: PreVoteReply"], []],
  );
});

test("what nodes forward for clients is counted, and no rule misses it", () => {
  const talk = new ScriptedMessages();
  talk.elect(0, 1, 1);
  talk.copy(0, 1, appendOf(1, [0, 0], ["x"]));
  talk.t(0, 1, "write_ok", {}, talk.t(1, 0, "write", { key: 1, value: 2 }));
  assert.deepEqual([talk.kinds.slice(4), talk.missing], [["write: other", "write_ok: other"], ""]);
});

test("a forwarded call is known by its path, its name or its key, and an unknown call is not", () => {
  const talk = new ScriptedMessages();
  talk.elect(0, 1, 1);
  talk.copy(0, 1, appendOf(1, [0, 0], ["x"]));
  talk.t(1, 0, "/kv/{path1}", { path1: 1, value: 2 });
  talk.t(1, 0, "SubmitCommand", { text: "x" });
  talk.t(1, 0, "ForwardEntry", { text: "x" });
  talk.t(1, 0, "store", { key: 1, value: 2 });
  talk.t(1, 0, "put", { term: 1, key: 1, value: 2 });
  assert.equal(talk.missing, "");
  talk.t(1, 0, "/raft/ping", {});
  assert.match(talk.missing, /^1 message was not checked.{1,60} \/raft\/ping is/);
});

test("the rows of a large table are not opened as wrappers", () => {
  const rows = Array.from({ length: 100 }, (_, key) => [`k${key}`, { term: 1 }] as const);
  const table = Object.fromEntries(rows);
  assert.deepEqual(withoutWrappers(table), table);
});

function twoVotes(talk: ScriptedMessages): ScriptedMessages {
  for (const candidate of [0, 1]) {
    talk.t(candidate, 2, "pick_me", { round: 1 });
    talk.t(2, candidate, "sure", { round: 1 });
  }
  return talk;
}

test("the file corrects kinds, fields and answers", () => {
  const unread = twoVotes(new ScriptedMessages());
  assert.deepEqual(unread.broken, []);
  assert.match(
    unread.missing,
    /2 messages were not checked.{1,60} pick_me is[^]{1,600}No message of Raft was seen/,
  );
  const messages = {
    pick_me: { is: "RequestVote", request: { term: "round" } },
    sure: { is: "RequestVoteReply", answer: true, reply: { term: "round" } },
  };
  const read = readSetup(JSON.stringify({ wire: "udp", command: "node", messages }), "/project");
  assert(read.kind === "read");
  const talk = twoVotes(new ScriptedMessages(read.setup.messages));
  assert.deepEqual(talk.broken, ["one-vote-per-term"]);
  assert(talk.reader.guesses.every(({ isCorrected }) => isCorrected));
});

test("garbage and huge numbers break nothing", () => {
  const talk = new ScriptedMessages();
  talk.elect(0, 1, 1);
  const huge = [
    appendOf(1, [2 ** 50, 1], ["x"], 2 ** 50),
    appendOf(1, [2 ** 50, 1], []),
    appendOf(1, [-9, 1], ["y"]),
  ];
  for (const request of huge) talk.copy(0, 1, request);
  for (const values of [null, 7, "{", [[]], { term: {} }, { term: 1.5, entries: 3 }])
    talk.t(0, 1, "append", values);
  talk.reader.end();
  assert.deepEqual([talk.broken, talk.logOf("bob")], [[], []]);
  assert.match(talk.missing, /more than 100,000 entries/);
});

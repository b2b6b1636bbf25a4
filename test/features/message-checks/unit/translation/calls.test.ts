import assert from "node:assert/strict";
import { test } from "node:test";
import { toPaperRequest } from "../../../../../src/features/message-checks/translation/calls.ts";
import { EntryInterner } from "../../../../../src/features/message-checks/translation/entry-interner.ts";
import type { Fields } from "../../../../../src/features/message-checks/translation/field-lookup.ts";

function read(method: string, values: Fields) {
  return toPaperRequest(method, values, { entries: new EntryInterner(), stream: "" });
}

test("a request for a vote is recognized by many different field names", () => {
  const vote = { kind: "RequestVote", term: 2, lastLogIndex: 3, lastLogTerm: 1 };
  for (const values of [
    { Term: 2, CandidateId: 1, LastLogIndex: 3, LastLogTerm: 1 },
    { CandidateTerm: 2, From: 1, LastLogIdx: 3, Last_Log_Term: 1 },
    { CurrentTerm: 2, Id: 1, LastIndex: 3, LastTerm: 1 },
  ]) {
    assert.deepEqual(read("RequestVote", values), {
      ...vote,
      sent: { lastLogIndex: 3, lastLogTerm: 1 },
    });
  }
});

test("before the first entry, a student's term -1 is read as 0, and kept as it was sent", () => {
  const values = { Term: 1, LastLogIndex: 0, LastLogTerm: -1 };
  const vote = { kind: "RequestVote", term: 1, lastLogIndex: 0, lastLogTerm: 0 };
  assert.deepEqual(read("RequestVote", values), {
    ...vote,
    sent: { lastLogIndex: 0, lastLogTerm: -1 },
  });
});

test("a PreVote is recognized by the name of the method or by a field", () => {
  const values = { Term: 2, LastLogIndex: 3, LastLogTerm: 1 };
  assert.equal(read("PreVote", values)?.kind, "PreVote");
  assert.equal(read("RequestVote", { ...values, IsPreVote: true })?.kind, "PreVote");
  assert.equal(read("RequestVote", { ...values, IsPreVote: false })?.kind, "RequestVote");
});

test("any method with a field for prevLogIndex is read as AppendEntries", () => {
  const values = {
    LeaderTerm: 2,
    PreLogIndex: 4,
    PreLogTerm: 1,
    Logs: [{ Term: 2, Cmd: 7 }],
    CommitIndex: 3,
  };
  assert.deepEqual(read("Heartbeat", values), {
    kind: "AppendEntries",
    term: 2,
    prevLogIndex: 4,
    prevLogTerm: 1,
    entries: [{ kind: "command", term: 2, command: "7" }],
    leaderCommit: 3,
    sent: { prevLogIndex: 4, prevLogTerm: 1, leaderCommit: 3 },
  });
  assert.equal(read("Ping", { Term: 2, From: 1 }), undefined);
});

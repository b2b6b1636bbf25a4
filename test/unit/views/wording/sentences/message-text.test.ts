import assert from "node:assert/strict";
import { test } from "node:test";
import type { Message } from "../../../../../src/raft/index.ts";
import { messageFields } from "../../../../../src/views/wording/sentences/message-text.ts";

const format = { nameOf: (id: string) => id };

test("the fields of a message are those of Figure 2", () => {
  const envelope = { from: "n1", to: "n2", term: 3 };
  const fieldsOf = (message: Message) =>
    messageFields(message, format).map((field) => field.join(" "));
  assert.deepEqual(
    fieldsOf({ kind: "RequestVote", ...envelope, lastLogIndex: 4, lastLogTerm: 2 }),
    ["term 3", "candidateId n1", "lastLogIndex 4", "lastLogTerm 2"],
  );
  assert.deepEqual(fieldsOf({ kind: "RequestVoteReply", ...envelope, voteGranted: false }), [
    "term 3",
    "voteGranted false",
  ]);
  const request = { prevLogIndex: 4, prevLogTerm: 2, entries: [], leaderCommit: 1 };
  assert.deepEqual(fieldsOf({ kind: "AppendEntries", ...envelope, ...request }), [
    "term 3",
    "leaderId n1",
    "prevLogIndex 4",
    "prevLogTerm 2",
    "entries[] 0",
    "leaderCommit 1",
  ]);
  const outcome = { success: true, matchIndex: 4 } as const;
  assert.deepEqual(fieldsOf({ kind: "AppendEntriesReply", ...envelope, outcome }), [
    "term 3",
    "success true",
    "matchIndex 4",
  ]);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  hasRaftWords,
  hasTermsAndRoles,
} from "../../../../../src/sources/other-logs/editor/raft-words.ts";

test("a log gets colours if its lines have Raft's terms and roles", () => {
  assert.ok(hasTermsAndRoles("[term 2] LEADER elected\n[term 3] CANDIDATE requesting votes\n"));
  assert.ok(!hasTermsAndRoles("Term 1: Ann is class leader\nTerm 2: Bob is a candidate\n"));
  assert.ok(!hasTermsAndRoles("server 1 is leader in epoch 2\nserver 2 is follower in epoch 2\n"));
});

test("a program that elects a leader without terms has none of Raft's own words", () => {
  assert.ok(
    !hasRaftWords("promoted self to leader by acquiring session lock\nLeaderelection lost"),
  );
  for (const text of ["S1 leads in T2", "leader of term 2", "node 1 became candidate"])
    assert.ok(hasRaftWords(text), text);
});

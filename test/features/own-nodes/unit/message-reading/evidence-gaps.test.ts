import assert from "node:assert/strict";
import { test } from "node:test";
import { EvidenceGapReporter } from "../../../../../src/features/own-nodes/message-reading/evidence-gaps.ts";

test("a node whose id is a number is called a node", () => {
  const gaps = new EvidenceGapReporter(() => {});
  gaps.cut("lostTerm", "3");
  gaps.cut("forgetful", "3");
  gaps.note("givenLeader", "3");
  gaps.note("unknownMembers", "3");
  assert.equal(gaps.sentences.filter((text) => text.includes("node 3")).length, 4);
});

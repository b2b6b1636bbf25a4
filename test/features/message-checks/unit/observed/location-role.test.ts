/** `locationRoleOf` relies on the ids of the detectors' causes. These tests fail if the two drift apart. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { formatCauseParts } from "../../../../../src/features/message-checks/index.ts";
import {
  highMatchIndexCause,
  wrongMajorityCountCause,
} from "../../../../../src/features/message-checks/observed/replication/early-commit.ts";
import {
  citeRule,
  locationRoleOf,
  type FindingParts,
  type RuleFoundIn,
} from "../../../../../src/rules/index.ts";
import { findingsIn, vote } from "./facts.ts";

function roleOfWrite(rule: RuleFoundIn<"observed">, name: string, parts: FindingParts) {
  const { code: check, section } = citeRule("observed", rule);
  const did = { kind: "wrote", name, value: "1" } as const;
  const line = {
    file: "raft.go",
    line: 1,
    precision: "exact",
    function: "",
    code: "",
    did,
  } as const;
  return locationRoleOf(
    { check, section, isHint: false, places: [line], ...formatCauseParts(parts) },
    line,
  );
}

test("an early commit is the mistake only if matchIndex is not to blame", () => {
  const causes = [wrongMajorityCountCause(1), highMatchIndexCause({ method: "AppendEntries" }, 1)];
  const roles = causes.map(({ text, reason }) =>
    roleOfWrite("quorum-holds-committed", "commitIndex", { fact: "", cause: text, reason }),
  );
  assert.deepEqual(roles, ["mistake", "related"]);
});

test("a second vote is the mistake only if no restart may have lost the first", () => {
  const roles = [[], [{ kind: "crashed", node: 1 } as const]].map((between) => {
    const [finding] = findingsIn([...vote(0, 1, 3, true), ...between, ...vote(2, 1, 3, true)], "");
    return roleOfWrite("one-vote-per-term", "votedFor", finding?.parts ?? assert.fail());
  });
  assert.deepEqual(roles, ["mistake", "related"]);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  citeRule,
  locationRoleOf,
  type LocationRole,
  type RuleFoundIn,
  type SourceLocation,
} from "../../../src/rules/index.ts";

function causeOf(rule: RuleFoundIn<"observed">, ...locations: readonly Partial<SourceLocation>[]) {
  const { code, section } = citeRule("observed", rule);
  const places = locations.map((each, at): SourceLocation => {
    return { file: "raft.go", line: at + 1, precision: "exact", function: "f", code: "", ...each };
  });
  return { check: code, section, isHint: false, places };
}

function rolesOf(cause: ReturnType<typeof causeOf>): readonly LocationRole[] {
  return structuredClone(cause.places).map((each) => locationRoleOf(cause, each));
}

function wrote(name: string, value = "1"): Partial<SourceLocation> {
  return { did: { kind: "wrote", name, value } };
}

test("the mistake is the first line that was seen to do the wrong act of a certain cause", () => {
  const cause = causeOf("one-vote-per-term", wrote("votedFor", "-1"), wrote("Ok", "true"));
  assert.deepEqual(rolesOf(cause), ["mistake", "related"]);
  assert.deepEqual(rolesOf({ ...cause, isHint: true }), ["related", "related"]);
  assert.deepEqual(rolesOf({ ...cause, check: "of-a-later-version" }), ["related", "related"]);
});

test("another act, a whole function and a guessed line are only related", () => {
  const causes = [
    causeOf("quorum-holds-committed", wrote("matchIndex")),
    causeOf("terms-never-go-back", { did: { kind: "readState" } }),
    causeOf("conflict-is-removed", { precision: "function", did: { kind: "returned" } }),
    causeOf("no-panic", { precision: "probable" }),
  ];
  for (const cause of causes) assert.deepEqual(rolesOf(cause), ["related"], cause.check);
});

test("a panic, a hang and a send on applyCh are where it failed", () => {
  const panic = causeOf("no-panic", {}, {}, wrote("commitIndex"));
  assert.deepEqual(rolesOf(panic), ["failure", "related", "related"]);
  assert.deepEqual(rolesOf(causeOf("no-deadlock", {})), ["failure"]);
  assert.deepEqual(rolesOf(causeOf("applied-in-order", { did: { kind: "applied" } })), ["failure"]);
});

test("taking the lead is the mistake only under the condition that has decided it", () => {
  const line = { file: "raft.go", line: 9, function: "lead", code: "" };
  const roleWith = (role: "condition" | "caller") => {
    const did = { kind: "wrote", name: "state", value: "leader" } as const;
    const location = { ...line, precision: "exact", did, related: [{ ...line, role }] } as const;
    return locationRoleOf(
      { check: "leader-has-majority", section: "", isHint: false, places: [location] },
      location,
    );
  };
  assert.deepEqual([roleWith("condition"), roleWith("caller")], ["mistake", "related"]);
});

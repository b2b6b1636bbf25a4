import assert from "node:assert/strict";
import { test } from "node:test";
import { maxRememberedEntries } from "../../../../../../src/features/message-checks/observed/model/create-bounded-map.ts";
import { ObservedChecker } from "../../../../../../src/features/message-checks/index.ts";
import { findingsIn } from "../facts.ts";

function applied(node: number, index: number, command: string) {
  return { kind: "applied", node, index, command } as const;
}

test("in a very long test, the oldest applied entry is forgotten and the next one is still compared", () => {
  const long = Array.from({ length: maxRememberedEntries + 1 }, (_, at) => applied(0, at + 1, "x"));
  const findings = findingsIn([...long, applied(1, 2, "y"), applied(1, 1, "y")]);
  assert.deepEqual(
    findings.filter(({ rule }) => rule === "state-machine-safety").map(({ text }) => text),
    ["node 1 applies y as entry 2, but node 0 has applied x there"],
  );
});

test("a test counts as checked to its end only until an entry is forgotten", () => {
  const rules = new ObservedChecker(
    () => {},
    () => undefined,
  );
  const event = { seq: 0, time: 0, node: null, kind: "testBegan", name: "" } as const;
  const cutAfter = (index: number) => {
    rules.take({ time: 0, ...applied(0, index, "x") }, event);
    return rules.coverage.cut;
  };
  assert.equal(cutAfter(maxRememberedEntries), undefined);
  assert.match(cutAfter(maxRememberedEntries + 1) ?? "", /more than 20,000 entries/);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { UnreplicatedWriteDetector } from "../../../../src/rules/linearizability/index.ts";

/** n0 leads term 1, and confirms a write after `meanwhile`. Then it sends a request of the term `then`. */
function findingsOf(
  meanwhile: (checker: UnreplicatedWriteDetector) => void,
  then = 1,
  hasEntries = true,
) {
  const texts: string[] = [];
  const checker = new UnreplicatedWriteDetector(
    (node) => `n${node}`,
    ({ text }) => texts.push(text),
  );
  checker.leads(0, 1, hasEntries);
  const told = checker.asked(0, { kind: "write", key: "x", value: "7" });
  meanwhile(checker);
  told({ kind: "ok" }, { seq: 1, time: 2000, node: "n0", kind: "woke" });
  checker.leads(0, then, false);
  return texts.join();
}

test("a leader may confirm a write only after a message has left it", () => {
  assert.match(
    findingsOf((checker) => checker.carries(1)),
    /^n0 confirmed the write of "7" at 2.000 s, although no message of n0 had reached/,
  );
  assert.equal(
    findingsOf((checker) => checker.carries(0)),
    "",
  );
});

test("a node is not reported if it may have stopped leading, or if messages may be unseen", () => {
  const doubts = [
    findingsOf(() => {}, 2),
    findingsOf(() => {}, 1, false),
    findingsOf((checker) => checker.stop()),
  ];
  assert.deepEqual(doubts, ["", "", ""]);
});

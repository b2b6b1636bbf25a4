import assert from "node:assert/strict";
import { test } from "node:test";
import { repeatedCommandCommitsOnce } from "../../../../src/rules/checks/repeated-command-commits-once.ts";
import { findingsOf, n1, n2, type Line } from "./traces.ts";

function findings(...lines: readonly Line[]) {
  return findingsOf(repeatedCommandCommitsOnce, ...lines);
}

test("a command that is committed twice is found, with the first time (§8)", () => {
  const lines = [
    n1.starts(),
    n2.starts(),
    n1.appends(1, "1 1:x@c.1"),
    n1.commits(2),
    n2.appends(1, "1 1:x@c.1 2 2:x@c.1"),
    n2.commits(4),
  ];
  assert.deepEqual(findings(...lines), [
    {
      text: "Command 1 of client c was committed at index 4, although its command 1 was already committed at index 2.",
      at: 5,
      because: [3],
    },
  ]);
});

test("an earlier command of a client that is committed after a later one is found", () => {
  const lines = [n1.starts(), n1.appends(1, "1:y@c.2 1:x@c.1"), n1.commits(2)];
  assert.equal(findings(...lines).length, 1);
});

test("the same command of two clients, or of none, is two commands", () => {
  const lines = [n1.starts(), n1.appends(1, "1:x@c.1 1:x@d.1 1:x 1:x 1:x@c.2"), n1.commits(5)];
  assert.deepEqual(findings(...lines), []);
});

test("what every node commits in its turn is committed once", () => {
  const log = "1 1:x@c.1";
  const lines = [n1.starts(), n2.starts(), n1.appends(1, log), n2.appends(1, log)];
  assert.deepEqual(findings(...lines, n1.commits(2), n2.commits(1), n2.commits(2)), []);
});

test("behind a snapshot commands are counted from where the log goes on (§7)", () => {
  const lines = [n1.starts({ snapshot: { index: 3, term: 1 } }), n1.appends(4, "1:x@c.1 1:x@c.1")];
  assert.deepEqual(
    findings(...lines, n1.commits(5)).map(({ text }) => text),
    [
      "Command 1 of client c was committed at index 5, although its command 1 was already committed at index 4.",
    ],
  );
});

test("of very many clients the one is forgotten that was not heard of for the longest time", () => {
  const clients = Array.from({ length: 4096 }, (_, i) => `1:x@c${i}.1`);
  const log = [...clients, "1:x@c0.2", "1:x@new.1"];
  const repeated = (command: string): number => {
    const text = [...log, command].join(" ");
    return findings(n1.starts(), n1.appends(1, text), n1.commits(log.length + 1)).length;
  };
  assert.deepEqual(["1:x@c0.2", "1:x@c1.1", "1:x@c2.1"].map(repeated), [1, 0, 1]);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import type { Finding } from "../../../../src/rules/index.ts";
import { ClientHistoryChecker } from "../../../../src/rules/linearizability/index.ts";
import type { TraceEvent } from "../../../../src/trace/index.ts";

/** A checker whose clients ask one second after each other. */
function clients(hasLed = true) {
  const findings: Finding[] = [];
  const checker = new ClientHistoryChecker(
    (node) => `n${node}`,
    (finding) => findings.push(finding),
    () => hasLed,
  );
  let seq = 0;
  const event = (): TraceEvent => ({ seq: ++seq, time: 1000 * seq, node: "n0", kind: "woke" });
  const beginWrite = (node: number, value: string, key = "x") => {
    const told = checker.asked(node, { kind: "write", key, value });
    return (kind: "ok" | "refused" | "unknown" = "ok") => told({ kind }, event());
  };
  const beginRead = (node: number, key = "x") => {
    const told = checker.asked(node, { kind: "read", key });
    return (value: string | null) => told({ kind: "ok", value }, event());
  };
  const write = (node: number, value: string, key?: string) => beginWrite(node, value, key)();
  const read = (node: number, value: string | null, key?: string) => beginRead(node, key)(value);
  const cas = (from: string, value: string, kind: "ok" | "differs" | "unknown") =>
    checker.asked(0, { kind: "write", key: "x", value, from })({ kind }, event());
  return { checker, findings, cas, beginWrite, beginRead, write, read };
}

test("a stale read is reported at once, with the read, the write, their nodes and their times", () => {
  const { checker, findings, write, read } = clients();
  write(1, "1");
  write(2, "2");
  read(1, "1");
  const [found] = findings;
  assert.equal(
    found?.text,
    'n1 answered a read of the key "x" with the old value "1" at 3.000 s. Before that read began, n2 had confirmed the write of the newer value "2", at 2.000 s. Either n1 answered without asking a majority whether it still leads, or the write was lost or not yet applied',
  );
  const { code, certainty, node, at, because } = found;
  assert.deepEqual(
    [code, certainty, node, at.seq, because.map(({ seq }) => seq)],
    ["answers-are-linearizable", "proved", 1, 3, [2]],
  );
  read(1, "1");
  assert.equal(checker.end().verdict, "broken");
  assert.equal(findings.length, 1);
});

test("a confirmed write that has disappeared is reported", () => {
  const { findings, write, read } = clients();
  write(1, "1");
  read(1, "1");
  read(1, null);
  assert.match(findings[0]?.text ?? "", /with no value at 3\.000 s.* only when it is committed/);
});

test("a read may not go back behind another read, even if the newer write got no response", () => {
  const { findings, write, beginWrite, read } = clients();
  write(1, "1");
  beginWrite(1, "2")("unknown");
  read(2, "2");
  read(1, "1");
  assert.match(findings[0]?.text ?? "", /^n1 answered .* n2 had returned the newer value "2"/);
});

test("if no single write proves a read wrong, the responses are listed", () => {
  const { findings, write, read, checker } = clients();
  write(1, "1");
  read(2, "2");
  write(1, "2");
  checker.end();
  assert.match(findings[0]?.text ?? "", /^no order .* "x": .*n2 returned "2" at 2\.000 s/);
});

test("a read may return the old or the new value while a write is under way", () => {
  const { checker, write, beginWrite, beginRead, read } = clients();
  write(1, "1");
  const [slowRead, confirm] = [beginRead(2), beginWrite(1, "2")];
  read(2, "1");
  read(1, "2");
  confirm();
  slowRead("1");
  assert.deepEqual(checker.end(), {
    writes: 2,
    reads: 3,
    refused: 0,
    unanswered: 0,
    verdict: "linearizable",
    missing: [],
  });
});

for (const outcome of ["unknown", "refused"] as const) {
  test(`a write whose outcome is ${outcome} may happen much later, or never`, () => {
    const { checker, write, beginWrite, read } = clients();
    beginWrite(1, "late")(outcome);
    beginWrite(1, "never")(outcome);
    write(2, "1");
    read(2, "1");
    read(2, "late");
    assert.equal(checker.end().verdict, "linearizable");
  });
}

test("a key may have a value from an earlier run", () => {
  const { checker, write, read } = clients();
  read(1, "1");
  read(1, "old");
  write(1, "1");
  read(1, "1");
  assert.equal(checker.end().verdict, "linearizable");
});

test("a value that nobody wrote is no error, and no all-clear", () => {
  const { checker, findings, write, read } = clients();
  write(1, "1");
  read(1, "None");
  const { verdict, missing } = checker.end();
  assert.deepEqual([verdict, findings], ["notJudged", []]);
  assert.match(missing.join(), /a value that no client wrote/);
});

test("if no read has ever returned a written value, a lost write is only a hint", () => {
  const { checker, findings, write, read } = clients();
  write(1, "1");
  read(1, null);
  assert.equal(checker.end().verdict, "notJudged");
  assert.deepEqual(
    findings.map(({ certainty }) => certainty),
    ["likely"],
  );
});

test("without clients, confirmed writes or reads, nothing can be checked", () => {
  const [none, refused, unread] = [clients(), clients(), clients()];
  refused.beginWrite(1, "1")("refused");
  refused.read(1, null);
  unread.write(1, "1");
  const ends = [none, refused, unread].map(({ checker }) => checker.end());
  assert(ends.every(({ verdict }) => verdict === "notJudged"));
  assert.deepEqual(
    ends.map(({ missing }) => missing.join().split("because ")[1]),
    [
      "no client sent a request.",
      "no write was confirmed.",
      "no read of a written key was answered.",
    ],
  );
});

test("if nothing can be checked, the last reply of a leader is quoted, and not that of a follower", () => {
  const at: TraceEvent = { seq: 1, time: 0, node: "n0", kind: "woke" };
  const write = { kind: "write", key: "x", value: "1" } as const;
  for (const request of [write, { kind: "read", key: "x" } as const]) {
    const checker = new ClientHistoryChecker(
      (node) => `n${node}`,
      () => {},
      (node) => node === 0,
    );
    if (request !== write) checker.asked(0, write)({ kind: "ok" }, at);
    checker.asked(0, request)({ kind: "refused", reply: "answered: not ready" }, at);
    checker.asked(0, request)({ kind: "unknown", reply: "answered: no amount" }, at);
    checker.asked(1, request)({ kind: "refused", reply: "answered: ask n0" }, at);
    checker.asked(0, request)({ kind: "unknown" }, at);
    const [, quote] = checker.end().missing.join().split(". ");
    assert.equal(quote, `To a ${request.kind}, n0 answered: no amount`);
  }
});

test("old keys are checked and forgotten, and one that is used again cannot be checked", () => {
  const ending = (isUsedAgain: boolean) => {
    const { checker, write, read } = clients();
    for (let key = 0; key < 100; key++) {
      write(1, "1", `${key}`);
      read(1, "1", `${key}`);
    }
    if (isUsedAgain) read(1, null, "0");
    return checker.end().verdict;
  };
  assert.deepEqual([ending(false), ending(true)], ["linearizable", "notJudged"]);
});

test("too many requests about one key cannot be checked", () => {
  const { checker, write, read } = clients();
  for (let value = 0; value < 2000; value++) write(1, `${value}`);
  read(1, "0");
  assert.match(checker.end().missing.join(), /too many/);
});

test("a node that has never led is not asked whether it still leads", () => {
  const { findings, write, read } = clients(false);
  write(2, "1");
  write(2, "2");
  read(1, "1");
  assert.match(
    findings[0]?.text ?? "",
    /Either n1 answered from its own data although it is not the leader,/,
  );
});

/** The texts of the findings, if the value is "2" after a confirmed cas, and `goOn` follows. */
function afterCas(goOn: (asking: ReturnType<typeof clients>) => void): readonly string[] {
  const asking = clients();
  asking.write(0, "1");
  asking.read(0, "1");
  asking.cas("1", "2", "ok");
  goOn(asking);
  asking.checker.end();
  return asking.findings.map(({ text }) => text);
}

test("a cas must succeed exactly if the key has its value", () => {
  assert.deepEqual(
    afterCas(({ cas }) => cas("1", "3", "differs")),
    [],
  );
  assert.match(
    afterCas(({ cas }) => cas("1", "3", "ok")).join(),
    /confirmed a cas from "1" to "3"/,
  );
  assert.match(afterCas(({ cas }) => cas("2", "3", "differs")).join(), /the value was not "2"/);
});

test("an operation without a response excuses what a cas has found", () => {
  const findings = afterCas(({ cas, beginWrite }) => {
    cas("2", "3", "unknown");
    cas("3", "4", "ok");
    beginWrite(0, "5")("unknown");
    cas("4", "6", "differs");
  });
  assert.deepEqual(findings, []);
});

test("a node that refuses every cas is not reported", () => {
  const { checker, write, read, cas } = clients();
  write(0, "1");
  cas("1", "2", "differs");
  read(0, "1");
  assert.equal(checker.end().verdict, "linearizable");
});

test("responses after a stop are counted, but not checked", () => {
  const { checker, findings, write, read } = clients();
  write(0, "1");
  read(0, "1");
  checker.stop();
  read(0, null);
  assert.deepEqual([checker.end().reads, findings], [2, []]);
});

test("a write whose reply may only mean accepted gives a hint, and reads that contradict each other an error", () => {
  const { checker, findings, read } = clients();
  const guess = { name: "receipt", strength: "guessed", text: "It may mean accepted." } as const;
  const at: TraceEvent = { seq: 0, time: 0, node: "n0", kind: "woke" };
  const accept = (value: string) =>
    checker.asked(1, { kind: "write", key: "x", value })({ kind: "ok", guess }, at);
  accept("1");
  read(1, "1");
  accept("2");
  read(1, "1");
  read(1, "2");
  assert.deepEqual(
    findings.map(({ certainty }) => certainty),
    ["likely"],
  );
  assert.match(findings[0]?.text ?? "", /depends on a guess: It may mean accepted$/);
  read(2, "1");
  assert.equal(findings[1]?.certainty, "proved");
});

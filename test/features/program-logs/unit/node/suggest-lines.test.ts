import assert from "node:assert/strict";
import { test } from "node:test";
import { bestMatchingPrintCall } from "../../../../../src/features/program-logs/node/print-of-line.ts";
import {
  parseGoPrintCalls,
  printCallTemplate,
} from "../../../../../src/features/program-logs/node/go-prints.ts";
import { readLineForms } from "../../../../../src/sources/node-files/disk/lines-file.ts";
import { suggestLineForms } from "../../../../../src/features/program-logs/node/suggest-lines.ts";
import {
  appendToLinesFile,
  newLinesFile,
} from "../../../../../src/features/program-logs/node/write-lines-file.ts";
import { longTest } from "../../../../support/long-test.ts";
import { cpuMillis } from "../../../../support/cpu-time.ts";

const source = `package raft

func DPrintf(format string, a ...interface{}) { log.Printf(format, a...) }

func (rf *Raft) elect() {
	// DPrintf("a comment %d", rf.me)
	DPrintf("peer %d 成为本届领导 term=%d\\n", rf.me, rf.currentTerm)
	Debug(dVote, "S%d 投票支持 S%d, (%v)", rf.me, args.CandidateId, f(a, "),"))
	log.Println("node", rf.me, "commits", rf.commitIndex)
	DPrintf("S%d becomes leader T%d", rf.me, rf.currentTerm)
	fmt.Printf("{%d}: 日志 %d"+" 完成 100%%", rf.me, lastIndex)
	fmt.Printf("listening on %s", address)
	x := fmt.Sprintf("%d wins", rf.me)
}
`;

const prints = parseGoPrintCalls(source).map((print) => ({ ...print, path: "/lab/raft.go" }));

test("the print calls of a Go file tell the form of its lines, and where each is printed", () => {
  assert.deepEqual(
    prints.map((print) => [print.line + 1, printCallTemplate(print, () => "{*}")]),
    [
      [7, "peer {*} 成为本届领导 term={*}"],
      [8, "S{*} 投票支持 S{*}, ({*})"],
      [9, "node {*} commits {*}"],
      [10, "S{*} becomes leader T{*}"],
      [11, "{{*}}: 日志 {*} 完成 100%"],
      [12, "listening on {*}"],
    ],
  );
});

test("lines that are read without a form, and those about other things, are not suggested", () => {
  assert.deepEqual(
    suggestLineForms(prints, []).map(({ line, says, becomes }) => [line, says, becomes]),
    [
      ["peer {node} 成为本届领导 term={term}", "leads", "node 1 becomes leader in term 3."],
      ["S{node} 投票支持 S{other}, ({*})", "votes", "S1 votes for S2."],
      ["{{node}}: 日志 {index} 完成 100%", null, ""],
    ],
  );
});

test("the file that is written can be read, and has the same lines", () => {
  const text = newLinesFile(suggestLineForms(prints, []));
  assert.match(
    text,
    /\/\/ raft.go:7: peer 1 成为本届领导 term=3\n {4}\/\/ → node 1 becomes leader in term 3/,
  );
  const { forms, problems } = readLineForms(text);
  assert.deepEqual([forms.length, problems], [2, []]);
  assert.deepEqual(
    suggestLineForms(prints, forms).map(({ says }) => says),
    [null],
  );
  assert.deepEqual(readLineForms(newLinesFile([])).forms.length, 1);
});

test("lines are added to a file without a change to what stands there", () => {
  const suggested = suggestLineForms(prints, []);
  const own = '{ "line": "x {node}", "says": "leads" }';
  const files = [
    `{"lines": []}`,
    `{"lines": [${own}]}`,
    `{"lines": [${own}, // mine, and ]\n]}`,
    `{"lines": [${own} // mine\n], "$schema": "x"}`,
    `{"lines": [\n  // none, yet\n]}`,
  ];
  for (const text of files) {
    const added = appendToLinesFile(text, suggested) ?? "";
    const { forms, problems } = readLineForms(added);
    assert.deepEqual(problems, [], added);
    assert.equal(forms.length, text.includes(own) ? 3 : 2, added);
    for (const comment of text.match(/\/\/.*/g) ?? []) assert(added.includes(comment), added);
  }
  assert.equal(appendToLinesFile("{}", suggested), null);
});

test("a line leads to the call that fits it best", () => {
  const lineOf = (line: string) => (bestMatchingPrintCall(line, prints)?.line ?? -1) + 1;
  assert.equal(lineOf("2025/03/02 10:15:04 peer 2 成为本届领导 term=4"), 7);
  assert.equal(lineOf("000300 LEAD S1 becomes leader T4"), 10);
  assert.equal(lineOf("node 2 commits 7"), 9);
  assert.equal(lineOf("somebody else says this"), 0);
});

longTest("broken Go hangs nothing", () => {
  const pieces = [
    'DPrintf("',
    "DPrintf(",
    'Print("%d", ((',
    "`",
    "/*",
    '"\\\\',
    "log.log.",
    "Debug(a,",
  ];
  for (const piece of pieces) {
    const millis = cpuMillis(() => parseGoPrintCalls(piece.repeat(20_000)));
    assert(millis < 5_000, `${piece} took ${millis} ms`);
  }
});

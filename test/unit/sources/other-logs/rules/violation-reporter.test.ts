import assert from "node:assert/strict";
import { Readable } from "node:stream";
import { test } from "node:test";
import { clustersIn } from "../../../../../src/sources/other-logs/runs/clusters.ts";
import { checkLabLogs } from "../../../../../src/sources/other-logs/rules/check-lab-logs.ts";
import { ProblemCollector } from "../../../../../src/sources/file-text/problem-collector.ts";
import { readLogFromChunks } from "../../../../../src/sources/other-logs/node/lab-log-file.ts";
import { LabFolder } from "../../../../../src/sources/node-files/index.ts";
import { lab } from "../../node-files/lab.ts";
import { a, b, etcd, foundIn } from "../log-builders.ts";

// Tests how strong the evidence must be for an error, and what is said of weaker evidence.

function found(...lines: readonly string[]): readonly string[] {
  return foundIn({ "out.log": lines }).map(({ severity, code, message }) => {
    return `${severity} ${code} ${message}`;
  });
}

const kinds = (...lines: readonly string[]) =>
  found(...lines).map((each) => each.split(" ", 2).join(" "));

const stands = (node: number, term: number) => `S${node} starts election for T${term}`;
const leads = (node: number, term: number) => `S${node} becomes leader of T${term}`;
const votes = (node: number, other: number, term: number) =>
  `S${node} votes for S${other} in T${term}`;
const bothWin = (term: number) => [
  stands(0, term),
  stands(1, term),
  leads(0, term),
  leads(1, term),
];

test("two leaders are an error if the lines are certain, or if both were candidates", () => {
  const certain = [a, b].map((node) => etcd(1, `${node} became leader at term 4`));
  assert.deepEqual(kinds(...certain), ["error election-safety"]);
  assert.deepEqual(kinds(...bothWin(1)), ["error election-safety"]);
});

test("a guess that no line confirms is a hint, which quotes the line and says how it was read", () => {
  assert.deepEqual(found(stands(0, 1), leads(0, 1), leads(1, 1)), [
    'warning election-safety It seems that S1 and S0 both lead in term 1, but no recognised line shows that S1 is a candidate in term 1. The line "S1 becomes leader of T1" was read as: S1 becomes leader in term 1. If that is wrong, describe it in raft-lines.json.',
  ]);
});

test("a log that is read in pieces quotes its lines, too", async () => {
  const pieces = Readable.from([Buffer.from(`${leads(0, 1)}\n${leads(1, 1)}\n`)]);
  const read = await readLogFromChunks(pieces, "out.log", []);
  assert(read !== null);
  const folder = new LabFolder();
  folder.put(read.document);
  assert.match(folder.problems("out.log")[0]?.text ?? "", /The line "S1 becomes leader of T1"/);
});

test("a term that is taken from other lines, or a test that has passed, makes a guess a hint", () => {
  const inferred = [stands(0, 1), stands(1, 1), leads(0, 1), "S1 becomes leader"];
  assert.deepEqual(kinds(...inferred), ["warning election-safety"]);
  const passed = ["Test (3A): one ...", ...bothWin(1), "  ... Passed --   3.0  3   58"];
  assert.deepEqual(kinds(...passed), ["warning election-safety"]);
});

test("a log in which runs may be mixed gives only hints, also for its other runs", () => {
  const logs = lab({ "out.log": `${bothWin(1).join("\n")}\n` }).view().labLogs;
  const [sure] = clustersIn(logs);
  assert(sure !== undefined);
  const unsure = { ...sure, mayBeSeveralRuns: true };
  const severities = [[sure], [unsure], [sure, unsure]].map((clusters) => {
    const findings = new ProblemCollector();
    Array.from(checkLabLogs(logs, clusters, findings));
    return findings.of("out.log").map(({ severity }) => severity);
  });
  assert.deepEqual(severities, [["error"], ["warning"], ["warning"]]);
});

test("a second vote is an error only if the elections of the candidates confirm both votes", () => {
  const twice = [votes(2, 0, 1), votes(2, 1, 1)];
  assert.deepEqual(kinds(stands(0, 1), stands(1, 1), ...twice), ["error one-vote-per-term"]);
  assert.deepEqual(kinds(stands(0, 1), ...twice), ["warning one-vote-per-term"]);
  // The lines may be the requests of a candidate, or show the voter's term before it is updated.
  for (const third of [stands(2, 1), stands(1, 2)]) {
    assert.deepEqual(kinds(stands(0, 1), stands(1, 1), third, ...twice), [
      "warning one-vote-per-term",
    ]);
  }
});

test("a candidate that prints its term before the increment has not counted old votes", () => {
  assert.deepEqual(found(stands(1, 1), votes(1, 1, 2), leads(1, 2)), []);
});

test("different commands are an error only if the nodes agree on another one", () => {
  const differ = ["S0 applies 2: x", "S1 applies 2: y"];
  assert.deepEqual(kinds(...differ), ["warning state-machine-safety"]);
  assert.deepEqual(kinds("S0 applies 1: w", "S1 applies 1: w", ...differ), [
    "error state-machine-safety",
  ]);
});

test("lines that break a rule again and again are said to be misread, once", () => {
  const [only, ...others] = found(...Array.from({ length: 40 }, (_, at) => bothWin(at + 1)).flat());
  assert.deepEqual(others, []);
  assert.match(only ?? "", /^information election-safety .*\(and 39 more cases\).* misread\./);
});

test("each failure of a test is one error, also without the line that begins the test", () => {
  const run = [stands(0, 1), leads(0, 1)];
  const complaint = "    config.go:9: expected one leader, got none";
  const failed = "--- FAIL: TestOne (1.02s)";
  for (const lines of [
    [complaint, failed],
    [failed, complaint],
  ]) {
    assert.deepEqual(found(...run, ...lines), [
      'error tester-complaint TestOne has failed. The tester says: "expected one leader, got none".',
    ]);
  }
  assert.deepEqual(kinds(...run, failed, "--- FAIL: TestTwo (1.02s)"), [
    "error tester-complaint",
    "error tester-complaint",
  ]);
  assert.deepEqual(kinds(...run, "apply error: server 1 apply out of order 7"), [
    "error tester-complaint",
  ]);
  assert.deepEqual(
    found(...run, "    one_test.go:9: three nodes", "--- PASS: TestOne (1.02s)"),
    [],
  );
});

test("the FAIL of a package is told once, and after an interrupt it is a warning", () => {
  const [run, failed] = [[stands(0, 1), leads(0, 1)], "FAIL\tlab/raft\t7.250s"];
  assert.deepEqual(kinds(...run, failed), ["error tester-complaint"]);
  assert.deepEqual(kinds(...run, "--- FAIL: TestOne (1.02s)", failed), ["error tester-complaint"]);
  assert.match(
    found(...run, "^Csignal: interrupt", failed).join("\n"),
    /^warning tester-complaint The tests were ended from outside \("signal: interrupt"\)[^\n]*$/,
  );
  assert.deepEqual(kinds(...run, "exit status 0xc000013a", failed), ["warning tester-complaint"]);
  assert.deepEqual(found(...run, "signal: interrupt"), []);
});

test("what a failed test has only logged is no error", () => {
  const [failed, logged] = ["--- FAIL: TestOne (1.02s)", "    one_test.go:9: seed 12"];
  const errors = (...lines: string[]) =>
    found(leads(0, 1), failed, ...lines).filter((each) => each.startsWith("error"));
  for (const complaint of ["too many RPCs", "expected one leader, got none"]) {
    assert.deepEqual(errors(logged, `    config.go:9: ${complaint}`), [
      `error tester-complaint TestOne has failed. The tester says: "${complaint}".`,
    ]);
  }
  assert.match(errors("    config.go:9: expected 3", logged).join(), /^[^,]*"expected 3"\.$/);
});

test("a hover says that a meaning is a guess, and where the term of a win is from", () => {
  const folder = lab({ "out.log": `${stands(0, 4)}\nS0 becomes leader\n` });
  const lines = folder.hover("out.log", { line: 1, character: 4 })?.lines ?? [];
  assert.deepEqual(
    lines.flat().map((part) => (part.kind === "text" ? part.text : "")),
    [
      "S0 becomes leader in term 4.",
      "The term is taken from other lines.",
      "This is a guess from the wording. You can correct it in raft-lines.json.",
    ],
  );
  assert.deepEqual(
    folder.outline("out.log").map(({ name }) => name),
    ["term 4: S0 leads (guessed)"],
  );
});

test("a pair of which only the number changes may be a counter, and gives a note", () => {
  const agreed = (pair: string) => [`S0 applies 1: ${pair}`, `S1 applies 1: ${pair}`];
  const differ = ["S0 applies 2: queued=2", "S1 applies 2: queued=5"];
  assert.deepEqual(kinds(...agreed("queued=1"), ...differ), ["information state-machine-safety"]);
  assert.deepEqual(kinds(...agreed("x=1"), ...differ), ["warning state-machine-safety"]);
});

test("a term that falls is a warning only if the node acts in the lower term", () => {
  const own = (term: number, text: string) => `[n1] [term ${term}] ${text}`;
  const led = [own(3, "[candidate] starting election"), own(3, "[leader] became leader")];
  const starts = [own(0, "[follower] listening"), own(0, "[follower] reading the state")];
  const tries = [4, 1, 2].map((term) => own(term, "[candidate] starting election"));
  const restored = [...led, ...starts, own(3, "[follower] restored")];
  assert.deepEqual(kinds(...led, ...starts), ["information term-decreases"]);
  assert.deepEqual(kinds(...restored), []);
  assert.deepEqual(kinds(...restored, ...tries), ["warning term-decreases"]);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import type {
  Cause,
  Diagnosis,
  FinalNodeLog,
  FinalNodeLogs,
} from "../../../../../src/rules/index.ts";
import { withMistakeAndLogs } from "../../../../../src/features/go-lab/short/counterexample.ts";
import {
  summarizeSteps,
  type RoutineEvent,
} from "../../../../../src/features/go-lab/short/summarize-steps.ts";
import {
  findViolation,
  type RoundTrace,
  type RoundTraceLine,
} from "../../../../../src/features/go-lab/short/round-trace.ts";
import { parseDiagnosis } from "../../../../../src/trace/index.ts";
import {
  counterexampleLines,
  formatCounterexample,
} from "../../../../../src/views/wording/index.ts";

function act(
  time: number,
  node: number,
  verb: RoutineEvent["verb"],
  number = 0,
  command = "",
): RoundTraceLine {
  return { kind: "step", time, steps: 0, text: "", act: { verb, node, number, command } };
}

test("undisturbed work is one step, with only the last snapshot of each node", () => {
  const work = ["A", "B", "C"].flatMap((command, at) => [
    act(at, 0, "receives", 0, command),
    act(at, 0, "applies", at + 1, command),
    act(at, 1, "snapshots", at + 1),
    act(at, 0, "snapshots", at + 1),
  ]);
  assert.deepEqual(summarizeSteps([act(0, 0, "leads", 1), ...work]), [
    "Node 0 leads term 1, receives A, B and C from a client, and applies A, B and C as entries 1 to 3. Nodes 0 and 1 take a snapshot up to entry 3.",
  ]);
});

test("no act moves past a fault", () => {
  const lines = [
    act(0, 0, "receives", 0, "A"),
    act(5, 0, "isCutOff"),
    act(5, 0, "receives", 0, "B"),
    act(9, 2, "reboots"),
    act(9, 1, "reboots"),
  ];
  assert.deepEqual(summarizeSteps(lines), [
    "Node 0 receives A from a client, is cut off, and receives B from a client.",
    "Nodes 1 and 2 crash and restart.",
  ]);
});

const trace: RoundTrace = {
  end: "twoCommands",
  faults: 1,
  requests: 9,
  lines: [
    act(100, 0, "leads", 1),
    act(200, 1, "snapshots", 1),
    { ...act(300.007, 0, "crashes"), kind: "fault" },
    { kind: "twoCommands", time: 400, steps: 0, text: "Node 1 applies B." },
  ],
};

const cause: Cause = {
  check: "entries-are-saved",
  text: "node 0 saves nothing. It must save",
  fact: "node 0 saves nothing",
  isHint: false,
  section: "",
  method: null,
  node: 0,
  seconds: 0.300007,
  repeats: 0,
  places: [{ file: "raft.go", line: 7, function: "Start", code: "return", precision: "exact" }],
};

function explained(
  causes: Pick<Diagnosis, "cause" | "earlier">,
  own = trace,
  logs?: FinalNodeLogs,
) {
  const diagnosis = {
    test: "",
    seq: 0,
    complaint: "",
    lastEvents: [],
    harm: findViolation(own, ""),
    ...causes,
  };
  const stored = JSON.stringify(withMistakeAndLogs(diagnosis, own, logs));
  return parseDiagnosis(stored)?.harm ?? assert.fail(stored);
}

function logOf(node: number, snapshotIndex: number, commands: string): FinalNodeLog {
  const entries = Array.from(commands, (command, at) => ({
    index: snapshotIndex + at + 1,
    term: 1,
    command,
  }));
  return { node, snapshotIndex, entries };
}

function linesWith(...nodes: readonly FinalNodeLog[]) {
  return counterexampleLines(
    formatCounterexample(explained({ cause }, trace, { source: "saves", nodes }), { cause }),
  );
}

test("the mistake comes before the fault that reacts to it, and is stored with the logs", () => {
  assert.deepEqual(linesWith(logOf(0, 0, "A"), logOf(1, 1, "B")), [
    "Your Raft can apply two different commands as one entry.",
    "  1. Node 0 leads term 1. Node 1 takes a snapshot up to entry 1.",
    "> 2. Mistake: Node 0 saves nothing.",
    "     Related code: at raft.go:7, in Start: return",
    "  3. Node 0 crashes.",
    "  4. Node 1 applies B.",
    "The logs at the end, as last seen on disk (t is the term):",
    "  entry   1         2",
    "  node 0  A t1      -",
    "  node 1  snapshot  B t1",
  ]);
});

test("long logs show their first conflict", () => {
  assert.deepEqual(linesWith(logOf(0, 0, "ABCDEFGHIJKL"), logOf(1, 1, "BX")).slice(-3), [
    "  entry   2     3     4     5     6     7     8     …",
    "  node 0  B t1  C t1  D t1  E t1  F t1  G t1  H t1  …",
    "  node 1  B t1  X t1  -     -     -     -     -     -",
  ]);
});

test("a log is unknown if it has a snapshot that nobody took, or lacks that of its own service", () => {
  assert.deepEqual(linesWith(logOf(0, 2, ""), logOf(1, 0, "A"), logOf(2, 0, "A")).slice(-3), [
    "  node 0  ?",
    "  node 1  ?",
    "  node 2  A t1",
  ]);
});

test("a log is unknown from where it lacks what its node has applied or received since its last crash", () => {
  const rowAfter = (...acts: readonly RoundTraceLine[]) => {
    const own = { ...trace, lines: [...acts, ...trace.lines.slice(-1)] };
    const logs = { source: "saves", nodes: [logOf(0, 0, "AB"), logOf(1, 0, "ABC")] } as const;
    return formatCounterexample(explained({ cause }, own, logs), {
      cause,
    }).logs?.rows[0]?.cells.join();
  };
  assert.equal(
    rowAfter(act(1, 0, "receives", 0, "B"), act(1, 0, "applies", 2, "B")),
    "A t1,B t1,-",
  );
  assert.equal(rowAfter(act(1, 0, "applies", 2, "X")), "A t1,?,?");
  assert.equal(rowAfter(act(1, 0, "applies", 3, "C")), "A t1,B t1,?");
  assert.equal(rowAfter(act(1, 0, "receives", 0, "C")), "A t1,B t1,?");
  assert.equal(rowAfter(act(1, 0, "applies", 3, "C"), act(2, 0, "reboots")), "A t1,B t1,-");
});

test("a hint, a mere effect and an unrelated earlier mistake are not marked", () => {
  for (const causes of [
    { cause: { ...cause, isHint: true } },
    { cause: { ...cause, check: "log-matching" } },
    { cause: null, earlier: { ...cause, seq: 0 } },
  ])
    assert.deepEqual(explained(causes), findViolation(trace, ""));
});

test("a panic is marked as the last step, unless its origin is certain", () => {
  const open = { ...trace, end: "open", lines: trace.lines.slice(0, 1) } as const;
  const panic = { ...cause, check: "no-panic", fact: "node 0 panics" };
  const endWith = (isHint: boolean) => {
    const { steps, mistake } = explained(
      { cause: panic, earlier: { ...cause, seq: 0, isOrigin: true, isHint } },
      open,
    );
    return steps.slice(mistake?.step);
  };
  assert.deepEqual(endWith(true), ["Node 0 panics."]);
  assert.deepEqual(endWith(false), ["Node 0 saves nothing.", "The program ends."]);
});

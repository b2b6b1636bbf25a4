import assert from "node:assert/strict";
import { test } from "node:test";
import type { SourceLocation } from "../../../../../src/rules/index.ts";
import { locationOfDiagnosis } from "../../../../../src/features/go-lab/index.ts";
import type { TraceEvent } from "../../../../../src/trace/index.ts";
import { diagnosis } from "../../../../support/diagnoses.ts";

const line = (number: number) => ({ file: "raft.go", line: number });
const guess: SourceLocation = { ...line(10), function: "vote", code: "", precision: "probable" };
const did = { kind: "wrote", name: "votedFor", value: "1" } as const;
const write: SourceLocation = { ...guess, ...line(12), precision: "exact", did };

/** Node 2 sets votedFor in the step 40, and shows the mistake in the step 70. */
function locationFor(...locations: readonly SourceLocation[]) {
  const changed = { time: 0, node: "n2", kind: "variablesChanged" } as const;
  const writes = [{ name: "votedFor", ...line(12), statement: 56, step: 40 }];
  const events: readonly TraceEvent[] = [
    { ...changed, seq: 0, statement: 60, step: 40, changes: [["votedFor", "1"]], writes },
    { ...changed, seq: 1, statement: 75, step: 70, changes: [] },
  ];
  const past = {
    events: (from: number, to: number) => events.slice(Math.max(from, 0), to),
    journey: () => undefined,
  };
  const cause = { ...(diagnosis.cause ?? assert.fail()), places: locations };
  return locationOfDiagnosis(past, { ...diagnosis, cause, seq: events.length });
}

test("a diagnosis that begins with a write leads to that statement, and not to the start of its step", () => {
  assert.deepEqual(locationFor(write, guess), {
    kind: "last",
    node: 2,
    until: 56,
    work: { kind: "line", ...line(12) },
    shown: { ...line(12), precision: "exact", isAssignment: false },
  });
});

test("a guessed line is looked for in the step that shows the mistake, and in that of a quoted write", () => {
  const shown = { ...line(10), precision: "probable", isAssignment: false };
  assert.deepEqual(locationFor(guess), { kind: "step", node: 2, step: 70, shown });
  assert.deepEqual(locationFor(guess, write), {
    kind: "step",
    node: 2,
    step: 40,
    shown: { ...shown, laterStep: 70 },
  });
});

test("only an assignment may have run in an earlier step", () => {
  const assignments = ["before = -1", "a, b := f()", "rf.next[i]--", "rf.log[i].Term += 1"];
  const others = ["if a == b {", "if ok := f(); ok {", "f(a, b == c)", "return a, b <= c"];
  const isAssignment = (code: string) => locationFor({ ...guess, code }).shown?.isAssignment;
  assert.deepEqual([...assignments, ...others].filter(isAssignment), assignments);
});

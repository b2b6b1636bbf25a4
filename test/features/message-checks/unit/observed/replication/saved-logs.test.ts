import assert from "node:assert/strict";
import { test } from "node:test";
import type { UntimedFact } from "../../../../../../src/features/message-checks/observed/index.ts";
import { answeredCall, findingsIn } from "../facts.ts";
import { append, applied } from "../timeline.ts";

/** Node 1 saves a log with one entry. That of term 1 has the command 7, that of term 2 the command 101. */
function saved(term: 1 | 2): UntimedFact {
  const entries = [{ kind: "command", term, command: term === 1 ? "7" : "101" }] as const;
  return {
    kind: "saved",
    node: 1,
    state: { numbers: [], placed: { start: 0, startTerm: 0, entries } },
  };
}

const request = answeredCall(0, 1, append(2, 0, 1), true);
const oldEntryAgain = answeredCall(2, 1, { ...append(1, 0, 1), term: 3 }, true);

const kept = /^conflict-is-removed: .* it has kept an entry of term 1 there$/;
const unsaved = /^entries-are-saved: .* there: it has replaced the entry, but has not saved/;
const open =
  /^entries-are-saved: .* its saved log still has .* Perhaps it has replaced .* or it has kept/;

/** In each case, node 1 has saved the entry of term 1 before. */
const cases = [
  ["that saves the old entry again has kept it", [...request, saved(1)], kept],
  ["that applies the old entry has kept it", [...request, applied(1, 1, "7")], kept],
  ["that saves the new entry later has only not saved it", [...request, saved(2)], unsaved],
  [
    "that applies the new entry before its reply has only not saved it",
    request.toSpliced(2, 0, applied(1, 1)),
    unsaved,
  ],
  [
    "may save in its handler before it replaces the entry",
    [...request.toSpliced(2, 0, saved(1)), saved(2)],
    unsaved,
  ],
  ["that shows nothing more may have made either mistake", request, open],
  [
    "may get the old entry back from a later leader",
    [...request, ...oldEntryAgain, saved(1)],
    open,
  ],
  [
    "may have replaced the entry only for a later request",
    [...request, ...answeredCall(0, 1, append(2, 0, 1), true).toSpliced(2, 0, saved(2))],
    open,
  ],
  ["that saves the new entry before its reply is right", request.toSpliced(2, 0, saved(2)), /^$/],
] as const;

for (const [name, facts, expected] of cases) {
  test(`a follower with a conflict ${name}`, () => {
    const said = findingsIn([saved(1), ...facts], "")
      .filter(({ rule }) => rule === "conflict-is-removed" || rule === "entries-are-saved")
      .map(({ rule, text }) => `${rule}: ${text}`);
    assert.match(said.join("\n"), expected);
  });
}

test("after a snapshot, an entry that is saved at another position is not called unsaved", () => {
  const snapshot = {
    kind: "snapshotTaken",
    node: 1,
    index: 1,
    snapshot: { hash: 1, size: 1 },
  } as const;
  const isReported = (...before: readonly UntimedFact[]) =>
    findingsIn([...before, ...answeredCall(0, 1, append(2, 1, 1), true)]).some(({ text }) => {
      return text.includes("has saved only");
    });
  const entries = [{ kind: "command", term: 2, command: "102" }] as const;
  const placed = { start: 0, startTerm: 0, entries };
  const misplaced = { kind: "saved", node: 1, state: { numbers: [], placed } } as const;
  assert.deepEqual(
    [isReported(snapshot, misplaced), isReported(snapshot, saved(1))],
    [false, true],
  );
});

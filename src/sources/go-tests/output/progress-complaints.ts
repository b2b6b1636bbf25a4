import type { TesterComplaint } from "../../../rules/observed/index.ts";

/** Students who rename a variable often change the tester's words with it, so case does not matter. */
const plain: readonly (readonly [RegExp, TesterComplaint])[] = [
  [/only \d+ decided for index/i, { kind: "noAgreement", command: null }],
  [
    /term changed too often|rejected Start\(\)|Start\(\) failed|servers disagree on term/i,
    { kind: "leaderChanges" },
  ],
  [/nil snapshot|snapshot decode|snapshot doesn't match|decode error/i, { kind: "badSnapshot" }],
  [/log size too large|logs were not trimmed/i, { kind: "logTooLarge" }],
];

/** The tester's complaints about indexes, snapshots and changes of the leader. */
export function progressComplaintsIn(verdict: string): readonly TesterComplaint[] {
  const complaints = plain.filter(([words]) => words.test(verdict)).map(([, each]) => each);
  const index = indexComplaintIn(verdict);
  return index === undefined ? complaints : [...complaints, index];
}

function indexComplaintIn(verdict: string): TesterComplaint | undefined {
  const order = /server (\d+) apply out of order(?:, expected index \d+, got)? (-?\d+)/i.exec(
    verdict,
  );
  if (order !== null)
    return { kind: "applyOrder", node: Number(order[1]), index: Number(order[2]) };
  const other = /commit index=(\d+) server=(\d+)/i.exec(verdict);
  if (other !== null)
    return { kind: "otherCommand", node: Number(other[2]), index: Number(other[1]) };
  const { got, expected } =
    /got index (?<got>-?\d+) but expected (?<expected>\d+)/i.exec(verdict)?.groups ??
    /expected index (?<expected>\d+), got (?<got>-?\d+)/i.exec(verdict)?.groups ??
    {};
  if (got !== undefined) {
    return { kind: "wrongIndex", indexes: { got: Number(got), expected: Number(expected) } };
  }
  const isWrong = /unexpected index|committed for index|missing in \[|didn't find a value/i.test(
    verdict,
  );
  return isWrong ? { kind: "wrongIndex" } : undefined;
}

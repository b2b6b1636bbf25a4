import { test } from "node:test";
import { reportOfRun } from "../../../../../src/features/teaching/report/report-of-run.ts";
import { lastIndex, termAt } from "../../../../../src/raft/index.ts";
import {
  fuzzClaims,
  leadsTerm,
  type CheckClaim,
  type SimulatedTruth,
  type TrueMoment,
} from "../../../../support/simulated-truth.ts";
import { historyOf } from "../../../../unit/run/history/runs.ts";
import { blocksOf } from "./reported-run.ts";

/** The summary, the paragraphs, the captions and the rows of a report that is written at this moment. */
function textsOfReport({ run }: SimulatedTruth, { seq }: TrueMoment): readonly string[] {
  const history = historyOf(run.events.slice(0, seq));
  const { members } = run.simulator;
  const about = { date: 0, run: { kind: "live" } } as const;
  const report = reportOfRun(
    { history, members, about, verdicts: new Map(), files: null, problem: null },
    { draw: ({ width }) => ({ svg: "<svg/>", width, height: 100 }) },
  );
  return [
    report.summary,
    ...blocksOf(report, "paragraph").map(({ text }) => text),
    ...blocksOf(report, "figure").map(({ caption }) => caption),
    ...blocksOf(report, "table").flatMap(({ caption, rows }) =>
      rows.map((row) => [caption, ...row].join("; ")),
    ),
  ].map(withMomentsInSeconds);
}

function withMomentsInSeconds(text: string): string {
  return text.replaceAll(/\b(\d+):(\d\d\.\d\d)\b/g, (_, minutes: string, seconds: string) => {
    return `${(60 * Number(minutes) + Number(seconds)).toFixed(2)} s`;
  });
}

/** The report rounds its times to hundredths of a second. */
function momentsAround({ moments }: SimulatedTruth, seconds: number): readonly TrueMoment[] {
  const millis = seconds * 1000;
  return moments.filter(
    ({ time }, at) => time <= millis + 10 && (moments[at + 1]?.time ?? Infinity) >= millis - 10,
  );
}

function checkPast(text: string, truth: SimulatedTruth, check: CheckClaim): void {
  const wasSo = (seconds: number, isSo: (moment: TrueMoment) => boolean) =>
    momentsAround(truth, seconds).some(isSo);
  check(text, /At ([\d.]+) s, node(\d) is the leader of term (\d+)/, (time, node, term) =>
    wasSo(time, (then) => leadsTerm(then, node, term)),
  );
  check(text, /At ([\d.]+) s, there is no leader/, (time) =>
    wasSo(time, ({ states }) => [...states.values()].every(({ role }) => role.kind !== "leader")),
  );
  check(text, /^At ([\d.]+) s.*node(\d) (?:is|are) down/, (time, node) =>
    wasSo(time, ({ states }) => !states.has(`n${node}`)),
  );
  check(text, /^At ([\d.]+) s.*node(\d) cannot reach node(\d)/, (time, one, other) =>
    wasSo(time, ({ cuts }) => cuts.has(`n${one} n${other}`)),
  );
  check(text, /node(\d), the leader of term (\d+), crashes at ([\d.]+) s/, (node, term, time) =>
    wasSo(time, (then) => leadsTerm(then, node, term)),
  );
  check(
    text,
    /^Elections; (\d+); [^;]*; node(\d); (\d); [^;]*; ([\d.]+) s/,
    (term, node, votes, time) =>
      votes >= truth.majority && wasSo(time, (then) => leadsTerm(then, node, term)),
  );
  check(text, /restarts at ([\d.]+) s.*committed entries up to index (\d+)/, (time, index) =>
    wasSo(time, ({ commitIndex }) => commitIndex === index),
  );
  check(
    text,
    /at ([\d.]+) s.*up to index (\d+)\. node(\d) catches up in ([\d.]+) s/,
    (time, index, node, took) =>
      wasSo(time + took, (then) => truth.holders(then, index).includes(`n${node}`)),
  );
  check(
    text,
    /^Entries; (\d+); (\d+);.*; ([\d.]+) s;/,
    (index, term, time) =>
      wasSo(time, (then) => truth.isCommitted(then, index, term)) &&
      wasSo(time, (then) => !truth.isCommitted(then, index, term)),
  );
}

/** No event shows an entry that a disk had not confirmed when its node went down. */
function longestKnownLog(end: TrueMoment, truth: SimulatedTruth): number {
  const lengths = [...end.logs].map(([id, log]) => {
    const isKnown = (index: number) =>
      truth.knownHolders(end, index, termAt(log, index) ?? 0).includes(id);
    let last = lastIndex(log);
    while (last > log.start && !isKnown(last)) last--;
    return last;
  });
  return Math.max(...lengths);
}

function checkEnd(text: string, end: TrueMoment, truth: SimulatedTruth, check: CheckClaim): void {
  const commands = [...truth.committed].filter(
    ([index, { kind }]) => index <= end.commitIndex && kind === "command",
  );
  check(text, /No submitted entry is committed/, () => commands.length === 0);
  check(text, /(\d+) submitted entries are committed/, (count) => commands.length === count);
  check(
    text,
    /^The longest log ends with entry (\d+).*up to index (\d+) are committed\.(?! The entr)/,
    (last, index) => last === longestKnownLog(end, truth) && index === end.commitIndex,
  );
  check(
    text,
    /^The longest log .* The entr\w+ of node(\d) at .*\b(\d+) (?:is|are) (?:also )?committed, although/,
    (node, index) => index <= end.commitIndex && truth.holders(end, index).includes(`n${node}`),
  );
  check(text, /^The nodes; node(\d);.* leader; (\d+)/, (node, term) => leadsTerm(end, node, term));
  check(text, /^Entries; (\d+);.*; no;/, (index) => index > end.commitIndex);
  check(
    text,
    /^Entries; (\d+); (\d+);.*; (\d) of \d$/,
    (index, term, copies) => truth.knownHolders(end, index, term).length === copies,
  );
}

// With 122, a node goes down while it saves a snapshot. With 125, a crash loses the end of the longest log.
test("under random faults, the report says what the simulator's nodes did", () => {
  fuzzClaims([0, 1, 2, 3, 5, 122, 125], (truth, check) => {
    for (const share of [0.2, 0.6, 1]) {
      const end = truth.at(share * truth.run.events.length);
      for (const text of textsOfReport(truth, end)) {
        checkPast(text, truth, check);
        checkEnd(text, end, truth, check);
      }
    }
  });
});

import type { RuleVerdict } from "../../../rules/checks/index.ts";
import type { Member } from "../../../cluster/index.ts";
import { lastIndex, type LogIndex, type Term } from "../../../raft/index.ts";
import type { EntryStatus } from "../../../run/history/index.ts";
import { findingLines } from "../../../views/presenter/index.ts";
import { entryText, type FormatContext } from "../../../views/wording/sentences/index.ts";
import { roleText } from "../../../views/wording/index.ts";
import type { Block, Table } from "./model.ts";
import { formatNodeList } from "./node-lists.ts";
import {
  formatTimeInRun,
  momentSortKey,
  runNumberCell,
  type KnownCommit,
  type ReportedPart,
} from "./run-parts.ts";
import {
  areContiguousParts,
  findingsOf,
  type Election,
  type NodeMoment,
  type ReportDetails,
} from "./report-details.ts";
import { secondsTakenText, stopwatchText } from "./time-texts.ts";

/** A table has at most this many rows. A sentence below it names what is left out. */
const maxRows = 24;
const maxMembers = 25;

/** The members of the cluster, with the role and the term of each at the end of the run. */
export function membersTable(details: ReportDetails, members: readonly Member[]): Table {
  const { view } = details.history.moment(details.to);
  const rows = members.slice(0, maxMembers).map(({ id, name, address }) => {
    const node = view.nodes.get(id);
    const isUp = node?.life.kind === "running";
    const what = node === undefined || !isUp ? "down" : roleText(node.role);
    if (node?.logged !== undefined) {
      const { hasRole, logEnd } = node.logged;
      const [term, last] = [node.currentTerm || "?", logEnd?.index ?? "?"];
      return [name, address, hasRole || !isUp ? what : "unknown", String(term), String(last)];
    }
    return [
      name,
      address,
      what,
      String(node?.currentTerm ?? 0),
      String(node === undefined ? 0 : lastIndex(node.log)),
    ];
  });
  const columns = [
    { title: "Node" },
    { title: "Address", looks: "code" },
    { title: "Role at the end" },
    { title: "Term", looks: "number" },
    { title: "Last entry", looks: "number" },
  ] as const;
  const caption =
    rows.length === members.length
      ? "The nodes"
      : `The first ${rows.length} of ${members.length} nodes`;
  return withoutEmptyColumns({ kind: "table", caption, columns, rows });
}

/** An election, or an attempt at one. */
interface HeldElection extends Omit<Election, "gaps"> {
  /** The text in the place of the leader, if the election has none. */
  readonly without: string;
  /** False if the election has a winner, or if a gap may hide one. */
  readonly isLost: boolean;
  readonly nodeMoment: NodeMoment;
}

type ElectionSeries = readonly [HeldElection, ...HeldElection[]];

function heldElections({ elections, attempts }: ReportDetails): readonly HeldElection[] {
  return [
    ...elections.map((each) => ({ ...each, without: "none", isLost: each.leader === null })),
    ...attempts.map((each) => {
      const without = each.isLost ? "not elected" : "unknown";
      return { ...each, leader: null, votes: [], without };
    }),
  ]
    .flatMap((each) => {
      const nodeMoment = each.leader ?? each.candidates[0];
      return nodeMoment === undefined ? [] : [{ ...each, nodeMoment }];
    })
    .toSorted((one, other) => momentSortKey(one.nodeMoment) - momentSortKey(other.nodeMoment));
}

/**
 * Groups the failed elections between two others of one run. A series is shown as a range of terms, so it has no term
 * with a winner in it. A node that was down may stand in such a term much later.
 */
function inSeries(held: readonly HeldElection[]): readonly ElectionSeries[] {
  const wonTerms = held.flatMap(({ term, leader }) => (leader === null ? [] : term));
  const isWonBetween = (one: Term, other: Term) =>
    wonTerms.some((term) => Math.min(one, other) <= term && term <= Math.max(one, other));
  const all: [HeldElection, ...HeldElection[]][] = [];
  let open: typeof all = [];
  for (const election of held) {
    const series = open.find(
      ([{ term, nodeMoment }]) =>
        election.isLost &&
        !isWonBetween(term, election.term) &&
        areContiguousParts(nodeMoment.part, election.nodeMoment.part),
    );
    if (series !== undefined) {
      series.push(election);
      continue;
    }
    const begun: (typeof all)[number] = [election];
    all.push(begun);
    open = election.isLost ? [...open, begun] : [];
  }
  return all;
}

/** One row for each election or series of failed elections, in order of time. */
export function electionsTable(details: ReportDetails, format: FormatContext): readonly Block[] {
  const held = heldElections(details);
  const all = inSeries(held);
  // If there are too many rows, only the elections with a winner are shown.
  const won = all.filter(([{ leader }]) => leader !== null);
  const shown = all.length <= maxRows ? all : won.slice(-maxRows);
  if (shown.length === 0) return [];
  const table = withRunColumn(
    {
      kind: "table",
      caption: "Elections",
      columns: [
        { title: "Term", looks: "number" },
        { title: "Candidates" },
        { title: "Leader" },
        { title: "Votes", looks: "number" },
        { title: "Start", looks: "number" },
        { title: "Elected", looks: "number" },
        { title: "Voting took", looks: "number" },
      ],
      rows: shown.map((series) => seriesRow(series, format)),
    },
    shown.map(([{ nodeMoment }]) => nodeMoment.part),
  );
  const blocks = [table, ...oldTermNote(shown)];
  if (shown.length === all.length) return blocks;
  const count = held.length - shown.length;
  const text =
    shown.length === won.length && count > 1
      ? `The table leaves out ${count} elections without a known winner.`
      : leftOutText(count);
  return [...blocks, { kind: "paragraph", text }];
}

/** Without this, a term that is lower than the one above it looks like a mistake of the table. */
function oldTermNote(rows: readonly ElectionSeries[]): readonly Block[] {
  const terms = rows.map(([{ term }]) => term);
  if (terms.every((term, at) => term >= (terms[at - 1] ?? 0))) return [];
  const text =
    "The rows are in order of time. A node that has not learnt of the newer terms may start an election in an old one.";
  return [{ kind: "paragraph", text }];
}

/** Adds a first column with the run of each row, if the report covers several runs. */
export function withRunColumn(table: Table, parts: readonly (ReportedPart | undefined)[]): Table {
  const cells = parts.map((part) => (part === undefined ? "" : runNumberCell(part)));
  if (cells.every((cell) => cell === "")) return table;
  return {
    ...table,
    columns: [{ title: "Run", looks: "number" }, ...table.columns],
    rows: table.rows.map((row, at) => [cells[at] ?? "", ...row]),
  };
}

function leftOutText(count: number): string {
  return count === 1
    ? "The table leaves out one election."
    : `The table leaves out ${count} elections.`;
}

function seriesRow(series: ElectionSeries, format: FormatContext): string[] {
  const [first] = series;
  if (series.length === 1) return electionRow(first, format);
  const terms = series.map(({ term }) => term).toSorted((one, other) => one - other);
  const nodes = new Set(series.flatMap(({ candidates }) => candidates.map(({ node }) => node)));
  const range = [...new Set([terms[0], terms.at(-1)])].join("–");
  const result = `no winner in ${series.length} elections`;
  const begins = stopwatchText(first.nodeMoment.time);
  return [range, formatNodeList([...nodes], format), result, "", begins, "", ""];
}

function electionRow(
  { term, candidates, votes, leader, without }: HeldElection,
  format: FormatContext,
): string[] {
  const [first] = candidates;
  const candidateNames = formatNodeList(
    candidates.map(({ node }) => node),
    format,
  );
  // If the start of the election was not recorded, we do not know how long it took.
  const isWhole = first !== undefined && first !== leader;
  const begins = isWhole ? stopwatchText(first.time) : "";
  if (leader === null) return [String(term), candidateNames, without, "", begins, "", ""];
  const millis = isWhole ? leader.time - first.time : 0;
  const elected = isWhole ? stopwatchText(leader.time) : "";
  const takes = isWhole ? secondsTakenText(millis, millis < 100 ? 3 : 2) : "";
  const count = votes.length === 0 ? "" : String(votes.length);
  return [String(term), candidateNames, format.nameOf(leader.node), count, begins, elected, takes];
}

/** For each entry but the no-ops: the leader that wrote it, the time of its commit, and the number of nodes that hold it. */
export function entriesTable(
  details: Pick<ReportDetails, "history" | "to" | "elections" | "parts">,
  { index: commit, known }: KnownCommit,
  format: FormatContext,
): readonly Block[] {
  const { history, to } = details;
  const moment = history.moment(to);
  const nodes = [...moment.view.nodes.values()];
  const first = Math.min(...nodes.map(({ log }) => log.start)) + 1;
  const last = Math.max(0, ...nodes.map(({ log }) => lastIndex(log)));
  if (last < first) return [];
  const leaders = new Map(details.elections.map(({ term, leader }) => [term, leader?.node]));
  const { shown, hidden } = selectShownIndexes(first, last);
  const committed = ({ index, fate, isCommitUnknown }: EntryStatus, term: Term): string => {
    if (index <= commit) return commitTime(index, term, details.parts) ?? "yes";
    if (known === "wholly" && !isCommitUnknown)
      return fate?.kind === "safe" ? "not yet, but safe" : "no";
    return known === "wholly" && fate?.kind === "safe" ? "unknown, but safe" : "";
  };
  const rows = shown.flatMap((index) => {
    const status = history.entryStatus(index, moment);
    const { entry, copies, holders } = status;
    if (entry === null || entry.kind === "noOp") return [];
    const by = leaders.get(entry.term);
    return [
      [
        String(index),
        String(entry.term),
        entryText(entry, format),
        by === undefined ? "" : format.nameOf(by),
        committed(status, entry.term),
        `${holders.length} of ${copies.length}`,
      ],
    ];
  });
  const table: Table = {
    kind: "table",
    caption: "Entries",
    columns: [
      { title: "Index", looks: "number" },
      { title: "Term", looks: "number" },
      { title: "Command", looks: "code" },
      { title: "Written by" },
      { title: "Committed", looks: "number" },
      { title: "Copies", looks: "number" },
    ],
    rows,
  };
  const hasNoOp = shown.some((index) => {
    return history.entryStatus(index, moment).entry?.kind === "noOp";
  });
  return [
    ...(rows.length === 0 ? [] : [withoutEmptyColumns(table)]),
    ...hiddenText(hidden),
    ...(hasNoOp ? [{ kind: "paragraph", text: noOpText(rows.length > 0) } as const] : []),
  ];
}

/** When an entry of this term was first committed; undefined if no part surely shows it. */
function commitTime(
  index: LogIndex,
  term: Term,
  parts: readonly ReportedPart[],
): string | undefined {
  const part = parts.findLast(({ committedBefore }) => committedBefore < index);
  const found = part?.history.commitOf(index);
  // After a start, a new leader commits all entries again. The first time may be in a gap.
  if (part === undefined || found === undefined || (part.gaps > 0 && found.term !== term))
    return undefined;
  return formatTimeInRun({ part, time: part.history.timeAt(found.seq) });
}

/** Tells readers who have counted what they submitted why there are more entries. */
function noOpText(hasTable: boolean): string {
  return hasTable
    ? "The table leaves out no-ops, the empty entries that new leaders append."
    : "A no-op is an empty entry that each new leader appends at the start of its term.";
}

function hiddenText(hidden: readonly [LogIndex, LogIndex] | null): readonly Block[] {
  if (hidden === null) return [];
  const [first, last] = hidden;
  return [{ kind: "paragraph", text: `The table leaves out entries ${first} to ${last}.` }];
}

/** Leaves out columns without any value. */
function withoutEmptyColumns({ columns, rows, ...table }: Table): Table {
  const isShown = columns.map((_, at) => rows.some((row) => row[at] !== ""));
  return {
    ...table,
    columns: columns.filter((_, at) => isShown[at]),
    rows: rows.map((row) => row.filter((_, at) => isShown[at])),
  };
}

/** Chooses the entries to show. If there are many, these are only the first and the last ones. */
export function selectShownIndexes(
  first: LogIndex,
  last: LogIndex,
): { readonly shown: readonly LogIndex[]; readonly hidden: readonly [LogIndex, LogIndex] | null } {
  const range = (from: LogIndex, to: LogIndex) =>
    Array.from({ length: to - from + 1 }, (_, at) => from + at);
  // A few rows more are better than a note that a few are missing.
  if (last - first < maxRows + 6) return { shown: range(first, last), hidden: null };
  const [head, tail] = [first + maxRows / 3 - 1, last - (maxRows * 2) / 3 + 1];
  return { shown: [...range(first, head), ...range(tail, last)], hidden: [head + 1, tail - 1] };
}

const maxFindings = 12;

/** Lists the rules that the run breaks, and why each of them matters. */
export function findingsBlocks(
  details: ReportDetails,
  verdicts: ReadonlyMap<string, RuleVerdict>,
  format: FormatContext,
): readonly Block[] {
  const inTest = findingsOf(details);
  const countOf = (wanted: RuleVerdict["kind"]) =>
    [...verdicts.values()].filter(({ kind }) => kind === wanted).length;
  const holding = countOf("holds");
  const verdict =
    inTest.length === 0
      ? holding === 0
        ? "Raft Lab found no broken rule."
        : details.gaps > 0
          ? `Raft Lab checked ${holding} rules after every event that was kept, and found none broken.`
          : `Raft Lab checked ${holding} rules after every event and found none broken.`
      : inTest.length === 1
        ? "Raft Lab has one finding."
        : `Raft Lab has ${inTest.length} findings.`;
  // In the report of a lab, this would read as work that the student has left undone.
  const unchecked = details.test === undefined ? 0 : countOf("notJudged");
  const remark = `This run does not record enough to check ${unchecked} other rules.`;
  const text = unchecked === 0 ? verdict : `${verdict} ${remark}`;
  const paragraph: Block = { kind: "paragraph", text };
  if (inTest.length === 0) return [paragraph];
  const table: Table = {
    kind: "table",
    caption: "Broken rules",
    columns: [
      { title: "Time", looks: "number" },
      { title: "What happens" },
      { title: "Why it matters" },
      { title: "Raft paper" },
    ],
    rows: inTest
      .slice(0, maxFindings)
      .flatMap(({ part, finding }) =>
        findingLines([finding], format).map((line) => [
          formatTimeInRun({ part, time: part.history.timeAt(line.seq) }),
          line.isHint === true ? `Likely: ${line.text}` : line.text,
          line.details,
          line.section,
        ]),
      ),
  };
  const left = inTest.length - maxFindings;
  if (left <= 0) return [paragraph, table];
  return [
    paragraph,
    table,
    { kind: "paragraph", text: `The table leaves out ${left} later findings.` },
  ];
}

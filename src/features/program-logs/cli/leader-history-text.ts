import { counted } from "../../../cluster/index.ts";
import { addToGroup } from "../../../platform/index.ts";
import {
  countGaps,
  elapsedText,
  formatDurationRange,
  formatIntervalWitnesses,
  formatLeaderChangeClue,
  formatLogDuration,
  historyGapText,
  isSameGap,
  leadershipEndingTexts,
  logTimeText,
  type LeaderAnalysis,
  type LeaderHistory,
  type Leadership,
  type LeadershipEnding,
  type ReplacedLeaderOutcome,
} from "../../../sources/other-logs/index.ts";
import { oneLine, formatLimitedList } from "../../../sources/file-text/index.ts";
import { alignColumns } from "../../../views/wording/index.ts";

type Remarks = Pick<
  LeaderAnalysis,
  "clues" | "endings" | "intervals" | "failedCandidacies" | "isolatedLeaders" | "notableFact"
>;

/**
 * The leaders of one cluster, one row for each, as `raft-lab leaders` prints them. If there are more than
 * `maxRows`, a line stands for each series that is left out.
 */
export function leaderHistoryText(
  history: LeaderHistory,
  remarks: Remarks,
  maxRows = Infinity,
): string {
  const { name, leaderships, elections, refusals, span, clocks, isAtLeast } = history;
  const hours = span === null ? 0 : (span.to - span.from) / 3_600_000;
  const rate = hours >= 1 ? `, ${(elections / hours).toFixed(1)} an hour` : "";
  const why = [...refusals].map(([reason, count]) => {
    return `Votes refused ${reason === "" ? "for an unknown reason" : oneLine(reason)}: ${count}`;
  });
  const all = [
    ...(name === "" ? [] : [oneLine(name)]),
    ...(leaderships.length === 0 ? ["No recognised line shows a leader."] : []),
    ...tableOf(history, remarks, maxRows),
    ...remarks.isolatedLeaders.slice(0, maxRows).map(({ text }) => `${text}.`),
    ...remarks.failedCandidacies.map(({ text }) => `${text}.`),
    ...guessText(leaderships),
    elections === 0
      ? "Elections: none in the recognised lines"
      : `Elections: ${isAtLeast.elections ? "at least " : ""}${elections}${rate}`,
    ...why,
    ...clocks.map((text) => `Times were corrected: ${text}`),
    ...(history.runDoubt === undefined ? [] : [oneLine(history.runDoubt)]),
  ];
  return `${all.join("\n")}\n`;
}

/** The rows of the leaderships, with the clues below them, and gaps and times without a leader in between. */
function tableOf(history: LeaderHistory, remarks: Remarks, maxRows: number): readonly string[] {
  const { leaderships, offset } = history;
  const hasTimes = leaderships.some(({ from }) => from !== null);
  const notes = notesBetween(history, remarks);
  const shown = shownRows(history, remarks, maxRows);
  const cells = shown.flatMap((row) => {
    const leadership = leaderships[row];
    if (leadership === undefined) return [];
    const clueRows = factsOf(remarks, row).map((clue) => [
      "",
      "",
      "",
      formatLeaderChangeClue(clue),
    ]);
    return [rowOf(leadership, remarks.endings[row] ?? null, offset), ...clueRows].map((each) =>
      each.slice(hasTimes ? 0 : 1),
    );
  });
  const rows = alignColumns(cells);
  const lines: string[] = [];
  let [next, position] = [0, 0];
  for (const row of [...shown, leaderships.length]) {
    if (row > next) lines.push(...(notes.get(next) ?? []), foldText(history, remarks, next, row));
    const size = 1 + factsOf(remarks, row).length;
    lines.push(...(notes.get(row) ?? []), ...rows.slice(position, position + size));
    [next, position] = [row + 1, position + size];
  }
  return lines;
}

/** The lines below a row: the one that shows the kind of its end, and the clues. They are at most two. */
function factsOf({ endings, clues }: Remarks, row: number) {
  const evidence = endings[row]?.evidence;
  return [...(evidence ? [evidence] : []), ...(clues[row] ?? [])].slice(0, 2);
}

/** The space between two rows shows at most this many times without a leader. */
const maxIntervals = 3;

/** The lines about gaps and times without a leader, by the row before which they stand. */
function notesBetween(
  { leaderships, gaps, offset }: LeaderHistory,
  { intervals }: Remarks,
): ReadonlyMap<number, readonly string[]> {
  const notes = new Map<number, string[]>();
  let row = 0;
  for (const interval of intervals.filter(({ isListed }) => isListed)) {
    while (row < leaderships.length && (leaderships[row]?.from ?? 0) <= interval.from) row++;
    const text = `${logTimeText(interval.from, offset)}  no leader for ${formatDurationRange(interval.millis, interval.max)}${formatIntervalWitnesses(interval)}`;
    addToGroup(notes, interval.row === undefined ? row : interval.row + 1, text);
  }
  for (const texts of notes.values()) {
    const more = texts.length - maxIntervals;
    if (more > 1) texts.splice(maxIntervals, more, `… ${more} more times without a leader`);
  }
  for (const [at, gap] of gaps.entries()) {
    if (isSameGap(gap, gaps[at - 1])) continue;
    const where = isSameGap(gap, gaps[at + 1]) ? ", before or after the next leadership" : "";
    addToGroup(notes, gap.before, `? gap${where}: ${historyGapText(gap)}`);
  }
  return notes;
}

/** The first and the last rows, those that the result speaks of, and those after the first gaps. */
function shownRows(
  { leaderships, gaps }: LeaderHistory,
  { notableFact }: Remarks,
  maxRows: number,
): readonly number[] {
  const all = [...leaderships.keys()];
  if (all.length <= maxRows) return all;
  const atEnds = Math.max(1, Math.floor(maxRows / 4));
  const row = notableFact?.row ?? null;
  const shown = new Set([
    ...all.slice(0, atEnds),
    ...all.slice(-atEnds),
    ...(row === null ? [] : [row - 1, row, row + 1]),
    ...gaps.slice(0, atEnds).map(({ before }) => before),
  ]);
  // A line about one missing row would be no shorter than the row.
  return all.filter((each) => shown.has(each) || (shown.has(each - 1) && shown.has(each + 1)));
}

/** Stands for the rows from `from` up to `to`, without that one. */
function foldText(
  history: LeaderHistory,
  { intervals }: Remarks,
  from: number,
  to: number,
): string {
  const rows = history.leaderships.slice(from, to);
  const counts = [...Map.groupBy(rows, ({ leader }) => leader)]
    .toSorted(([, one], [, other]) => other.length - one.length)
    .map(([leader, { length }]) => `${oneLine(leader)} (${length})`);
  const [first, last] = [rows[0], rows.at(-1)];
  const terms =
    first?.term == null || last?.term == null ? "" : `, terms ${first.term} to ${last.term}`;
  const gaps = countGaps(history.gaps.filter(({ before }) => before > from && before < to));
  const hidden = intervals.filter(
    (each) => each.isListed && each.from >= (first?.from ?? NaN) && each.from < (last?.from ?? NaN),
  ).length;
  const among = [
    ...(gaps === 0 ? [] : [counted(gaps, "gap")]),
    ...(hidden === 0 ? [] : [`${counted(hidden, "time")} without a leader`]),
  ];
  return `… ${rows.length} more of ${formatLimitedList(counts, 5)}${terms}${among.length === 0 ? "" : `, with ${formatLimitedList(among)}`}`;
}

/** Says that some leaders are guessed, and names one line so that the user can check the guess. */
function guessText(leaderships: readonly Leadership[]): readonly string[] {
  const first = leaderships.find(({ isGuess }) => isGuess);
  if (first === undefined) return [];
  return [
    `Partly guessed from the wording of lines such as ${oneLine(first.file)}:${first.line + 1}.`,
  ];
}

function rowOf(
  leadership: Leadership,
  ending: LeadershipEnding | null,
  offset: number,
): readonly string[] {
  const { leader, term, from } = leadership;
  const notes = notesOf(leadership);
  return [
    from === null ? "" : logTimeText(from, offset),
    `${oneLine(leader)} leads`,
    `term ${term ?? "unknown"}`,
    `${endText(leadership, ending, offset)}${notes.length === 0 ? "" : ` (${notes.join("; ")})`}`,
  ];
}

function notesOf({
  basis,
  witness,
  leader,
  term,
  isTermPrinted,
  isGuess,
  why,
}: Leadership): readonly string[] {
  const isNamedByOther = basis === "namedByOthers" && witness !== leader;
  return [
    ...(why === undefined ? [] : [oneLine(why)]),
    ...(isNamedByOther ? [`as ${oneLine(witness)} says`] : []),
    ...(basis !== "win" && !isNamedByOther ? ["its win is not shown"] : []),
    // A known program may print the term only in the line of the election. That is no guess.
    ...(term !== null && !isTermPrinted && isGuess ? ["term taken from other lines"] : []),
  ];
}

function endText(
  { basis, from, end }: Leadership,
  ending: LeadershipEnding | null,
  offset: number,
): string {
  if (ending?.kind === "crashed" || ending?.kind === "silent" || ending?.kind === "lostMajority") {
    const { kind, earliest, latest, noticed } = ending;
    const [min, max] = [(earliest ?? NaN) - (from ?? NaN), latest - (from ?? NaN)];
    const lasted = min > 0.98 * max ? formatLogDuration(max) : formatDurationRange(min, max);
    const isKnown = basis === "win" && min > 0 && max < 10 * min;
    const when = isKnown
      ? `after ${lasted}`
      : `by ${logTimeText(Math.min(latest, noticed), offset)}`;
    return `${leadershipEndingTexts[kind]} ${when}${kind === "silent" ? ", and came back without a restart" : ""}`;
  }
  if (ending !== null && (end.kind === "leadsOn" || end.kind === "unread"))
    return `was no longer followed at ${logTimeText(ending.noticed, offset)}`;
  if (end.kind === "leadsOn") return "leads at the end of the log";
  if (end.kind === "unread") return "may still lead, but some lines were not understood";
  if (end.kind === "unknown") return "no line shows its end, but elections followed";
  if (end.kind === "unclear") return "may have ended, but no line says when";
  if (end.kind === "hidden") return "its end is unknown, because a gap follows";
  const at = end.time === null ? "" : ` at ${logTimeText(end.time, offset)}`;
  // Without the line of the win, the length of the leadership is unknown.
  const lasted = basis === "win" ? between(from, end.time) : null;
  const when = lasted === null ? at : ` after ${lasted}`;
  if (end.kind === "lost") return `was no longer followed${at}`;
  if (end.kind === "restarted") return `was started again${at}, and no line shows its stop`;
  if (end.kind === "reelected") return `was elected again${when}`;
  if (end.kind === "lostMajority" && ending === null)
    return `${leadershipEndingTexts.lostMajority}${when}`;
  if (end.kind !== "replaced") return `${ownEnds[end.kind]}${when}`;
  if (end.afterwards === null) return `was replaced${when}`;
  return `was replaced${when}, ${afterwardsText(end.afterwards.kind, between(end.time, end.afterwards.time))}`;
}

const ownEnds = {
  steppedDown: "stepped down",
  // A leader that was paused prints this, too, when it runs again.
  lostMajority: "stepped down",
  stopped: "was stopped",
  restarted: "restarted",
  movedOn: "was in a later term",
} as const;

function afterwardsText(kind: ReplacedLeaderOutcome["kind"], pause: string | null): string {
  if (kind === "ledOn") return `but acted as leader ${pause === null ? "" : `${pause} `}longer`;
  return `and ${ownEnds[kind]} ${pause === null ? "" : `${pause} `}later`;
}

/** The time from one line to another; null if one has no time, or if the clock goes back. */
function between(from: number | null, to: number | null): string | null {
  if (from === null || to === null || to < from) return null;
  // In etcd 3.4, the library prints whole seconds, and the program fractions.
  const isCoarse = from % 1000 === 0 && to - from >= 1000 && to - from < 10_000;
  return elapsedText(from, isCoarse ? to - (to % 1000) : to);
}

import { countWhile, grouped } from "../../../platform/index.ts";
import { counted, resultOf } from "../../../cluster/index.ts";
import type { Millis } from "../../../raft/index.ts";
import { shownText } from "../../text/index.ts";
import { leaderHistoryOf, type LeaderHistory } from "../leaders/leader-history.ts";
import { successionInSteps, type Leadership } from "../leaders/leaderships.ts";
import { lengthText, logTimeText, periodText } from "../lines/shown-time.ts";
import type { LoggedCluster } from "../runs/clusters.ts";
import type { NodeStatement } from "../runs/node-statement.ts";
import { endingOf, type Ending } from "./endings.ts";
import {
  leaderlessIn,
  longSpell,
  notableSpell,
  periodSpans,
  spellText,
  type LeaderlessSpell,
} from "./leaderless.ts";
import { ChangeSigns, logPlaceText, signText, type ChangeSign } from "./signs.ts";
import { Spans } from "./spans.ts";
import { stormPaceText, stormsIn } from "./storms.ts";

/** The leaders of one run or Raft group, with what a reader wants to know about them. It is plain data. */
export interface ClusterAccount {
  readonly history: LeaderHistory;
  /** The name of the history, or else that of its first log. A test that is run again also has its line. */
  readonly title: string;
  readonly raftGroup: string | null;
  /** For each leadership, what the logs say at its end. */
  readonly signs: readonly (readonly ChangeSign[])[];
  /** For each leadership, how and when it ended; null if the lines do not show it. */
  readonly endings: readonly (Ending | null)[];
  /** The longest time without a leader and all notable ones, in order. */
  readonly spells: readonly ToldSpell[];
  /** True if there may be times without a leader that the lines do not show. */
  readonly mayHideSpells: boolean;
  /** The most important thing to say about the leaders; null if nothing stands out. */
  readonly standsOut: StandingOut | null;
}

export interface ToldSpell extends Pick<LeaderlessSpell, "nodes" | "from" | "millis" | "endsWith"> {
  /** True if the lines leave open whether another node had a leader. */
  readonly mayHaveHadLeader: boolean;
}

export interface StandingOut {
  /** Of two, the one with the higher rank matters more, and then the one with the greater size. */
  readonly rank: number;
  readonly size: number;
  /** A sentence without its full stop. */
  readonly text: string;
  /** The leadership that it is about; null if it is about none, or about many. */
  readonly row: number | null;
}

/**
 * The accounts of the clusters whose lines say something about leaders. `pathOf` gives the name by which the
 * user knows a file. It is used for signs, and in sentences.
 */
export function accountsOf(
  clusters: readonly LoggedCluster[],
  pathOf?: (file: string) => string,
): readonly ClusterAccount[] {
  return resultOf(accountsInSteps(clusters, pathOf));
}

/** The same in steps, so that other work can run in between. */
export function* accountsInSteps(
  clusters: readonly LoggedCluster[],
  pathOf: (file: string) => string = (file) => file,
): Generator<void, readonly ClusterAccount[]> {
  const names = grouped(clusters, ({ test }) => test?.name);
  const accounts: ClusterAccount[] = [];
  for (const cluster of clusters) {
    const { test, group, statements } = cluster;
    const isRepeated = test !== null && names.get(test.name)?.length !== 1;
    const title = isRepeated
      ? `${test.name}, from ${logPlaceText(pathOf(test.log.file), test.line)}`
      : (test?.name ?? group) || pathOf(statements[0]?.log.file ?? "");
    const account = yield* accountOf(cluster, title, pathOf);
    const { leaderships, elections, refusals, gaps } = account.history;
    const isTelling =
      leaderships.length + elections + refusals.size + gaps.length > 0 ||
      account.spells.some(({ millis }) => millis >= notableSpell) ||
      statements.some(({ said, isGuess }) => said.kind === "asks" && !isGuess);
    if (isTelling) accounts.push(account);
  }
  return accounts;
}

/** One step looks for the signs at so many changes of leader. */
const changesInStep = 500;

function* accountOf(
  cluster: LoggedCluster,
  title: string,
  pathOf: (file: string) => string,
): Generator<void, ClusterAccount> {
  const { statements, raftGroup = null } = cluster;
  // The result is kept, so the history finds it ready.
  const succession = yield* successionInSteps(cluster);
  yield;
  const history = leaderHistoryOf(cluster);
  yield;
  const { leaderships, gaps } = history;
  const leaderless = yield* leaderlessIn(statements);
  const allNodes = new Set<string>();
  for (const { node } of statements) allNodes.add(node);
  const isOneNode = allNodes.size <= 1;
  // A clock of whole seconds may put the first leader before the first start.
  const led = (leaderships[0]?.from ?? Infinity) + 1000;
  const restart = isOneNode
    ? statements.findLast(({ said, time }) => said.kind === "starts" && (time ?? 0) > led)
    : undefined;
  const showsWins = !isOneNode && leaderships.some(({ basis }) => basis === "win");
  // Such a leader has won at some time before its first line.
  const unseenWins = new Spans(
    leaderships.flatMap(({ basis, from }) =>
      basis === "leaderWork" && from !== null ? { from, to: from } : [],
    ),
  );
  const gapSpans = new Spans(
    gaps.map(({ from, to }) => ({ from: from ?? -Infinity, to: to ?? Infinity })),
  );
  const begun = earliestStartsOf(leaderships);
  const seen = leaderless.ofCluster.flatMap((spell): readonly ToldSpell[] => {
    const { nodes, from, millis, endsWith, first } = spell;
    const isOverGap =
      gapSpans.overlap(spell) || unseenWins.overlap(spell, (win) => from < win.from);
    // A known program says when it finds a leader. A student's line about it may not be understood.
    const isUnsure = cluster.mayBeSeveralRuns || (first.isGuess && (isOverGap || !showsWins));
    // While a minority looks for a leader, a student's leader may work on in lines that are not understood.
    const last =
      first.isGuess && 2 * nodes.length <= allNodes.size
        ? leaderships[countWhile(begun, (time) => time <= from) - 1]
        : undefined;
    const mayLeadOn = last !== undefined && !nodes.includes(last.leader) && !hasGivenUp(last);
    // Beside the time in which the only node was down, a short spell says nothing.
    return isUnsure || (restart !== undefined && millis < notableSpell)
      ? []
      : [{ nodes, from, millis, endsWith, mayHaveHadLeader: !showsWins || isOverGap || mayLeadOn }];
  });
  yield;
  const spells = cluster.mayBeSeveralRuns ? seen : withVacancies(seen, leaderships);
  const mayHideSpells =
    gaps.length > 0 ||
    restart !== undefined ||
    leaderless.hasUnknownEnd ||
    seen.length < leaderless.ofCluster.length ||
    leaderless.changesSeen < leaderships.length - 1 ||
    (spells.at(-1)?.endsWith !== "log" && !isLedToEnd(leaderships.at(-1)));
  yield;
  const finder = new ChangeSigns(cluster);
  const lines = {
    ...succession,
    statements,
    signs: finder,
    deciding: Math.ceil(Math.max(3, allNodes.size) / 2),
    grain: leaderships.every(({ from }) => (from ?? 0) % 1000 === 0) ? 999 : 0,
  };
  const afterGaps = new Set(gaps.map(({ before }) => before));
  const endings: (Ending | null)[] = [];
  for (const row of leaderships.keys()) {
    if (row % changesInStep === 0) yield;
    endings.push(cluster.mayBeSeveralRuns ? null : endingOf(row, afterGaps.has(row + 1), lines));
  }
  const ends = endTimesOf(leaderships, spells);
  const signs: (readonly ChangeSign[])[] = [];
  for (const [row, leadership] of leaderships.entries()) {
    if (row % changesInStep === 0) yield;
    const end = ends[row] ?? null;
    // A leader that is known only from the line of its loss has led before that line.
    const start = leadership.from === null || leadership.from === end ? -Infinity : leadership.from;
    const found = end === null ? [] : finder.at(leadership, start, end);
    signs.push(
      found.length === 0 ? noSigns : found.map((sign) => ({ ...sign, file: pathOf(sign.file) })),
    );
  }
  yield;

  const facts = {
    cluster,
    history,
    signs,
    spells,
    ends,
    restart,
    ofNodes: leaderless.ofNodes,
    pathOf,
  };
  return {
    history,
    title,
    raftGroup,
    signs,
    endings,
    spells,
    mayHideSpells,
    standsOut: standingOut(facts),
  };
}

/**
 * For each leadership, the earliest start of it and of all later ones. Leaderships are in the order of their terms,
 * but these times are sorted even if a clock is wrong.
 */
function earliestStartsOf(leaderships: readonly Leadership[]): readonly Millis[] {
  let earliest = Infinity;
  return leaderships
    .toReversed()
    .map(({ from }) => (earliest = Math.min(earliest, from ?? Infinity)))
    .toReversed();
}

/**
 * If a leader gives up and the next one wins the next term, nobody has led in between. That holds although the
 * nodes print nothing meanwhile, or still name the old leader.
 */
function withVacancies(
  seen: readonly ToldSpell[],
  leaderships: readonly Leadership[],
): readonly ToldSpell[] {
  const seenSpans = periodSpans(seen);
  const vacancies = leaderships.flatMap(
    ({ leader, term, end, isGuess }, row): readonly ToldSpell[] => {
      const next = leaderships[row + 1];
      const from = end.kind === "steppedDown" || end.kind === "lostMajority" ? end.time : null;
      const isNextTerm = next?.basis === "win" && term !== null && next.term === term + 1;
      if (from === null || isGuess || !isNextTerm) return [];
      const millis = (next.from ?? from) - from;
      const isSeen = seenSpans.overlap({ from, millis }, (each) => each.millis >= millis);
      if (millis < notableSpell || isSeen) return [];
      return [{ nodes: [leader], from, millis, endsWith: "leader", mayHaveHadLeader: false }];
    },
  );
  const vacant = periodSpans(vacancies);
  const others = seen.filter((spell) => !vacant.overlap(spell));
  return [...others, ...vacancies].toSorted((one, other) => one.from - other.from);
}

const noSigns: readonly ChangeSign[] = [];

function hasGivenUp({ end: { kind } }: Leadership): boolean {
  return kind === "steppedDown" || kind === "lostMajority" || kind === "stopped";
}

/** True if nothing shows that the last leader was gone while the lines went on. */
function isLedToEnd(last: Leadership | undefined): boolean {
  return last?.end.kind === "leadsOn" || last?.end.kind === "unread";
}

/** For each leadership, the first time at which the lines show that it is over; null if they show none. */
function endTimesOf(
  leaderships: readonly Leadership[],
  spells: readonly ToldSpell[],
): readonly (Millis | null)[] {
  const starts = spells.filter(({ millis }) => millis >= notableSpell).map(({ from }) => from);
  let next = 0;
  return leaderships.map(({ from, end }, row) => {
    while ((starts[next] ?? Infinity) <= (from ?? 0)) next++;
    if (end.kind === "stopped") return end.time;
    const first = Math.min(
      ("time" in end ? end.time : null) ?? Infinity,
      leaderships[row + 1]?.from ?? Infinity,
      end.kind === "leadsOn" ? Infinity : (starts[next] ?? Infinity),
    );
    return first === Infinity ? null : first;
  });
}

interface Facts extends Pick<ClusterAccount, "history" | "signs" | "spells"> {
  readonly cluster: LoggedCluster;
  readonly ends: readonly (Millis | null)[];
  /** The last new start of the only node; undefined if there is none, or if several nodes have lines. */
  readonly restart: NodeStatement | undefined;
  readonly ofNodes: readonly LeaderlessSpell[];
  readonly pathOf: (file: string) => string;
}

type Remarkable = Omit<StandingOut, "rank"> | null;

/** The most important one is first. */
const remarks: readonly ((facts: Facts) => Remarkable)[] = [
  twoLeaders,
  longWithoutLeader,
  storm,
  nobodyWins,
  frequentChanges,
  changesWithSigns,
  onlyNodeWasDown,
  gapsInHistory,
];

/** A failed test matters more than all that stands out in other runs. */
function standingOut(facts: Facts): StandingOut | null {
  const failure = facts.cluster.test?.hasPassed === false ? "the test has failed" : null;
  for (const [place, remarkOn] of remarks.entries()) {
    const remark = remarkOn(facts);
    if (remark === null) continue;
    const rank = remarks.length - place;
    if (failure === null) return { ...remark, rank };
    return { ...remark, rank: rank + remarks.length + 1, text: `${failure}, and ${remark.text}` };
  }
  return failure === null ? null : { rank: remarks.length + 1, size: 0, text: failure, row: null };
}

function twoLeaders({ cluster, history: { leaderships }, pathOf }: Facts): Remarkable {
  if (cluster.mayBeSeveralRuns) return null;
  const row = leaderships.findIndex(({ term, leader, isTermPrinted, basis }, at) => {
    const before = leaderships[at - 1];
    const arePrinted = isTermPrinted && before?.isTermPrinted === true;
    const areOwn = basis !== "namedByOthers" && before?.basis !== "namedByOthers";
    return arePrinted && areOwn && before.term === term && before.leader !== leader;
  });
  const [one, other] = [leaderships[row - 1], leaderships[row]];
  if (one === undefined || other === undefined) return null;
  const lead = one.isGuess || other.isGuess ? "both seem to lead" : "both lead";
  const text = `${shownText(one.leader)} and ${shownText(other.leader)} ${lead} in term ${other.term} (${logPlaceText(pathOf(other.file), other.line)})`;
  return { text, size: 0, row };
}

function longWithoutLeader({ history, signs, spells, ends, ofNodes }: Facts): Remarkable {
  const spell = longestOf(spells.filter(({ millis }) => millis >= longSpell)) ?? longestOf(ofNodes);
  if (spell === undefined) return null;
  const row = history.leaderships.findLastIndex(({ from }) => from !== null && from <= spell.from);
  const leadership = history.leaderships[row];
  // One node may lose a leader that leads on. Then the end of that leadership is another event.
  const isItsEnd = Math.abs((ends[row] ?? Infinity) - spell.from) < notableSpell;
  const how =
    isItsEnd && leadership?.end.kind === "lostMajority"
      ? `, after ${shownText(leadership.leader)} lost the majority`
      : "";
  const text = `${spellText(spell, history.offset)}${how}${signsText(isItsEnd ? signs[row] : [])}`;
  return { text, size: spell.millis, row: row === -1 ? null : row };
}

export function longestOf<T extends { readonly millis: Millis }>(all: readonly T[]): T | undefined {
  return all.reduce<T | undefined>(
    (most, each) => (each.millis > (most?.millis ?? -1) ? each : most),
    undefined,
  );
}

function signsText(signs: readonly ChangeSign[] | undefined): string {
  const [first] = signs ?? [];
  return first === undefined ? "" : `; ${signText(first)}`;
}

function storm(facts: Facts): Remarkable {
  const found = longestOf(resultOf(stormsIn(facts.cluster)).filter(({ isFault }) => isFault));
  if (found === undefined) return null;
  const { claims, millis } = found;
  const from = claims[0]?.first.at.time ?? 0;
  const text = `a leader is elected ${stormPaceText(found)}, ${claims.length} times ${periodText(from, from + millis, facts.history.offset)}`;
  return { text: `${text}${commonSignText(facts)}`, size: claims.length, row: null };
}

function nobodyWins({ history: { leaderships, elections } }: Facts): Remarkable {
  if (leaderships.length > 0 || elections < 2) return null;
  return {
    text: `no line that was understood shows a winner of the ${elections} elections`,
    size: elections,
    row: null,
  };
}

/** A cluster that people run keeps its leader for days. */
function frequentChanges(facts: Facts): Remarkable {
  const { leaderships } = facts.history;
  const changes = leaderships.length - 1;
  const millis = (leaderships.at(-1)?.from ?? NaN) - (leaderships[0]?.from ?? NaN);
  const isOfStudent = facts.cluster.test !== null || leaderships.some(({ isGuess }) => isGuess);
  const isOften = changes >= 5 && millis > 0 && millis / changes < 3_600_000;
  if (isOfStudent || !isOften) return null;
  const text = `a new leadership begins every ${lengthText(millis / changes)} on average${commonSignText(facts)}`;
  return { text, size: changes, row: null };
}

function changesWithSigns(facts: Facts): Remarkable {
  const { history, signs } = facts;
  const isTold = (each: Leadership, at: number) =>
    each.end.kind === "lostMajority" || signs[at] !== noSigns;
  // That a node is stopped at the end of its log is the usual way for a log to end.
  const rows = history.leaderships.flatMap((each, at) => {
    const isShutdown = at === history.leaderships.length - 1 && each.end.kind === "stopped";
    return isTold(each, at) && !isShutdown ? at : [];
  });
  const lost = rows.filter((at) => history.leaderships[at]?.end.kind === "lostMajority");
  const row = lost.at(-1) ?? rows.at(-1) ?? -1;
  const leadership = history.leaderships[row];
  if (leadership === undefined || facts.cluster.test !== null) return null;
  const time = facts.ends[row] ?? null;
  const when = time === null ? "" : ` at ${logTimeText(time, history.offset)}`;
  const leader = shownText(leadership.leader);
  const loses =
    lost.length > 1
      ? `a leader loses the majority ${lost.length} times; the last one is ${leader}`
      : `${leader} loses the majority`;
  const what = lost.length > 0 ? loses : `the leadership of ${leader} ends`;
  return {
    text: `${what}${when}${signsText(signs[row])}`,
    size: 10 * lost.length + rows.length,
    row,
  };
}

function onlyNodeWasDown({ restart, history, pathOf }: Facts): Remarkable {
  if (restart?.time == null) return null;
  const text = `${shownText(restart.node)} starts again at ${logTimeText(restart.time, history.offset)} (${logPlaceText(pathOf(restart.log.file), restart.line)}), and its log cannot show what happened while it was down`;
  return { text, size: 0, row: null };
}

function gapsInHistory({ history: { gaps } }: Facts): Remarkable {
  if (gaps.length === 0) return null;
  return {
    text: `the history has ${counted(gaps.length, "gap")}, in which leaders may be missing`,
    size: gaps.length,
    row: null,
  };
}

const signNames: Readonly<Record<ChangeSign["kind"], string>> = {
  stop: "a node that stops",
  slowDisk: "a slow disk",
  lateHeartbeat: "late heartbeats",
  slowLoop: "a slow node",
  lostConnection: "a lost connection",
  silence: "a silent leader",
};

/** Names the sign that the most changes have. */
function commonSignText({ signs }: Facts): string {
  const counts = new Map<ChangeSign["kind"], { readonly first: ChangeSign; count: number }>();
  for (const [sign] of signs) {
    if (sign === undefined) continue;
    const known = counts.get(sign.kind) ?? { first: sign, count: 0 };
    known.count++;
    counts.set(sign.kind, known);
  }
  const [most] = [...counts.values()].toSorted((one, other) => other.count - one.count);
  if (most === undefined) return "";
  const { kind, file, line } = most.first;
  return `; at ${counted(most.count, "change")} the log shows ${signNames[kind]} (first at ${logPlaceText(file, line)})`;
}

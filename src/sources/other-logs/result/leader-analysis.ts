import { counted, resultOf } from "../../../cluster/index.ts";
import type { Millis } from "../../../raft/index.ts";
import { sanitizeForDisplay } from "../../file-text/index.ts";
import { countGaps } from "../leaders/gaps.ts";
import { guessedLeadersIn, type GuessedLeaders } from "../leaders/guessed-leaders.ts";
import type { LeaderClaim } from "../leaders/leader-claim.ts";
import { leaderHistoryOf, type LeaderHistory } from "../leaders/leader-history.ts";
import { successionOf, type Leadership } from "../leaders/leaderships.ts";
import { formatLogLocation } from "../lines/log-location.ts";
import {
  formatDurationRange,
  formatLogDuration,
  logTimeText,
  periodText,
} from "../lines/format-time.ts";
import { isNamedNatsGroup } from "../programs/nats.ts";
import type { LoggedCluster } from "../runs/clusters.ts";
import { statementAtLine } from "../runs/lab-log.ts";
import { programCrashesIn } from "../runs/program-crashes.ts";
import { unidentifiedNodesIn } from "../runs/unidentified-nodes.ts";
import {
  hasOnlyWarnings,
  isFreshStart,
  showsNoLeader,
  type NodeStatement,
} from "../runs/node-statement.ts";
import { maxInitialTerm } from "../runs/term-continuity.ts";
import { findFailedCandidacies, type FailedCandidacy } from "./failed-candidacies.ts";
import { findIsolatedLeaders, type IsolatedLeader } from "./isolated-leaders.ts";
import { leadershipEndingOf, type LeadershipEnding } from "./leadership-endings.ts";
import {
  findLeaderlessIntervals,
  formatLeaderlessInterval,
  indexPeriods,
  leaderlessWarningMillis,
  notableLeaderlessMillis,
  type LeaderlessInterval,
} from "./leaderless.ts";
import { quotedLinesOf, type QuotedLine } from "./quoted-lines.ts";
import { formatContradiction, runDoubtsOf, uncertainText, type RunDoubt } from "./run-doubts.ts";
import {
  formatLeaderChangeClue,
  LeaderChangeClueFinder,
  type LeaderChangeClue,
  type LineFact,
} from "./leader-change-clues.ts";
import { TimeSpanIndex } from "./time-span-index.ts";
import { findElectionStorms, formatStormRate } from "./election-storms.ts";

/**
 * The leaders of one run or Raft group, with what a reader wants to know about them. It is plain data.
 * The text, the JSON, the editor and the picture all show this result.
 */
export interface LeaderAnalysis {
  readonly history: LeaderHistory;
  /** The name of the history, or else that of its first log. A test that is run again also has its line. */
  readonly title: string;
  readonly raftGroup: string | null;
  readonly doubts: readonly RunDoubt[];
  /** For each leadership, what the logs say at its end. */
  readonly clues: readonly (readonly LeaderChangeClue[])[];
  /** For each leadership, how and when it ended; null if the lines do not show it. */
  readonly endings: readonly (LeadershipEnding | null)[];
  /** The times without a leader, in order. */
  readonly intervals: readonly ReportedLeaderlessInterval[];
  /** True if there may be times without a leader that the lines do not show. */
  readonly mayHideIntervals: boolean;
  /** The nodes of a supported program that ask for votes at the end of the logs, and do not win. */
  readonly failedCandidacies: readonly FailedCandidacy[];
  readonly isolatedLeaders: readonly IsolatedLeader[];
  /** The most important thing to say about the leaders; null if nothing stands out. */
  readonly notableFact: NotableFact | null;
  /** Set if the wording is guessed. Then the analysis has only leaders and terms, a storm, and the tester's verdict. */
  readonly guess?: LeaderGuessDetails;
}

export interface LeaderGuessDetails extends Pick<GuessedLeaders, "doubt"> {
  /** The line of each leadership. If there is none, the lines that look like wins. */
  readonly quotes: readonly QuotedLine[];
}

export interface ReportedLeaderlessInterval extends Pick<
  LeaderlessInterval,
  "nodes" | "from" | "millis" | "endsWith"
> {
  /** True if the lines leave open whether another node had a leader. */
  readonly mayHaveHadLeader: boolean;
  /** `millis` is the least that it has lasted, and this the most; null if no line shows when it began. */
  readonly max: Millis | null;
  /** Set if the interval lies between the leadership in this row and the next. */
  readonly row?: number;
  /** True if it is worth a row among the leaderships. */
  readonly isListed: boolean;
}

export interface NotableFact {
  /** Of two, the one with the higher rank matters more, and then the one with the greater size. */
  readonly rank: number;
  readonly size: number;
  /** A sentence without its full stop. */
  readonly text: string;
  /** The leadership that it is about; null if it is about none, or about many. */
  readonly row: number | null;
}

/**
 * The analyses of the clusters whose lines say something about leaders. `pathOf` gives the name by which the
 * user knows a file. It is used for clues, and in sentences.
 */
export function analyseLeaders(
  clusters: readonly LoggedCluster[],
  pathOf?: (file: string) => string,
): readonly LeaderAnalysis[] {
  return [...resultOf(analyseLeadersInSteps(clusters, pathOf)).values()];
}

/** The same in steps, so that other work can run in between. */
export function* analyseLeadersInSteps(
  clusters: readonly LoggedCluster[],
  pathOf: (file: string) => string = (file) => file,
): Generator<void, ReadonlyMap<LoggedCluster, LeaderAnalysis>> {
  const names = Map.groupBy(clusters, ({ test }) => test?.name);
  const guesses = yield* guessedLeadersIn(clusters, pathOf);
  const analyses = new Map<LoggedCluster, LeaderAnalysis>();
  for (const cluster of clusters) {
    const { test, group, statements } = cluster;
    const isRepeated = test !== null && names.get(test.name)?.length !== 1;
    const title = isRepeated
      ? `${test.name}, from ${formatLogLocation(pathOf(test.log.file), test.line)}`
      : (test?.name ?? group) || pathOf(statements[0]?.log.file ?? "");
    const history = leaderHistoryOf(cluster);
    yield;
    const guessed = guesses.get(cluster);
    const analysis = yield* guessed === undefined
      ? analysisOf(cluster, history, title, pathOf)
      : guessedAnalysisOf(cluster, history, title, guessed);
    const { leaderships, elections, refusals, gaps } = history;
    const isInformative =
      leaderships.length + elections + refusals.size + gaps.length > 0 ||
      analysis.failedCandidacies.length > 0 ||
      stallOf(cluster) !== undefined ||
      analysis.intervals.some(({ isListed }) => isListed) ||
      statements.some(({ said, isGuess }) => said.kind === "asks" && !isGuess);
    if (isInformative)
      analyses.set(cluster, { ...analysis, doubts: runDoubtsOf(cluster, guessed, pathOf) });
  }
  return analyses;
}

function* guessedAnalysisOf(
  cluster: LoggedCluster,
  history: LeaderHistory,
  title: string,
  guessed: GuessedLeaders,
): Generator<void, Omit<LeaderAnalysis, "doubts">> {
  return {
    history: {
      ...history,
      leaderships: guessed.leaderships,
      elections: 0,
      isAtLeast: { leaderships: true, elections: true },
      gaps: [],
      refusals: new Map(),
      span: null,
      clocks: [],
    },
    title,
    raftGroup: cluster.raftGroup ?? null,
    clues: [],
    endings: [],
    intervals: [],
    mayHideIntervals: true,
    failedCandidacies: [],
    isolatedLeaders: [],
    notableFact: failureOf(cluster) ?? (guessed.doubt === null ? guessedStorm(cluster) : null),
    guess: { doubt: guessed.doubt, quotes: yield* quotedLinesOf(cluster, guessed) },
  };
}

/** One step looks for the clues at so many changes of leader. */
const changesInStep = 500;

function* analysisOf(
  cluster: LoggedCluster,
  history: LeaderHistory,
  title: string,
  pathOf: (file: string) => string,
): Generator<void, Omit<LeaderAnalysis, "doubts">> {
  const { statements, raftGroup = null } = cluster;
  const succession = successionOf(cluster);
  const { leaderships, gaps } = history;
  const leaderless = yield* findLeaderlessIntervals(statements);
  const finder = new LeaderChangeClueFinder(cluster);
  yield;
  const isOneNode = finder.nodeCount <= 1;
  // A clock of whole seconds may put the first leader before the first start.
  const led = (leaderships[0]?.from ?? Infinity) + 1000;
  const restart = isOneNode
    ? statements.findLast(({ said, time }) => said.kind === "starts" && (time ?? 0) > led)
    : undefined;
  const lines = {
    ...succession,
    departures: leaderless.departures,
    clues: finder,
    showsWins: !hasOnlyWarnings(statements),
    // Beside an even number of nodes, there is most often one that has no lines.
    deciding: (Math.max(3, finder.nodeCount) >> 1) + 1,
    grain: leaderships.every(({ from }) => (from ?? 0) % 1000 === 0) ? 999 : 0,
    clockError: cluster.clockError ?? 0,
  };
  const afterGaps = new Set(gaps.map(({ before }) => before));
  const endings: (LeadershipEnding | null)[] = [];
  const clues: (readonly LeaderChangeClue[])[] = [];
  const named = <Fact extends LineFact>(fact: Fact) => ({ ...fact, file: pathOf(fact.file) });
  for (const [row, leadership] of leaderships.entries()) {
    if (row % changesInStep === 0) yield;
    const ending = cluster.mayBeSeveralRuns
      ? null
      : leadershipEndingOf(row, afterGaps.has(row + 1), lines);
    endings.push(ending?.evidence ? { ...ending, evidence: named(ending.evidence) } : ending);
    const end = ending?.noticed ?? ("time" in leadership.end ? leadership.end.time : null);
    // A leader that is known only from the line of its loss has led before that line.
    const start = leadership.from === null || leadership.from === end ? -Infinity : leadership.from;
    const own = succession.claims[row]?.end;
    const near = end === null ? [] : finder.at(leadership, start, end);
    const isUnexplained =
      own?.how === "steppedDown" && ending?.isHandover === false && near.length === 0;
    // Nodes that print nothing once the election is over are only quiet.
    const printedAt = isUnexplained ? start + maxTimeoutMillis : -Infinity;
    const silence =
      own?.how === "lostMajority" || isUnexplained
        ? finder.commonSilenceAt(own.at, printedAt)
        : null;
    // After a silence of all nodes, their lost connections are only its result.
    const found = silence ? [silence] : near;
    clues.push(found.length === 0 ? noClues : found.map(named));
  }
  yield;
  const [first] = statements;
  const isOfStudent =
    cluster.test !== null ||
    (first !== undefined && statementAtLine(first.log, first.line)?.statement.isOfStudent === true);
  const changes = endings.flatMap((ending, row): readonly ReportedLeaderlessInterval[] => {
    if (ending?.leaderless == null) return [];
    const { min: millis, max, nodes, mayHaveHadLeader } = ending.leaderless;
    const isListed =
      millis >= notableLeaderlessMillis || (!isOfStudent && !ending.isHandover && millis >= 100);
    const from = Math.min(ending.latest - lines.grain, leaderships[row + 1]?.from ?? Infinity);
    return [{ nodes, from, millis, max, endsWith: "leader", mayHaveHadLeader, row, isListed }];
  });
  const spans = indexPeriods(
    changes.map(({ from, millis }) => ({ from, millis: millis + lines.grain })),
  );
  const isShutDown = endings.at(-1)?.isShutdown ?? endsWithShutdown(statements, leaderships.at(-1));
  const searches = leaderless.ofCluster.filter(
    (interval) => !spans.overlap(interval) && !(isShutDown && interval.endsWith === "log"),
  );
  const seen = searchIntervals(searches, cluster, history, finder.nodeCount);
  const intervals = [...changes, ...fromLastEnding(seen, endings.at(-1))]
    // Beside the time in which the only node was down, a short interval says nothing.
    .filter(({ millis }) => restart === undefined || millis >= notableLeaderlessMillis)
    .toSorted((one, other) => one.from - other.from);
  const mayHideIntervals =
    history.isAtLeast.leaderships ||
    beginsInChange(statements, succession.claims[0]) ||
    restart !== undefined ||
    seen.length < searches.length ||
    changes.length < endings.slice(0, -1).filter((ending) => !ending?.isShutdown).length ||
    (intervals.at(-1)?.endsWith !== "log" && !isShutDown && !isLedToEnd(leaderships.at(-1)));
  yield;
  const failedCandidacies =
    isOfStudent || isShutDown ? [] : findFailedCandidacies(statements, finder, pathOf);
  const facts = {
    history,
    title,
    raftGroup,
    clues,
    endings,
    intervals,
    mayHideIntervals,
    failedCandidacies,
    isolatedLeaders: findIsolatedLeaders(cluster, history, endings, finder, pathOf),
  };
  const { ofNodes } = leaderless;
  return {
    ...facts,
    notableFact: findNotableFact({ ...facts, cluster, isOfStudent, restart, ofNodes, pathOf }),
  };
}

/** The times in which nodes look for a leader, and which do not lie between two leaderships that follow each other. */
function searchIntervals(
  searches: readonly LeaderlessInterval[],
  { mayBeSeveralRuns }: LoggedCluster,
  { leaderships, gaps }: LeaderHistory,
  nodeCount: number,
): readonly ReportedLeaderlessInterval[] {
  const showsWins = nodeCount > 1 && leaderships.some(({ basis }) => basis === "win");
  const missesWins = leaderships.slice(1).some(({ basis }) => basis === "leaderWork");
  const gapSpans = new TimeSpanIndex(
    gaps.map(({ from, to }) => ({ from: from ?? -Infinity, to: to ?? Infinity })),
  );
  return searches.flatMap((interval) => {
    const { nodes, from, millis, endsWith, first } = interval;
    const mayHideWin = !showsWins || missesWins || gapSpans.overlap(interval);
    // A known program says when it finds a leader. A student's line about it may not be understood.
    if (mayBeSeveralRuns || (first.isGuess && mayHideWin)) return [];
    // While a minority looks for a leader, a leader may work on in lines that are not understood.
    const isMinority = (first.isGuess || endsWith === "unknown") && 2 * nodes.length <= nodeCount;
    const mayHaveHadLeader = mayHideWin || isMinority;
    const isListed = millis >= notableLeaderlessMillis;
    return { nodes, from, millis, max: null, endsWith, mayHaveHadLeader, isListed };
  });
}

/** The followers notice only after a timeout that the last leader is gone. Its own line shows it earlier. */
function fromLastEnding(
  searches: readonly ReportedLeaderlessInterval[],
  ending: LeadershipEnding | null | undefined,
): readonly ReportedLeaderlessInterval[] {
  if (ending?.kind !== "stopped") return searches;
  const from = ending.latest;
  const next = searches.find((search) => search.from + search.millis >= from);
  const delay = (next?.from ?? from) - from;
  // In a longer time, a node whose log is missing may have led.
  if (next?.mayHaveHadLeader !== false || delay <= 0 || delay > maxTimeoutMillis) return searches;
  const millis = next.millis + delay;
  const whole = { ...next, from, millis, isListed: millis >= notableLeaderlessMillis };
  return searches.map((search) => (search === next ? whole : search));
}

/** By default, no follower of a supported program waits longer for its leader. */
const maxTimeoutMillis: Millis = 20_000;

/** An excerpt may begin after a leader was lost. The first election of a cluster follows no such loss. */
function beginsInChange(
  statements: readonly NodeStatement[],
  first: LeaderClaim | undefined,
): boolean {
  if (first === undefined || (first.term ?? Infinity) <= maxInitialTerm) return false;
  const before = statements.slice(0, first.first.position);
  if (before.some(isFreshStart)) return false;
  return first.basis === "win" || before.some(({ said }) => said.kind !== "starts");
}

/** True if all nodes of a cluster are stopped together with its last leader. Then no leader is missed. */
function endsWithShutdown(
  statements: readonly NodeStatement[],
  last: Leadership | undefined,
): boolean {
  if (last?.end.kind !== "stopped" || last.end.time === null) return false;
  const end = last.end.time;
  const isStopped = new Map<string, boolean>();
  for (const { node, said, time } of statements) {
    const stopsNow =
      said.kind === "stops" && Math.abs((time ?? NaN) - end) < notableLeaderlessMillis;
    if (stopsNow && said.isAbrupt !== true) isStopped.set(node, true);
    else if (said.kind === "starts" || !isStopped.has(node)) isStopped.set(node, false);
  }
  return isStopped.size >= 3 && [...isStopped.values()].every(Boolean);
}

const noClues: readonly LeaderChangeClue[] = [];

/** True if nothing shows that the last leader was gone while the lines went on. */
function isLedToEnd(last: Leadership | undefined): boolean {
  return last?.end.kind === "leadsOn" || last?.end.kind === "unread";
}

interface Facts extends Pick<
  LeaderAnalysis,
  "history" | "clues" | "endings" | "intervals" | "failedCandidacies" | "isolatedLeaders"
> {
  readonly cluster: LoggedCluster;
  readonly isOfStudent: boolean;
  /** The last new start of the only node; undefined if there is none, or if several nodes have lines. */
  readonly restart: NodeStatement | undefined;
  readonly ofNodes: readonly LeaderlessInterval[];
  readonly pathOf: (file: string) => string;
}

type UnrankedFact = Omit<NotableFact, "rank"> | null;

/** The most important one is first. */
const remarks: readonly ((facts: Facts) => UnrankedFact)[] = [
  uncertainReading,
  twoLeaders,
  longWithoutLeader,
  storm,
  isolatedLeader,
  stalledStream,
  nobodyWins,
  programCrash,
  frequentChanges,
  changeOfLeader,
  onlyNodeWasDown,
  gapsInHistory,
];

/** A failed test matters more than all that stands out in other runs. */
function failureOf({ test }: LoggedCluster): NotableFact | null {
  const { hasPassed = true, complaints = [] } = test ?? {};
  // After some complaints the tester ends the program, and no line names the test as failed.
  const isAborted =
    hasPassed === null && complaints.some(({ complaint }) => complaint.about !== "signal");
  if (hasPassed !== false && !isAborted) return null;
  return { rank: remarks.length + 1, size: 0, text: "the test has failed", row: null };
}

function findNotableFact(facts: Facts): NotableFact | null {
  const failure = failureOf(facts.cluster);
  for (const [position, remarkOn] of remarks.entries()) {
    const remark = remarkOn(facts);
    if (remark === null) continue;
    const rank = remarks.length - position;
    if (failure === null) return { ...remark, rank };
    return { ...remark, rank: rank + failure.rank, text: `${failure.text}, and ${remark.text}` };
  }
  return failure;
}

function uncertainReading({ cluster, pathOf }: Facts): UnrankedFact {
  const why = formatContradiction(cluster, pathOf);
  return why === null ? null : { text: `${uncertainText}: ${why}`, size: 0, row: null };
}

function twoLeaders({ cluster, history: { leaderships }, pathOf }: Facts): UnrankedFact {
  if (cluster.mayBeSeveralRuns) return null;
  const row = leaderships.findIndex(({ term, leader, isTermPrinted, basis }, at) => {
    const before = leaderships[at - 1];
    const arePrinted = isTermPrinted && before?.isTermPrinted === true;
    const areOwn = basis !== "namedByOthers" && before?.basis !== "namedByOthers";
    return arePrinted && areOwn && before.term === term && before.leader !== leader;
  });
  const [one, other] = [leaderships[row - 1], leaderships[row]];
  if (one === undefined || other === undefined) return null;
  const unidentified = resultOf(unidentifiedNodesIn(cluster.statements));
  const isUnsure = [one, other].some(({ isGuess, leader }) => isGuess || unidentified.has(leader));
  const lead = isUnsure ? "both seem to lead" : "both lead";
  const text = `${sanitizeForDisplay(one.leader)} and ${sanitizeForDisplay(other.leader)} ${lead} in term ${other.term} (${formatLogLocation(pathOf(other.file), other.line)})`;
  return { text, size: 0, row };
}

function longWithoutLeader(facts: Facts): UnrankedFact {
  const { history, intervals, endings, ofNodes } = facts;
  const ofCluster = longestByDuration(
    intervals.filter(({ millis }) => millis >= leaderlessWarningMillis),
  );
  const interval = ofCluster ?? longestByDuration(ofNodes);
  if (interval === undefined) return null;
  const row =
    ofCluster?.row ??
    history.leaderships.findLastIndex(({ from }) => from !== null && from <= interval.from);
  // One node may lose a leader that leads on. Then the end of that leadership is another event.
  const isItsEnd =
    ofCluster?.row === row ||
    Math.abs((endings[row]?.noticed ?? Infinity) - interval.from) < notableLeaderlessMillis;
  const length = ofCluster && formatDurationRange(ofCluster.millis, ofCluster.max);
  const how = isItsEnd ? `${formatEndingClause(facts, row)}${evidenceText(facts, row)}` : "";
  const text = `${formatLeaderlessInterval(ofCluster?.mayHaveHadLeader === false ? { ...interval, nodes: [] } : interval, history.offset, length)}${how}`;
  const [candidacy] = interval.endsWith === "log" ? facts.failedCandidacies : [];
  const tries = candidacy === undefined ? "" : `; ${candidacy.text}`;
  return { text: text + tries, size: interval.millis, row: row === -1 ? null : row };
}

/** How a leadership has ended, as it follows the name of the leader. */
export const leadershipEndingTexts = {
  crashed: "ended without a stop",
  silent: "fell silent",
  stopped: "was stopped",
  steppedDown: "stepped down",
  lostMajority: "lost the majority",
} as const;

/** `, after n2 ended without a stop`; empty if no line shows how the leadership in this row ended. */
export function formatEndingClause(
  { history, endings }: Pick<Facts, "history" | "endings">,
  row: number,
): string {
  const { kind = "unknown" } = endings[row] ?? {};
  const leader = sanitizeForDisplay(history.leaderships[row]?.leader ?? "");
  return kind === "unknown" ? "" : `, after ${leader} ${leadershipEndingTexts[kind]}`;
}

export function longestByDuration<T extends { readonly millis: Millis }>(
  all: readonly T[],
): T | undefined {
  return all.reduce<T | undefined>(
    (longest, each) => (each.millis > (longest?.millis ?? -1) ? each : longest),
    undefined,
  );
}

function evidenceText({ clues, endings }: Facts, row: number): string {
  const [clue] = clues[row] ?? [];
  // A delay that the leader reports says more than its silence.
  const isDelay =
    clue?.kind === "slowDisk" || clue?.kind === "lateHeartbeat" || clue?.kind === "slowLoop";
  const fact = isDelay && endings[row]?.kind === "silent" ? clue : (endings[row]?.evidence ?? clue);
  return fact === undefined ? "" : `; ${formatLeaderChangeClue(fact)}`;
}

/** `check` reports this storm, so the short result must not hide it. */
function guessedStorm(cluster: LoggedCluster): NotableFact | null {
  const storms = resultOf(findElectionStorms(cluster));
  const found = longestByDuration(storms.filter(({ isFault }) => isFault || cluster.test === null));
  if (found === undefined) return null;
  const text = `a leader seems to be elected ${formatStormRate(found)}, ${found.claims.length} times in a row`;
  return {
    rank: remarks.length - remarks.indexOf(storm),
    size: found.claims.length,
    text,
    row: null,
  };
}

function storm(facts: Facts): UnrankedFact {
  const found = longestByDuration(
    resultOf(findElectionStorms(facts.cluster)).filter(({ isFault }) => isFault),
  );
  if (found === undefined) return null;
  const { claims, millis } = found;
  const from = claims[0]?.first.at.time ?? 0;
  const text = `a leader is elected ${formatStormRate(found)}, ${claims.length} times ${periodText(from, from + millis, facts.history.offset)}`;
  return { text: `${text}${commonClueText(facts)}`, size: claims.length, row: null };
}

function programCrash({ cluster, pathOf }: Facts): UnrankedFact {
  const crashAfter = ({ log, line }: NodeStatement) => programCrashesIn(log).get(line);
  const lastWords = cluster.statements.find(crashAfter);
  const crash = lastWords && crashAfter(lastWords);
  if (crash === undefined) return null;
  const location = formatLogLocation(pathOf(crash.log.file), crash.line);
  const text = `a program crashes with "${sanitizeForDisplay(crash.text.trim(), 120)}" (${location})`;
  return { text, size: 0, row: null };
}

function isolatedLeader({ isolatedLeaders }: Facts): UnrankedFact {
  const longest = longestByDuration(isolatedLeaders);
  return longest ? { text: longest.text, size: longest.millis, row: longest.row } : null;
}

/** The first line in which NATS says that this stream or consumer has no quorum. */
function stallOf({ raftGroup = "", statements }: LoggedCluster): NodeStatement | undefined {
  return isNamedNatsGroup(raftGroup) ? statements.find(showsNoLeader) : undefined;
}

function stalledStream({ cluster, history, pathOf }: Facts): UnrankedFact {
  const at = history.leaderships.length === 0 ? stallOf(cluster) : undefined;
  if (at === undefined) return null;
  const text = `${sanitizeForDisplay(at.node)} reports that there is no quorum (${formatLogLocation(pathOf(at.log.file), at.line)})`;
  return { text, size: 0, row: null };
}

/** An excerpt may end before an election does. So after a leader, only this many tries stand out. */
const minNotableTries = 3;

function nobodyWins({ history, failedCandidacies: [candidacy] }: Facts): UnrankedFact {
  const { leaderships, elections } = history;
  if (candidacy !== undefined && (leaderships.length === 0 || candidacy.tries >= minNotableTries))
    return { text: candidacy.text, size: candidacy.tries, row: null };
  if (leaderships.length > 0 || elections < 2) return null;
  return {
    text: `no recognised line shows a winner of the ${elections} elections`,
    size: elections,
    row: null,
  };
}

/** A cluster that people run keeps its leader for days. */
function frequentChanges(facts: Facts): UnrankedFact {
  const { leaderships } = facts.history;
  const changes = leaderships.length - 1;
  const millis = (leaderships.at(-1)?.from ?? NaN) - (leaderships[0]?.from ?? NaN);
  const isOften = changes >= 5 && millis > 0 && millis / changes < 3_600_000;
  if (facts.isOfStudent || !isOften) return null;
  const text = `a new leadership begins every ${formatLogDuration(millis / changes)} on average${commonClueText(facts)}`;
  return { text, size: changes, row: null };
}

/** Tells of the change that has cost the most time. The tests of a student change the leader on purpose. */
function changeOfLeader(facts: Facts): UnrankedFact {
  const { history, clues, endings } = facts;
  const changes = endings.flatMap((ending, row) => {
    // That a node is stopped at the end of its log is the usual way for a log to end.
    const isShutdown =
      ending?.isShutdown ?? (row === endings.length - 1 && ending?.kind === "stopped");
    if (ending === null || isShutdown || (ending.isHandover && clues[row] === noClues)) return [];
    return { ...ending, row, millis: ending.isHandover ? 0 : 1 + (ending.leaderless?.min ?? 0) };
  });
  const worst = longestByDuration(changes);
  // A node that was down learns of a change, but not how it came about.
  const isUnwitnessed =
    worst?.kind === "unknown" && facts.restart !== undefined && clues[worst.row] === noClues;
  if (worst === undefined || facts.isOfStudent || isUnwitnessed) return null;
  const { kind, row, earliest, latest, noticed } = worst;
  const leader = sanitizeForDisplay(history.leaderships[row]?.leader ?? "");
  const what =
    kind === "unknown"
      ? `the leadership of ${leader} ended`
      : `${leader} ${leadershipEndingTexts[kind]}`;
  const when = `${latest - (earliest ?? -Infinity) < 1_500 ? "at" : "by"} ${logTimeText(Math.min(latest, noticed), history.offset)}`;
  const others = changes.filter((each) => !each.isHandover && each !== worst).length;
  const more =
    others === 0 ? "" : `; ${counted(others, "more leadership")} ended without a handover`;
  return { text: `${what} ${when}${evidenceText(facts, row)}${more}`, size: worst.millis, row };
}

function onlyNodeWasDown({ restart, history, pathOf }: Facts): UnrankedFact {
  if (restart?.time == null) return null;
  const text = `${sanitizeForDisplay(restart.node)} starts again at ${logTimeText(restart.time, history.offset)} (${formatLogLocation(pathOf(restart.log.file), restart.line)}), and its log cannot show what happened while it was down`;
  return { text, size: 0, row: null };
}

function gapsInHistory({ history: { gaps } }: Facts): UnrankedFact {
  if (gaps.length === 0) return null;
  return {
    text: `the history has ${counted(countGaps(gaps), "gap")}, in which leaders may be missing`,
    size: countGaps(gaps),
    row: null,
  };
}

const clueNames: Readonly<Record<LeaderChangeClue["kind"], string>> = {
  stop: "a node that stops",
  slowDisk: "a slow disk",
  lateHeartbeat: "late heartbeats",
  slowLoop: "a slow node",
  lostConnection: "a lost connection",
  silence: "a silent leader",
  commonSilence: "a silence of all nodes",
};

/** Names the clue that the most changes have. */
function commonClueText({ clues }: Facts): string {
  const counts = new Map<
    LeaderChangeClue["kind"],
    { readonly first: LeaderChangeClue; count: number }
  >();
  for (const [clue] of clues) {
    if (clue === undefined) continue;
    const known = counts.get(clue.kind) ?? { first: clue, count: 0 };
    known.count++;
    counts.set(clue.kind, known);
  }
  const [commonest] = [...counts.values()].toSorted((one, other) => other.count - one.count);
  if (commonest === undefined) return "";
  const { kind, file, line } = commonest.first;
  return `; at ${counted(commonest.count, "change")} the log shows ${clueNames[kind]} (first at ${formatLogLocation(file, line)})`;
}

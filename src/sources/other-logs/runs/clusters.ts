import { addToGroup, getOrInsert } from "../../../platform/index.ts";
import type { Millis } from "../../../raft/index.ts";
import { resultOf } from "../../../cluster/index.ts";
import { formatLimitedList } from "../../file-text/index.ts";
import { isGloballyUniqueName, splitByMembers } from "./split-by-members.ts";
import { correctClockSkew, detectClockSkew, type ClockSkew } from "./clock-skew.ts";
import {
  findContradiction,
  moveWinsBeforeAnnouncements,
  oldestFirst,
  reinterpretContradictedFields,
  withoutFalseSuccessors,
  type Contradiction,
} from "./contradictions.ts";
import type { LabLog } from "./lab-log.ts";
import {
  anotherRunText,
  flagPossiblySameRuns,
  leftoverLinesText,
  noCommonClockText,
  severalGroupsText,
} from "./doubts.ts";
import {
  hasDate,
  haveCommonClock,
  mergeLogsInOrder,
  splitBySource,
  splitConcatenatedNodes,
  timeGoesBackwards,
} from "./merge-logs.ts";
import { resolveStatementsInContext } from "./resolve-in-context.ts";
import { LeftoverLineFilter, type RunStatements } from "./leftover-line-filter.ts";
import { LogSectionSplitter, type LoggedTest, type LogSection } from "./log-section-splitter.ts";
import { aliasesIn, distinctFileLabels, namesByFile, withMemberNames } from "./member-names.ts";
import { replicaSet } from "../programs/mongodb.ts";
import { metaGroup } from "../programs/nats.ts";
import { isRabbitGroup, metadataStore } from "../programs/rabbitmq.ts";
import { hasTermWonTwice, mayContainNewRun, splitByNewRuns } from "./new-runs.ts";
import type { NodeStatement } from "./node-statement.ts";
import { withoutQuotedClaims } from "./quoted-claims.ts";
import { withoutStoresBeforeJoin } from "./rabbitmq-joins.ts";
import { inferRabbitNodeNames } from "./rabbitmq-node-names.ts";
import { joinTestPhases } from "./phases.ts";
import { hasSeveralPrograms, isProgram } from "./processes.ts";
import { renameNodes, type NodeRenames } from "./rename-nodes.ts";
import { logsOfNodes } from "./logs-of-nodes.ts";
import { normalizeNodeNames } from "./node-name-spellings.ts";
import { splitByRuns } from "./split-by-runs.ts";
import { quarterHour } from "./time-zones.ts";
import { firstTimeWithYear, YearInference } from "./year-inference.ts";

export type { LoggedTest } from "./log-section-splitter.ts";

/** The statements of one cluster's nodes, in order, and the test that used the cluster. */
export interface LoggedCluster {
  /** The test that started the cluster; null outside of tests. */
  readonly test: LoggedTest | null;
  /**
   * The region (TiKV), range (CockroachDB), group (NATS) or queue (RabbitMQ) of the cluster. If the logs are
   * of several clusters, its nodes or its logs. If they are of several runs, also `run 2, from line 4,012`.
   * Empty if there is only one cluster.
   */
  readonly group: string;
  /** Set if many clusters run at once: the region, range, group, queue or program, the same in each run. */
  readonly raftGroup?: string;
  /**
   * True if the logs of one program are of several clusters without a common node, and this is one of them.
   */
  readonly isApart: boolean;
  /**
   * True if the lines cannot decide whether these statements are of one run or of several. Two leaders in a
   * term may then be right, so a contradiction between lines is a hint, and not an error.
   */
  readonly mayBeSeveralRuns: boolean;
  /** True if only its terms show that this is a new run of a student's program, and not the cluster before it. */
  readonly followsRun?: boolean;
  /** What the lines leave open about where the run begins or ends, as a sentence. */
  readonly doubt?: string | undefined;
  /** The statements that a node of an earlier test may have printed, as well as a node of this one. */
  readonly possibleLeftovers?: ReadonlySet<NodeStatement>;
  /** Set if the reading contradicts itself, and no other one fits. Then `mayBeSeveralRuns` is true, too. */
  readonly contradiction?: Contradiction | undefined;
  readonly statements: readonly NodeStatement[];
  /** The names in `statements`, by the ids and addresses that the lines have. A log's `healthWarnings` need them. */
  readonly names?: NodeRenames;
  /** The nodes whose times were corrected in `statements`. Of the nodes in one log, one is named. */
  readonly wrongClocks: readonly ClockSkew[];
  /** How far the times of two nodes may still be apart, where lines show that their clocks differ. */
  readonly clockError?: Millis;
}

type Statements = readonly NodeStatement[];
type OfAllRuns = Omit<LoggedCluster, keyof RunStatements | "test" | "group">;

/**
 * Finds the clusters in these logs. Each test starts a new cluster, unless its lines go on from those before.
 * Outside of tests, all logs together describe one cluster, unless their lines show that it is more than one, or
 * that it was started again. The statements of several logs are sorted by time, or else by term. If the clocks of
 * the hosts differ, the times are corrected.
 */
export function clustersIn(logs: readonly LabLog[]): readonly LoggedCluster[] {
  return resultOf(clustersInSteps(logs));
}

/** Does the same as `clustersIn`, in steps of some milliseconds. */
export function* clustersInSteps(
  logs: readonly LabLog[],
): Generator<void, readonly LoggedCluster[]> {
  const clusters: (readonly LoggedCluster[])[] = [];
  const ofTests: typeof clusters = [];
  /** The statements outside of tests, by group, and then by log. */
  const outside = new Map<string, Statements[]>();
  const dated = firstTimeWithYear(logs);
  const areMixed = hasSeveralPrograms(logs);
  const [ofStudents, nameless] = [new Set<LabLog>(), new Set<LabLog>()];
  const reportedClocks = new Map<LabLog | undefined, Millis>();
  /** For the first file of a log, the file from which it may go on. */
  const undecided = new Map<LabLog, LabLog>();
  for (const { files, mayFollow } of logsOfNodes(logs)) {
    if (files[0] !== undefined && mayFollow !== undefined) undecided.set(files[0], mayFollow);
    const parts = new LogSectionSplitter(files, new YearInference(dated), areMixed);
    yield* parts.read();
    for (const log of files) {
      if (parts.writers.isOfStudent) ofStudents.add(log);
      if (parts.writers.isNameless) nameless.add(log);
    }
    const sections = yield* joinTestPhases(parts.sections);
    // The lines before the first test may be those of one node. After a test, they are those of a whole cluster.
    const [first] = sections;
    const untested = first?.test === null ? first.groups : [];
    for (const [group, statements] of untested) addToGroup(outside, group, statements);
    const rest = first?.test === null ? sections.slice(1) : sections;
    ofTests.push(yield* clustersOfTests(rest, parts.writers.isOfStudent));
  }
  const isOfStudent = ([first]: Statements) => first !== undefined && ofStudents.has(first.log);
  const files = distinctFileLabels([...outside.values()]);
  const ofRabbit = inferRabbitNodeNames(outside);
  for (const [title, printed] of outside) {
    const aliases = isRabbitGroup(title) ? ofRabbit : aliasesIn(printed);
    const renamed: Statements[] = [];
    for (const log of printed) renamed.push(yield* renameNodes(log, aliases));
    const ofLogs = title === metadataStore ? withoutStoresBeforeJoin(renamed) : renamed;
    const group = isProgram(title) ? "" : title;
    const areSplit = group === "" || ofLogs.some(isOfStudent);
    const sets = areSplit ? splitByRuns(ofLogs, isOfStudent) : [ofLogs];
    const naming = { files, aliases };
    for (const set of sets) {
      yield;
      const name = sets.length === 1 ? title : joined(title, logsOf(set));
      const found = yield* clustersOfLogs(
        set,
        name,
        group,
        set.some(isOfStudent),
        reportedClocks,
        naming,
      );
      const isOneOfMany = title !== "" && title !== replicaSet;
      clusters.push(isOneOfMany ? found.map((each) => ({ ...each, raftGroup: title })) : found);
    }
  }
  const all: LoggedCluster[] = [];
  for (const cluster of [...clusters, ...ofTests].flat()) {
    const log = cluster.statements[0]?.log;
    const contradiction = cluster.contradiction ?? (yield* findContradiction(cluster.statements));
    const isOfGuess = log !== undefined && (nameless.has(log) || log.folderGroup?.isGuess === true);
    const isUnsure = contradiction !== undefined || isOfGuess;
    all.push(isUnsure ? { ...cluster, contradiction, mayBeSeveralRuns: true } : cluster);
  }
  return logs.length < 2 ? all : flagPossiblySameRuns(all, undecided);
}

/** The tests of a sharded store run several groups at once, and each group has its own `S0`. */
const ofSeveralGroups = /shard|\bjoin|Join|\bleave\b|Leave/;

function* clustersOfTests(
  sections: readonly LogSection[],
  isOfStudent: boolean,
): Generator<void, readonly LoggedCluster[]> {
  const parts = sections.flatMap(({ test, groups }) => {
    const [first = ["", []], ...others] = groups;
    // The tester's complaints are reported once, with the first group.
    return [first, ...others].map(([group, statements], position) => {
      if (test === null) return { test, group, statements };
      const name = others.length === 0 ? test.name : joined(test.name, group);
      const complaints = position === 0 ? test.complaints : [];
      return { test: { ...test, name, complaints }, group, statements };
    });
  });
  const all = parts.map(({ statements }): Statements => statements);
  const spelt = isOfStudent
    ? yield* reinterpretContradictedFields(yield* normalizeNodeNames(all))
    : all;
  const leftovers = new Map<string, LeftoverLineFilter>();
  const clusters: LoggedCluster[] = [];
  for (const [position, { test, group }] of parts.entries()) {
    const ofGroup = getOrInsert(leftovers, group, () => new LeftoverLineFilter());
    const runs = yield* runsOfSection(test, group, yield* ofGroup.without(spelt[position] ?? []));
    for (const [at, run] of runs.entries()) {
      const where = `${test === null ? "no test" : `run ${at + 1}`}, from line ${lineText(run)}`;
      const line = at === 0 ? test?.line : run.statements[0]?.line;
      const isWhole = test === null || runs.length === 1;
      clusters.push({
        ...run,
        test: isWhole ? test : { ...test, name: joined(test.name, where), line: line ?? test.line },
        group: test === null ? joined(group, where) : group,
        isApart: false,
        wrongClocks: [],
      });
    }
  }
  return clusters;
}

/** A test has one cluster, unless a term is won twice. If the test has not passed, that may be the reason. */
function* runsOfSection(
  test: LoggedTest | null,
  group: string,
  section: RunStatements,
): Generator<void, readonly RunStatements[]> {
  const { statements, mayBeSeveralRuns } = section;
  const isSharded = group === "" && ofSeveralGroups.test(test?.name ?? "");
  const whole = { ...section, mayBeSeveralRuns: mayBeSeveralRuns || isSharded };
  if (mayBeSeveralRuns && test !== null) return [{ ...whole, doubt: leftoverLinesText }];
  if (test !== null && !hasTermWonTwice(statements)) return [whole];
  if (isSharded) return [{ ...whole, doubt: severalGroupsText }];
  const runs = yield* splitByNewRuns(statements);
  const second = runs[1]?.statements[0];
  if (test === null || (test.hasPassed === true && second !== undefined)) {
    return runs.map((run) => (mayBeSeveralRuns ? { ...run, mayBeSeveralRuns } : run));
  }
  return [second === undefined ? whole : { ...whole, doubt: anotherRunText(second) }];
}

/**
 * The clusters in logs that belong together. `name` is their name if they are only one cluster. A log in
 * `reportedClocks` was already said to have a wrong clock. Its time zone holds for the further Raft groups, too.
 */
function* clustersOfLogs(
  printed: readonly Statements[],
  name: string,
  group: string,
  isOfStudent: boolean,
  reportedClocks: Map<LabLog | undefined, Millis>,
  { files, aliases }: Record<"files" | "aliases", NodeRenames>,
): Generator<void, readonly LoggedCluster[]> {
  const spelt = isOfStudent ? withoutQuotedClaims(yield* normalizeNodeNames(printed)) : printed;
  const areWhole = group === "" || group === metaGroup || group === replicaSet;
  const { logs, unexplained, ...clocks } = yield* onOneClock(spelt, areWhole, reportedClocks);
  if (isOfStudent) {
    // Without a date, the parts of one file may also be short runs, in each of which only one node printed.
    const isUnsure = logs.length > spelt.length && !logs.every(hasDate);
    const runs = yield* runsOfStudent(yield* reinterpretContradictedFields(logs), isUnsure);
    const all = named(runs, { name, isApart: false, wrongClocks: unexplained, ...clocks });
    return all.map((run, at) => (at === 0 ? run : { ...run, followsRun: true }));
  }
  const ordered = withoutFalseSuccessors(
    yield* resolveStatementsInContext(yield* mergeLogsInOrder(logs)),
  );
  const byFile = namesByFile(ordered, files);
  const { statements, ...early } = yield* moveWinsBeforeAnnouncements(ordered, byFile);
  // A queue may be deleted and declared again, and each shard has a replica set.
  const hasReusedName = group === replicaSet || isRabbitGroup(group);
  const areNamesUnique =
    group === metaGroup ||
    hasReusedName ||
    (group === "" && statements.every(({ node }) => isGloballyUniqueName(node)));
  const apart = areNamesUnique ? splitByMembers(statements) : [statements];
  const clusters: (readonly LoggedCluster[])[] = [];
  for (const withIds of apart) {
    yield;
    const { statements: each, names } = yield* withMemberNames(withIds, byFile, aliases);
    // Each cluster of Kafka has its own node 1. An excerpt of any program may lack the lines of a new start.
    const mayComeAgain =
      hasReusedName || (group === "" && !areNamesUnique) || mayContainNewRun(each);
    const runs = mayComeAgain
      ? yield* splitByNewRuns(each, hasReusedName)
      : [{ statements: each, mayBeSeveralRuns: false }];
    const members = formatLimitedList([...new Set(each.map(({ node }) => node))].toSorted());
    clusters.push(
      named(runs, {
        name: apart.length === 1 ? name : joined(hasReusedName ? name : "", members),
        // Shards, and queues on different nodes, are right to have no node in common.
        isApart: apart.length > 1 && !hasReusedName,
        wrongClocks: unexplained.flatMap((clock) => {
          const node = names.get(clock.node);
          return node === undefined ? [] : { ...clock, node };
        }),
        names,
        clockError: Math.max(clocks.clockError, early.waited),
        contradiction: apart.length > 1 ? undefined : (clocks.contradiction ?? early.contradiction),
      }),
    );
  }
  return clusters.flat();
}

/** Gives each node whose lines are out of order, or whose clock is wrong, a log of its own with corrected times. */
function* onOneClock(
  files: readonly Statements[],
  areWhole: boolean,
  zones: Map<LabLog | undefined, Millis>,
) {
  const whole = files.flatMap((log) =>
    splitConcatenatedNodes(oldestFirst(correctClockSkew(log, zones.get(log[0]?.log)))),
  );
  const ofSources = whole.map(splitBySource);
  const { wrong, ...left } = yield* detectClockSkew(ofSources.flat(), areWhole);
  const unexplained = wrong.filter(({ at }) => !zones.has(at.log));
  for (const { at, ahead } of unexplained) {
    const hasOwnFile = ofSources.flat().filter(([first]) => first?.log === at.log).length === 1;
    zones.set(at.log, hasOwnFile && ahead % quarterHour === 0 ? ahead : 0);
  }
  const logs = whole
    .flatMap((log, at) =>
      wrong.length > 0 || timeGoesBackwards(log) ? (ofSources[at] ?? []) : [log],
    )
    .map((log) => correctClockSkew(log, wrong.find(({ node }) => node === log[0]?.node)?.ahead));
  return { ...left, logs, unexplained };
}

/** The runs in a student's logs. Only a common clock shows which runs of several logs belong together. */
function* runsOfStudent(
  logs: readonly Statements[],
  isUnsure: boolean,
): Generator<void, readonly RunStatements[]> {
  const sets = logs.length === 1 || haveCommonClock(logs) ? [logs] : logs.map((log) => [log]);
  const ofSets: (readonly RunStatements[])[] = [];
  for (const set of sets) ofSets.push(yield* splitByNewRuns(yield* mergeLogsInOrder(set)));
  const runs = ofSets.flat().map((run) => (isUnsure ? { ...run, mayBeSeveralRuns: true } : run));
  if (sets.length === 1) return runs;
  if (runs.length > sets.length)
    return runs.map((run) => ({ ...run, doubt: run.doubt ?? noCommonClockText }));
  const statements = yield* mergeLogsInOrder(runs.map((run) => run.statements));
  return [{ mayBeSeveralRuns: false, ...runs.find((run) => run.mayBeSeveralRuns), statements }];
}

/** Makes a cluster of each run. If there are several, each is named by its number and its first line. */
function named(
  runs: readonly RunStatements[],
  { name, wrongClocks: clocks, ...common }: OfAllRuns & { readonly name: string },
): readonly LoggedCluster[] {
  const log = runs[0]?.statements[0]?.log;
  const isOneLog = runs.every(({ statements }) => statements.every((each) => each.log === log));
  return runs.map((run, position) => {
    const [first] = run.statements;
    const where = `run ${position + 1}, from line ${lineText(run)}${isOneLog ? "" : ` of ${first?.log.file}`}`;
    const group = runs.length === 1 ? name : joined(name, where);
    return { ...run, ...common, test: null, group, wrongClocks: position === 0 ? clocks : [] };
  });
}

function lineText({ statements: [first] }: RunStatements): string {
  return ((first?.line ?? 0) + 1).toLocaleString("en-US");
}

function joined(...names: readonly string[]): string {
  return names.filter((name) => name !== "").join(": ");
}

function logsOf(logs: readonly Statements[]): string {
  return formatLimitedList(logs.flatMap(([first]) => first?.log.file ?? []));
}

import { certainLog, maxCommitIndex, type Moment } from "../../../run/history/index.ts";
import {
  lastIndex,
  lastTerm,
  membersIn,
  sameEntry,
  slice,
  termAt,
  type Log,
  type LogIndex,
  type NodeId,
  type Millis,
} from "../../../raft/index.ts";
import type { FormatContext } from "../../../views/wording/sentences/index.ts";
import {
  isObserved,
  leaderIn,
  linkName,
  type ClusterView,
  type NodeView,
} from "../../../trace/index.ts";
import { joinWithAnd } from "../../../views/wording/index.ts";
import { formatNodeList } from "./node-lists.ts";
import { formatTimeInRun, type KnownCommit } from "./run-parts.ts";
import { connectedComponents } from "./connected-components.ts";
import type { Election, ReportDetails, ReportedLeaderChange } from "./report-details.ts";
import { stopwatchText } from "./time-texts.ts";

// Captions for the pictures of a report. Their sentences are made from the events of the run.

/** Says which node leads, which nodes follow it, which are down, and which cannot be reached. */
export function clusterCaption({ view, time }: Moment, format: FormatContext): string {
  const { t } = format;
  const nodes = [...view.nodes.values()];
  const up = nodes.filter(({ life }) => life.kind === "running");
  const leader = leaderIn(view);
  const sentences = [
    leader === undefined
      ? t("At {0}, there is no leader.", stopwatchText(time))
      : t(
          "At {0}, {1} is the leader of term {2}.",
          stopwatchText(time),
          format.nameOf(leader.id),
          leader.currentTerm,
        ),
  ];
  const about = (
    found: readonly NodeView[],
    one: (names: string) => string,
    several: (names: string) => string,
  ): void => {
    const names = formatNodeList(
      found.map(({ id }) => id),
      format,
    );
    if (found.length > 0) sentences.push((found.length === 1 ? one : several)(names));
  };
  const followers = up.filter(({ role }) => role === "follower");
  const termOf = leader?.currentTerm ?? Infinity;
  const [newer, others] = [
    followers.filter(({ currentTerm }) => currentTerm > termOf),
    followers.filter(({ currentTerm }) => currentTerm <= termOf),
  ];
  const isKnowing = ({ leaderId }: NodeView): boolean =>
    leader !== undefined && leaderId === leader.id;
  about(
    others.filter(isKnowing),
    (name) => t("{0} follows it.", name),
    (names) => t("{0} follow it.", names),
  );
  about(
    newer,
    (name) => t("{0} is in a newer term.", name),
    (names) => t("{0} are in a newer term.", names),
  );
  if (leader !== undefined) {
    about(
      others.filter((node) => !isKnowing(node)),
      (name) => t("{0} does not know about this leader.", name),
      (names) => t("{0} do not know about this leader.", names),
    );
  }
  about(
    up.filter(({ role, id }) => role === "leader" && id !== leader?.id),
    (name) => t("{0} still acts as the leader of an earlier term.", name),
    (names) => t("{0} still act as leaders of earlier terms.", names),
  );
  about(
    up.filter(({ role }) => role === "candidate"),
    (name) => t("{0} is a candidate.", name),
    (names) => t("{0} are candidates.", names),
  );
  about(
    nodes.filter(({ life }) => life.kind !== "running"),
    (name) => t("{0} is down.", name),
    (names) => t("{0} are down.", names),
  );
  return [...sentences, ...cutTexts(view, format)].join(" ");
}

function cutTexts(view: ClusterView, format: FormatContext): readonly string[] {
  const { t } = format;
  const [first = [], second = [], ...others] = connectedComponents(view);
  if (second.length > 0 && others.length === 0) {
    return [
      t("{0} cannot reach {1}.", formatNodeList(first, format), formatNodeList(second, format)),
    ];
  }
  if (second.length > 0) return [t("The network is split into {0} parts.", others.length + 2)];
  const ids = [...view.nodes.keys()];
  const links = ids.flatMap((from) => ids.filter((to) => view.cutLinks.has(linkName(from, to))));
  if (links.length === 0) return [];
  return links.length === 1
    ? [t("One link between the nodes is cut.")]
    : [t("{0} links between the nodes are cut (each direction counts as one).", links.length)];
}

/** Says which nodes stood for election in one term, which of them won, and with whose votes. */
export function electionText(
  { term, candidates, votes, leader }: Election,
  format: FormatContext,
): string {
  const { t } = format;
  const candidateIds = candidates.map(({ node }) => node);
  if (leader === null) {
    return candidateIds.length === 1
      ? t(
          "{0} starts an election in term {1} but does not win.",
          formatNodeList(candidateIds, format),
          term,
        )
      : t(
          "{0} are candidates in term {1}, but none of them wins.",
          formatNodeList(candidateIds, format),
          term,
        );
  }
  const name = format.nameOf(leader.node);
  const rivals = candidateIds.filter((each) => each !== leader.node);
  const others = rivals.length === 0 ? [] : [rivalsText(rivals, term, format)];
  const voters = formatNodeList(votes.slice(1), format);
  const won =
    votes.length === 0
      ? t("{0} becomes the leader of term {1}.", name, term)
      : votes.length === 1
        ? t("{0} starts an election in term {1} and wins with its own vote.", name, term)
        : votes.length === 2
          ? t(
              "{0} starts an election in term {1} and wins with its own vote and that of {2}.",
              name,
              term,
              voters,
            )
          : t(
              "{0} starts an election in term {1} and wins with its own vote and those of {2}.",
              name,
              term,
              voters,
            );
  return [won, ...others].join(" ");
}

function rivalsText(rivals: readonly NodeId[], term: number, format: FormatContext): string {
  const { t } = format;
  const names = formatNodeList(rivals, format);
  return rivals.length === 1
    ? t("{0} is also a candidate in term {1}, and loses.", names, term)
    : t("{0} are also candidates in term {1}, and lose.", names, term);
}

/** The election without the candidates that stood before a picture begins. */
export function electionSince(from: Millis, election: Election): Election {
  return { ...election, candidates: election.candidates.filter(({ time }) => time >= from) };
}

/** Describes the elections between two leaders, as far as a picture that begins at `from` shows them. */
export function leaderChangeText(
  details: ReportDetails,
  change: ReportedLeaderChange,
  from: Millis,
  format: FormatContext,
): string {
  const { before, next, downEvent } = change;
  const all = details.elections.filter(({ term }) => term > before.term && term < next.term);
  const start = downEvent ?? all[0]?.candidates[0];
  const isCut = start !== undefined && start.time < from;
  const begin = isCut ? [format.t("The picture begins at {0}.", stopwatchText(from))] : [];
  const between = all
    .map((election) => electionSince(from, election))
    .filter(({ candidates }) => candidates.length > 0);
  const lost = lostElectionsToTell(between);
  const [oldest, ...newer] = between.slice(0, between.length - lost.length).map(({ term }) => term);
  const more =
    oldest === undefined
      ? []
      : [format.t("No candidate wins terms {0} to {1}.", oldest, newer.at(-1) ?? oldest)];
  const texts = lost.map((election) => electionText(election, format));
  return [...begin, ...more, ...texts, electionText(electionSince(from, next), format)].join(" ");
}

/** Says how the first leader was elected, and which elections failed before. */
export function firstElectionText(
  details: ReportDetails,
  won: Election,
  format: FormatContext,
): string {
  const earlier = details.elections.filter(({ term }) => term < won.term);
  const lost = lostElectionsToTell(earlier);
  const skipped = earlier.length - lost.length;
  const more = skipped === 0 ? [] : [format.t("The first {0} elections fail.", skipped)];
  const elections = [...lost, won].map((election) => electionText(election, format));
  return [...firstTimerTexts(earlier[0] ?? won, format), ...more, ...elections].join(" ");
}

/** Empty unless the run shows that the first election began because the first timer ran out. */
function firstTimerTexts(
  { term, candidates: [first] }: Election,
  { t, nameOf }: FormatContext,
): readonly string[] {
  if (first === undefined || term !== 1) return [];
  const { history, from, run, gaps } = first.part;
  if (history.isObserved || from > 0 || run > 1 || gaps > 0) return [];
  // A user can force a timeout, and with pre-vote a timer runs out without an election.
  const hasOtherCause = history
    .events(0, first.seq)
    .some(
      (event) =>
        event.kind === "timedOut" ||
        (event.kind === "sent" && event.message.kind === "PreVote") ||
        (event.kind === "roleChanged" && event.role === "candidate" && event.node !== first.node),
    );
  if (hasOtherCause) return [];
  const when = formatTimeInRun(first, t);
  return [t("The election timer of {0} runs out first, at {1}.", nameOf(first.node), when)];
}

/** Of more than two lost elections, only the last one gets a sentence. */
function lostElectionsToTell(lost: readonly Election[]): readonly Election[] {
  return lost.length > 2 ? lost.slice(-1) : lost;
}

/** Says how long the logs of the nodes are, and whether they agree. */
export function logsCaption(moment: Moment, commit: KnownCommit, format: FormatContext): string {
  const { t } = format;
  const nodes = [...moment.view.nodes.values()]
    .filter(({ id }) => isMember(id, moment))
    // As in the picture, a crash has lost the unsaved entries. Only our own nodes record every save.
    .map((node) => (isObserved(moment) ? node : { ...node, log: certainLog(node) }));
  const last = Math.max(0, ...nodes.map(({ log }) => lastIndex(log)));
  if (last === 0) return t("All logs are empty.");
  const reference = referenceLog(nodes.map(({ log }) => log));
  const others = nodes.filter(({ log }) => !agree(reference, log));
  const behind = nodes.filter(
    (node) => !others.includes(node) && lastIndex(node.log) < lastIndex(reference),
  );
  const isSame = others.length + behind.length === 0;
  const texts = [
    isSame
      ? t("All logs are the same and end with entry {0}.", last)
      : t("The longest log ends with entry {0}.", last),
  ];
  const shorter = formatNodeList(
    behind.map(({ id }) => id),
    format,
  );
  if (behind.length === 1) texts.push(t("The log of {0} is shorter.", shorter));
  if (behind.length > 1) texts.push(t("The logs of {0} are shorter.", shorter));
  const differing = formatNodeList(
    others.map(({ id }) => id),
    format,
  );
  if (others.length === 1) texts.push(t("The log of {0} has different entries.", differing));
  if (others.length > 1) texts.push(t("The logs of {0} have different entries.", differing));
  const committed =
    isSame && commit.index >= last
      ? [t("All entries are committed.")]
      : commitTexts(commit, moment, format);
  // The picture shows what the nodes know.
  const forgotten =
    commit.index > maxCommitIndex(moment)
      ? [t("After their start, the nodes must learn this again.")]
      : [];
  return [...texts, ...(commit.known === "notAtAll" ? [] : [...committed, ...forgotten])].join(" ");
}

/** The log that contains the most other logs, so that a log which stands alone is the one that differs. */
function referenceLog(logs: readonly Log[]): Log {
  const ranked = logs.map((log) => {
    const contained = logs.filter(
      (other) => lastIndex(other) <= lastIndex(log) && agree(log, other),
    );
    return { log, count: contained.length };
  });
  return ranked.reduce((best, each) =>
    (each.count - best.count || lastIndex(each.log) - lastIndex(best.log)) > 0 ? each : best,
  ).log;
}

/** Where the logs differ, the picture says so in place of "committed". So those indexes get a sentence of their own. */
function commitTexts(
  { index: commit, known }: KnownCommit,
  moment: Moment,
  format: FormatContext,
): readonly string[] {
  const { t } = format;
  if (commit === 0) return known === "wholly" ? [t("No entry is known to be committed.")] : [];
  if (known === "partly") return [t("Entries are committed at least up to index {0}.", commit)];
  const contested = contestedUpTo(commit, moment);
  let plain = commit;
  while (contested?.indexes.includes(plain) === true) plain--;
  const upTo = t("Entries up to index {0} are committed.", plain);
  if (contested === undefined) return [upTo];
  const [where, name] = [rangesText(contested.indexes, t), format.nameOf(contested.holder)];
  const isOne = contested.indexes.length === 1;
  if (plain === 0) {
    return [
      isOne
        ? t(
            "The entry of {0} at index {1} is committed, although the logs differ there.",
            name,
            where,
          )
        : t(
            "The entries of {0} at indexes {1} are committed, although the logs differ there.",
            name,
            where,
          ),
    ];
  }
  // Without "also", the first sentence would seem to name the last committed entry.
  return [
    upTo,
    isOne
      ? t(
          "The entry of {0} at index {1} is also committed, although the logs differ there.",
          name,
          where,
        )
      : t(
          "The entries of {0} at indexes {1} are also committed, although the logs differ there.",
          name,
          where,
        ),
  ];
}

/** The committed indexes at which a log has another entry, and a node that has the committed ones. */
function contestedUpTo(commit: LogIndex, { view }: Moment) {
  const nodes = [...view.nodes.values()].map((node) => ({ ...node, log: certainLog(node) }));
  // The most up-to-date log has every committed entry (§5.4.1).
  const [holder] = nodes.toSorted(
    (one, other) =>
      lastTerm(other.log) - lastTerm(one.log) || lastIndex(other.log) - lastIndex(one.log),
  );
  if (holder === undefined) return undefined;
  const indexes = new Set<LogIndex>();
  for (const { log } of nodes) {
    const end = Math.min(commit, lastIndex(log), lastIndex(holder.log));
    // Two logs that agree at an index agree at all earlier ones (§5.3).
    for (let index = end; index > Math.max(log.start, holder.log.start); index--) {
      if (termAt(log, index) === termAt(holder.log, index)) break;
      indexes.add(index);
    }
  }
  if (indexes.size === 0) return undefined;
  return { holder: holder.id, indexes: [...indexes].toSorted((one, other) => one - other) };
}

/** Rising indexes as `2 and 4 to 6`. */
function rangesText(indexes: readonly LogIndex[], t: FormatContext["t"]): string {
  const firsts = indexes.filter((index, at) => indexes[at - 1] !== index - 1);
  const lasts = indexes.filter((index, at) => indexes[at + 1] !== index + 1);
  return joinWithAnd(
    firsts.map((first, at) => {
      const last = lasts[at] ?? first;
      return first === last ? String(first) : t("{0} to {1}", first, last);
    }),
    t,
  );
}

/** False for a node that has left the cluster: its log is old, and the report ignores it. */
function isMember(id: NodeId, { view }: Moment): boolean {
  const configuration = leaderIn(view)?.configuration;
  return configuration === undefined || membersIn(configuration).includes(id);
}

/** Whether two logs hold the same entries at all indices that both of them have. */
function agree(one: Log, other: Log): boolean {
  if (one === other) return true;
  const from = Math.max(one.start, other.start) + 1;
  const to = Math.min(lastIndex(one), lastIndex(other));
  const others = slice(other, from, to);
  return slice(one, from, to).every((entry, at) => {
    const there = others[at];
    return there !== undefined && sameEntry(entry, there);
  });
}

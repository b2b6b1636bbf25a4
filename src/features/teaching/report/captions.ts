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
import { type KnownCommit } from "./run-parts.ts";
import { connectedComponents } from "./connected-components.ts";
import type { Election, ReportDetails, ReportedLeaderChange } from "./report-details.ts";
import { stopwatchText } from "./time-texts.ts";

// Captions for the pictures of a report. Their sentences are made from the events of the run.

/** Says which node leads, which nodes follow it, which are down, and which cannot be reached. */
export function clusterCaption({ view, time }: Moment, format: FormatContext): string {
  const nodes = [...view.nodes.values()];
  const up = nodes.filter(({ life }) => life.kind === "running");
  const leader = leaderIn(view);
  const sentences = [
    leader === undefined
      ? `At ${stopwatchText(time)}, there is no leader.`
      : `At ${stopwatchText(time)}, ${format.nameOf(leader.id)} is the leader of term ${leader.currentTerm}.`,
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
    (name) => `${name} follows it.`,
    (names) => `${names} follow it.`,
  );
  about(
    newer,
    (name) => `${name} is in a newer term.`,
    (names) => `${names} are in a newer term.`,
  );
  if (leader !== undefined) {
    about(
      others.filter((node) => !isKnowing(node)),
      (name) => `${name} does not know about this leader.`,
      (names) => `${names} do not know about this leader.`,
    );
  }
  about(
    up.filter(({ role, id }) => role === "leader" && id !== leader?.id),
    (name) => `${name} still acts as the leader of an earlier term.`,
    (names) => `${names} still act as leaders of earlier terms.`,
  );
  about(
    up.filter(({ role }) => role === "candidate"),
    (name) => `${name} is a candidate.`,
    (names) => `${names} are candidates.`,
  );
  about(
    nodes.filter(({ life }) => life.kind !== "running"),
    (name) => `${name} is down.`,
    (names) => `${names} are down.`,
  );
  return [...sentences, ...cutTexts(view, format)].join(" ");
}

function cutTexts(view: ClusterView, format: FormatContext): readonly string[] {
  const [first = [], second = [], ...others] = connectedComponents(view);
  if (second.length > 0 && others.length === 0) {
    return [`${formatNodeList(first, format)} cannot reach ${formatNodeList(second, format)}.`];
  }
  if (second.length > 0) return [`The network is split into ${others.length + 2} parts.`];
  const ids = [...view.nodes.keys()];
  const links = ids.flatMap((from) => ids.filter((to) => view.cutLinks.has(linkName(from, to))));
  if (links.length === 0) return [];
  return links.length === 1
    ? ["One link between the nodes is cut."]
    : [`${links.length} links between the nodes are cut (each direction counts as one).`];
}

/** Says which nodes stood for election in one term, which of them won, and with whose votes. */
export function electionText(
  { term, candidates, votes, leader }: Election,
  format: FormatContext,
): string {
  const candidateIds = candidates.map(({ node }) => node);
  if (leader === null) {
    return candidateIds.length === 1
      ? `${formatNodeList(candidateIds, format)} starts an election in term ${term} but does not win.`
      : `${formatNodeList(candidateIds, format)} are candidates in term ${term}, but none of them wins.`;
  }
  const name = format.nameOf(leader.node);
  const rivals = candidateIds.filter((each) => each !== leader.node);
  const others = rivals.length === 0 ? [] : [rivalsText(rivals, term, format)];
  const voters = formatNodeList(votes.slice(1), format);
  const won =
    votes.length === 0
      ? `${name} becomes the leader of term ${term}.`
      : votes.length === 1
        ? `${name} starts an election in term ${term} and wins with its own vote.`
        : votes.length === 2
          ? `${name} starts an election in term ${term} and wins with its own vote and that of ${voters}.`
          : `${name} starts an election in term ${term} and wins with its own vote and those of ${voters}.`;
  return [won, ...others].join(" ");
}

function rivalsText(rivals: readonly NodeId[], term: number, format: FormatContext): string {
  const names = formatNodeList(rivals, format);
  return rivals.length === 1
    ? `${names} is also a candidate in term ${term}, and loses.`
    : `${names} are also candidates in term ${term}, and lose.`;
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
  const begin = isCut ? [`The picture begins at ${stopwatchText(from)}.`] : [];
  const between = all
    .map((election) => electionSince(from, election))
    .filter(({ candidates }) => candidates.length > 0);
  const lost = lostElectionsToTell(between);
  const [oldest, ...newer] = between.slice(0, between.length - lost.length).map(({ term }) => term);
  const more =
    oldest === undefined ? [] : [`No candidate wins terms ${oldest} to ${newer.at(-1) ?? oldest}.`];
  const texts = lost.map((election) => electionText(election, format));
  return [...begin, ...more, ...texts, electionText(electionSince(from, next), format)].join(" ");
}

/** Says who won the first election, and which elections failed before. The lab asks the student why. */
export function firstElectionText(
  details: ReportDetails,
  won: Election,
  format: FormatContext,
): string {
  const earlier = details.elections.filter(({ term }) => term < won.term);
  const lost = lostElectionsToTell(earlier);
  const skipped = earlier.length - lost.length;
  const more = skipped === 0 ? [] : [`The first ${skipped} elections fail.`];
  const elections = [...lost, won].map((election) => electionText(election, format));
  return [...more, ...elections].join(" ");
}

/** Of more than two lost elections, only the last one gets a sentence. */
function lostElectionsToTell(lost: readonly Election[]): readonly Election[] {
  return lost.length > 2 ? lost.slice(-1) : lost;
}

/** Says how long the logs of the nodes are, and whether they agree. */
export function logsCaption(moment: Moment, commit: KnownCommit, format: FormatContext): string {
  const nodes = [...moment.view.nodes.values()]
    .filter(({ id }) => isMember(id, moment))
    // As in the picture, a crash has lost the unsaved entries. Only our own nodes record every save.
    .map((node) => (isObserved(moment) ? node : { ...node, log: certainLog(node) }));
  const last = Math.max(0, ...nodes.map(({ log }) => lastIndex(log)));
  if (last === 0) return "All logs are empty.";
  const reference = referenceLog(nodes.map(({ log }) => log));
  const others = nodes.filter(({ log }) => !agree(reference, log));
  const behind = nodes.filter(
    (node) => !others.includes(node) && lastIndex(node.log) < lastIndex(reference),
  );
  const isSame = others.length + behind.length === 0;
  const texts = [
    isSame
      ? `All logs are the same and end with entry ${last}.`
      : `The longest log ends with entry ${last}.`,
  ];
  const shorter = formatNodeList(
    behind.map(({ id }) => id),
    format,
  );
  if (behind.length === 1) texts.push(`The log of ${shorter} is shorter.`);
  if (behind.length > 1) texts.push(`The logs of ${shorter} are shorter.`);
  const differing = formatNodeList(
    others.map(({ id }) => id),
    format,
  );
  if (others.length === 1) texts.push(`The log of ${differing} has different entries.`);
  if (others.length > 1) texts.push(`The logs of ${differing} have different entries.`);
  const committed =
    isSame && commit.index >= last
      ? ["All entries are committed."]
      : commitTexts(commit, moment, format);
  // The picture shows what the nodes know.
  const forgotten =
    commit.index > maxCommitIndex(moment)
      ? ["After their start, the nodes must learn this again."]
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
  if (commit === 0) return known === "wholly" ? ["No entry is known to be committed."] : [];
  if (known === "partly") return [`Entries are committed at least up to index ${commit}.`];
  const contested = contestedUpTo(commit, moment);
  let plain = commit;
  while (contested?.indexes.includes(plain) === true) plain--;
  const upTo = `Entries up to index ${plain} are committed.`;
  if (contested === undefined) return [upTo];
  const [where, name] = [rangesText(contested.indexes), format.nameOf(contested.holder)];
  const isOne = contested.indexes.length === 1;
  if (plain === 0) {
    return [
      isOne
        ? `The entry of ${name} at index ${where} is committed, although the logs differ there.`
        : `The entries of ${name} at indexes ${where} are committed, although the logs differ there.`,
    ];
  }
  // Without "also", the first sentence would seem to name the last committed entry.
  return [
    upTo,
    isOne
      ? `The entry of ${name} at index ${where} is also committed, although the logs differ there.`
      : `The entries of ${name} at indexes ${where} are also committed, although the logs differ there.`,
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
function rangesText(indexes: readonly LogIndex[]): string {
  const firsts = indexes.filter((index, at) => indexes[at - 1] !== index - 1);
  const lasts = indexes.filter((index, at) => indexes[at + 1] !== index + 1);
  return joinWithAnd(
    firsts.map((first, at) => {
      const last = lasts[at] ?? first;
      return first === last ? String(first) : `${first} to ${last}`;
    }),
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

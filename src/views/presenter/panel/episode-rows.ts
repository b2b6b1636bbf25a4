import { isQuorum, majorityOf, sameNodes, unreachable, type NodeId } from "../../../raft/index.ts";
import {
  candidatesLeft,
  copiesNeeded,
  countUncommitted,
  currentLeaderIn,
  easiestWayToWin,
  electionObstacle,
  entryFate,
  findPendingEntries,
  isKeptDownOnResume,
  unsureHolders,
  type ClientNote,
  type Could,
  type DatedReplacement,
  type DeletionEpisode,
  type ElectionObstacle,
  type ElectionSeries,
  type EntriesEpisode,
  type Episode,
  type EventGroup,
  type EventTime,
  type FateEvidence,
  type History,
  type PendingEntries,
  type RefusalEpisode,
  type RestartEpisode,
  type RetryEpisode,
  type TermElection,
  type WayToWin,
  type WonElection,
} from "../../../run/history/index.ts";
import {
  leaderIn,
  linkName,
  scriptEndAction,
  type ClusterView,
  type EntryId,
  type TraceEvent,
} from "../../../trace/index.ts";
import type { EpisodeRow } from "../../panel/index.ts";
import { attemptText, joinWithAnd, namesOrCount } from "../../wording/index.ts";
import {
  byMemberOrder,
  commandText,
  eventLineText,
  type FormatContext,
} from "../../wording/sentences/index.ts";
import { isDropOnCutLink } from "./drop-on-cut-link.ts";
import type { EntryNames } from "./entry-names.ts";
import { areLinkEvents } from "./link-lines.ts";
import { claiming, type RowText } from "./row-claim.ts";
import { textWithReason } from "./row-reasons.ts";

export type FormattedEpisode = Omit<EpisodeRow, "lines"> & Pick<EventGroup, "moments"> & RowText;

/** The moment for which episodes are put into words. */
export interface EpisodeContext extends FateEvidence {
  readonly history: History;
  readonly format: FormatContext;
  readonly replacements: readonly DatedReplacement[];
  readonly entryName: EntryNames;
}

const maxChipLength = 16;

/** The row of an episode. An election that may still be won has a row apart from its series. */
export function episodeRows(
  episode: Episode,
  context: EpisodeContext,
): readonly FormattedEpisode[] {
  const { format, history } = context;
  switch (episode.kind) {
    case "entries": {
      const { entry, committed } = episode;
      // The row of the new members tells of that.
      if (entry.kind === "configuration" && committed > 0) return [];
      const text = context.entryName(episode, maxChipLength);
      const isDoomed =
        committed === 0 &&
        entryFate({ index: episode.first, term: entry.term }, context).kind === "doomed";
      const chip = {
        text,
        term: entry.term,
        isCommitted: committed > 0,
        ...(isDoomed && { isDoomed }),
      };
      const outcome =
        episode.committedAt ??
        finalReplacement(episode, context) ??
        lossOfConfiguration(episode, context);
      const formatted = {
        ...row(
          episode,
          entryFateText(episode, context),
          entry.kind === "configuration" ? "§6" : "§5.3",
          outcome,
        ),
        entry: chip,
      };
      return [outcome === undefined ? ongoing(formatted) : formatted];
    }
    case "retry":
      return [row(episode, retryText(episode, format), "§8")];
    case "refusal":
      return [row(episode, refusalRowText(episode, format), "§8")];
    case "deletion":
      return [row(episode, deletionText(episode, format), "§5.3")];
    case "won":
      return [row(episode, wonText(episode, format), "§5.2", episode.wonAt)];
    case "elections":
      return seriesRows(episode, context);
    case "restart":
      return [row(episode, restartText(episode, context), "§5.5")];
    case "catchUp": {
      const [name, { index }] = [format.nameOf(episode.node), episode];
      return episode.bySnapshot
        ? [
            row(
              episode,
              claiming(
                "gotSnapshot",
                `${name} gets a snapshot up to ${index}: the leader compacted its log`,
              ),
              "§7",
            ),
          ]
        : [row(episode, claiming("caughtUp", `${name} catches up to index ${index}`), "§5.3")];
    }
    case "newMembers": {
      const { voters } = episode;
      const text = `The change is committed: a majority is ${majorityOf(voters)} of ${voters} voters`;
      return [row(episode, claiming("newMembers", text), "§6")];
    }
    case "simple": {
      const [first, ...others] = episode.moments
        .flatMap((seq) => history.eventBefore(seq) ?? [])
        .filter((event) => event.kind !== "started" || !isKeptDownOnResume(history, event));
      return first === undefined ? [] : [row(episode, simpleText(first, others, context), "")];
    }
    default:
      return unreachable(episode);
  }
}

/** The row of something that the user's client did. It has no events to open. */
export function clientNoteRow({ kind, command, id, seq, time }: ClientNote): FormattedEpisode {
  const what = commandText(command, maxChipLength);
  const texts = {
    waiting: `The client waits for a leader, to send ${what}`,
    notStored: `${what} was not stored: no leader accepted it`,
    unknown: `The client gives up, and does not know if ${what} is stored`,
  };
  return { seq: -id, saidAt: seq, time, moments: [], text: texts[kind], claims: [], section: "§8" };
}

function retryText({ node, request }: RetryEpisode, { nameOf }: FormatContext): RowText {
  const what = commandText(request.command, maxChipLength);
  return request.withheld === "repeated"
    ? claiming(
        "resentToHolder",
        `The client resends ${what} to ${nameOf(node)}, which has it already`,
      )
    : claiming("resent", `The client resends ${what} to ${nameOf(node)}: it got no confirmation`);
}

function refusalRowText({ node, why, count }: RefusalEpisode, { nameOf }: FormatContext): RowText {
  const refuses = repeatedText(`${nameOf(node)} refuses an entry`, count);
  if (why === null) return { text: refuses, claims: [] };
  return why === "wasTransferring"
    ? claiming("refusesInTransfer", `${refuses}: it is handing over its leadership`)
    : claiming("refusesAsNonLeader", `${refuses}: it is not the leader`);
}

export function repeatedText(text: string, count: number): string {
  return count === 1 ? text : `${text} (${count} times)`;
}

function deletionText(
  { node, leader, entry, count, mayBeCommitted }: DeletionEpisode,
  { nameOf }: FormatContext,
): RowText {
  const first =
    entry.kind === "command"
      ? commandText(entry.command, maxChipLength)
      : entry.kind === "noOp"
        ? "a no-op"
        : "a change of members";
  const what = count === 1 ? first : `${first} and ${count - 1} more`;
  const named = mayBeCommitted ? what : `${what} (uncommitted)`;
  return claiming(
    "deletes",
    `${nameOf(node)} deletes ${named}: it conflicts with the log of leader ${nameOf(leader)}`,
  );
}

/** `said` is the event that the text tells of. */
function row(
  group: EventGroup,
  text: RowText,
  section: string,
  said: EventTime = group,
): FormattedEpisode {
  return {
    seq: group.seq,
    saidAt: said.seq,
    time: said.time,
    moments: group.moments,
    ...text,
    section,
  };
}

function ongoing(formatted: FormattedEpisode): FormattedEpisode {
  return { ...formatted, isOngoing: true };
}

function formatNodeNames(nodes: readonly NodeId[], { nameOf }: FormatContext): string {
  return namesOrCount(nodes.toSorted(byMemberOrder).map(nameOf));
}

/** The words after the name of the first entry. */
export function entryFateText(episode: EntriesEpisode, context: EpisodeContext): RowText {
  const { view, format } = context;
  const { first, last, committed, copiesAtCommit, committedInTerm, attempt, entry } = episode;
  const pending = findPendingEntries(episode, view);
  if (last > first) return burstText(episode, pending, format);
  if (pending !== undefined) return pendingText(pending, episode, context);
  if (committed === 0) return goneText(episode, context);
  if (attempt > 1) return claiming("committedOnRetry", `is committed ${attemptText(attempt)}`);
  if (committedInTerm !== null && committedInTerm > entry.term)
    return claiming(
      "committedAlong",
      `is committed along with an entry of term ${committedInTerm}`,
    );
  return copiesAtCommit === null
    ? claiming("committed", "is committed")
    : claiming(
        "committedOnSome",
        `is committed on ${copiesAtCommit.count} of ${copiesAtCommit.of} nodes`,
      );
}

function pendingText(
  { holders, isStuck }: PendingEntries,
  { entry, first }: EntriesEpisode,
  context: EpisodeContext,
): RowText {
  const { view, format } = context;
  const where = formatNodeNames(holders, format);
  const leader = currentLeaderIn(view);
  const fate = entryFate({ index: first, term: entry.term }, context);
  if (fate.kind === "doomed")
    return claiming("doomed", `is stuck on ${where}, and can never be committed`);
  // Under its own leader, every entry is safe for a moment before its commit.
  const hasOwnLeader = leader?.currentTerm === entry.term;
  if (fate.kind === "safe" && !hasOwnLeader)
    return claiming("safe", "is safe: no node can win without it");
  if (fate.kind === "open" && fate.rivals.length > 0 && !hasOwnLeader)
    return lossText(fate.rivals, holders, { index: first, term: entry.term }, context);
  if (isStuck) return claiming("stuck", `is stuck on ${where}`);
  const missing = leader && hasOwnLeader && copiesNeeded(leader, first, holders);
  if (missing === 1) return claiming("needsCopies", `is on ${where}, and needs 1 more copy`);
  if (missing && missing > 1)
    return claiming("needsCopies", `is on ${where}, and needs ${missing} more copies`);
  if (missing === 0 && leader !== undefined && leader.savedIndex >= first)
    return claiming(
      "awaitsReply",
      `is on ${where}, not committed yet: ${format.nameOf(leader.id)} waits for a reply`,
    );
  return claiming("uncommitted", `is on ${where}, not committed yet`);
}

function rivalsText({ rivals, restarts }: WayToWin, format: FormatContext): string {
  const [who, down] = [formatNodeNames(rivals, format), formatNodeNames(restarts, format)];
  if (restarts.length === 0) return `${who} could win without it`;
  if (sameNodes(rivals, restarts)) return `${who} could restart and win without it`;
  return restarts.length === 1
    ? `${who} could win without it if ${down} restarts`
    : `${who} could win without it if ${down} restart`;
}

function lossText(
  rivals: readonly NodeId[],
  holders: readonly NodeId[],
  entry: EntryId,
  context: EpisodeContext,
): RowText {
  const { view } = context;
  const { text: how, claims, future } = threatText(rivals, entry, context);
  const could = { text: how, future };
  // A holder votes for a rival only if the rival's last entry has a newer term (Figure 8).
  const configuration = view.nodes.get(rivals[0] ?? "")?.configuration;
  return configuration !== undefined && isQuorum(configuration, (id) => holders.includes(id))
    ? {
        text: `is on a majority, but is from an old term: ${how}`,
        claims: ["oldOnMajority", ...claims],
        could,
      }
    : { text: `can be lost: ${how}`, claims, could };
}

/** A rival that leads a newer term than the entry's needs no further election. */
function threatText(
  rivals: readonly NodeId[],
  entry: EntryId,
  { view, format }: EpisodeContext,
): RowText & Pick<Could, "future"> {
  const { nameOf } = format;
  const leader = leaderIn(view);
  if (leader !== undefined && leader.currentTerm > entry.term && rivals.includes(leader.id))
    return {
      ...claiming("canBeOverwritten", `${nameOf(leader.id)} leads, and could overwrite it`),
      future: { kind: "overwrite", leader: leader.id, entry },
    };
  const way = easiestWayToWin(rivals, view);
  const win = rivalsText(way, format);
  return {
    ...claiming("canBeLost", way.needsHeal ? `${win} after a heal` : win),
    future: { kind: "election", nodes: way.rivals, without: entry },
  };
}

/** The replacement of the last copy of the uncommitted entries; undefined while a log has one. */
function finalReplacement(
  episode: EntriesEpisode,
  { view, replacements }: EpisodeContext,
): DatedReplacement | undefined {
  const { first, last, entry: own } = episode;
  if (findPendingEntries(episode, view) !== undefined) return undefined;
  return replacements.findLast(({ commands }) =>
    commands.some(({ index, entry }) => first <= index && index <= last && entry.term === own.term),
  );
}

/** When a configuration was both in no log and excluded by a commit. Undefined until then, and for commands. */
function lossOfConfiguration(
  episode: EntriesEpisode,
  { view, history }: EpisodeContext,
): EventTime | undefined {
  const { entry, supersededAt, moments } = episode;
  if (
    entry.kind !== "configuration" ||
    supersededAt === null ||
    findPendingEntries(episode, view) !== undefined
  )
    return undefined;
  const seq = Math.max(supersededAt.seq, ...moments);
  return { seq, time: history.timeAt(seq) };
}

function goneText(episode: EntriesEpisode, context: EpisodeContext): RowText {
  const replacement = finalReplacement(episode, context);
  if (replacement?.fate === "neverCommitted")
    return claiming("lost", "is lost: it was never committed");
  if (replacement?.fate === "resubmitted")
    return claiming("replacedByRetry", "is replaced; a newer leader has another copy");
  if (lossOfConfiguration(episode, context) !== undefined)
    return claiming("lost", "is lost: it was never committed, so it no longer counts");
  const down = unsureHolders(episode, context.view).filter(({ life }) => life.kind !== "running");
  if (down.length === 0) return claiming("inNoLog", "is in no log");
  const names = formatNodeNames(
    down.map(({ id }) => id),
    context.format,
  );
  return claiming("mayBeOnDisk", `may be lost: ${names} went down while writing`);
}

function burstText(
  episode: EntriesEpisode,
  pending: PendingEntries | undefined,
  format: FormatContext,
): RowText {
  const { first, last, committed } = episode;
  if (countUncommitted(episode) === 0)
    return claiming("burstCommitted", `and ${last - first} more are committed`);
  const gone = countUncommitted(episode) - (pending?.count ?? 0);
  const waiting =
    pending?.isStuck === true
      ? `stuck on ${formatNodeNames(pending.holders, format)}`
      : "not committed yet";
  const fates = [
    { count: committed, fate: "committed" },
    { count: pending?.count ?? 0, fate: waiting },
    { count: gone, fate: "deleted" },
  ].filter(({ count }) => count > 0);
  const counts = fates.map(({ count, fate }) =>
    count === 1 ? `1 is ${fate}` : `${count} are ${fate}`,
  );
  return claiming(
    "burstCounts",
    fates.length === 1
      ? `and ${last - first} more are ${gone > 0 ? "deleted" : waiting}`
      : `and ${last - first} more were submitted: ${joinWithAnd(counts)}`,
  );
}

function wonText({ winner, term, winningVotes }: WonElection, { nameOf }: FormatContext): RowText {
  return winningVotes !== null && winningVotes > 1
    ? claiming("won", `${nameOf(winner)} wins term ${term} with ${winningVotes} votes`)
    : claiming("won", `${nameOf(winner)} wins term ${term}`);
}

function seriesRows(
  series: ElectionSeries,
  { view, format }: EpisodeContext,
): readonly FormattedEpisode[] {
  const open = series.newest.filter((election) => candidatesLeft(election, view).length > 0);
  const failed = series.newest.filter((election) => !open.includes(election));
  const start = series.earlier > 0 ? series : failed[0];
  // A row for each hopeless election would come and go every few seconds.
  const apart = open.filter(
    (election) => start === undefined || electionObstacle(election, view) === null,
  );
  const rows = apart.map((election) =>
    ongoing(row(election, openText(election, view, format), "§5.2")),
  );
  if (start === undefined) return rows;
  const moments = series.newest
    .filter((election) => !apart.includes(election))
    .flatMap((election) => election.moments)
    .toSorted((one, other) => one - other);
  const last = failed.at(-1);
  const count = series.earlier + failed.length;
  const text =
    count === 1 && last !== undefined
      ? failedText(last, format)
      : claiming("severalFailed", `${count} elections fail`);
  const obstacles = new Set([
    ...series.earlierObstacles,
    ...failed.map(({ obstacle }) => obstacle),
  ]);
  const [obstacle = null] = obstacles.size === 1 ? obstacles : [last?.obstacle];
  const explained =
    obstacle === null
      ? text
      : {
          text:
            obstacles.size === 1
              ? `${text.text}: ${obstacleText(obstacle)}`
              : `${text.text}; in the last, ${obstacleText(obstacle)}`,
          claims: [...text.claims, obstacle],
        };
  return [row({ ...start, moments }, explained, "§5.2", last?.decidedAt), ...rows];
}

/** Names the candidates, because another node may still win their term. */
function failedText({ candidates, term }: TermElection, format: FormatContext): RowText {
  const who = formatNodeNames(candidates, format);
  return candidates.length === 1
    ? claiming("failed", `${who} fails to win term ${term}`)
    : claiming("failed", `${who} fail to win term ${term}`);
}

function openText(election: TermElection, view: ClusterView, format: FormatContext): RowText {
  const candidates = candidatesLeft(election, view);
  const who = formatNodeNames(candidates, format);
  const text =
    candidates.length === 1
      ? `${who} asks for votes in term ${election.term}`
      : `${who} ask for votes in term ${election.term}`;
  const obstacle = electionObstacle(election, view);
  // If the election fails, its row gives the obstacle at the last vote. Another reason now would contradict that.
  if (obstacle === null || obstacle !== election.obstacle) return claiming("asks", text);
  return { text: `${text}, but ${obstacleText(obstacle)}`, claims: ["asks", obstacle] };
}

function obstacleText(obstacle: ElectionObstacle): string {
  switch (obstacle) {
    case "noMajorityUp":
      return "no majority is up";
    case "noMajorityReached":
      return "no majority is in reach";
    case "noConnection":
      return "the nodes cannot connect to each other";
    case "removed":
      return "the candidate is not a voter for the others";
    case "logBehind":
      return "too many voters have a newer log";
    case "termBehind":
      return "voters are in a newer term";
    case "votesTaken":
      return "voters have voted for another node";
    case "crashed":
      return "the candidate goes down first";
    case "overtaken":
      return "a newer term begins first";
    case "splitVote":
      return "it is a split vote";
    default:
      return unreachable(obstacle);
  }
}

function restartText(
  { node, wasBehind, openVote }: RestartEpisode,
  { history, format: { nameOf } }: EpisodeContext,
): RowText {
  const name = nameOf(node);
  if (openVote !== null && !history.isObserved) {
    const text = `${name} restarts: its disk has kept its vote for ${nameOf(openVote)}`;
    return claiming("keptVote", text);
  }
  return wasBehind
    ? claiming("restartedBehind", `${name} restarts, and is behind`)
    : claiming("restarted", `${name} restarts`);
}

function simpleText(
  event: TraceEvent,
  others: readonly TraceEvent[],
  { history, format }: EpisodeContext,
): RowText {
  const { nameOf } = format;
  if (event.kind === "crashed" && isKeptDownOnResume(history, event))
    return claiming("crashes", `${nameOf(event.node)} stays down`);
  if (event.kind === "crashed" && event.action !== scriptEndAction && event.midWrite !== true)
    return claiming("crashes", `${nameOf(event.node)} crashes`);
  if (
    event.kind === "dropped" &&
    [event, ...others].every((each) => isDropOnCutLink(each, history))
  )
    return { text: "The messages on cut links are lost", claims: [] };
  const brief = briefText(event, others, format);
  if (brief !== undefined) return { text: brief, claims: [] };
  const { text, claims } = textWithReason(event, history, format) ?? {
    text: eventLineText(event, (id) => history.journey(id)?.message, format),
    claims: [],
  };
  return { text: others.length === 0 ? text : `${text} (and ${others.length} more)`, claims };
}

/** Undefined if the line of the first event is short enough. */
function briefText(
  event: TraceEvent,
  others: readonly TraceEvent[],
  format: FormatContext,
): string | undefined {
  const { nameOf } = format;
  if (event.kind === "started") {
    return others.length === 0
      ? `${nameOf(event.node)} starts`
      : `${others.length + 1} nodes start`;
  }
  if (event.kind === "crashed" && event.action === scriptEndAction)
    return `${nameOf(event.node)} finishes its script`;
  if (event.kind === "partitioned" && event.groups.length === 2) {
    const [few = [], many = []] = event.groups.toSorted((one, other) => one.length - other.length);
    return `A partition cuts ${formatNodeNames(few, format)} off from ${formatNodeNames(many, format)}`;
  }
  if (event.kind === "dropped" && others.length > 0)
    return `${others.length + 1} messages in flight are dropped`;
  const links = bothWayLinks([event, ...others]);
  const isCut = event.kind === "linkCut";
  if (links.length > 1)
    return isCut ? `${links.length} links are cut` : `${links.length} links are healed`;
  if (links[0] !== undefined) {
    const ends = formatNodeNames(links[0], format);
    return isCut ? `The link between ${ends} is cut` : `The link between ${ends} is healed`;
  }
  return undefined;
}

/** The ends of each link that these events cut or heal. Empty unless they do so in both directions. */
function bothWayLinks(events: readonly TraceEvent[]): readonly (readonly NodeId[])[] {
  if (!areLinkEvents(events)) return [];
  const names = new Set(events.map(({ from, to }) => linkName(from, to)));
  if (events.some(({ from, to }) => !names.has(linkName(to, from)))) return [];
  return events.filter(({ from, to }) => from < to).map(({ from, to }) => [from, to]);
}

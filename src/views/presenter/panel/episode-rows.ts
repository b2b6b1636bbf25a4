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
import { attemptText, joinWithAnd, namesOrCount, type Translate } from "../../wording/index.ts";
import { byMemberOrder, commandText, type FormatContext } from "../../wording/sentences/index.ts";
import { isDropOnCutLink } from "./drop-on-cut-link.ts";
import type { EntryNames } from "./entry-names.ts";
import { eventLineText } from "./event-line.ts";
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
                format.t(
                  "{0} gets a snapshot up to {1}: the leader compacted its log",
                  name,
                  index,
                ),
              ),
              "§7",
            ),
          ]
        : [
            row(
              episode,
              claiming("caughtUp", format.t("{0} catches up to index {1}", name, index)),
              "§5.3",
            ),
          ];
    }
    case "newMembers": {
      const { voters } = episode;
      const text = format.t(
        "The change is committed: a majority is {0} of {1} voters",
        majorityOf(voters),
        voters,
      );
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
export function clientNoteRow(
  { kind, command, id, seq, time }: ClientNote,
  { t }: FormatContext,
): FormattedEpisode {
  const what = commandText(command, maxChipLength);
  const texts = {
    waiting: t("The client waits for a leader, to send {0}", what),
    notStored: t("{0} was not stored: no leader accepted it", what),
    unknown: t("The client gives up, and does not know if {0} is stored", what),
  };
  return { seq: -id, saidAt: seq, time, moments: [], text: texts[kind], claims: [], section: "§8" };
}

function retryText({ node, request }: RetryEpisode, { t, nameOf }: FormatContext): RowText {
  const what = commandText(request.command, maxChipLength);
  return request.withheld === "repeated"
    ? claiming(
        "resentToHolder",
        t("The client resends {0} to {1}, which has it already", what, nameOf(node)),
      )
    : claiming(
        "resent",
        t("The client resends {0} to {1}: it got no confirmation", what, nameOf(node)),
      );
}

function refusalRowText(
  { node, why, count }: RefusalEpisode,
  { t, nameOf }: FormatContext,
): RowText {
  const refuses = repeatedText(t("{0} refuses an entry", nameOf(node)), count, t);
  if (why === null) return { text: refuses, claims: [] };
  return why === "wasTransferring"
    ? claiming("refusesInTransfer", t("{0}: it is handing over its leadership", refuses))
    : claiming("refusesAsNonLeader", t("{0}: it is not the leader", refuses));
}

export function repeatedText(text: string, count: number, t: Translate): string {
  return count === 1 ? text : t("{0} ({1} times)", text, count);
}

function deletionText(
  { node, leader, entry, count, mayBeCommitted }: DeletionEpisode,
  { t, nameOf }: FormatContext,
): RowText {
  const first =
    entry.kind === "command"
      ? commandText(entry.command, maxChipLength)
      : entry.kind === "noOp"
        ? t("a no-op")
        : t("a change of members");
  const what = count === 1 ? first : t("{0} and {1} more", first, count - 1);
  const named = mayBeCommitted ? what : t("{0} (uncommitted)", what);
  return claiming(
    "deletes",
    t(
      "{0} deletes {1}: it conflicts with the log of leader {2}",
      nameOf(node),
      named,
      nameOf(leader),
    ),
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

function formatNodeNames(nodes: readonly NodeId[], { nameOf, t }: FormatContext): string {
  return namesOrCount(nodes.toSorted(byMemberOrder).map(nameOf), t);
}

/** The words after the name of the first entry. */
export function entryFateText(episode: EntriesEpisode, context: EpisodeContext): RowText {
  const { view, format } = context;
  const { t } = format;
  const { first, last, committed, copiesAtCommit, committedInTerm, attempt, entry } = episode;
  const pending = findPendingEntries(episode, view);
  if (last > first) return burstText(episode, pending, format);
  if (pending !== undefined) return pendingText(pending, episode, context);
  if (committed === 0) return goneText(episode, context);
  if (attempt > 1)
    return claiming("committedOnRetry", t("is committed {0}", attemptText(attempt, t)));
  if (committedInTerm !== null && committedInTerm > entry.term)
    return claiming(
      "committedAlong",
      t("is committed along with an entry of term {0}", committedInTerm),
    );
  return copiesAtCommit === null
    ? claiming("committed", t("is committed"))
    : claiming(
        "committedOnSome",
        t("is committed on {0} of {1} nodes", copiesAtCommit.count, copiesAtCommit.of),
      );
}

function pendingText(
  { holders, isStuck }: PendingEntries,
  { entry, first }: EntriesEpisode,
  context: EpisodeContext,
): RowText {
  const { view, format } = context;
  const { t } = format;
  const where = formatNodeNames(holders, format);
  const leader = currentLeaderIn(view);
  const fate = entryFate({ index: first, term: entry.term }, context);
  if (fate.kind === "doomed")
    return claiming("doomed", t("is stuck on {0}, and can never be committed", where));
  // Under its own leader, every entry is safe for a moment before its commit.
  const hasOwnLeader = leader?.currentTerm === entry.term;
  if (fate.kind === "safe" && !hasOwnLeader)
    return claiming("safe", t("is safe: no node can win without it"));
  if (fate.kind === "open" && fate.rivals.length > 0 && !hasOwnLeader)
    return lossText(fate.rivals, holders, { index: first, term: entry.term }, context);
  if (isStuck) return claiming("stuck", t("is stuck on {0}", where));
  const missing = leader && hasOwnLeader && copiesNeeded(leader, first, holders);
  if (missing === 1) return claiming("needsCopies", t("is on {0}, and needs 1 more copy", where));
  if (missing && missing > 1)
    return claiming("needsCopies", t("is on {0}, and needs {1} more copies", where, missing));
  if (missing === 0 && leader !== undefined && leader.savedIndex >= first)
    return claiming(
      "awaitsReply",
      t("is on {0}, not committed yet: {1} waits for a reply", where, format.nameOf(leader.id)),
    );
  return claiming("uncommitted", t("is on {0}, not committed yet", where));
}

function rivalsText({ rivals, restarts }: WayToWin, format: FormatContext): string {
  const { t } = format;
  const [who, down] = [formatNodeNames(rivals, format), formatNodeNames(restarts, format)];
  if (restarts.length === 0) return t("{0} could win without it", who);
  if (sameNodes(rivals, restarts)) return t("{0} could restart and win without it", who);
  return restarts.length === 1
    ? t("{0} could win without it if {1} restarts", who, down)
    : t("{0} could win without it if {1} restart", who, down);
}

function lossText(
  rivals: readonly NodeId[],
  holders: readonly NodeId[],
  entry: EntryId,
  context: EpisodeContext,
): RowText {
  const { view, format } = context;
  const { t } = format;
  const { text: how, claims, future } = threatText(rivals, entry, context);
  const could = { text: how, future };
  // A holder votes for a rival only if the rival's last entry has a newer term (Figure 8).
  const configuration = view.nodes.get(rivals[0] ?? "")?.configuration;
  return configuration !== undefined && isQuorum(configuration, (id) => holders.includes(id))
    ? {
        text: t("is on a majority, but is from an old term: {0}", how),
        claims: ["oldOnMajority", ...claims],
        could,
      }
    : { text: t("can be lost: {0}", how), claims, could };
}

/** A rival that leads a newer term than the entry's needs no further election. */
function threatText(
  rivals: readonly NodeId[],
  entry: EntryId,
  { view, format }: EpisodeContext,
): RowText & Pick<Could, "future"> {
  const { t, nameOf } = format;
  const leader = leaderIn(view);
  if (leader !== undefined && leader.currentTerm > entry.term && rivals.includes(leader.id))
    return {
      ...claiming("canBeOverwritten", t("{0} leads, and could overwrite it", nameOf(leader.id))),
      future: { kind: "overwrite", leader: leader.id, entry },
    };
  const way = easiestWayToWin(rivals, view);
  const win = rivalsText(way, format);
  return {
    ...claiming("canBeLost", way.needsHeal ? t("{0} after a heal", win) : win),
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
  const { t } = context.format;
  const replacement = finalReplacement(episode, context);
  if (replacement?.fate === "neverCommitted")
    return claiming("lost", t("is lost: it was never committed"));
  if (replacement?.fate === "resubmitted")
    return claiming("replacedByRetry", t("is replaced; a newer leader has another copy"));
  if (lossOfConfiguration(episode, context) !== undefined)
    return claiming("lost", t("is lost: it was never committed, so it no longer counts"));
  const down = unsureHolders(episode, context.view).filter(({ life }) => life.kind !== "running");
  if (down.length === 0) return claiming("inNoLog", t("is in no log"));
  const names = formatNodeNames(
    down.map(({ id }) => id),
    context.format,
  );
  return claiming("mayBeOnDisk", t("may be lost: {0} went down while writing", names));
}

function burstText(
  episode: EntriesEpisode,
  pending: PendingEntries | undefined,
  format: FormatContext,
): RowText {
  const { t } = format;
  const { first, last, committed } = episode;
  if (countUncommitted(episode) === 0)
    return claiming("burstCommitted", t("and {0} more are committed", last - first));
  const gone = countUncommitted(episode) - (pending?.count ?? 0);
  const waiting =
    pending?.isStuck === true
      ? t("stuck on {0}", formatNodeNames(pending.holders, format))
      : t("not committed yet");
  const fates = [
    { count: committed, fate: t("committed") },
    { count: pending?.count ?? 0, fate: waiting },
    { count: gone, fate: t("deleted") },
  ].filter(({ count }) => count > 0);
  const counts = fates.map(({ count, fate }) =>
    count === 1 ? t("1 is {0}", fate) : t("{0} are {1}", count, fate),
  );
  return claiming(
    "burstCounts",
    fates.length === 1
      ? t("and {0} more are {1}", last - first, gone > 0 ? t("deleted") : waiting)
      : t("and {0} more were submitted: {1}", last - first, joinWithAnd(counts, t)),
  );
}

function wonText(
  { winner, term, winningVotes }: WonElection,
  { t, nameOf }: FormatContext,
): RowText {
  return winningVotes !== null && winningVotes > 1
    ? claiming("won", t("{0} wins term {1} with {2} votes", nameOf(winner), term, winningVotes))
    : claiming("won", t("{0} wins term {1}", nameOf(winner), term));
}

function seriesRows(
  series: ElectionSeries,
  { view, format }: EpisodeContext,
): readonly FormattedEpisode[] {
  const { t } = format;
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
      : claiming("severalFailed", t("{0} elections fail", count));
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
              ? t("{0}: {1}", text.text, obstacleText(obstacle, t))
              : t("{0}; in the last, {1}", text.text, obstacleText(obstacle, t)),
          claims: [...text.claims, obstacle],
        };
  return [row({ ...start, moments }, explained, "§5.2", last?.decidedAt), ...rows];
}

/** Names the candidates, because another node may still win their term. */
function failedText({ candidates, term }: TermElection, format: FormatContext): RowText {
  const who = formatNodeNames(candidates, format);
  return candidates.length === 1
    ? claiming("failed", format.t("{0} fails to win term {1}", who, term))
    : claiming("failed", format.t("{0} fail to win term {1}", who, term));
}

function openText(election: TermElection, view: ClusterView, format: FormatContext): RowText {
  const { t } = format;
  const candidates = candidatesLeft(election, view);
  const who = formatNodeNames(candidates, format);
  const text =
    candidates.length === 1
      ? t("{0} asks for votes in term {1}", who, election.term)
      : t("{0} ask for votes in term {1}", who, election.term);
  const obstacle = electionObstacle(election, view);
  // If the election fails, its row gives the obstacle at the last vote. Another reason now would contradict that.
  if (obstacle === null || obstacle !== election.obstacle) return claiming("asks", text);
  return { text: t("{0}, but {1}", text, obstacleText(obstacle, t)), claims: ["asks", obstacle] };
}

function obstacleText(obstacle: ElectionObstacle, t: Translate): string {
  switch (obstacle) {
    case "noMajorityUp":
      return t("no majority is up");
    case "noMajorityReached":
      return t("no majority is in reach");
    case "noConnection":
      return t("the nodes cannot connect to each other");
    case "removed":
      return t("the candidate is not a voter for the others");
    case "logBehind":
      return t("too many voters have a newer log");
    case "termBehind":
      return t("voters are in a newer term");
    case "votesTaken":
      return t("voters have voted for another node");
    case "crashed":
      return t("the candidate goes down first");
    case "overtaken":
      return t("a newer term begins first");
    case "splitVote":
      return t("it is a split vote");
    default:
      return unreachable(obstacle);
  }
}

function restartText(
  { node, wasBehind, openVote }: RestartEpisode,
  { history, format: { t, nameOf } }: EpisodeContext,
): RowText {
  const name = nameOf(node);
  if (openVote !== null && !history.isObserved) {
    const text = t("{0} restarts: its disk has kept its vote for {1}", name, nameOf(openVote));
    return claiming("keptVote", text);
  }
  return wasBehind
    ? claiming("restartedBehind", t("{0} restarts, and is behind", name))
    : claiming("restarted", t("{0} restarts", name));
}

function simpleText(
  event: TraceEvent,
  others: readonly TraceEvent[],
  { history, format }: EpisodeContext,
): RowText {
  const { t, nameOf } = format;
  if (event.kind === "crashed" && isKeptDownOnResume(history, event))
    return claiming("crashes", t("{0} stays down", nameOf(event.node)));
  if (event.kind === "crashed" && event.action !== scriptEndAction && event.midWrite !== true)
    return claiming("crashes", t("{0} crashes", nameOf(event.node)));
  if (
    event.kind === "dropped" &&
    [event, ...others].every((each) => isDropOnCutLink(each, history))
  )
    return { text: t("The messages on cut links are lost"), claims: [] };
  const brief = briefText(event, others, format);
  if (brief !== undefined) return { text: brief, claims: [] };
  const { text, claims } = textWithReason(event, history, format) ?? {
    text: eventLineText(event, (id) => history.journey(id)?.message, format),
    claims: [],
  };
  return {
    text: others.length === 0 ? text : t("{0} (and {1} more)", text, others.length),
    claims,
  };
}

/** Undefined if the line of the first event is short enough. */
function briefText(
  event: TraceEvent,
  others: readonly TraceEvent[],
  format: FormatContext,
): string | undefined {
  const { t, nameOf } = format;
  if (event.kind === "started") {
    return others.length === 0
      ? t("{0} starts", nameOf(event.node))
      : t("{0} nodes start", others.length + 1);
  }
  if (event.kind === "crashed" && event.action === scriptEndAction)
    return t("{0} finishes its script", nameOf(event.node));
  if (event.kind === "partitioned" && event.groups.length === 2) {
    const [few = [], many = []] = event.groups.toSorted((one, other) => one.length - other.length);
    return t(
      "A partition cuts {0} off from {1}",
      formatNodeNames(few, format),
      formatNodeNames(many, format),
    );
  }
  if (event.kind === "dropped" && others.length > 0)
    return t("{0} messages in flight are dropped", others.length + 1);
  const links = bothWayLinks([event, ...others]);
  const isCut = event.kind === "linkCut";
  if (links.length > 1)
    return isCut ? t("{0} links are cut", links.length) : t("{0} links are healed", links.length);
  if (links[0] !== undefined) {
    const ends = formatNodeNames(links[0], format);
    return isCut
      ? t("The link between {0} is cut", ends)
      : t("The link between {0} is healed", ends);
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

import { isSubmitted, shortened, submittedCount } from "../../../cluster/index.ts";
import { entryAt } from "../../../raft/index.ts";
import {
  currentLeaderIn,
  type ClientNote,
  type EntriesEpisode,
  type Episode,
} from "../../../run/history/index.ts";
import { hasEntry, leaderIn, type ClusterView, type NodeView } from "../../../trace/index.ts";
import type { EntryTally } from "../../panel/index.ts";
import { namesOrCount } from "../../wording/index.ts";
import {
  byMemberOrder,
  commandText,
  entryText,
  shortEntryText,
} from "../../wording/sentences/index.ts";
import { entryFateText, type EpisodeContext } from "./episode-rows.ts";
import type { RowText } from "./row-claim.ts";

const maxCommandLength = 25;

/** What has become of the submitted entries. `note` is the newest one of the user's client. */
export function entryTally(
  episodes: readonly Episode[],
  note: ClientNote | undefined,
  context: EpisodeContext,
): EntryTally {
  const { furthest, inheritedTerm } = context;
  const last = unstoredEntry(episodes, note, context) ?? lastEntry(episodes, context);
  const overwritten = overwrittenText(episodes, last?.row, context);
  return {
    ...(overwritten !== undefined && { overwritten }),
    ...(inheritedTerm > 0 && { inheritedTerm }),
    ...(last && { last }),
    commitIndex: furthest.commitIndex,
    committed: submittedCount(furthest.log, furthest.commitIndex),
    newestCommitted: newestCommittedCommand(furthest),
  };
}

/** The row of the newest entry, as a sentence. Its commit is news until something else happens. */
function lastEntry(episodes: readonly Episode[], context: EpisodeContext): EntryTally["last"] {
  const episode = copyToFollow(commandEpisodes(episodes), context.view);
  if (episode === undefined) return undefined;
  // The headline is about now, and more nodes may have the entry than at its commit.
  const fate = entryFateText({ ...episode, copiesAtCommit: null }, context);
  const committedAt = episode.committedAt?.seq ?? Infinity;
  const isNews = episodes.every((each) => each.seq <= committedAt || isAftermath(each));
  const { first, last } = episode;
  // The row says when the entry was committed, and the headline says where it is.
  const namesIndex = fate.claims.includes("committed") || (!isNews && first === last);
  // The index alone tells a committed entry from others with its command.
  const name = namesIndex
    ? shortened(shortEntryText(episode.entry, context.format), maxCommandLength)
    : context.entryName(episode, maxCommandLength);
  const text = fate.claims.includes("burstCommitted")
    ? `${fate.text}, up to index ${last}`
    : namesIndex
      ? `is committed at index ${first}`
      : fate.text;
  return {
    claim: "lastEntry",
    command: entryText(episode.entry, context.format).slice(0, maxCommandLength),
    text: /^\d/.test(name) ? `The entry ${name} ${text}.` : `${name} ${text}.`,
    isNews,
    row: episode.seq,
    origin: originText(episode, fate, context),
    ...(fate.could && { could: fate.could }),
  };
}

/** The row stands at the time of the outcome. Without that outcome in its text, a lost entry would seem to come back. */
function originText(
  { seq, first, committed, entry: { term } }: EntriesEpisode,
  { claims }: RowText,
  { history, format: { nameOf } }: EpisodeContext,
): string {
  const isGone =
    claims.includes("lost") || claims.includes("replacedByRetry") || claims.includes("inNoLog");
  const state =
    committed > 0
      ? `is committed at index ${first}`
      : isGone
        ? `is gone from index ${first}`
        : `is uncommitted at index ${first}`;
  const creator = history.eventBefore(seq)?.node;
  return creator == null
    ? `${state}, which it got in term ${term}`
    : `${state}, which it got from ${nameOf(creator)} in term ${term}`;
}

/** An overwrite is news until something else happens. The sentence about the last entry, with its `row`, tells its own. */
function overwrittenText(
  episodes: readonly Episode[],
  row: number | undefined,
  { entryName, format: { nameOf } }: EpisodeContext,
): string | undefined {
  const deletions = episodes
    .slice(episodes.findLastIndex((each) => !isAftermath(each)) + 1)
    .filter((each) => each.kind === "deletion")
    .filter(({ entry, mayBeCommitted }) => entry.kind === "command" && !mayBeCommitted);
  const newest = deletions.at(-1);
  if (newest === undefined) return undefined;
  const { entry, index, count } = newest;
  const last = commandEpisodes(episodes).find(({ seq }) => seq === row);
  const isLastDeleted =
    last?.entry.term === entry.term && last.last >= index && last.first < index + count;
  if (isLastDeleted) return undefined;
  const nodes = deletions
    .filter((each) => each.index === index && each.entry.term === entry.term)
    .map(({ node }) => node);
  const names = namesOrCount([...new Set(nodes)].toSorted(byMemberOrder).map(nameOf));
  const name = entryName({ entry, first: index }, maxCommandLength);
  return `The uncommitted ${name} was overwritten on ${names}.`;
}

/** The client may have sent its last command to two leaders. The copy that the present leader has matters more. */
function copyToFollow(
  episodes: readonly EntriesEpisode[],
  view: ClusterView,
): EntriesEpisode | undefined {
  const [last, leader] = [episodes.at(-1), currentLeaderIn(view)];
  const session = last && sessionOf(last);
  if (session === undefined || leader === undefined) return last;
  const isOfLeader = (each: EntriesEpisode) =>
    sessionOf(each)?.client === session.client &&
    sessionOf(each)?.sequence === session.sequence &&
    hasEntry(leader.log, { index: each.first, term: each.entry.term });
  return episodes.findLast(isOfLeader) ?? last;
}

/** Undefined for a burst, whose commands have several. */
function sessionOf({ entry, first, last }: EntriesEpisode) {
  return entry.kind === "command" && first === last ? entry.session : undefined;
}

function commandEpisodes(episodes: readonly Episode[]): readonly EntriesEpisode[] {
  return episodes
    .filter((each) => each.kind === "entries")
    .filter(({ entry }) => entry.kind === "command");
}

/** A node catches up, or an old leader steps down and deletes entries. The user has done nothing for that. */
function isAftermath(episode: Episode): boolean {
  return episode.kind === "simple"
    ? episode.eventKind === "roleChanged"
    : isAftermathKind[episode.kind];
}

const isAftermathKind: Readonly<Record<Exclude<Episode["kind"], "simple">, boolean>> = {
  catchUp: true,
  deletion: true,
  entries: false,
  retry: false,
  refusal: false,
  won: false,
  elections: false,
  restart: false,
  newMembers: false,
};

/** An election begins before its result, which is news of its own. */
function newestMomentOf(episode: Episode): number {
  return episode.kind === "won" ? episode.wonAt.seq : episode.seq;
}

/** The user's last command, if it has not become an entry. A refusal is news until the next thing happens. */
function unstoredEntry(
  episodes: readonly Episode[],
  note: ClientNote | undefined,
  { view }: EpisodeContext,
): EntryTally["last"] {
  if (note === undefined) return undefined;
  const entries = commandEpisodes(episodes);
  if (entries.some(({ seq }) => seq > note.seq)) return undefined;
  const name = commandText(note.command, maxCommandLength);
  if (note.kind === "notStored")
    return episodes.some((episode) => newestMomentOf(episode) > note.seq)
      ? undefined
      : {
          claim: "notStored",
          text: `No leader has accepted ${name}, so it is not stored.`,
          isNews: true,
        };
  // A client also waits to send an entry again. The fate of that entry says more.
  const isResent = entries.some(
    ({ entry }) => entry.kind === "command" && entry.command === note.command,
  );
  return note.kind === "waiting" && !isResent && leaderIn(view) === undefined
    ? { claim: "notAcceptedYet", text: `No leader has accepted ${name} yet.`, isNews: true }
    : undefined;
}

function newestCommittedCommand({ log, commitIndex }: NodeView): string | null {
  for (let index = commitIndex; index > log.start; index--) {
    const entry = entryAt(log, index);
    if (entry?.kind === "command" && isSubmitted(entry))
      return commandText(entry.command, maxCommandLength);
  }
  return null;
}

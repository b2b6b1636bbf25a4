import { shortened } from "../../../cluster/index.ts";
import { entryAt, lastIndex, type Entry, type LogIndex } from "../../../raft/index.ts";
import type { EntriesEpisode, Episode } from "../../../run/history/index.ts";
import type { ClusterView, EntryId } from "../../../trace/index.ts";
import { shortEntryText, type FormatContext } from "../../wording/sentences/index.ts";

/** Names the first entry of an episode by its command, of which it shows at most `maxLength` characters. */
export type EntryNames = (
  episode: Pick<EntriesEpisode, "entry" | "first">,
  maxLength: number,
) => string;

/** Only this many of the newest entries of a log are compared. To read long logs whole would block the host. */
const maxEntries = 200;

/** Two entries with the same command may have different fates. So the name adds the term, or else the index. */
export function entryNamesIn(
  episodes: readonly Episode[],
  view: ClusterView,
  format: FormatContext,
): EntryNames {
  const known = new Map<string, EntryId[]>();
  const add = (entry: Entry, index: LogIndex) => {
    const command = shortEntryText(entry, format);
    const same = known.get(command) ?? [];
    same.push({ index, term: entry.term });
    known.set(command, same);
  };
  for (const episode of episodes) if (episode.kind === "entries") add(episode.entry, episode.first);
  // The table also shows entries that begin no episode: the later ones of a burst, and those of an earlier run.
  for (const { log } of view.nodes.values()) {
    for (
      let index = lastIndex(log);
      index > Math.max(log.start, lastIndex(log) - maxEntries);
      index--
    ) {
      const entry = entryAt(log, index);
      if (entry?.kind === "command") add(entry, index);
    }
  }
  return ({ entry, first }, maxLength) => {
    const command = shortEntryText(entry, format);
    const others = (known.get(command) ?? []).filter(
      ({ index, term }) => index !== first || term !== entry.term,
    );
    const text = shortened(command, maxLength);
    if (others.length === 0) return text;
    return others.some(({ term }) => term === entry.term)
      ? `${text} (term ${entry.term}, index ${first})`
      : `${text} (term ${entry.term})`;
  };
}

import type { EpisodeRow, EventLine, PanelPicture } from "../protocol/protocol.ts";
import type { ListLine } from "./print-list.ts";

/** A row of the list. An event may belong to several episodes, so its moment alone is no key. */
export type EventListItem = {
  readonly key: string;
  readonly seq: number;
  readonly time: number;
} & (
  | { readonly kind: "episode"; readonly episode: EpisodeRow }
  | { readonly kind: "line"; readonly line: ListLine }
);

export function lineItem(line: ListLine, episode?: EpisodeRow): EventListItem {
  const { seq, time } = line;
  return { kind: "line", key: `${episode?.seq ?? ""}/${seq}`, seq, time, line };
}

/** The episodes, with the lines of those that are open. The event of the moment and the explained one are always listed. */
export function episodeItems(
  episodes: readonly EpisodeRow[],
  { events, event, reason, clock }: Pick<PanelPicture, "events" | "event" | "reason" | "clock">,
): readonly EventListItem[] {
  const items = episodes.flatMap((episode): readonly EventListItem[] => {
    const { seq, saidAt, time, lines = [] } = episode;
    return [
      { kind: "episode", key: String(seq), seq: saidAt, time, episode },
      ...lines.map((line) => lineItem(line, episode)),
    ];
  });
  // The live list shows its end, and a Step must be in sight there.
  if (clock.position === "live" && event !== null)
    return items.some(({ kind, seq }) => kind === "line" && seq === event.seq)
      ? items
      : [...items, lineItem(event)];
  const explained = events.find(({ seq }) => seq === reason?.seq) ?? null;
  return withLine(withLine(items, explained), event);
}

/** The row whose sentence is the first of the headline: that of the last entry, while it is news. */
export function rowInHeadline({
  episodes,
  entryTally,
}: Pick<PanelPicture, "episodes" | "entryTally">): EpisodeRow | undefined {
  const last = entryTally?.last;
  if (last?.claim !== "lastEntry" || !last.isNews) return undefined;
  return episodes?.find(({ seq, text }) => seq === last.row && last.text.endsWith(` ${text}.`));
}

/** What a low list shows: the newest two items up to a moment, but not the row that the headline has. */
export function lowItems(
  items: readonly EventListItem[],
  seq: number,
  inHeadline: number | undefined,
): readonly EventListItem[] {
  const news = items.filter((item) => item.kind === "line" || item.episode.seq !== inHeadline);
  const last = Number.isFinite(seq) ? itemAt(news, seq) : news.at(-1);
  return last === undefined ? [] : news.slice(0, news.indexOf(last) + 1).slice(-2);
}

/** The newest item up to a moment. Episodes overlap, so it need not be the last of those. */
export function itemAt(items: readonly EventListItem[], seq: number): EventListItem | undefined {
  let newest: EventListItem | undefined;
  for (const item of items) if (item.seq <= seq && item.seq >= (newest?.seq ?? 0)) newest = item;
  return newest;
}

function withLine(
  items: readonly EventListItem[],
  line: EventLine | null,
): readonly EventListItem[] {
  if (line === null) return items;
  const before = itemAt(items, line.seq);
  if (before?.kind === "line" && before.seq === line.seq) return items;
  return items.toSpliced(before === undefined ? 0 : items.indexOf(before) + 1, 0, lineItem(line));
}

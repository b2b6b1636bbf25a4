import { maxEpisodeEvents, type Episodes, type History } from "../../../run/history/index.ts";
import type { EntryTally, EpisodeRow, PanelPicture, SourceInfo } from "../../panel/index.ts";
import type { FormatContext } from "../../wording/sentences/index.ts";
import { entryNamesIn } from "./entry-names.ts";
import { entryTally } from "./entry-tally.ts";
import {
  clientNoteRow,
  repeatedText,
  type EpisodeContext,
  type FormattedEpisode,
} from "./episode-rows.ts";
import { hidesMinorEvents, type EventList } from "./event-list.ts";
import { rowsWithPlans } from "./plan-rows.ts";
import type { Playhead } from "./playhead.ts";
import { ChangeTracker } from "./change-tracker.ts";

type EpisodeParts = Pick<PanelPicture, "episodes" | "entryTally">;

interface EpisodeFeedOptions {
  readonly history: History;
  readonly format: FormatContext;
  readonly playhead: Playhead;
  readonly events: EventList;
  readonly source: () => SourceInfo;
}

/** Far in the past, the later rows are those of this many events. */
const eventsAhead = 500;

/** What has happened up to the moment that one panel shows: as rows, and as a count of the entries. */
export class EpisodeFeed {
  readonly #options: EpisodeFeedOptions;
  readonly #sent = new ChangeTracker<EpisodeParts>();
  /** The rows that the user has opened. */
  readonly #opened = new Set<number>();
  /** At this moment, the user has closed the row that had opened by itself. */
  #closedAt: number | undefined;
  /** The row that has opened by itself, because it has the event of the moment. */
  #current: number | undefined;
  /** All that the last parts depend on. Heartbeats change none of it. */
  #inputs: readonly unknown[] = [];

  constructor(options: EpisodeFeedOptions) {
    this.#options = options;
  }

  setOpen(seq: number, isOpen: boolean): void {
    if (isOpen) this.#opened.add(seq);
    else this.#opened.delete(seq);
    if (!isOpen && seq === this.#current) this.#closedAt = this.#options.playhead.seq;
    this.#inputs = [];
  }

  whole(): EpisodeParts {
    this.#inputs = this.#inputsNow();
    return this.#sent.record(this.#parts());
  }

  change(): Partial<EpisodeParts> {
    const inputs = this.#inputsNow();
    if (inputs.every((input, at) => input === this.#inputs[at])) return {};
    this.#inputs = inputs;
    return this.#sent.changes(this.#parts());
  }

  #inputsNow(): readonly unknown[] {
    const { history, playhead } = this.#options;
    const { isPast, isPlaying, seq } = playhead;
    return [
      history.episodesAt(history.count),
      history.start.seq,
      history.clientNotes,
      history.planNotes,
      history.findings.length,
      isPast && seq,
      isPlaying,
    ];
  }

  #parts(): EpisodeParts {
    const { history, playhead } = this.#options;
    const source = this.#options.source();
    if (!areFatesCertain(source, history)) return { episodes: null, entryTally: null };
    const now = history.episodesAt(playhead.seq);
    return {
      episodes: hidesMinorEvents(source) ? this.#rows(now) : null,
      entryTally: this.#tally(now),
    };
  }

  #tally(now: Episodes): EntryTally {
    const { history, playhead } = this.#options;
    const note = history.clientNotes.findLast(({ seq }) => seq <= playhead.seq);
    return entryTally(now.list, note, this.#contextOf(now, playhead.seq));
  }

  #rows(now: Episodes): readonly EpisodeRow[] {
    const { playhead, events, history } = this.#options;
    const { seq, isPast, isPlaying } = playhead;
    const begun = this.#formatted(now, seq);
    const later = isPast ? this.#laterRows(now) : [];
    const coming = later.filter((row) => row.seq > seq).map((row) => this.#withoutOutcome(row));
    const notes = history.clientNotes
      .filter((note) => note.seq <= seq && note.seq >= (begun[0]?.seq ?? 0))
      .map((note) => clientNoteRow(note));
    // The live list shows its end, so the rows about now stay in sight there.
    const position = ({ isOngoing, saidAt }: FormattedEpisode) =>
      isOngoing === true && !isPast ? seq + saidAt : saidAt;
    const sorted = [...begun, ...notes, ...coming].toSorted(
      (one, other) => position(one) - position(other) || orderInMoment(one, other),
    );
    const rows = withEqualRowsMerged(sorted, seq);
    const newest = isPast && !isPlaying && seq !== this.#closedAt ? events.newest(seq) : undefined;
    const holding =
      newest === undefined ? [] : rows.filter(({ moments }) => moments.includes(newest));
    this.#current = (holding.find((row) => this.#opened.has(row.seq)) ?? holding.at(-1))?.seq;
    return rows.map((formatted) => {
      const { moments, claims: _, ...row } = formatted;
      if (this.#isCausedByMessage(formatted)) return { ...row, opensMessage: true };
      if (row.seq !== this.#current && !this.#opened.has(row.seq)) return row;
      // The user can travel to the later events of a row, too.
      const all = later.find((each) => each.moments.includes(row.seq))?.moments ?? [];
      const listed = [
        ...moments.filter((each) => each <= seq).slice(-maxEpisodeEvents),
        ...(row.seq > seq ? moments : all).filter((each) => each > seq).slice(0, maxEpisodeEvents),
      ];
      return { ...row, lines: listed.flatMap((each) => events.at(each) ?? []) };
    });
  }

  /** The only step of such a row would repeat it, so the row leads to the message instead. */
  #isCausedByMessage({ moments, saidAt, entry, isOngoing }: FormattedEpisode): boolean {
    const isSingle = moments.length === 1 && entry === undefined && isOngoing !== true;
    return isSingle && this.#options.history.messageBehind(saidAt) !== undefined;
  }

  #laterRows({ list }: Episodes): readonly FormattedEpisode[] {
    const { history, playhead } = this.#options;
    const newest = history.episodesAt(history.count);
    const reachesBack = newest.list.some(({ seq }) => seq === list.at(-1)?.seq);
    const seq = reachesBack ? history.count : playhead.seq + eventsAhead;
    return this.#formatted(history.episodesAt(seq), seq);
  }

  /** A row after the shown moment says nothing about the present, and its entry must not look committed. */
  #withoutOutcome(formatted: FormattedEpisode): FormattedEpisode {
    const { isOngoing, could: _, ...row } = formatted;
    const { history } = this.#options;
    if (row.entry === undefined) return isOngoing ? { ...row, text: "An election begins" } : row;
    const entry = { text: row.entry.text, term: row.entry.term, isCommitted: false };
    const submitted = { saidAt: row.seq, time: history.timeAt(row.seq) };
    return { ...row, ...submitted, entry, text: "is submitted" };
  }

  #formatted(episodes: Episodes, seq: number): readonly FormattedEpisode[] {
    const context = this.#contextOf(episodes, seq);
    const oldest = this.#options.history.start.seq;
    return rowsWithPlans(episodes.list, seq, context).filter(
      ({ moments, saidAt }) => (moments.at(-1) ?? saidAt) > oldest,
    );
  }

  #contextOf({ list, ...evidence }: Episodes, seq: number): EpisodeContext {
    const { history, format } = this.#options;
    const replacements = history.replacedBetween(0, seq);
    const entryName = entryNamesIn(list, evidence.view, format);
    return { ...evidence, history, format, replacements, entryName };
  }
}

/** Only a run that has all events and keeps Raft's rules shows what can become of an entry. */
export function areFatesCertain(source: SourceInfo, history: History): boolean {
  const hasAllEvents = !source.isObserved && !history.isObserved;
  return hasAllEvents && source.without.length === 0 && history.findings.length === 0;
}

/**
 * An event that ends something comes before the row of what it has ended. Entries that it commits or replaces together
 * keep the order of their submits, which is that of the log. The client's notes come last.
 */
function orderInMoment(one: FormattedEpisode, other: FormattedEpisode): number {
  const rank = ({ seq, entry }: FormattedEpisode) => (seq < 0 ? 2 : entry === undefined ? 0 : 1);
  return rank(one) - rank(other) || (rank(one) === 1 ? one.seq - other.seq : other.seq - one.seq);
}

/** Equal rows that follow each other become one, unless the moment `seq` lies between them. */
function withEqualRowsMerged(
  rows: readonly FormattedEpisode[],
  seq: number,
): readonly FormattedEpisode[] {
  const groups: [FormattedEpisode, ...FormattedEpisode[]][] = [];
  const keyOf = (row: FormattedEpisode) =>
    row.entry === undefined && row.isOngoing !== true ? `${row.saidAt > seq} ${row.text}` : row;
  for (const row of rows) {
    const group = groups.at(-1);
    if (group !== undefined && keyOf(group[0]) === keyOf(row)) group.push(row);
    else groups.push([row]);
  }
  return groups.map((group) => {
    const [first] = group;
    const moments = group.flatMap((row) => row.moments);
    return { ...first, moments, text: repeatedText(first.text, group.length) };
  });
}

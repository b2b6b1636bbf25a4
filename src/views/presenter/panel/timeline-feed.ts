import type { History, LeaderSpan, Mark, RoleSpan, Timeline } from "../../../run/history/index.ts";
import type { MarkPicture, TimelineChange, TimelinePicture } from "../../panel/index.ts";
import type { Millis, NodeId } from "../../../raft/index.ts";
import {
  eventText,
  replaceIdsWithNames,
  type FormatContext,
} from "../../wording/sentences/index.ts";

/** If there are more marks of one kind, or more role spans of one node, some are left out. */
const maxMarks = 300;
const maxRoleSpans = 400;

/** The timeline for one panel: first all of it, then what is new at its end. */
export class TimelineFeed {
  readonly #history: History;
  readonly #format: FormatContext;
  readonly #pictures = new WeakMap<Mark, MarkPicture>();
  readonly #lanes = new Map<NodeId, number>();
  #leaders = 0;
  #marks = 0;
  #chapters: Timeline["chapters"] = [];
  #start: Millis = 0;
  #end: Millis = 0;

  constructor(history: History, format: FormatContext) {
    this.#history = history;
    this.#format = format;
  }

  whole(): TimelinePicture {
    const { timeline, start, end } = this.#history;
    this.#recordSent();
    const minGapMillis = (end - start.time) / maxMarks;
    const lanes = [...timeline.lanes].map(
      ([id, { items }]) => [id, visibleRoleSpans(items, minGapMillis)] as const,
    );
    return {
      start: start.time,
      forgotten: start.seq,
      end,
      leaders: this.#withLeaderNames(timeline.leaders.items),
      marks: this.#visibleMarks(timeline.marks.items, minGapMillis),
      lanes: Object.fromEntries(lanes),
      ...(timeline.chapters.length === 0 ? {} : { chapters: timeline.chapters }),
    };
  }

  /** What is new since the last call; undefined if nothing is. */
  change(): TimelineChange | undefined {
    const { timeline, start, end } = this.#history;
    const leaders = this.#withLeaderNames(timeline.leaders.since(this.#leaders));
    const marks = timeline.marks.since(this.#marks);
    const { chapters } = timeline;
    const hasChapters = chapters !== this.#chapters;
    const lanes = [...timeline.lanes].flatMap(([id, lane]) => {
      const roleSpans = lane.since(this.#lanes.get(id) ?? 0);
      return roleSpans.length === 0 ? [] : [[id, roleSpans] as const];
    });
    const isSame = this.#start === start.time && this.#end === end && marks.length === 0;
    if (isSame && !hasChapters && leaders.length === 0 && lanes.length === 0) return undefined;
    this.#recordSent();
    return {
      start: start.time,
      forgotten: start.seq,
      end,
      ...(leaders.length === 0 ? {} : { leaders }),
      ...(marks.length === 0 ? {} : { marks: marks.flatMap((mark) => this.#picture(mark)) }),
      ...(lanes.length === 0 ? {} : { lanes: Object.fromEntries(lanes) }),
      ...(hasChapters ? { chapters } : {}),
    };
  }

  /** No span is left out, because its time would seem to belong to the leader before it. */
  #withLeaderNames(spans: readonly LeaderSpan[]): readonly LeaderSpan[] {
    const { nameOf } = this.#format;
    return spans.map((span) =>
      span.leader === null ? span : { ...span, leader: nameOf(span.leader) },
    );
  }

  #recordSent(): void {
    const { timeline, start, end } = this.#history;
    this.#leaders = timeline.leaders.end;
    this.#marks = timeline.marks.end;
    this.#chapters = timeline.chapters;
    for (const [id, lane] of timeline.lanes) this.#lanes.set(id, lane.end);
    this.#start = start.time;
    this.#end = end;
  }

  /**
   * If there are too many marks of a kind, one mark stands for several that are close to each
   * other.
   */
  #visibleMarks(marks: readonly Mark[], minGapMillis: Millis): readonly MarkPicture[] {
    const kinds = new Set(marks.map(({ kind }) => kind));
    const seen = [...kinds].flatMap((kind) => {
      const ofKind = marks.filter((mark) => mark.kind === kind);
      return downsample(ofKind, maxMarks, ({ time }) => time, minGapMillis);
    });
    return seen
      .toSorted((one, other) => one.seq - other.seq)
      .flatMap((mark) => this.#picture(mark));
  }

  /** The start and the end of a test have no mark of their own: the test's chapter shows them. */
  #picture(mark: Mark): MarkPicture | readonly [] {
    let picture = this.#pictures.get(mark);
    if (picture === undefined) {
      const { kind, time, seq, event, finding } = mark;
      if (kind === "test") return [];
      const text =
        finding === null
          ? eventText(event, this.#format)
          : replaceIdsWithNames(finding.text, this.#format);
      this.#pictures.set(mark, (picture = { kind, time, seq, text }));
    }
    return picture;
  }
}

/**
 * If there are more than `max` items, leaves out each one that begins less than `minGapMillis` after the
 * last kept one.
 */
function downsample<Item>(
  items: readonly Item[],
  max: number,
  timeOf: (item: Item) => Millis,
  minGapMillis: Millis,
): readonly Item[] {
  if (items.length <= max) return items.slice();
  let kept = -Infinity;
  return items.filter((item) => {
    if (timeOf(item) < kept + minGapMillis) return false;
    kept = timeOf(item);
    return true;
  });
}

/**
 * If there are many role spans, leaves out those that are too short to be seen. The last one is
 * always kept.
 */
function visibleRoleSpans(
  roleSpans: readonly RoleSpan[],
  minGapMillis: Millis,
): readonly RoleSpan[] {
  if (roleSpans.length <= maxRoleSpans) return roleSpans.slice();
  return roleSpans.filter(
    ({ from }, at) => (roleSpans[at + 1]?.from ?? Infinity) - from >= minGapMillis,
  );
}

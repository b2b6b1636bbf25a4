import type { MarkPicture, MarkPictureKind, PanelPicture } from "../protocol/protocol.ts";
import { momentTime } from "../cluster/moment-time.ts";

/** If there is no room for all marks, the kinds that come first in this list are kept. */
export const markPriority = [
  "finding",
  "branch",
  "leader",
  "crash",
  "election",
  "restart",
  "cut",
  "heal",
  "submit",
  "commit",
] as const satisfies readonly MarkPictureKind[];

export interface PlacedMark {
  readonly mark: MarkPicture;
  readonly x: number;
}

/**
 * The marks for which there is room, oldest first. Each stands at its own time, `apart` from its
 * neighbours. A mark never covers a bookmark.
 */
export function thinOutMarks(
  marks: readonly MarkPicture[],
  at: (time: number) => number,
  { left, right, apart, bookmarks = [] }: Room,
): readonly PlacedMark[] {
  const taken = new Uint8Array(Math.max(1, Math.ceil(right - left) + 2));
  const take = (position: number) =>
    taken.fill(1, Math.max(0, position - apart + 1), position + apart);
  for (const time of bookmarks) take(Math.round(at(time) - left));
  const kept: PlacedMark[] = [];
  for (const kind of markPriority) {
    const droppedLeaders: number[] = [];
    for (const mark of marks) {
      if (mark.kind !== kind) continue;
      const x = at(mark.time);
      if (x < left || x > right) continue;
      const position = Math.round(x - left);
      if (taken[position] === 1) {
        if (kind === "leader") droppedLeaders.push(position);
        continue;
      }
      kept.push({ mark, x });
      take(position);
    }
    // A lesser mark must not stand where a leader's mark had no room.
    for (const position of droppedLeaders) take(position);
  }
  return kept.toSorted((one, other) => one.x - other.x);
}

/**
 * Marks for the branches that continue from the shown run. If the shown run is a branch itself, its
 * beginning is marked too.
 */
export function branchMarks(runs: PanelPicture["runs"]): readonly MarkPicture[] {
  const shown = runs.find(({ isShown }) => isShown);
  return runs.flatMap(({ name, from }): readonly MarkPicture[] => {
    if (from === null || shown === undefined) return [];
    const isBeginning = shown.name === name;
    if (from.id !== shown.id && !isBeginning) return [];
    const text = isBeginning ? `${name} begins here` : `${name} branches off here`;
    return [{ kind: "branch", time: from.time, seq: from.seq, text }];
  });
}

interface Room {
  readonly left: number;
  readonly right: number;
  readonly apart: number;
  /** The times of the user's bookmarks. */
  readonly bookmarks?: readonly number[];
}

/** The nearest mark after a moment, or before it. */
export function adjacentMark(
  marks: readonly MarkPicture[],
  seq: number,
  direction: 1 | -1,
): MarkPicture | undefined {
  return direction === 1
    ? marks.find((mark) => mark.seq > seq)
    : marks.findLast((mark) => mark.seq < seq);
}

/** The time and what happened last: `12.480 s, n2 wins term 4`. */
export function momentText(
  { source, clock, events, event }: Pick<PanelPicture, "source" | "clock" | "events" | "event">,
  time: number,
): string {
  const last = event ?? events.findLast(({ seq }) => seq <= clock.seq);
  const shown = momentTime(source, time, clock.runs ? 1000 : 1);
  return last === undefined ? shown : `${shown}, ${last.text}`;
}

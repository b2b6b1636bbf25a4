import type { Member } from "../../../cluster/index.ts";
import { lastIndex, termAt, type LogIndex, type Millis, type Term } from "../../../raft/index.ts";
import type { History } from "../../../run/history/index.ts";
import { stopwatchText } from "./time-texts.ts";

/** A run, or a piece of a long one. A cluster that is started again begins a new run, at the time 0. */
export interface RunPart {
  readonly history: History;
  /** The members of the cluster before the first event. */
  readonly members: readonly Member[];
  /** The number of the run, from 1. */
  readonly run: number;
  /** True if more than heartbeats may be missing before this part. */
  readonly isAfterGap: boolean;
}

/** A part as the report shows it: from the moment `from` to the moment `to`. */
export interface ReportedPart extends RunPart {
  readonly from: number;
  readonly to: number;
  /** Add this to a moment of the part to compare it with those of other parts. */
  readonly offset: number;
  /** The number of gaps before it. If two parts have the same number, nothing is missing between them. */
  readonly gaps: number;
  /** The last entry that the earlier parts show as committed. */
  readonly committedBefore: LogIndex;
  /** The term of that entry, if a log still had it. */
  readonly committedTerm: Term | undefined;
  /** True if the report covers several runs, so that a time must name its run. */
  readonly namesRun: boolean;
}

/** A moment in one of the reported parts. */
export interface PartMoment {
  readonly part: ReportedPart;
  readonly seq: number;
}

/** Puts the parts of one cluster, oldest first, in sequence. `spanOf` says what is reported of each. */
export function toReportedParts(
  parts: readonly RunPart[],
  spanOf: (history: History) => Pick<ReportedPart, "from" | "to">,
): readonly ReportedPart[] {
  const namesRun = parts.some(({ run }) => run !== parts[0]?.run);
  let [offset, gaps, committedBefore] = [0, 0, 0];
  let committedTerm: Term | undefined;
  return parts.map((part) => {
    const { history, isAfterGap } = part;
    if (isAfterGap) gaps++;
    const reported = {
      ...part,
      ...spanOf(history),
      offset,
      gaps,
      committedBefore,
      committedTerm,
      namesRun,
    };
    offset += history.count + 1;
    const { commitIndex, log } = history.episodesAt(reported.to).furthest;
    if (commitIndex > committedBefore)
      [committedBefore, committedTerm] = [commitIndex, termAt(log, commitIndex)];
    return reported;
  });
}

/** Whether the nodes of a run start with a term or entries, so that their cluster has run before. */
export function startsWithSavedState(history: History): boolean {
  const started = new Set<string>();
  // The nodes start together, long before the first election.
  for (const event of history.events(0, 1024)) {
    if (event.kind !== "started" || event.action !== null || started.has(event.node)) continue;
    if (event.saved.currentTerm > 0 || lastIndex(event.saved.log) > 0) return true;
    started.add(event.node);
  }
  return false;
}

/** A number by which the moments of all parts are in order. */
export function momentSortKey({ part, seq }: PartMoment): number {
  return part.offset + seq;
}

/** How much a source tells about commits: everything, a part (node files), or nothing. */
export type CommitVisibility = "wholly" | "partly" | "notAtAll";

/** The last entry that is committed, as far as it is known. */
export interface KnownCommit {
  readonly index: LogIndex;
  readonly known: CommitVisibility;
}

/** A node forgets its commit index when it restarts. So the earlier moments and the earlier parts count, too. */
export function commitAt({ part, seq }: PartMoment): KnownCommit {
  const { history, committedBefore, gaps } = part;
  const own = history.episodesAt(seq).furthest.commitIndex;
  const index = Math.max(own, committedBefore);
  if (history.isObserved) return { index, known: "notAtAll" };
  const mayBeMore = gaps > 0 && (own === 0 || own < committedBefore);
  return { index, known: mayBeMore ? "partly" : "wholly" };
}

/** A time for a sentence, with its run if there are several. */
export function formatTimeInRun({
  part,
  time,
}: {
  readonly part: ReportedPart;
  readonly time: Millis;
}): string {
  const text = stopwatchText(time);
  return part.namesRun ? `${text} of run ${part.run}` : text;
}

/** A caption, with its run if there are several. */
export function captionWithRun({ namesRun, run }: ReportedPart, caption: string): string {
  return namesRun ? `Run ${run}: ${caption}` : caption;
}

/** The cell of a table's column Run. It is empty if there is only one run. */
export function runNumberCell({ namesRun, run }: ReportedPart): string {
  return namesRun ? String(run) : "";
}

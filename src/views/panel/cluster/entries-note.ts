import type { EntryTally, NodePicture, PanelPicture } from "../protocol/protocol.ts";
import { noteOf, type HeadlineNote } from "./headline-note.ts";

/** Says what has become of the submitted entries. The `news` come first in the headline, and `old` comes last. */
export function submittedEntriesNotes(
  picture: PanelPicture,
  leader: NodePicture | undefined,
): { readonly news: readonly HeadlineNote[]; readonly old: readonly HeadlineNote[] } {
  const { entryTally, replaced, nodes } = picture;
  if (entryTally?.last !== undefined) {
    const last = noteOf(entryTally.last.claim, entryTally.last.text);
    const overwritten = noteOf("overwritten", entryTally.overwritten ?? "");
    // A narrow panel has room for one sentence, and a link to a future must stay.
    if (entryTally.last.could !== undefined) return { news: [...last, ...overwritten], old: [] };
    return entryTally.last.isNews || overwritten.length > 0
      ? { news: [...overwritten, ...last], old: [] }
      : { news: [], old: last };
  }
  const byLeader = entryTally === null && leader !== undefined && tallyByLeader(picture, leader);
  const waiting = byLeader ? byLeader.waiting : 0;
  const news = [
    ...noteOf("replaced", replaced),
    ...noteOf("waiting", waiting > 0 ? `Uncommitted entries: ${waiting} waiting.` : ""),
  ];
  const isEmpty = nodes.every(
    ({ submitted, lastLogIndex }) => (submitted?.held ?? lastLogIndex) === 0,
  );
  if (isEmpty && leader !== undefined)
    return { news, old: noteOf("noEntries", "No submitted entries yet.") };
  const tally = entryTally ?? byLeader;
  return { news, old: tally ? committedNote(tally) : [] };
}

/** A count of the submitted entries would contradict the cells, which include the leaders' no-ops. */
function committedNote({
  committed,
  commitIndex,
  newestCommitted,
}: EntryTally): readonly HeadlineNote[] {
  if (committed === 0 || commitIndex === 0) return [];
  return newestCommitted === null || /^\d/.test(newestCommitted)
    ? noteOf("committedUpTo", `Committed up to index ${commitIndex}.`)
    : noteOf("commandCommitted", `${newestCommitted} is committed.`);
}

/** Without the fate of each entry, only the leader's log is counted. */
function tallyByLeader(
  { nodes }: PanelPicture,
  leader: NodePicture,
): EntryTally & { readonly waiting: number } {
  // A new leader may not know yet what the old one has committed.
  const { commitIndex, lastLogTerm, submitted } = nodes.reduce(
    (one, other) => (other.commitIndex > one.commitIndex ? other : one),
    leader,
  );
  const known = { commitIndex, newestCommitted: null };
  const mayHoldOtherEntries = lastLogTerm > leader.currentTerm;
  if (leader.submitted === null || submitted === null || mayHoldOtherEntries) {
    return { ...known, committed: null, waiting: Math.max(0, leader.lastLogIndex - commitIndex) };
  }
  const { committed } = submitted;
  return { ...known, committed, waiting: Math.max(0, leader.submitted.held - committed) };
}

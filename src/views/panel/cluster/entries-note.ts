import { namesOrCount, type Translate } from "../../wording/index.ts";
import type { EntryTally, NodePicture, PanelPicture } from "../protocol/protocol.ts";
import { nodeNameLookup } from "./node-status.ts";

/** Says what has become of the submitted entries: `4 entries committed, 1 stuck on node1.` Empty if nothing is known. */
export function submittedEntriesNote(
  picture: PanelPicture,
  leader: NodePicture | undefined,
  t: Translate,
): string {
  const tally = picture.entryTally ?? (leader && tallyByLeader(picture, leader));
  if (tally === undefined) return "";
  const { committed, commitIndex, waiting, stuck, stuckOn, lost } = tally;
  // Nobody takes an index for the number of submitted entries.
  const parts =
    committed === null && commitIndex > 0 ? [t("Committed up to index {0}", commitIndex)] : [];
  const counted = (count: number) => {
    if (parts.length > 0) return count;
    return count === 1 ? t("1 entry") : t("{0} entries", count);
  };
  if (committed !== null && committed > 0) parts.push(t("{0} committed", counted(committed)));
  if (waiting > 0) parts.push(t("{0} waiting", counted(waiting)));
  if (stuck > 0)
    parts.push(
      t("{0} stuck on {1}", counted(stuck), namesOrCount(stuckOn.map(nodeNameLookup(picture)), t)),
    );
  if (lost > 0) parts.push(t("{0} lost (never committed)", counted(lost)));
  if (parts.length > 0) return `${parts.join(", ")}.`;
  const isEmpty = picture.nodes.every(
    ({ submitted, lastLogIndex }) => (submitted?.held ?? lastLogIndex) === 0,
  );
  return isEmpty && leader !== undefined ? t("No submitted entries yet.") : "";
}

/** Without the fate of each entry, only the leader's log is counted. */
function tallyByLeader({ nodes }: PanelPicture, leader: NodePicture): EntryTally {
  // A new leader may not know yet what the old one has committed.
  const { commitIndex, lastLogTerm, submitted } = nodes.reduce(
    (one, other) => (other.commitIndex > one.commitIndex ? other : one),
    leader,
  );
  const known = { commitIndex, stuck: 0, stuckOn: [], lost: 0 };
  const mayHoldOtherEntries = lastLogTerm > leader.currentTerm;
  if (leader.submitted === null || submitted === null || mayHoldOtherEntries) {
    return { ...known, committed: null, waiting: Math.max(0, leader.lastLogIndex - commitIndex) };
  }
  const { committed } = submitted;
  return { ...known, committed, waiting: Math.max(0, leader.submitted.held - committed) };
}

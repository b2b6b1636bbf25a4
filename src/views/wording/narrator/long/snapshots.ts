import { entryAt, lastIndex, type Compaction, type RaftState } from "../../../../raft/index.ts";
import { explainConfirmation, explainIgnoredReply } from "./commits.ts";
import {
  indexesText,
  ruleExplanation,
  sectionExplanation,
  type Explanation,
} from "./explanation.ts";
import { senderReasonOf, type NodeStep, type MessageOfKind } from "../../../../trace/index.ts";
import { explainSender } from "./entries.ts";

// Explains snapshots, which replace the old entries of a log (§7).

type Request = MessageOfKind<"InstallSnapshot">;

/** Explains what happens after the node has saved a snapshot of its own state machine. */
export function explainCompaction(
  { before, after }: NodeStep,
  { index }: Compaction,
): readonly Explanation[] {
  const { id, snapshot, log } = before;
  if (after.snapshot === snapshot) {
    const text = `${id} keeps its snapshot up to entry ${snapshot?.index ?? 0}: the new one, up to entry ${index}, adds nothing.`;
    return [sectionExplanation("§7", text)];
  }
  const kept = `${id} now has a snapshot of its state up to entry ${index}`;
  const { start } = after.log;
  const text =
    start === log.start
      ? `${kept}. It keeps its log for followers that lag behind.`
      : `${kept}, and its log starts at entry ${start + 1}.`;
  return [sectionExplanation("§7", text)];
}

export function explainInstallSnapshot(step: NodeStep, request: Request): readonly Explanation[] {
  const { before, after } = step;
  const sender = senderReasonOf(step, request);
  const ofSender = explainSender(sender, step, request);
  if (sender.kind !== "followed") return ofSender;
  const { id, commitIndex, snapshot } = before;
  const { lastIncludedIndex: index } = request;
  if (after.snapshot !== snapshot) return [...ofSender, installed(step, request)];
  if (index <= commitIndex) {
    const text = `${id} ignores the snapshot up to entry ${index}: its commit index is already ${commitIndex}, and the snapshot would set it back.`;
    return [...ofSender, ruleExplanation("old-snapshots-are-ignored", text)];
  }
  const has = charactersOf(after, request);
  const part =
    has === request.offset + request.data.length
      ? `${id} has ${has} characters of the snapshot up to entry ${index}, and waits for the rest.`
      : `${id} needs the snapshot up to entry ${index} from character ${has} on, but this chunk starts at ${request.offset}.`;
  return [...ofSender, sectionExplanation("§7", part)];
}

/** How many characters of the same snapshot the node has received. */
function charactersOf({ role }: RaftState, request: Request): number {
  const receiving = role.kind === "follower" ? role.receiving : undefined;
  const isSame =
    receiving?.index === request.lastIncludedIndex && receiving.term === request.lastIncludedTerm;
  return isSame ? receiving.data.length : 0;
}

function installed({ before }: NodeStep, request: Request): Explanation {
  const { id, log } = before;
  const { lastIncludedIndex: index, lastIncludedTerm: term } = request;
  const taken = `${id} installs the snapshot up to entry ${index}`;
  const own = entryAt(log, index)?.term;
  if (own === term) {
    const text =
      lastIndex(log) === index
        ? `${taken} in place of its log, which ends with the same entry.`
        : `${taken} and keeps ${indexesText(index + 1, lastIndex(log))}: its own entry ${index} is also from term ${term}.`;
    return sectionExplanation("§7", text);
  }
  const why =
    own === undefined
      ? `its log ended with entry ${lastIndex(log)}`
      : `entry ${index} is from term ${own} in its log but from term ${term} in the snapshot`;
  return sectionExplanation("§7", `${taken} and discards its whole log: ${why}.`);
}

/** Explains a follower's reply that says how much of a snapshot it has. */
export function explainInstallReply(
  step: NodeStep,
  reply: MessageOfKind<"InstallSnapshotReply">,
): readonly Explanation[] {
  return explainIgnoredReply(step, reply) ?? explainConfirmation(step);
}

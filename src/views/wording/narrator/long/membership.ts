import {
  isJoint,
  isVoter,
  lastIndex,
  membersIn,
  newestConfiguration,
  sameConfiguration,
  sameNodes,
  type Configuration,
  type LogIndex,
  type MembershipRequest,
  type NodeId,
} from "../../../../raft/index.ts";
import {
  knownLeaderText,
  ruleExplanation,
  sectionExplanation,
  type Explanation,
} from "./explanation.ts";
import type { NodeStep } from "../../../../trace/index.ts";
import { joinWithAnd } from "../../index.ts";

// Explains each step of a change of the members, and why a step is refused (§6).

/** Explains why the node does not change the members. If it does, `explainMembership` explains the change. */
export function explainMembershipRequest(
  { before, after }: NodeStep,
  { add, remove, as }: MembershipRequest,
): readonly Explanation[] {
  const { id, role, configurations, commitIndex } = before;
  const refused = `${id} does not change the membership`;
  if (role.kind !== "leader")
    return [sectionExplanation("§6", `${refused}: ${knownLeaderText(before)}.`)];
  const newest = newestConfiguration(before);
  if (role.transfer !== null) {
    return [sectionExplanation("§6", `${refused} while it transfers leadership.`)];
  }
  const isCommitted = (configurations.at(-1)?.index ?? 0) <= commitIndex;
  if (role.change !== null || isJoint(newest) || !isCommitted) {
    return [
      sectionExplanation(
        "§6",
        `${refused}: another change is in progress, and only one is allowed at a time.`,
      ),
    ];
  }
  const isLeft = (node: string) =>
    !remove.includes(node) && (as === "voters" || !add.includes(node));
  const isAdded = as === "voters" && add.some((node) => !remove.includes(node));
  if (!isAdded && !newest.voters.some(isLeft)) {
    return [sectionExplanation("§6", `${refused}: no voter would be left.`)];
  }
  const isRepeated =
    after.configurations.at(-1) !== configurations.at(-1) &&
    sameConfiguration(newest, newestConfiguration(after));
  if (!isRepeated) return [];
  return [
    sectionExplanation(
      "§6",
      `${id} has nothing to change: its configuration already has these members.`,
    ),
  ];
}

/** Explains why the node now uses another configuration, and how a change of the members ended. */
export function explainMembership(step: NodeStep): readonly Explanation[] {
  const { before, after } = step;
  const [old, next] = [before.configurations.at(-1), after.configurations.at(-1)];
  const found: Explanation[] = [];
  if (old !== undefined && next !== undefined && old !== next) {
    const isOwn = after.role.kind === "leader" && next.index > lastIndex(before.log);
    if (!sameConfiguration(old.configuration, next.configuration)) {
      found.push(isOwn ? leadersStep(step, next.index) : followersStep(step, old.index));
    }
  }
  return [...found, ...explainEnd(step)];
}

/** The leader appends the next configuration on the way to the requested one. */
function leadersStep({ before, after }: NodeStep, index: LogIndex): Explanation {
  const { id } = after;
  const [old, next] = [newestConfiguration(before), newestConfiguration(after)];
  if (isJoint(next)) {
    const text = `From entry ${index} on, ${id} needs a majority of the new members (${listed(next.voters)}) and a majority of the old (${listed(next.outgoing)}).`;
    return ruleExplanation("both-configurations-agree", text);
  }
  if (isJoint(old)) {
    const text = `The joint configuration is committed, so ${id} uses only the new one from now on: ${listed(next.voters)}.`;
    return ruleExplanation("both-configurations-agree", text);
  }
  if (!sameNodes(old.voters, next.voters)) {
    return sectionExplanation("§6", `${id} switches directly to ${listed(next.voters)}.`);
  }
  const isMember = (configuration: Configuration) => (node: string) =>
    membersIn(configuration).includes(node);
  const come = next.learners.filter((node) => !isMember(old)(node));
  if (come.length > 0) {
    const text = `${id} sends its log to ${listed(come)} first. A new member may vote only once it has caught up, so that it does not delay commits.`;
    return sectionExplanation("dissertation §4.2.1", text);
  }
  const gone = old.learners.filter((node) => !isMember(next)(node));
  const isSilent = before.role.kind === "leader" && before.role.change !== null;
  const isGivenUp = isSilent && after.role.kind === "leader" && after.role.change === null;
  const why = isGivenUp ? "which did not catch up" : "which had no vote";
  return sectionExplanation("§6", `${id} removes ${listed(gone)}, ${why}.`);
}

/** A follower uses the newest configuration in its log, even if it is not committed yet (§6). */
function followersStep({ before, after }: NodeStep, replaced: LogIndex): Explanation {
  const { id, configurations, snapshot } = after;
  const index = configurations.at(-1)?.index ?? 0;
  const members = listed(newestConfiguration(after).voters);
  if (snapshot !== null && snapshot !== before.snapshot) {
    return sectionExplanation("§7", `${id} uses the members listed in the snapshot: ${members}.`);
  }
  const why =
    index <= replaced
      ? `entry ${replaced}, which listed other members, is no longer in its log`
      : `entry ${index} of its log lists them, and takes effect even before it is committed`;
  return sectionExplanation("§6", `${id} uses ${members} as the voters from now on: ${why}.`);
}

function explainEnd({ before, after }: NodeStep): readonly Explanation[] {
  const { id, role } = before;
  if (role.kind !== "leader" || after.currentTerm !== before.currentTerm) return [];
  const newest = after.configurations.at(-1);
  const isCommitted = newest !== undefined && newest.index <= after.commitIndex;
  if (after.role.kind !== "leader") {
    if (!isCommitted || isVoter(newest.configuration, id)) return [];
    const text = `${id} steps down: the configuration without it, entry ${newest.index}, is committed.`;
    return [sectionExplanation("§6", text)];
  }
  if (role.change === null || after.role.change !== null || !isCommitted) return [];
  const text = `The membership change is complete: the new configuration, entry ${newest.index}, is committed.`;
  return [sectionExplanation("§6", text)];
}

function listed(nodes: readonly NodeId[]): string {
  return nodes.length === 0 ? "nobody" : joinWithAnd(nodes);
}

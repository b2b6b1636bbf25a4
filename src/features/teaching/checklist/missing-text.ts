import type { Translate } from "../../../views/wording/index.ts";
import type { MarkedRequirement, Task } from "../marking/index.ts";
import type { ChecklistAction } from "./next-action.ts";
import type { LabWindowState, LiveClusterStatus } from "./progress.ts";
import { statusTexts } from "./status-texts.ts";

/**
 * Says to the student what a requirement still lacks. The checker's reason is a verdict for the teacher on a
 * lab that is over. Beside the panel of a running cluster, it can seem false.
 */
export function missingText(
  requirement: MarkedRequirement,
  task: Task,
  windowState: LabWindowState,
  action: ChecklistAction | null,
  t: Translate,
): string {
  const { id, verdict, points, most } = requirement;
  const { cluster } = windowState;
  if (id === "entries") return entriesText(requirement, task, windowState, action, t);
  if (id === "majority") return majorityText(requirement, windowState, t);
  if (id === "leader" && verdict === "missed") return statusTexts(t).noLeader();
  const election =
    id === "crash" && typeof cluster === "object" ? nextElectionText(cluster, t) : undefined;
  if (election !== undefined) return election;
  // Half of a single point is rounded down to none, so there the points do not show a first try.
  const isUntried = verdict === "missed" && points === 0 && most > 1;
  if (id === "crash" && isUntried) return statusTexts(t).noLeaderCrashed();
  // After a reload, the checker's reason would read as if the student's cluster had failed.
  if (id === "crash" && cluster === "none" && windowState.isOwnProgram !== true)
    return statusTexts(t).stopped();
  if (id === "partition" && isUntried) return statusTexts(t).noPartition();
  return requirement.reason;
}

/** Says whether a cluster without a leader will get one. Undefined if it has one, or if that is not clear. */
export function nextElectionText(cluster: LiveClusterStatus, t: Translate): string | undefined {
  if (cluster.leader !== null) return undefined;
  if (!cluster.hasMajority) return statusTexts(t).tooFewToElect();
  return cluster.isPaused || cluster.hasCutLinks ? undefined : statusTexts(t).nextElection();
}

function majorityText(
  { shortfall }: MarkedRequirement,
  { cluster }: LabWindowState,
  t: Translate,
): string {
  if (typeof cluster !== "object" || cluster.isPaused || cluster.hasCutLinks) return "";
  if (cluster.leader !== null) {
    if (cluster.running <= 1) return statusTexts(t).leaderAlone();
    if (shortfall?.kind === "noRecovery") return "";
    // A leader stays leader without a majority, so it must crash in any case.
    return statusTexts(t).mustCrash(cluster.crashesToLoseMajority);
  }
  if (cluster.hasMajority) return statusTexts(t).nextElection();
  if (cluster.running === 0) return statusTexts(t).noneRunning();
  return shortfall?.kind === "noRecovery"
    ? statusTexts(t).electionFailed()
    : statusTexts(t).electionWillFail();
}

/** The panel counts the submitted entries that are committed. The checker counts only those on every node. */
function entriesText(
  requirement: MarkedRequirement,
  { nodes, entries }: Task,
  { hasSubmitted = false, isOwnProgram = false, scripts }: LabWindowState,
  action: ChecklistAction | null,
  t: Translate,
): string {
  const { shortfall, verdict } = requirement;
  const hasNone =
    verdict === "notJudged" || (shortfall?.kind === "fewSubmitted" && shortfall.count === 0);
  if (scripts !== undefined && hasNone) return statusTexts(t).noneEverywhere();
  if (shortfall === undefined || shortfall.kind === "noRecovery") {
    return isOwnProgram && verdict === "notJudged"
      ? statusTexts(t).noneInMessages()
      : requirement.reason;
  }
  if (shortfall.kind === "fewNodes") return statusTexts(t).fewNodes(nodes);
  if (shortfall.kind === "fewSubmitted") {
    if (shortfall.count > 0) {
      return statusTexts(t).fewEntries(shortfall.count, entries);
    }
    if (action?.kind === "crash") return statusTexts(t).allUp();
    // An entry may be on its way, or a new leader may have replaced it.
    return hasSubmitted
      ? statusTexts(t).noneOfYoursEverywhere()
      : statusTexts(t).nothingSubmitted();
  }
  return shortfall.kind === "down"
    ? statusTexts(t).downAndLacking(shortfall.node, shortfall.index)
    : statusTexts(t).lacking(shortfall.node, shortfall.index);
}

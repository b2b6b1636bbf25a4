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
): string {
  const { id, verdict, points, most } = requirement;
  const { cluster } = windowState;
  if (id === "entries") return entriesText(requirement, task, windowState, action);
  if (id === "majority") return majorityText(requirement, windowState);
  if (id === "leader" && verdict === "missed") return statusTexts().noLeader();
  const election =
    id === "crash" && typeof cluster === "object" ? nextElectionText(cluster) : undefined;
  if (election !== undefined) return election;
  // Half of a single point is rounded down to none, so there the points do not show a first try.
  const isUntried = verdict === "missed" && points === 0 && most > 1;
  if (id === "crash" && isUntried) return statusTexts().noLeaderCrashed();
  // After a reload, the checker's reason would read as if the student's cluster had failed.
  if (id === "crash" && cluster === "none" && windowState.isOwnProgram !== true)
    return statusTexts().stopped();
  if (id === "partition" && isUntried) return statusTexts().noPartition();
  return requirement.reason;
}

/** Says whether a cluster without a leader will get one. Undefined if it has one, or if that is not clear. */
export function nextElectionText(cluster: LiveClusterStatus): string | undefined {
  if (cluster.leader !== null) return undefined;
  if (!cluster.hasMajority) return statusTexts().tooFewToElect();
  return cluster.isPaused || cluster.hasCutLinks ? undefined : statusTexts().nextElection();
}

function majorityText({ shortfall }: MarkedRequirement, { cluster }: LabWindowState): string {
  if (typeof cluster !== "object" || cluster.isPaused || cluster.hasCutLinks) return "";
  if (cluster.leader !== null) {
    if (cluster.running <= 1) return statusTexts().leaderAlone();
    if (shortfall?.kind === "noRecovery") return "";
    // A leader stays leader without a majority, so it must crash in any case.
    return statusTexts().mustCrash(cluster.crashesToLoseMajority);
  }
  if (cluster.hasMajority) return statusTexts().nextElection();
  if (cluster.running === 0) return statusTexts().noneRunning();
  return shortfall?.kind === "noRecovery"
    ? statusTexts().electionFailed()
    : statusTexts().electionWillFail();
}

/** The panel counts the submitted entries that are committed. The checker counts only those on every node. */
function entriesText(
  requirement: MarkedRequirement,
  { nodes, entries }: Task,
  { hasSubmitted = false, isOwnProgram = false, scripts }: LabWindowState,
  action: ChecklistAction | null,
): string {
  const { shortfall, verdict } = requirement;
  const hasNone =
    verdict === "notJudged" || (shortfall?.kind === "fewSubmitted" && shortfall.count === 0);
  if (scripts !== undefined && hasNone) return statusTexts().noneEverywhere();
  if (shortfall === undefined || shortfall.kind === "noRecovery") {
    return isOwnProgram && verdict === "notJudged"
      ? statusTexts().noneInMessages()
      : requirement.reason;
  }
  if (shortfall.kind === "fewNodes") return statusTexts().fewNodes(nodes);
  if (shortfall.kind === "fewSubmitted") {
    if (shortfall.count > 0) {
      return statusTexts().fewEntries(shortfall.count, entries);
    }
    if (action?.kind === "crash") return statusTexts().allUp();
    // An entry may be on its way, or a new leader may have replaced it.
    return hasSubmitted ? statusTexts().noneOfYoursEverywhere() : statusTexts().nothingSubmitted();
  }
  return shortfall.kind === "down"
    ? statusTexts().downAndLacking(shortfall.node, shortfall.index)
    : statusTexts().lacking(shortfall.node, shortfall.index);
}

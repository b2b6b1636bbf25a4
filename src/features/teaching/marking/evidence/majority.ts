import type { NodeId } from "../../../../raft/index.ts";
import type { Outage } from "../../../../run/history/index.ts";
import {
  requirementMet,
  requirementMissed,
  requirementPartlyMet,
  type RequirementEvidence,
} from "./requirement-evidence.ts";

/** Whether an election failed because too many nodes were down, and a leader was elected after their restart. */
export function checkMajorityOutage(
  outage: Outage | undefined,
  named: (node: NodeId) => string,
): RequirementEvidence {
  if (outage === undefined) {
    return requirementMissed(
      "The run shows no election that failed because too many nodes were down.",
    );
  }
  const failed = `Without a majority, ${named(outage.node)} could not be elected`;
  if (outage.recovery !== null) {
    return requirementMet(
      `${failed}, and after a restart ${named(outage.recovery.leader)} was leader.`,
    );
  }
  const reason = `${failed}, and the cluster never got a leader again.`;
  return { ...requirementPartlyMet(1 / 2, reason), shortfall: { kind: "noRecovery" } };
}

import { unreachable } from "../../../raft/index.ts";
import type { ServiceDiagnosis } from "../../../rules/index.ts";
import { serviceDiagnosisOfBug, type BugExample } from "../lab-check/index.ts";
import { serviceFailureHeading, symptomTexts } from "../../../views/wording/index.ts";

/** What the replay of a bug's run says in a lab on top of Raft. */
export interface FormattedServiceDiagnosis {
  /** Whether to look at the Raft or at the service; empty in the Raft lab itself. */
  readonly whose: string;
  /** The calls that show the bug, each with its attempts, and what was checked. */
  readonly calls: {
    readonly heading: string;
    readonly histories: ServiceDiagnosis["requests"];
    readonly notes: readonly string[];
  } | null;
}

export function formatServiceDiagnosis(bug: BugExample): FormattedServiceDiagnosis {
  const service = serviceDiagnosisOfBug(bug);
  if (service === undefined) return { whose: "", calls: null };
  const { diagnosis } = bug.failure;
  const notes = [...symptomTexts(diagnosis), ...service.notes];
  const calls = { heading: serviceFailureHeading(diagnosis), histories: service.requests, notes };
  return { whose: whoseText(service), calls };
}

function whoseText({ raft }: ServiceDiagnosis): string {
  switch (raft) {
    case "held":
      return "No rule of Raft was broken in this run.";
    case "partlyJudged":
      return "No rule of Raft is known to be broken in this run.";
    case "suspect":
      return "The bug may be in your Raft.";
    case "broken":
      return "Look at your Raft first.";
    case "brokenToo":
      return "Your Raft broke a rule, too, but this bug is in the service.";
    default:
      return unreachable(raft);
  }
}

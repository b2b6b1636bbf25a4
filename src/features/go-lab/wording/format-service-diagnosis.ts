import { unreachable } from "../../../raft/index.ts";
import type { ServiceDiagnosis } from "../../../rules/index.ts";
import { serviceDiagnosisOfBug, type BugExample } from "../lab-check/index.ts";
import {
  serviceFailureHeading,
  symptomTexts,
  type Translate,
} from "../../../views/wording/index.ts";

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

export function formatServiceDiagnosis(bug: BugExample, t: Translate): FormattedServiceDiagnosis {
  const service = serviceDiagnosisOfBug(bug);
  if (service === undefined) return { whose: "", calls: null };
  const { diagnosis } = bug.failure;
  const notes = [...symptomTexts(diagnosis, t), ...service.notes];
  const calls = {
    heading: serviceFailureHeading(diagnosis, t),
    histories: service.requests,
    notes,
  };
  return { whose: whoseText(service, t), calls };
}

function whoseText({ raft }: ServiceDiagnosis, t: Translate): string {
  switch (raft) {
    case "held":
      return t("No rule of Raft was broken in this run.");
    case "partlyJudged":
      return t("No rule of Raft is known to be broken in this run.");
    case "suspect":
      return t("The bug may be in your Raft.");
    case "broken":
      return t("Look at your Raft first.");
    case "brokenToo":
      return t("Your Raft broke a rule, too, but this bug is in the service.");
    default:
      return unreachable(raft);
  }
}

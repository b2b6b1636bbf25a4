import { unreachable } from "../../../raft/index.ts";
import type { ServiceDiagnosis } from "../../../rules/index.ts";
import { serviceOfBug, type BugExample } from "../../../rules/lab-check/index.ts";
import { serviceHeading, symptomTexts } from "../diagnosis-words.ts";
import type { Say } from "../say.ts";

/** What the replay of a bug's run says in a lab on top of Raft. */
export interface WordedService {
  /** Whether to look at the Raft or at the service; empty in the Raft lab itself. */
  readonly whose: string;
  /** The calls that show the bug, each with its tries, and what was judged. */
  readonly calls: {
    readonly heading: string;
    readonly stories: ServiceDiagnosis["requests"];
    readonly notes: readonly string[];
  } | null;
}

export function wordedService(bug: BugExample, say: Say): WordedService {
  const service = serviceOfBug(bug);
  if (service === undefined) return { whose: "", calls: null };
  const { diagnosis } = bug.failure;
  const notes = [...symptomTexts(diagnosis, say), ...service.notes];
  const calls = { heading: serviceHeading(diagnosis, say), stories: service.requests, notes };
  return { whose: whoseText(service, say), calls };
}

function whoseText({ raft }: ServiceDiagnosis, say: Say): string {
  switch (raft) {
    case "held":
      return say("No rule of Raft was broken in this run.");
    case "partlyJudged":
      return say("No rule of Raft is known to be broken in this run.");
    case "suspect":
      return say("The bug may be in your Raft:");
    case "broken":
      return say("Look at your Raft first:");
    case "brokenToo":
      return say("Your Raft broke a rule, too, but this bug is in the service:");
    default:
      return unreachable(raft);
  }
}

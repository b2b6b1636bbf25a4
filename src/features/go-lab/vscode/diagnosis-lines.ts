import type { Diagnosis } from "../../../rules/index.ts";
import {
  causeHeading,
  causeTexts,
  complaintBelowHeadline,
  diagnosisTexts,
  earlierCauseLabel,
  evidenceHeading,
  evidenceTexts,
  formatSourceLocation,
  serviceFailureTexts,
  symptomTexts,
  violationTexts,
} from "../../../views/wording/index.ts";
import { t } from "../../../hosts/vscode/ui/translate.ts";

/** A diagnosis without its test: the cause, its locations or the last events, the complaint, an earlier mistake, the evidence. */
export function diagnosisLines(diagnosis: Diagnosis): readonly string[] {
  const { cause, earlier, lastEvents } = diagnosis;
  const isOfService =
    cause !== null && ["held", "partlyJudged"].includes(diagnosis.service?.raft ?? "");
  const facts = evidenceTexts(diagnosis, t);
  return [
    ...labelled(causeHeading(diagnosis, t), diagnosisTexts(diagnosis, t), isOfService),
    ...(cause?.places ?? []).map((location) => formatSourceLocation(location, t)),
    ...violationTexts(diagnosis, t),
    ...symptomTexts(diagnosis, t),
    ...serviceFailureTexts(diagnosis),
    ...lastEvents,
    ...complaintBelowHeadline(diagnosis, t),
    ...(earlier === undefined
      ? []
      : labelled(earlierCauseLabel(earlier, t), causeTexts(earlier, t))),
    ...(earlier?.places.slice(0, 1) ?? []).map((location) => formatSourceLocation(location, t)),
    ...(facts.length === 0 ? [] : [evidenceHeading(t), ...facts]),
  ];
}

/** The editor shows only the first line beside the code. So the label begins that line, unless it `isAfter` it. */
function labelled(
  label: string,
  [first = "", ...others]: readonly string[],
  isAfter = false,
): readonly string[] {
  return isAfter ? [first, label, ...others] : [`${label} ${first}`, ...others];
}

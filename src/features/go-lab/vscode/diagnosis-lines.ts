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

/** A diagnosis without its test: the cause, its locations or the last events, the complaint, an earlier mistake, the evidence. */
export function diagnosisLines(diagnosis: Diagnosis): readonly string[] {
  const { cause, earlier, lastEvents } = diagnosis;
  const isOfService =
    cause !== null && ["held", "partlyJudged"].includes(diagnosis.service?.raft ?? "");
  const facts = evidenceTexts(diagnosis);
  return [
    ...labelled(causeHeading(diagnosis), diagnosisTexts(diagnosis), isOfService),
    ...(cause?.places ?? []).map((location) => formatSourceLocation(location)),
    ...violationTexts(diagnosis),
    ...symptomTexts(diagnosis),
    ...serviceFailureTexts(diagnosis),
    ...lastEvents,
    ...complaintBelowHeadline(diagnosis),
    ...(earlier === undefined ? [] : labelled(earlierCauseLabel(earlier), causeTexts(earlier))),
    ...(earlier?.places.slice(0, 1) ?? []).map((location) => formatSourceLocation(location)),
    ...(facts.length === 0 ? [] : [evidenceHeading(), ...facts]),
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

import type { Diagnosis } from "../../../rules/index.ts";
import {
  causeHeading,
  causeText,
  earlierLabel,
  endingText,
  evidenceHeading,
  evidenceTexts,
  placeText,
} from "../../../views/wording/index.ts";
import { say } from "../ui/say.ts";

/** A diagnosis without its test: the cause, its places or the last events, the complaint, an earlier mistake, the evidence. */
export function diagnosisLines(diagnosis: Diagnosis): readonly string[] {
  const { cause, earlier, lastEvents } = diagnosis;
  const ending = endingText(diagnosis, say);
  const facts = evidenceTexts(diagnosis, say);
  const label = causeHeading(diagnosis, say);
  return [
    cause === null ? label : `${label} ${causeText(cause, say)}`,
    ...(cause?.places ?? []).map((place) => placeText(place, say)),
    ...lastEvents,
    ...(ending === undefined ? [] : [ending]),
    ...(earlier === undefined ? [] : [`${earlierLabel(earlier, say)} ${causeText(earlier, say)}`]),
    ...(earlier?.places.slice(0, 1) ?? []).map((place) => placeText(place, say)),
    ...(facts.length === 0 ? [] : [evidenceHeading(say), ...facts]),
  ];
}

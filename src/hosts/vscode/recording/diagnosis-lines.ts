import type { Diagnosis } from "../../../rules/index.ts";
import { causeLabel, causeText, endingText, placeText } from "../../../views/wording/index.ts";
import { say } from "../ui/say.ts";

/** A diagnosis without its test: the cause, its places or the last events, and the tester's complaint. */
export function diagnosisLines(diagnosis: Diagnosis): readonly string[] {
  const { cause, lastEvents } = diagnosis;
  const ending = endingText(diagnosis, say);
  const label = causeLabel(diagnosis, say);
  return [
    cause === null ? label : `${label} ${causeText(cause, say)}`,
    ...(cause?.places ?? []).map((place) => placeText(place, say)),
    ...lastEvents,
    ...(ending === undefined ? [] : [ending]),
  ];
}

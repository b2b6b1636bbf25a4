import type { Diagnosis } from "../../../rules/index.ts";
import { diagnosisText, endingText, placeText } from "../../../views/panel/index.ts";
import { say } from "../ui/say.ts";

/** A whole diagnosis as plain text: the cause, its places or the last events, and the tester's complaint. */
export function diagnosisLines(diagnosis: Diagnosis): readonly string[] {
  const { cause, lastEvents } = diagnosis;
  const ending = endingText(diagnosis, say);
  return [
    diagnosisText(diagnosis, say),
    ...(cause?.places ?? []).map((place) => placeText(place, say)),
    ...lastEvents,
    ...(ending === undefined ? [] : [ending]),
  ];
}

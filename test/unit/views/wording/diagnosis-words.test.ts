import assert from "node:assert/strict";
import { test } from "node:test";
import { diagnosisSentence, reasonsTexts, sayIn } from "../../../../src/views/wording/index.ts";
import { diagnosis } from "../../../support/diagnoses.ts";

/** The sentence of a cause with this text and fact, and then its reasons. */
function partsOf(text: string, fact?: string): readonly string[] {
  const cause = { ...(diagnosis.cause ?? assert.fail()), text, fact, repeats: 0 };
  return [diagnosisSentence({ ...diagnosis, cause }, sayIn({})), ...reasonsTexts(cause, sayIn({}))];
}

test("the sentence of a diagnosis is its fact, and the reasons have all the rest", () => {
  assert.deepEqual(partsOf("it votes: it forgets. Save it", "it votes"), [
    "it votes.",
    "The cause: it forgets. Save it.",
  ]);
  assert.deepEqual(partsOf("it votes. Perhaps twice", "it votes"), ["it votes.", "Perhaps twice."]);
});

test("a text whose fact is not known stays whole", () => {
  assert.deepEqual(partsOf("it panics: index 3"), ["it panics: index 3."]);
  assert.deepEqual(partsOf("it votes for 12", "it votes for 1"), ["it votes for 12."]);
});

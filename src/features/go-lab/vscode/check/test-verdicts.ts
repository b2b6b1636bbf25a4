import { TestMessage, type TestRun } from "vscode";
import type { EndedRun } from "../../lab-check/index.ts";
import { endedRunIn, seedText, type TestsResult } from "../../index.ts";
import { testResultText } from "../../wording/index.ts";
import { toEditorLocation } from "../editor-location.ts";
import type { LabTest } from "../test-tree.ts";
import type { TestMode } from "../test-mode-choice.ts";
import type { DisplayedLabResult } from "./checked-lab.ts";

/** The failure message for a test; undefined if it has passed, or has not run. */
export async function failureMessageFor(
  { name, lab }: LabTest,
  { checkResult, formatted }: DisplayedLabResult,
): Promise<TestMessage | undefined> {
  const test = checkResult.parts.flatMap(({ tests }) => tests).find((each) => each.name === name);
  if (test?.state !== "fails" && test?.state !== "breaksRule") return undefined;
  const items = formatted.items.filter(
    ({ bug }) => bug?.reach !== "harsh" && bug?.tests.includes(name),
  );
  const lines = [
    ...items.map(({ heading, bug }) => `${heading} ${bug?.fact ?? ""}`.trim()),
    `${name}, in all runs of this code: ${testResultText(test)}.`,
  ];
  const message = new TestMessage(lines.join("\n"));
  const sourceLocation = items[0]?.bug?.location;
  const location = sourceLocation ? await toEditorLocation(sourceLocation, lab) : undefined;
  if (location !== undefined) message.location = location;
  return message;
}

/** Gives each test that has run the verdict of the result. The others keep the one that they have. */
export async function reportTestVerdicts(
  run: TestRun,
  tests: readonly LabTest[],
  result: DisplayedLabResult,
): Promise<void> {
  const all = result.checkResult.parts.flatMap((part) => part.tests);
  for (const test of tests) {
    const complaint = await failureMessageFor(test, result);
    if (complaint !== undefined) run.failed(test.item, complaint);
    else if (all.some(({ name, state }) => name === test.name && state === "passed"))
      run.passed(test.item);
  }
}

/** What a run of another button adds to the result. A search or a repetition adds only the run that it shows. */
export function endedRunsOf(
  result: TestsResult,
  { isRace }: Pick<TestMode, "isRace">,
): readonly EndedRun[] {
  const { seed = null, search = null } = result.virtual ?? {};
  if (seed === null && search !== null) return [];
  // Only a check knows whether the short test fits the lab.
  if (seed?.script !== undefined) return [];
  const ofSeed = seed?.faults === "harsh" ? "harsh" : isRace ? "race" : "own";
  // A test may make several clusters, one after the other. The last one ends it.
  const tests = new Map(result.tests.map((test) => [test.name, test]));
  const runs = [...tests.values()].flatMap((test) => {
    return endedRunIn(test, result, seed === null ? "real" : ofSeed, seed && seedText(seed)) ?? [];
  });
  // A seed that passes may be run again and again.
  return runs.filter(({ failure }) => seed === null || failure !== null);
}

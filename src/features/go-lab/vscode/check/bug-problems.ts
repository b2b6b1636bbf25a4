import { Diagnostic, DiagnosticRelatedInformation, DiagnosticSeverity, Location } from "vscode";
import type { FormattedResultItem } from "../../wording/index.ts";
import { toEditorLocation, toEditorLocationAfterEdit } from "../editor-location.ts";
import type { BugProblem } from "../problems.ts";
import type { LabTest } from "../test-tree.ts";

/** One problem for each item that fails. An item of an old result stays as long as its line does. */
export async function bugProblems(
  tests: readonly LabTest[],
  items: readonly FormattedResultItem[],
  isOld: boolean,
): Promise<readonly BugProblem[]> {
  const problems = items.map(async ({ heading, bug }): Promise<readonly BugProblem[]> => {
    if (bug === null) return [];
    const { causeKey, reach, location, doubt } = bug;
    const fact = `${heading} ${bug.fact}`.trim();
    const own = tests.filter(({ name }) => bug.tests.includes(name));
    const ofTests = own.flatMap(({ name, item: { uri, range } }) =>
      uri && range ? [new DiagnosticRelatedInformation(new Location(uri, range), name)] : [],
    );
    const find = isOld ? toEditorLocationAfterEdit : toEditorLocation;
    const editorLocation =
      location && tests[0] ? await find(location, tests[0].lab) : ofTests[0]?.location;
    if (editorLocation === undefined) return [];
    const text = [isOld ? `Before your edit: ${fact}` : fact, doubt].join("\n").trim();
    const { Error: ofFailure, Warning: ofHidden, Information: ofOld } = DiagnosticSeverity;
    const severity = isOld ? ofOld : reach === "fails" ? ofFailure : ofHidden;
    const diagnostic = new Diagnostic(editorLocation.range, text, severity);
    diagnostic.source = "Raft Lab: Check My Lab";
    diagnostic.relatedInformation = ofTests;
    return [{ bug: causeKey, uri: editorLocation.uri, diagnostic }];
  });
  return (await Promise.all(problems)).flat();
}

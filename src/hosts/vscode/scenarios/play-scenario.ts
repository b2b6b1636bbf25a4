import { l10n, Range, window, workspace, type TextDocument } from "vscode";
import { playedAnswer, showScenario } from "../../../commands/index.ts";
import type { FailedLine, ScenarioProblem } from "../../../sources/scenario/index.ts";
import { readLevel, type Level } from "../../../teaching/puzzles/index.ts";
import type { Played } from "../ui/api.ts";
import { uriArgument } from "../ui/arguments.ts";
import { chooseScenario } from "./choose-scenario.ts";
import { scenarioLanguage } from "../ui/manifest.ts";
import type { FailedLines } from "./failed-lines.ts";
import { openScenario } from "./open-scenario.ts";
import { notify, refuse, type Refused } from "../ui/notifications.ts";
import type { Parts } from "../window/parts.ts";
import { withProgressIfLong } from "../ui/progress.ts";
import { threadFor } from "../ui/thread.ts";
import { uriOf } from "../ui/uri-of.ts";

export interface ScenarioState {
  readonly failedLines: FailedLines;
  readonly openPuzzle: (name: string, text: string, level: Level) => Promise<void>;
}

/**
 * Runs the scenario of a file and plays it on the panel, up to where something first goes wrong. A file with a
 * goal opens as a puzzle instead: the run of its solution would give the answer away.
 */
export async function playScenario(
  raw: unknown,
  parts: Parts,
  { failedLines, openPuzzle }: ScenarioState,
): Promise<Played | Refused | undefined> {
  const { extension, panel } = parts;
  const document = await documentOf(raw, parts);
  if (document === undefined) return undefined;
  const name = workspace.asRelativePath(document.uri);
  const text = document.getText();
  const thread = threadFor("scenario", extension);
  const title = l10n.t("Running {0}", name);
  const opened = await withProgressIfLong(title, async (signal) => {
    try {
      return await openScenario({ thread, text, signal });
    } catch (error) {
      if (signal.aborted) return undefined;
      throw error;
    }
  });
  if (opened === undefined) return undefined;
  if (opened.kind === "problems") return refuseUnread(document, name, opened.problems);
  const { scenario, outcome } = opened;
  // The language server underlines the lines of a puzzle that fail.
  const read = scenario.puzzle && readLevel(text);
  if (read?.kind === "problems") return refuseUnread(document, name, read.problems);
  if (read?.kind === "level") {
    await openPuzzle(name, text, read.level);
    tellOfSolution(name, outcome.failures);
  } else {
    showScenario(opened, panel, () => panel.scenarioEnded(document.uri));
    // If the text was changed meanwhile, the numbers of the lines may be wrong.
    if (document.getText() === text) failedLines.show(document, outcome.failures);
  }
  return playedAnswer(opened);
}

/** The puzzle covers the editor, so its author would not see the underlined line. */
function tellOfSolution(name: string, [first]: readonly FailedLine[]): void {
  if (first === undefined) return;
  const text = l10n.t(
    "The solution in {0} does not win. Line {1}: {2}.",
    name,
    first.line,
    first.text,
  );
  notify("warning", text, []);
}

async function refuseUnread(
  document: TextDocument,
  name: string,
  problems: readonly ScenarioProblem[],
): Promise<Refused> {
  const [first = { line: 1, column: 1, text: "" }] = problems;
  const [line, column] = [first.line - 1, first.column - 1];
  await window.showTextDocument(document, { selection: new Range(line, column, line, column) });
  return refuse(
    l10n.t(
      "{0} cannot be played. Line {1}, column {2}: {3}.",
      name,
      first.line,
      first.column,
      first.text,
    ),
  );
}

/** The given file; else the scenario in an open editor; else one that the user chooses. */
async function documentOf(raw: unknown, parts: Parts): Promise<TextDocument | undefined> {
  const given = uriArgument(raw);
  if (given !== null) return workspace.openTextDocument(uriOf(given));
  const editors = [window.activeTextEditor, ...window.visibleTextEditors];
  const editor = editors.find((each) => each?.document.languageId === scenarioLanguage);
  if (editor !== undefined) return editor.document;
  const chosen = await chooseScenario(parts);
  if (chosen === undefined) return undefined;
  // The user then sees the text beside the panel.
  const document = await workspace.openTextDocument(chosen);
  await window.showTextDocument(document);
  return document;
}

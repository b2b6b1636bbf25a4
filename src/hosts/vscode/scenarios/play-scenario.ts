import { Range, window, workspace, type TextDocument } from "vscode";
import { playScenarioFile, type OpenPuzzle } from "../../../commands/index.ts";
import type { Played } from "../ui/api.ts";
import { uriArgument } from "../ui/arguments.ts";
import { chooseScenario } from "./choose-scenario.ts";
import { scenarioLanguage } from "../ui/manifest.ts";
import type { FailedLineDiagnostics } from "./failed-line-diagnostics.ts";
import { openScenario } from "./open-scenario.ts";
import type { Refused } from "../ui/notifications.ts";
import type { WindowContext } from "../window/window-context.ts";
import { threadFor } from "../ui/thread.ts";
import { parseUriOrPath } from "../ui/parse-uri-or-path.ts";

export interface ScenarioState {
  readonly failedLines: FailedLineDiagnostics;
  readonly openPuzzle: OpenPuzzle | undefined;
}

/** Plays the scenario of a file on the panel, or opens its puzzle. */
export async function playScenario(
  raw: unknown,
  context: WindowContext,
  { failedLines, openPuzzle }: ScenarioState,
): Promise<Played | Refused | undefined> {
  const { extension, panel } = context;
  const document = await documentOf(raw, context);
  if (document === undefined) return undefined;
  const name = workspace.asRelativePath(document.uri);
  const text = document.getText();
  const thread = threadFor("scenario", extension);
  return await playScenarioFile(
    {
      name,
      text,
      open: (task, signal) => openScenario({ ...task, thread, signal }),
      openPuzzle,
      playedToEnd: () => panel.scenarioEnded(document.uri),
      async showProblem({ line, column }) {
        const selection = new Range(line - 1, column - 1, line - 1, column - 1);
        await window.showTextDocument(document, { selection });
      },
      showFailures(failures) {
        // If the text was changed meanwhile, the numbers of the lines may be wrong.
        if (document.getText() === text) failedLines.show(document, failures);
      },
    },
    context,
  );
}

/** The given file; else the scenario in an open editor; else one that the user chooses. */
async function documentOf(raw: unknown, context: WindowContext): Promise<TextDocument | undefined> {
  const given = uriArgument(raw);
  if (given !== null) return workspace.openTextDocument(parseUriOrPath(given));
  const editors = [window.activeTextEditor, ...window.visibleTextEditors];
  const editor = editors.find((each) => each?.document.languageId === scenarioLanguage);
  if (editor !== undefined) return editor.document;
  const chosen = await chooseScenario(context);
  return chosen && (await workspace.openTextDocument(chosen));
}

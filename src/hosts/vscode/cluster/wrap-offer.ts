import { commands, Disposable, workspace, type Memento, type TextEditor } from "vscode";
import { notifyWithButtons } from "../ui/notifications.ts";
import { columnWidthOf } from "./editor-layout.ts";
import type { fileStack } from "./file-stack.ts";
import { currentLayout } from "./find-groups.ts";

type Stack = Pick<typeof fileStack, "logEditors" | "onDidShowLogs">;

const declinedKey = "raftLab.keepsSecondarySideBar";

/** The line numbers and the scroll bar, in pixels. */
const marginWidth = 60;
/** The logs get about half of what the secondary side bar frees. */
const gainedWidth = 150;
/** The width of a character in the usual fonts, as a share of their size. */
const characterShare = 0.6;

/**
 * Offers once to close the secondary side bar, if the last entries of the logs beside the panel wrap, and would then
 * fit. No API tells whether that bar is open, or whether a line wraps, so this goes by the width of the editor group.
 */
export function offerRoomForLogs(stack: Stack, state: Memento): Disposable {
  let isDone = state.get(declinedKey) === true;
  const offer = async (editor: TextEditor | undefined) => {
    if (isDone || editor?.viewColumn === undefined) return;
    const width = columnWidthOf(await currentLayout(), editor.viewColumn) ?? Infinity;
    const lacking = neededWidth(editor) - width;
    if (isDone || lacking <= 0 || lacking > gainedWidth) return;
    isDone = true;
    const answer = await notifyWithButtons(
      "information",
      "The entries wrap. If Chat or another view is open on the right, closing it makes room.",
      [
        { label: "Close Secondary Side Bar", closes: true },
        { label: "Keep It", closes: false },
      ],
    );
    if (answer?.closes === true)
      await commands.executeCommand("workbench.action.closeAuxiliaryBar");
    else await state.update(declinedKey, true);
  };
  return Disposable.from(
    stack.onDidShowLogs(() => void offer(stack.logEditors[0])),
    workspace.onDidChangeTextDocument(({ document }) => {
      if (isDone || document.languageId !== "raft-log") return;
      void offer(stack.logEditors.slice(0, 1).find((editor) => editor.document === document));
    }),
  );
}

/** The last line of a log is empty. */
function neededWidth({ document }: TextEditor): number {
  const { length } = document.lineAt(Math.max(0, document.lineCount - 2)).text;
  const fontSize = workspace.getConfiguration("editor", document).get("fontSize", 14);
  return marginWidth + length * fontSize * characterShare;
}

import { debug, window } from "vscode";
import { argumentFields } from "../../../../commands/index.ts";
import { errorText } from "../../../../platform/node/index.ts";
import { lastWriteRequest, type LastWriteArguments } from "../../index.ts";
import { debuggerType } from "../../../../hosts/vscode/ui/manifest.ts";
import { refuse, type Refused } from "../../../../hosts/vscode/ui/notifications.ts";
import { expressionAt } from "./expression-at.ts";

/** Goes back to the last write of the `{ variable }` of the Variables view, or else of the field at the cursor. */
export async function goToLastWrite(raw: unknown): Promise<Refused | undefined> {
  const { activeDebugSession: session, activeStackItem: item } = debug;
  if (session?.type !== debuggerType) {
    return refuse("Debug a moment or a seed first, and wait until the debugger stops.");
  }
  const { variable } = argumentFields(raw);
  const expression = variable === undefined ? expressionInEditor() : expressionOf(variable);
  if (expression === "") {
    return refuse("Choose a field of your Raft, such as rf.votedFor.");
  }
  const frame = item !== undefined && "frameId" in item ? { frameId: item.frameId } : {};
  try {
    await session.customRequest(lastWriteRequest, {
      expression,
      ...frame,
    } satisfies LastWriteArguments);
    return undefined;
  } catch (error) {
    return refuse(errorText(error));
  }
}

/** A variable of the Debug Adapter Protocol. */
function expressionOf(variable: unknown): string {
  const given: { readonly evaluateName?: unknown; readonly name?: unknown } =
    argumentFields(variable);
  return [given.evaluateName, given.name].find((each) => typeof each === "string") ?? "";
}

function expressionInEditor(): string {
  if (window.activeTextEditor === undefined) return "";
  const { document, selection } = window.activeTextEditor;
  if (!selection.isEmpty) return document.getText(selection).trim();
  return expressionAt(document.lineAt(selection.active).text, selection.active.character);
}

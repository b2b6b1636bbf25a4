import { Range, Uri, ViewColumn, window, workspace } from "vscode";
import { argumentFields } from "../../../commands/index.ts";
import type { HandlerShown } from "../../../hosts/vscode/ui/api.ts";
import { refuse, type Refused } from "../../../hosts/vscode/ui/notifications.ts";
import type { WindowContext } from "../../../hosts/vscode/window/window-context.ts";
import { lastSetupFile } from "../../../hosts/vscode/window/last-setup.ts";

/** Opens `{ file, line }` in the project whose nodes ran last. A saved run may name any path. */
export async function goToOwnCode(
  raw: unknown,
  { extension, panel }: WindowContext,
): Promise<HandlerShown | Refused> {
  const { file, line } = argumentFields(raw);
  if (typeof file !== "string" || typeof line !== "number") {
    return refuse("Click a place in a finding or in the diagnosis on the cluster panel.");
  }
  const setup = lastSetupFile(extension);
  const isInside = !file.split(/[/\\]/).includes("..");
  const uri = isInside && setup !== undefined ? Uri.joinPath(setup, "..", file) : undefined;
  const found = uri && (await workspace.fs.stat(uri).then(undefined, () => undefined));
  if (uri === undefined || found === undefined) {
    return refuse(`${file} was not found in the project of your nodes.`);
  }
  const at = Math.max(0, line - 1);
  const viewColumn = panel.hasFocus ? ViewColumn.Beside : ViewColumn.Active;
  await window.showTextDocument(uri, { selection: new Range(at, 0, at, 0), viewColumn });
  return { file: uri.fsPath, line };
}

import { Uri, workspace, type ExtensionContext } from "vscode";
import type { RunningCluster } from "../../../commands/index.ts";
import { errorText, pathExists } from "../../../platform/node/index.ts";
import { commandText } from "../../../views/wording/sentences/index.ts";
import { notify } from "../ui/notifications.ts";
import type { WindowContext } from "../window/window-context.ts";

/**
 * A reload of the window ends the entries that wait for a leader, and no notification survives it. So a file names
 * them while they wait, and the next cluster in that folder tells the user, unless it starts anew.
 */
export function rememberWaitingEntries(
  { run, waitingEntries }: RunningCluster,
  { folder, isContinued }: { readonly folder: string; readonly isContinued: boolean },
  { extension, channel }: Pick<WindowContext, "extension" | "channel">,
): void {
  let queue = Promise.resolve();
  const inTurn = (work: (file: Uri) => Promise<void>) => {
    queue = queue
      .then(async () => work(await fileFor(folder, extension)))
      .catch((error: unknown) => channel.warn(errorText(error)));
  };
  inTurn(async (file) => {
    if (!(await pathExists(file.fsPath))) return;
    const names = new TextDecoder().decode(await workspace.fs.readFile(file)).split("\n");
    await workspace.fs.delete(file);
    if (isContinued) notifyEnded(names.filter((name) => name !== ""));
  });
  waitingEntries.onDidChange(() => {
    if (!run.isGoingOn) return;
    const text = waitingEntries.commands.map((command) => commandText(command, 40)).join("\n");
    inTurn(async (file) => {
      if (text === "") await workspace.fs.delete(file);
      else await workspace.fs.writeFile(file, new TextEncoder().encode(text));
    });
  });
}

/** In a browser, the storage of a workspace changes with the server's port, but the global one does not. */
async function fileFor(folder: string, { globalStorageUri }: ExtensionContext): Promise<Uri> {
  const hash = await crypto.subtle.digest("SHA-256", new TextEncoder().encode(folder));
  const name = new DataView(hash).getBigUint64(0).toString(16);
  return Uri.joinPath(globalStorageUri, "waiting-entries", `${name}.txt`);
}

function notifyEnded([first, ...others]: readonly string[]): void {
  if (first === undefined) return;
  const text =
    others.length === 0
      ? `${first} is not sent again. It was waiting for a leader when the cluster stopped.`
      : `${first} and ${others.length} more are not sent again. They were waiting for a leader when the cluster stopped.`;
  // VS Code cuts a notification after one line, unless it has a button.
  notify("warning", text, [{ label: "Submit Entry", command: "raftLab.submitEntry" }]);
}

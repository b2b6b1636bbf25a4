import { Disposable, Uri, workspace } from "vscode";
import type { WindowContext } from "./window-context.ts";

/** Tells the panel which of the nodes' files the user has changed or deleted in VS Code. The run does not show that. */
export function followEditedFiles({ lab, panel, channel }: WindowContext): Disposable {
  let comparing = new AbortController();
  let hasEdits = false;
  const compare = async (): Promise<void> => {
    comparing.abort();
    const { signal } = (comparing = new AbortController());
    const { files, run } = lab.latestStarted ?? {};
    const found = await files?.compareFiles(signal).catch((error: unknown) => {
      if (!signal.aborted) channel.error(String(error));
    });
    if (run === undefined || found === undefined || signal.aborted) return;
    hasEdits = found.length > 0;
    panel.showEdited(run, [...new Set(found.map(({ file }) => file))]);
  };
  const compareIfOfNodes = (uris: readonly Uri[]): void => {
    const folder = lab.latestStarted?.files?.folder;
    if (folder && uris.some((uri) => Uri.joinPath(uri, "..").fsPath === Uri.file(folder).fsPath))
      void compare();
  };
  // A node says so when it has written an edited file again.
  const noticeListener = lab.onDidHappen(
    ({ what }) => hasEdits && what.kind === "noticed" && compare(),
  );
  return Disposable.from(
    workspace.onDidSaveTextDocument(({ uri }) => compareIfOfNodes([uri])),
    workspace.onDidDeleteFiles(({ files }) => compareIfOfNodes(files)),
    noticeListener,
    { dispose: () => comparing.abort() },
  );
}

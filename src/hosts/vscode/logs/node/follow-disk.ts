import {
  commands,
  Disposable,
  languages,
  TabInputText,
  window,
  workspace,
  type LogOutputChannel,
  type TextDocument,
} from "vscode";
import type { DocumentSelector, LanguageClient } from "vscode-languageclient/node";
import {
  dirtyStateNotification,
  staleDocumentNotification,
  type DirtyState,
} from "../../../../sources/files/index.ts";

/**
 * Keeps open logs in step with their files, also where VS Code gets no file events. The server polls the files.
 * It must know which documents have unsaved edits, and names the others when they lag behind.
 */
export function followDisk(
  client: LanguageClient,
  documents: DocumentSelector,
  channel: LogOutputChannel,
): Disposable {
  const selector = client.protocol2CodeConverter.asDocumentSelector(documents);
  /** The dirty state that the server knows of each of its documents. */
  const sent = new WeakMap<TextDocument, boolean>();
  const send = (document: TextDocument): void => {
    if (languages.match(selector, document) === 0 || !client.isRunning()) return;
    const state: DirtyState = { uri: document.uri.toString(), isDirty: document.isDirty };
    sent.set(document, state.isDirty);
    // A server that has crashed gets all states again when it has restarted.
    client.sendNotification(dirtyStateNotification, state).catch(() => {});
  };
  return Disposable.from(
    client.onDidChangeState(() => workspace.textDocuments.forEach(send)),
    workspace.onDidOpenTextDocument(send),
    workspace.onDidChangeTextDocument(({ document }) => {
      if (sent.get(document) === !document.isDirty) send(document);
    }),
    client.onNotification(staleDocumentNotification, ({ uri }: { readonly uri?: unknown }) => {
      reloadIfVisible(uri).catch((error: unknown) => channel.error(String(error)));
    }),
  );
}

const reloadOptions = {
  forceReload: true,
  preserveFocus: true,
  /** `EditorActivation.PRESERVE`: the active editor group stays the active one. */
  activation: 3,
  /** The text editor, even if the user has chosen another one for such files. */
  override: "default",
};

/**
 * A hidden tab needs nothing, because VS Code reads its file when it comes to the front.
 *
 * The API cannot reload a document, and Revert File acts on the active editor and drops edits. `_workbench.open`
 * is the command behind `vscode.open`, and passes on `forceReload`. VS Code never reloads a dirty document for
 * it, even if the user begins to type at this moment.
 */
async function reloadIfVisible(uri: unknown): Promise<void> {
  for (const { activeTab, viewColumn } of window.tabGroups.all) {
    const input = activeTab?.input;
    if (!(input instanceof TabInputText) || input.uri.toString() !== uri) continue;
    if (activeTab?.isDirty === true) return;
    // This command counts the groups from 0.
    await commands.executeCommand("_workbench.open", input.uri, [viewColumn - 1, reloadOptions]);
    return;
  }
}

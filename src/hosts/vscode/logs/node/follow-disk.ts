import { setTimeout } from "node:timers/promises";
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
  const tabs = new FrontTabs();
  return Disposable.from(
    tabs,
    client.onDidChangeState(() => workspace.textDocuments.forEach(send)),
    workspace.onDidOpenTextDocument(send),
    workspace.onDidChangeTextDocument(({ document }) => {
      if (sent.get(document) === !document.isDirty) send(document);
    }),
    client.onNotification(staleDocumentNotification, ({ uri }: { readonly uri?: unknown }) => {
      tabs
        .settled()
        .then(() => reloadIfVisible(uri))
        .catch((error: unknown) => channel.error(String(error)));
    }),
  );
}

/** A user who has just switched tabs is likely to switch again. */
const settleMillis = 1000;

/** A reload opens its tab. If we acted on old news of the tabs, it would undo the user's switch to another one. */
class FrontTabs implements Disposable {
  #labels = frontLabels();
  #switchedAt = performance.now();
  readonly #listening = window.tabGroups.onDidChangeTabs(() => {
    const labels = frontLabels();
    if (labels !== this.#labels) this.#switchedAt = performance.now();
    this.#labels = labels;
  });

  /** Resolves when the same tabs have been in front for a while, and the window has just confirmed that. */
  async settled(): Promise<void> {
    for (;;) {
      // The window sends its earlier changes before the response to any command.
      await commands.executeCommand("vscode.getEditorLayout");
      const left = this.#switchedAt + settleMillis - performance.now();
      if (left <= 0) return;
      await setTimeout(left);
    }
  }

  dispose(): void {
    this.#listening.dispose();
  }
}

function frontLabels(): string {
  return window.tabGroups.all.map(({ activeTab }) => activeTab?.label).join("\n");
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

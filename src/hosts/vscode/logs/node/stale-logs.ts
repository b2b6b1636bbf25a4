import {
  CodeLens,
  commands,
  EventEmitter,
  languages,
  Range,
  window,
  workspace,
  type Disposable,
  type TextDocument,
} from "vscode";
import type { StaleDocument } from "../../../../sources/node-files/index.ts";
import { tabsSettled } from "../../ui/tabs.ts";
import { LensInStatusBar } from "../lens-in-status-bar.ts";
import { reloadIfInactive } from "./reload-tab.ts";

/** Only the lens calls this command, so the manifest does not list it. */
const reloadCommand = "_raftLab.reloadActiveLog";

/** A user who has just gone to another group may come back at once. A click during a reload would hit nothing. */
const settleMillis = 2_500;

/**
 * The open logs whose changes VS Code has missed. A forced reload would take the keyboard from the active editor,
 * so that editor gets a lens instead, and is reloaded when the user clicks the lens or leaves the editor.
 */
export class StaleLogs implements Disposable {
  /** The version that lags behind, by URI. */
  readonly #versions = new Map<string, number>();
  readonly #lensesChanged = new EventEmitter<void>();
  readonly #onError: (error: unknown) => void;
  readonly #disposables: readonly Disposable[];
  #reloading = Promise.resolve();
  #switchedAt = -Infinity;

  constructor(isOurs: (document: TextDocument) => boolean, onError: (error: unknown) => void) {
    this.#onError = onError;
    const lensesOf = (document: TextDocument) => (isOurs(document) ? this.#lensesOf(document) : []);
    const status = new LensInStatusBar("raftLab.staleLog", lensesOf);
    this.#disposables = [
      status,
      this.#lensesChanged.event(() => status.refresh()),
      this.#lensesChanged,
      languages.registerCodeLensProvider(
        { scheme: "file" },
        {
          onDidChangeCodeLenses: this.#lensesChanged.event,
          provideCodeLenses: lensesOf,
        },
      ),
      commands.registerCommand(reloadCommand, () => this.#reloadActive()),
      window.tabGroups.onDidChangeTabGroups(() => {
        this.#switchedAt = Date.now();
        this.#reloadLater();
      }),
      workspace.onDidCloseTextDocument(({ uri }) => this.#versions.delete(uri.toString())),
    ];
  }

  add({ uri, version }: StaleDocument): void {
    this.#versions.set(uri, version);
    this.#reloadLater();
  }

  dispose(): void {
    for (const each of this.#disposables) each.dispose();
  }

  #isStale({ uri, version, isDirty }: TextDocument): boolean {
    return !isDirty && this.#versions.get(uri.toString()) === version;
  }

  #reloadLater(): void {
    if (this.#versions.size === 0) return;
    this.#reloading = this.#reloading.then(() => this.#reloadInactive()).catch(this.#onError);
  }

  async #reloadInactive(): Promise<void> {
    for (const [uri, version] of this.#versions) {
      await this.#userSettled();
      const document = workspace.textDocuments.find((each) => each.uri.toString() === uri);
      if (document !== undefined && this.#isStale(document)) {
        if (!(await reloadIfInactive(document.uri))) continue;
      }
      if (this.#versions.get(uri) === version) this.#versions.delete(uri);
    }
    if (this.#versions.size > 0) this.#lensesChanged.fire();
  }

  async #userSettled(): Promise<void> {
    for (;;) {
      // A busy window may be about to report that it has loaded the file, or that the user has clicked into it.
      await tabsSettled();
      const left = this.#switchedAt + settleMillis - Date.now();
      // More than the whole time is left if the clock was set back.
      if (left <= 0 || left > settleMillis) return;
      await new Promise((resolve) => setTimeout(resolve, left));
    }
  }

  #lensesOf(document: TextDocument): CodeLens[] {
    if (document !== window.activeTextEditor?.document || !this.#isStale(document)) return [];
    const end = document.lineCount - 1;
    const title = "The file has changed. Reload";
    return [new CodeLens(new Range(end, 0, end, 0), { title, command: reloadCommand })];
  }

  /** Revert File keeps the focus and the marks, but it would drop unsaved edits. */
  async #reloadActive(): Promise<void> {
    await tabsSettled();
    const document = window.activeTextEditor?.document;
    if (document === undefined || !this.#isStale(document)) return;
    this.#versions.delete(document.uri.toString());
    await commands.executeCommand("workbench.action.files.revert");
    this.#lensesChanged.fire();
  }
}

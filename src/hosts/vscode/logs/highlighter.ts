import {
  window,
  workspace,
  type Disposable,
  type TextDocument,
  type TextDocumentChangeEvent,
  type TextEditor,
} from "vscode";
import { nodeSummary, type Lab } from "../../../commands/index.ts";
import type { Highlights, LineInterval } from "../../../sources/node-files/index.ts";
import { tabsSettled } from "../ui/tabs.ts";
import { Throttle } from "../ui/throttle.ts";
import { logOwner } from "../window/log-owner.ts";
import { HighlightPainter } from "./highlight-painter.ts";
import { noteSpan, rulerSpan, styledSpansOf } from "./highlight-styles.ts";
import { highlightsAfterChange, type DocumentChange } from "./highlights-after-change.ts";

/** Resolves to null if the language server does not know the document. Never rejects. */
export type RequestHighlights = (
  document: TextDocument,
  intervals: readonly LineInterval[],
) => Promise<Highlights | null>;

/** It belongs to the document, because VS Code makes a new `TextEditor` whenever a tab comes to the front. */
interface DocumentState {
  highlights: Highlights | null;
  intervals: readonly LineInterval[];
  role: string | undefined;
  /** The changes since the pending request was sent; null if none is pending. */
  changes: DocumentChange[] | null;
  isRequesting: boolean;
  isOutdated: boolean;
}

/** One to two such blocks above and below the visible lines are drawn, too, so scrolling finds them ready. */
const blockLines = 40;

/** The window moves this to the end of its text, which may already be longer than the text that we know. */
const pastLastLine = 2 ** 30;

/**
 * Draws the nodes' files in the panel's colours. A grammar or a semantic token cannot name a theme colour, so
 * these are decorations. Only the lines near the visible ones have them, whatever the length of the file.
 */
export class Highlighter implements Disposable {
  readonly #lab: Lab;
  readonly #request: RequestHighlights;
  readonly #isJsonLog: (document: TextDocument) => boolean;
  readonly #painter = new HighlightPainter();
  readonly #states = new WeakMap<TextDocument, DocumentState>();
  readonly #disposables: readonly Disposable[];
  #isDisposed = false;

  constructor(
    lab: Lab,
    request: RequestHighlights,
    isJsonLog: (document: TextDocument) => boolean,
  ) {
    this.#lab = lab;
    this.#isJsonLog = isJsonLog;
    this.#request = request;
    const roleThrottle = new Throttle(100, () => this.#updateRoles());
    this.#disposables = [
      this.#painter,
      roleThrottle,
      lab.onDidChange(() => roleThrottle.schedule()),
      lab.onDidHappen(() => roleThrottle.schedule()),
      window.onDidChangeVisibleTextEditors((editors) => {
        for (const editor of editors) this.#paint(editor);
        this.refresh();
      }),
      // This event also comes when a document gets another language.
      workspace.onDidOpenTextDocument(() => this.refresh()),
      workspace.onDidChangeTextDocument((event) => this.#onDocumentChanged(event)),
      window.onDidChangeTextEditorSelection(({ textEditor }) => this.#paint(textEditor)),
      window.onDidChangeTextEditorVisibleRanges(({ textEditor }) =>
        this.#onScroll(textEditor.document),
      ),
    ];
  }

  /** Requests the highlights of one document again, or those of all. */
  refresh(document?: TextDocument): void {
    for (const each of visibleDocuments()) {
      if (document === undefined || each === document) void this.#update(each);
    }
  }

  dispose(): void {
    this.#isDisposed = true;
    for (const each of this.#disposables) each.dispose();
  }

  #onDocumentChanged({ document, contentChanges }: TextDocumentChangeEvent): void {
    const state = this.#states.get(document);
    if (state === undefined) return;
    const change = { version: document.version, contentChanges };
    state.changes?.push(change);
    state.highlights &&= highlightsAfterChange(state.highlights, change);
    const line = contentChanges.reduce(
      (min, { range }) => Math.min(min, range.start.line),
      Infinity,
    );
    for (const editor of editorsOf(document)) {
      this.#painter.invalidate(editor, line);
      this.#paint(editor);
    }
  }

  #onScroll(document: TextDocument): void {
    const state = this.#states.get(document);
    if (state === undefined) return;
    if (JSON.stringify(intervalsOf(document)) !== JSON.stringify(state.intervals))
      void this.#update(document);
  }

  async #update(document: TextDocument): Promise<void> {
    if (!hasTerms(document) && !this.#isJsonLog(document)) {
      if (!this.#states.delete(document)) return;
      for (const editor of editorsOf(document)) this.#painter.paint(editor, []);
      return;
    }
    const state = this.#states.get(document) ?? initialState();
    this.#states.set(document, state);
    state.isOutdated = true;
    if (state.isRequesting) return;
    state.isRequesting = true;
    while (state.isOutdated) {
      state.isOutdated = false;
      await this.#fetch(document, state);
      const painted = editorsOf(document).filter((editor) => this.#paint(editor));
      // Without this wait, outdated decorations would queue up in a busy window, and delay the panel, too.
      if (painted.length > 0) await tabsSettled();
    }
    state.isRequesting = false;
  }

  /** Without a usable response, the known highlights stay. */
  async #fetch(document: TextDocument, state: DocumentState): Promise<void> {
    state.intervals = intervalsOf(document);
    if (state.intervals.length === 0) return;
    const { version } = document;
    const changes: DocumentChange[] = [];
    state.changes = changes;
    const response = await this.#request(document, state.intervals);
    state.changes = null;
    if (response === null || response.version < version) return;
    state.highlights = changes
      .filter((change) => change.version > response.version)
      .reduce(highlightsAfterChange, response);
  }

  /** Returns whether any decoration has changed. */
  #paint(editor: TextEditor): boolean {
    const { document, selections } = editor;
    const state = this.#states.get(document);
    if (state === undefined || this.#isDisposed || !window.visibleTextEditors.includes(editor))
      return false;
    state.role = this.#roleOf(document);
    if (state.highlights === null) return false;
    const { version, lines, wins, footer, termColours } = state.highlights;
    // The newer text causes a request of its own.
    if (version !== document.version) return false;

    const isSelected = (line: number) =>
      selections.some(
        ({ isEmpty, start, end }) => !isEmpty && start.line <= line && line <= end.line,
      );
    const spans = lines.flatMap((each) => styledSpansOf(each, isSelected(each.line), termColours));
    spans.push(...wins.map((win) => rulerSpan(win, termColours)));
    if (footer !== null) {
      const text = [footer.node, state.role, footer.status].filter(Boolean).join(" · ");
      spans.push(noteSpan(pastLastLine, 0, text));
    }
    return this.#painter.paint(editor, spans);
  }

  #updateRoles(): void {
    for (const document of visibleDocuments()) {
      const state = this.#states.get(document);
      if (state === undefined || state.role === this.#roleOf(document)) continue;
      for (const editor of editorsOf(document)) this.#paint(editor);
    }
  }

  /** Only a running cluster has roles. The last line of a node's output may be days old. */
  #roleOf(document: TextDocument): string | undefined {
    const { started } = this.#lab;
    if (started.kind !== "running") return undefined;
    const { view } = started.running.watch;
    const owner = logOwner(document, started.running);
    const node = owner && view.nodes.get(owner.node);
    if (node === undefined) return undefined;
    // Beside a simulation, a role would contradict the panel.
    const isBehind = this.#lab.running !== started.running;
    return isBehind ? "in your cluster" : nodeSummary(node, view).word;
  }
}

function initialState(): DocumentState {
  return {
    highlights: null,
    intervals: [],
    role: undefined,
    changes: null,
    isRequesting: false,
    isOutdated: false,
  };
}

function visibleDocuments(): ReadonlySet<TextDocument> {
  return new Set(window.visibleTextEditors.map(({ document }) => document));
}

function editorsOf(document: TextDocument): readonly TextEditor[] {
  return window.visibleTextEditors.filter((editor) => editor.document === document);
}

function hasTerms({ languageId, fileName }: TextDocument): boolean {
  return (
    ["raft-log", "raft-account", "raft-output"].includes(languageId) ||
    fileName.endsWith(".storage")
  );
}

/** Folded terms, and several editors, divide the visible lines into several ranges. */
function intervalsOf(document: TextDocument): readonly LineInterval[] {
  const visibleRanges = editorsOf(document)
    .flatMap((editor) => editor.visibleRanges)
    .toSorted((one, other) => one.start.line - other.start.line);
  const intervals: { from: number; to: number }[] = [];
  for (const { start, end } of visibleRanges) {
    const from = Math.max(0, Math.floor(start.line / blockLines) - 1) * blockLines;
    const to = (Math.floor(end.line / blockLines) + 2) * blockLines;
    const last = intervals.at(-1);
    if (last !== undefined && from <= last.to) last.to = Math.max(last.to, to);
    else intervals.push({ from, to });
  }
  return intervals;
}

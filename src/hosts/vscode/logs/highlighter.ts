import {
  window,
  workspace,
  type Disposable,
  type TextDocument,
  type TextDocumentChangeEvent,
  type TextEditor,
} from "vscode";
import { nodeSummary, type Lab } from "../../../commands/index.ts";
import type { Highlights, LineInterval } from "../../../sources/files/index.ts";
import { t } from "../ui/translate.ts";
import { Throttle } from "../ui/throttle.ts";
import { logOwner } from "../window/log-owner.ts";
import { HighlightPainter } from "./highlight-painter.ts";
import { noteSpan, styledSpansOf } from "./highlight-styles.ts";

/** Resolves to null if the language server does not know the document. Never rejects. */
export type RequestHighlights = (
  document: TextDocument,
  intervals: readonly LineInterval[],
) => Promise<Highlights | null>;

interface EditorState {
  highlights: Highlights | null;
  intervals: readonly LineInterval[];
  role: string | undefined;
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
  readonly #painter = new HighlightPainter();
  readonly #states = new WeakMap<TextEditor, EditorState>();
  readonly #disposables: readonly Disposable[];
  #isDisposed = false;

  constructor(lab: Lab, request: RequestHighlights) {
    this.#lab = lab;
    this.#request = request;
    const roleThrottle = new Throttle(100, () => this.#updateRoles());
    this.#disposables = [
      this.#painter,
      roleThrottle,
      lab.onDidChange(() => roleThrottle.schedule()),
      lab.onDidHappen(() => roleThrottle.schedule()),
      window.onDidChangeVisibleTextEditors(() => this.refresh()),
      // This event also comes when a document gets another language.
      workspace.onDidOpenTextDocument(() => this.refresh()),
      workspace.onDidChangeTextDocument((event) => this.#onDocumentChanged(event)),
      window.onDidChangeTextEditorSelection(({ textEditor }) => this.#paint(textEditor)),
      window.onDidChangeTextEditorVisibleRanges(({ textEditor }) => this.#onScroll(textEditor)),
    ];
  }

  /** Requests the highlights of one document again, or those of all. */
  refresh(document?: TextDocument): void {
    for (const editor of window.visibleTextEditors) {
      if (document === undefined || editor.document === document) void this.#update(editor);
    }
  }

  dispose(): void {
    this.#isDisposed = true;
    for (const each of this.#disposables) each.dispose();
  }

  #onDocumentChanged(event: TextDocumentChangeEvent): void {
    const { document, contentChanges } = event;
    const line = contentChanges.reduce(
      (min, { range }) => Math.min(min, range.start.line),
      Infinity,
    );
    for (const editor of window.visibleTextEditors) {
      const state = this.#states.get(editor);
      if (editor.document !== document || state === undefined) continue;
      this.#painter.invalidate(editor, line);
      state.highlights &&= afterChange(state.highlights, event);
      this.#paint(editor);
    }
  }

  #onScroll(editor: TextEditor): void {
    const state = this.#states.get(editor);
    if (state === undefined) return;
    if (JSON.stringify(intervalsOf(editor)) !== JSON.stringify(state.intervals))
      void this.#update(editor);
  }

  async #update(editor: TextEditor): Promise<void> {
    if (!hasTerms(editor.document)) {
      if (this.#states.delete(editor)) this.#painter.paint(editor, []);
      return;
    }
    const state = this.#states.get(editor) ?? initialState();
    this.#states.set(editor, state);
    state.isOutdated = true;
    if (state.isRequesting) return;
    state.isRequesting = true;
    while (state.isOutdated) {
      state.isOutdated = false;
      state.intervals = intervalsOf(editor);
      state.highlights = await this.#request(editor.document, state.intervals);
      this.#paint(editor);
    }
    state.isRequesting = false;
  }

  #paint(editor: TextEditor): void {
    const state = this.#states.get(editor);
    if (state === undefined || this.#isDisposed || !window.visibleTextEditors.includes(editor))
      return;
    const { document, selections } = editor;
    state.role = this.#roleOf(document);
    if (state.highlights === null) return this.#painter.paint(editor, []);
    const { version, lines, footer, termColours } = state.highlights;
    // The newer text causes a request of its own.
    if (version !== document.version) return;

    const isSelected = (line: number) =>
      selections.some(
        ({ isEmpty, start, end }) => !isEmpty && start.line <= line && line <= end.line,
      );
    const spans = lines.flatMap((each) => styledSpansOf(each, isSelected(each.line), termColours));
    if (footer !== null) {
      const text = [footer.node, state.role, footer.status].filter(Boolean).join(" · ");
      spans.push(noteSpan(pastLastLine, 0, text));
    }
    this.#painter.paint(editor, spans);
  }

  #updateRoles(): void {
    for (const editor of window.visibleTextEditors) {
      const state = this.#states.get(editor);
      if (state !== undefined && state.role !== this.#roleOf(editor.document)) this.#paint(editor);
    }
  }

  /** Only a running cluster has roles. The last line of a node's output may be days old. */
  #roleOf(document: TextDocument): string | undefined {
    const { started } = this.#lab;
    if (started.kind !== "running") return undefined;
    const { view } = started.running.watch;
    const owner = logOwner(document, started.running);
    const node = owner && view.nodes.get(owner.node);
    return node && nodeSummary(node, view, t).word;
  }
}

/** If the change appends the lines that the server has announced, their highlights are known already. */
function afterChange(
  highlights: Highlights,
  { document, contentChanges }: TextDocumentChangeEvent,
): Highlights {
  const { version, lines, appended } = highlights;
  const [change, ...others] = contentChanges;
  if (appended === null || change === undefined || others.length > 0) return highlights;
  const { start, isEmpty } = change.range;
  const isAtEnd = isEmpty && start.line === appended.from && start.character === 0;
  if (!isAtEnd || change.text !== appended.text || document.version !== version + 1)
    return highlights;
  return {
    ...highlights,
    version: document.version,
    lines: [...lines, ...appended.lines],
    appended: null,
  };
}

function initialState(): EditorState {
  return {
    highlights: null,
    intervals: [],
    role: undefined,
    isRequesting: false,
    isOutdated: false,
  };
}

function hasTerms({ languageId, fileName }: TextDocument): boolean {
  return (
    languageId === "raft-log" || languageId === "raft-account" || fileName.endsWith(".storage")
  );
}

/** Folded terms divide the visible lines into several ranges. */
function intervalsOf({ visibleRanges }: TextEditor): readonly LineInterval[] {
  const intervals: { from: number; to: number }[] = [];
  for (const { start, end } of visibleRanges) {
    const from = Math.max(0, Math.floor(start.line / blockLines) - 1) * blockLines;
    const to = (Math.floor(end.line / blockLines) + 2) * blockLines;
    const last = intervals.at(-1);
    if (last !== undefined && from <= last.to) last.to = to;
    else intervals.push({ from, to });
  }
  return intervals;
}

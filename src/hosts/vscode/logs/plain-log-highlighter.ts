import { window, workspace, type Disposable, type TextDocument, type TextEditor } from "vscode";
import { TimeSlicer } from "../../../platform/index.ts";
import {
  findRoleWords,
  hasTermsAndRoles,
  PrintedLineHighlighter,
} from "../../../sources/other-logs/index.ts";
import { withoutOverlap, type HighlightSpan } from "../../../sources/file-text/index.ts";
import { termColoursOf } from "../../../trace/index.ts";
import { electionLinesOf, startOfDocument } from "../ui/document-start.ts";
import { Throttle } from "../ui/throttle.ts";
import { HighlightPainter } from "./highlight-painter.ts";
import { styledSpansOf } from "./highlight-styles.ts";

/** So many lines above and below the visible ones are drawn, too, so scrolling finds them ready. */
const marginLines = 40;

/** Colours a log with terms and roles that keeps its own language. It needs no language server, and reports nothing. */
export class PlainLogHighlighter implements Disposable {
  readonly #mayColour: (document: TextDocument) => boolean;
  readonly #logs = new WeakSet<TextDocument>();
  /** The spans of the lines that an editor showed last, by their texts. Scrolling reads only the new lines. */
  readonly #known = new WeakMap<TextEditor, ReadonlyMap<string, readonly HighlightSpan[]>>();
  readonly #painter = new HighlightPainter();
  readonly #throttle = new Throttle(50, () => {
    for (const editor of window.visibleTextEditors) void this.#paint(editor);
  });
  #isDisposed = false;
  readonly #disposables: readonly Disposable[];

  constructor(mayColour: (document: TextDocument) => boolean) {
    this.#mayColour = mayColour;
    const refreshIfLog = (document: TextDocument) => {
      if (this.#logs.has(document)) this.refresh();
    };
    this.#disposables = [
      this.#painter,
      this.#throttle,
      window.onDidChangeVisibleTextEditors(() => this.refresh()),
      workspace.onDidChangeConfiguration(() => this.refresh()),
      // This event also comes when a document gets another language.
      workspace.onDidOpenTextDocument(refreshIfLog),
      window.onDidChangeTextEditorVisibleRanges(({ textEditor }) =>
        refreshIfLog(textEditor.document),
      ),
      window.onDidChangeTextEditorSelection(({ textEditor }) => refreshIfLog(textEditor.document)),
      workspace.onDidChangeTextDocument(({ document }) => {
        for (const editor of window.visibleTextEditors)
          if (editor.document === document) this.#painter.invalidate(editor, 0);
        refreshIfLog(document);
      }),
    ];
  }

  /** Decides by its present text whether a document gets colours. */
  examine(document: TextDocument): void {
    if ([startOfDocument(document), electionLinesOf(document)].some(hasTermsAndRoles))
      this.#logs.add(document);
    else this.#logs.delete(document);
    this.refresh();
  }

  refresh(): void {
    this.#throttle.schedule();
  }

  dispose(): void {
    this.#isDisposed = true;
    for (const each of this.#disposables) each.dispose();
  }

  async #paint(editor: TextEditor): Promise<void> {
    const { document } = editor;
    const isColoured = () => this.#logs.has(document) && this.#mayColour(document);
    const shown = () =>
      (isColoured() ? linesNearSight(editor) : []).map((line) => ({
        line,
        text: document.lineAt(line).text,
      }));
    const [before, known] = [this.#known.get(editor), new Map<string, readonly HighlightSpan[]>()];
    const slicer = new TimeSlicer();
    for (const { text } of shown()) {
      known.set(text, before?.get(text) ?? spansOf(text));
      if (slicer.isOver) await slicer.rest();
    }
    if (this.#isDisposed) return;
    this.#known.set(editor, known);
    const { selection } = editor;
    const colours = termColoursOf([]);
    // A line that has come into sight meanwhile has caused a refresh of its own.
    const spans = shown().flatMap(({ line, text }) => {
      const isSelected =
        !selection.isEmpty && selection.start.line <= line && line <= selection.end.line;
      return styledSpansOf({ line, spans: known.get(text) ?? [] }, isSelected, colours);
    });
    this.#painter.paint(editor, spans);
  }
}

function linesNearSight({ document, visibleRanges }: TextEditor): readonly number[] {
  const lines = new Set<number>();
  for (const { start, end } of visibleRanges) {
    const to = Math.min(document.lineCount, end.line + marginLines);
    for (let line = Math.max(0, start.line - marginLines); line < to; line++) lines.add(line);
  }
  return [...lines];
}

function spansOf(text: string): readonly HighlightSpan[] {
  const spans = new PrintedLineHighlighter([text]).spansOf(0);
  return withoutOverlap([...spans, ...findRoleWords(text)]);
}

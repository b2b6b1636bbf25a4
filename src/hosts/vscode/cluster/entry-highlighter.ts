import {
  Range,
  ThemeColor,
  window,
  workspace,
  type Disposable,
  type TextDocument,
  type TextEditor,
} from "vscode";
import { entryAt, type LogIndex } from "../../../raft/index.ts";
import type { ClusterView, NodeView } from "../../../trace/index.ts";
import type { NodeEntry } from "../../../views/panel/index.ts";
import type { WindowContext } from "../window/window-context.ts";
import { logOwner } from "../window/log-owner.ts";
import type { LogScrollSynchronizer } from "./log-scroll-synchronizer.ts";

/**
 * Links the panel's grid and the open logs. Pointing at an entry highlights its line in each file, and the cursor in
 * a file highlights its cell.
 */
export class EntryHighlighter implements Disposable {
  readonly #context: Pick<WindowContext, "lab" | "panel">;
  readonly #disposables: readonly Disposable[];
  readonly #highlight = window.createTextEditorDecorationType({
    isWholeLine: true,
    backgroundColor: new ThemeColor("editor.hoverHighlightBackground"),
    borderColor: new ThemeColor("focusBorder"),
    borderStyle: "solid",
    borderWidth: "1px 0",
  });
  #index: LogIndex | null = null;
  #lines: ReadonlyMap<TextEditor, number> = new Map();
  #cursor: NodeEntry | null = null;

  constructor(
    context: Pick<WindowContext, "lab" | "panel">,
    scrolling: Pick<LogScrollSynchronizer, "peek">,
  ) {
    this.#context = context;
    const refresh = (): void => {
      this.#showLines();
      this.#showCursor();
    };
    this.#disposables = [
      this.#highlight,
      context.panel.onDidPoint((index) => {
        if (index === this.#index) return;
        this.#index = index;
        this.#showLines();
        scrolling.peek(this.#lines);
      }),
      context.panel.onDidChange(refresh),
      window.onDidChangeVisibleTextEditors(refresh),
      window.onDidChangeActiveTextEditor(refresh),
      window.onDidChangeTextEditorSelection(refresh),
      workspace.onDidChangeTextDocument(refresh),
    ];
  }

  dispose(): void {
    for (const each of this.#disposables) each.dispose();
  }

  #showLines(): void {
    const lines = new Map<TextEditor, number>();
    for (const editor of window.visibleTextEditors) {
      const line = this.#index === null ? undefined : this.#lineOf(this.#index, editor.document);
      if (line !== undefined) {
        lines.set(editor, line);
        editor.setDecorations(this.#highlight, [new Range(line, 0, line, 0)]);
      } else if (this.#lines.has(editor)) editor.setDecorations(this.#highlight, []);
    }
    this.#lines = lines;
  }

  #showCursor(): void {
    const editor = window.activeTextEditor;
    const entry = editor === undefined ? null : this.#entryAtCursor(editor);
    if (entry?.node === this.#cursor?.node && entry?.index === this.#cursor?.index) return;
    this.#cursor = entry;
    this.#context.panel.showCursor(entry);
  }

  /** In the past, the grid may show an entry on other nodes that this node got later. */
  #lineOf(index: LogIndex, document: TextDocument): number | undefined {
    const owner = logOwner(document, this.#context.lab.latestStarted);
    if (owner === undefined) return undefined;
    const line = index - owner.firstIndex;
    const nodes = [...(this.#shownView()?.nodes.values() ?? [])];
    return nodes.some((node) => holdsEntry(document, line, node, index)) ? line : undefined;
  }

  #entryAtCursor({ document, selection }: TextEditor): NodeEntry | null {
    const owner = logOwner(document, this.#context.lab.latestStarted);
    const node = owner && this.#shownView()?.nodes.get(owner.node);
    if (owner === undefined || node === undefined) return null;
    const { line } = selection.active;
    const index = owner.firstIndex + line;
    return holdsEntry(document, line, node, index) ? { node: node.id, index } : null;
  }

  /** Undefined if the panel shows another run than the one that has written the files. */
  #shownView(): ClusterView | undefined {
    const { lab, panel } = this.#context;
    const { run, session } = panel;
    if (!panel.isVisible || run === undefined || run !== lab.latestStarted?.run) return undefined;
    return session?.isPast === true ? run.history.moment(session.seq).view : run.watch.view;
  }
}

/** Index and term identify an entry (§5.3). Another leader may have overwritten the one that the grid shows. */
function holdsEntry(
  document: TextDocument,
  line: number,
  { log }: NodeView,
  index: LogIndex,
): boolean {
  const entry = entryAt(log, index);
  if (entry === undefined || line < 0 || line >= document.lineCount) return false;
  return document.lineAt(line).text.includes(`"term": ${entry.term},`);
}

import {
  Disposable,
  Range,
  Selection,
  TextEditorRevealType,
  TextEditorSelectionChangeKind,
  ThemeColor,
  ViewColumn,
  window,
  type TextEditor,
  type Uri,
} from "vscode";
import { argumentFields } from "../../../commands/index.ts";
import type { LoggedRun } from "../index.ts";
import { isArchive } from "../../../sources/file-text/index.ts";
import type { Run } from "../../../run/index.ts";
import type { HandlerShown } from "../../../hosts/vscode/ui/api.ts";
import { refuse, type Refused } from "../../../hosts/vscode/ui/notifications.ts";
import type { ClusterPanel } from "../../../hosts/vscode/window/panel.ts";

/**
 * Connects the panel with the lines of the logs that it plays. The line of the moment on the panel is
 * marked. If the user clicks a line or moves the cursor to it, the panel shows its moment. This ends when
 * the panel shows another run.
 */
export class PanelLogLineSynchronizer implements Disposable {
  readonly #panel: ClusterPanel;
  readonly #run: Run;
  readonly #logged: LoggedRun;
  /** The URIs of the logs, by the names of the files. */
  readonly #uris: ReadonlyMap<string, Uri>;
  readonly #decoration = window.createTextEditorDecorationType({
    isWholeLine: true,
    backgroundColor: new ThemeColor("editor.stackFrameHighlightBackground"),
    overviewRulerColor: new ThemeColor("editor.stackFrameHighlightBackground"),
  });
  readonly #subscriptions: Disposable;
  #seq = -1;

  /** Connects the lines with the panel until it shows another run. */
  static follow(
    panel: ClusterPanel,
    run: Run,
    logged: LoggedRun,
    uris: ReadonlyMap<string, Uri>,
  ): Disposable {
    logsOfRuns.set(run, uris);
    return new PanelLogLineSynchronizer(panel, run, logged, uris);
  }

  private constructor(
    panel: ClusterPanel,
    run: Run,
    logged: LoggedRun,
    uris: ReadonlyMap<string, Uri>,
  ) {
    this.#panel = panel;
    this.#run = run;
    this.#logged = logged;
    this.#uris = uris;
    this.#subscriptions = Disposable.from(
      this.#decoration,
      panel.onDidChange(() => this.#onPanelChanged()),
      window.onDidChangeVisibleTextEditors(() => this.#highlightLine(false)),
      window.onDidChangeTextEditorSelection(({ textEditor, kind }) => {
        // Only a click or a key of the user shows another moment. Commands move the cursor, too.
        const isByHand =
          kind === TextEditorSelectionChangeKind.Mouse ||
          kind === TextEditorSelectionChangeKind.Keyboard;
        if (isByHand) this.#seekToCursor(textEditor);
      }),
    );
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }

  #onPanelChanged(): void {
    if (this.#panel.run !== this.#run) return this.dispose();
    const seq = this.#panel.session?.seq ?? -1;
    if (seq === this.#seq) return;
    this.#seq = seq;
    this.#highlightLine(true);
  }

  #highlightLine(isMoved: boolean): void {
    const statement = this.#logged.lines.slice(0, this.#seq).findLast((each) => each !== undefined);
    for (const editor of window.visibleTextEditors) {
      const file = this.#fileIn(editor);
      if (file === undefined) continue;
      if (statement === undefined || statement.log.file !== file) {
        editor.setDecorations(this.#decoration, []);
        continue;
      }
      const range = new Range(statement.line, 0, statement.line, 0);
      editor.setDecorations(this.#decoration, [range]);
      const isOutOfSight = !editor.visibleRanges.some((each) => each.contains(range));
      if (isMoved && isOutOfSight) editor.revealRange(range, TextEditorRevealType.InCenter);
    }
  }

  #seekToCursor(editor: TextEditor): void {
    const file = this.#fileIn(editor);
    if (file === undefined || this.#panel.run !== this.#run) return;
    const seq = this.#lastEventUpTo(file, editor.selection.active.line);
    if (seq === -1 || seq + 1 === this.#seq) return;
    this.#seq = seq + 1;
    this.#panel.session?.seek(seq + 1);
    this.#highlightLine(false);
    this.#panel.refresh();
  }

  /** The last event of this line, or else of the nearest line above it that is played; -1 if there is none. */
  #lastEventUpTo(file: string, line: number): number {
    let nearest = { seq: -1, line: 0 };
    for (const [seq, each] of this.#logged.lines.entries()) {
      if (each?.log.file === file && nearest.line <= each.line && each.line <= line)
        nearest = { seq, line: each.line };
    }
    return nearest.seq;
  }

  #fileIn({ document }: TextEditor): string | undefined {
    const uri = document.uri.toString();
    for (const [file, each] of this.#uris) if (each.toString() === uri) return file;
    return undefined;
  }
}

const logsOfRuns = new WeakMap<Run, ReadonlyMap<string, Uri>>();

/** Opens the `{ file, line }` of a log that the panel plays. The panel stays in sight. */
export async function goToLogLine(
  raw: unknown,
  { run, page }: ClusterPanel,
): Promise<HandlerShown | Refused> {
  const { file, line } = argumentFields(raw);
  const uri = run && typeof file === "string" ? logsOfRuns.get(run)?.get(file) : undefined;
  if (uri === undefined || typeof line !== "number" || !Number.isInteger(line) || line < 1) {
    return refuse("Choose a line in the summary of the logs on the cluster panel.");
  }
  if (typeof file === "string" && file.split("/").slice(0, -1).some(isArchive)) {
    return refuse("This line is in an archive. Unpack it to open the log.");
  }
  const beside = window.visibleTextEditors.find(
    ({ viewColumn }) => viewColumn !== undefined && viewColumn !== page?.viewColumn,
  );
  const selection = new Range(line - 1, 0, line - 1, 0);
  const editor = await window.showTextDocument(uri, {
    selection,
    viewColumn: beside?.viewColumn ?? ViewColumn.Beside,
  });
  // The line is selected from its end, so that its beginning stays in sight.
  const { range } = editor.document.lineAt(editor.selection.active);
  editor.selection = new Selection(range.end, range.start);
  return { file: uri.fsPath, line };
}

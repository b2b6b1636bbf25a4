import {
  Range,
  TextEditorRevealType,
  window,
  workspace,
  type Disposable,
  type TextDocumentChangeEvent,
  type TextEditor,
} from "vscode";
import type { Lab } from "../../../commands/index.ts";
import type { fileStack } from "./file-stack.ts";
import { tabsSettled } from "../ui/tabs.ts";
import { logOwner } from "../window/log-owner.ts";

/** With `editor.smoothScrolling`, an editor moves for 125 ms. */
const smoothScrollMillis = 200;

/** A column beyond the end. A wrapped entry has its value in its last row. */
const lastColumn = 1_000_000_000;

/** Lines that begin to wrap take twice the room. Locked scrolling also moves all logs up, but keeps about as many lines. */
const minShareAfterScrolling = 2 / 3;

/** The first line in sight, and the number of lines in sight. */
interface ScrollPosition {
  readonly top: number;
  readonly lines: number;
}

type Stack = Pick<typeof fileStack, "logEditors" | "onDidShowLogs">;

/**
 * The logs beside the panel follow their ends. When the user scrolls one of them up, all show the same entries,
 * until the user scrolls to an end again, or starts a cluster.
 */
export class LogScrollSynchronizer implements Disposable {
  readonly #stack: Stack;
  readonly #lab: Pick<Lab, "latestStarted" | "onDidChange">;
  readonly #disposables: readonly Disposable[];
  readonly #positions = new WeakMap<TextEditor, ScrollPosition>();
  /** The editors that move without the user, each with its latest move. VS Code does not report who has scrolled. */
  readonly #moving = new WeakMap<TextEditor, symbol>();
  /** The logs that have just left their ends, while it is not known yet whether the user has done that. */
  readonly #leaving = new Set<TextEditor>();
  #isFollowing = true;

  constructor(stack: Stack, lab: Pick<Lab, "latestStarted" | "onDidChange">) {
    this.#stack = stack;
    this.#lab = lab;
    let cluster = lab.latestStarted;
    this.#disposables = [
      stack.onDidShowLogs(({ isAtEnd }) => this.#begin(isAtEnd)),
      // After a reload, VS Code moves the restored editors while it wraps their lines. That looks like the user's scrolling.
      lab.onDidChange(() => {
        if (lab.latestStarted !== cluster) this.#begin(true);
        cluster = lab.latestStarted;
      }),
      window.onDidChangeVisibleTextEditors(() => this.#adoptEditors()),
      window.onDidChangeTextEditorVisibleRanges(({ textEditor }) => this.#onScroll(textEditor)),
      workspace.onDidChangeTextDocument((change) => this.#onChange(change)),
    ];
  }

  /** Brings these lines into sight, and the other logs back to their ends. A user who has scrolled keeps their place. */
  peek(lines: ReadonlyMap<TextEditor, number>): void {
    if (!this.#isFollowing) return;
    for (const editor of this.#stack.logEditors) {
      const line = lines.get(editor);
      if (line === undefined) this.#revealEnd(editor);
      else if (line < topOf(editor) || line > bottomOf(editor) || this.#moving.has(editor)) {
        this.#move(editor, line, TextEditorRevealType.InCenterIfOutsideViewport);
      }
    }
  }

  dispose(): void {
    for (const each of this.#disposables) each.dispose();
  }

  #begin(isFollowing: boolean): void {
    this.#isFollowing = isFollowing;
    this.#adoptEditors();
    this.#follow();
  }

  /** A log gets a new editor when it is reloaded or comes to the front. VS Code then restores its old position. */
  #adoptEditors(): void {
    for (const editor of this.#stack.logEditors.filter((each) => !this.#positions.has(each))) {
      this.#positions.set(editor, placeOf(editor));
      if (this.#isFollowing) void tabsSettled().then(() => this.#follow());
      else void this.#ignoreScrolling(editor);
    }
  }

  #follow(): void {
    if (this.#isFollowing) this.#stack.logEditors.forEach((editor) => this.#revealEnd(editor));
  }

  /** A needless request could reach a busy window after the user has begun to scroll. */
  #revealEnd(editor: TextEditor): void {
    if (editor.document.isDirty || (showsEnd(editor) && !this.#moving.has(editor))) return;
    const line = endOf(editor);
    const { InCenter, Default } = TextEditorRevealType;
    const range = new Range(line, lastColumn, line, lastColumn);
    editor.revealRange(range, isCramped(editor) ? InCenter : Default);
  }

  #onChange({ document, contentChanges: [change], reason }: TextDocumentChangeEvent): void {
    // A node writes whole entries. `isDirty` is still false for the first key of a user's edit.
    if (change === undefined || reason !== undefined || !change.text.includes("}")) return;
    const editors = this.#stack.logEditors;
    const changed = editors.find((editor) => editor.document === document);
    if (changed === undefined) return;
    // Short logs that were opened at an entry cannot be scrolled to their ends.
    this.#isFollowing ||=
      !document.isDirty &&
      editors.every((editor) =>
        editor === changed ? bottomOf(editor) >= change.range.end.line : showsEnd(editor),
      );
    if (this.#isFollowing) this.#revealEnd(changed);
  }

  #onScroll(editor: TextEditor): void {
    const { top, lines } = placeOf(editor);
    const before = this.#positions.get(editor) ?? { top, lines };
    this.#positions.set(editor, { top, lines });
    const editors = this.#stack.logEditors;
    if (this.#moving.has(editor) || !editors.includes(editor)) return;
    if (top === before.top) {
      // A zoom hides the ends of all logs, or several lines at once. The first pixels of a user's scrolling do neither.
      const areCut = editors.filter((each) => !showsEnd(each)).length > 1;
      if (areCut || endOf(editor) - bottomOf(editor) > 2) this.#follow();
      return;
    }
    const isDownward = top > before.top;
    // Following moves a log down. A log that gets shorter moves up, but still shows its end.
    if (this.#isFollowing && (isDownward || showsEnd(editor))) return;
    const hasFewerLines = lines < minShareAfterScrolling * before.lines;
    if (!isDownward && hasFewerLines && (this.#isFollowing || this.#leaving.size > 0))
      return void this.#leaveEnd(editor);
    this.#isFollowing = isDownward && showsEnd(editor);
    if (this.#isFollowing) this.#follow();
    else this.#alignWith(editor);
  }

  /** If several logs move up and show far fewer lines, these have wrapped anew, as after a zoom. */
  async #leaveEnd(editor: TextEditor): Promise<void> {
    this.#isFollowing = false;
    const isFirst = this.#leaving.size === 0;
    this.#leaving.add(editor);
    if (!isFirst) return;
    await tabsSettled();
    this.#isFollowing ||= this.#leaving.size > 1;
    this.#leaving.clear();
    if (this.#isFollowing) this.#follow();
    else this.#alignWith(editor);
  }

  #alignWith(editor: TextEditor): void {
    const index = topOf(editor) + this.#firstIndexOf(editor);
    for (const other of this.#stack.logEditors.filter((each) => each !== editor)) {
      this.#move(other, Math.max(index - this.#firstIndexOf(other), 0), TextEditorRevealType.AtTop);
    }
  }

  #move(editor: TextEditor, line: number, how: TextEditorRevealType): void {
    editor.revealRange(new Range(line, 0, line, 0), how);
    void this.#ignoreScrolling(editor);
  }

  async #ignoreScrolling(editor: TextEditor): Promise<void> {
    const move = Symbol();
    this.#moving.set(editor, move);
    await tabsSettled();
    setTimeout(
      () => this.#moving.get(editor) === move && this.#moving.delete(editor),
      smoothScrollMillis,
    );
  }

  #firstIndexOf({ document }: TextEditor): number {
    return logOwner(document, this.#lab.latestStarted)?.firstIndex ?? 1;
  }
}

function placeOf(editor: TextEditor): ScrollPosition {
  return { top: topOf(editor), lines: bottomOf(editor) - topOf(editor) + 1 };
}

function topOf({ visibleRanges }: TextEditor): number {
  return visibleRanges[0]?.start.line ?? 0;
}

function bottomOf({ visibleRanges }: TextEditor): number {
  return visibleRanges.at(-1)?.end.line ?? 0;
}

function isCramped(editor: TextEditor): boolean {
  return topOf(editor) === bottomOf(editor);
}

/** The empty last line has the footer. An editor with room for only one line shows the last entry instead. */
function endOf(editor: TextEditor): number {
  return Math.max(editor.document.lineCount - (isCramped(editor) ? 2 : 1), 0);
}

function showsEnd(editor: TextEditor): boolean {
  return isCramped(editor) ? bottomOf(editor) === endOf(editor) : bottomOf(editor) >= endOf(editor);
}

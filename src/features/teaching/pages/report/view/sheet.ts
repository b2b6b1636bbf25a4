import { isolateTextBoxKeys } from "../../../../../views/frame/view/index.ts";
import type { FieldName, ShownReport } from "../protocol.ts";

interface Box {
  readonly key: FieldName;
  readonly element: HTMLInputElement | HTMLTextAreaElement;
}

/** The report itself, with a text box in the place of each field. */
export class ReportSheet {
  readonly element = document.createElement("div");
  readonly #styles = new CSSStyleSheet();
  readonly #typed: (key: FieldName, text: string) => void;
  /** The texts that the file may not have yet. A new version of the report must not replace them. */
  readonly #unsaved = new Map<string, string>();
  #boxes: readonly Box[] = [];
  /** The questions whose answers are about another cluster. */
  #unconfirmed: readonly string[] = [];
  /** The note below each such answer. */
  readonly #notes = new Map<Box, HTMLElement>();

  constructor(typed: (key: FieldName, text: string) => void) {
    this.#typed = typed;
    this.element.className = "sheet";
    document.adoptedStyleSheets = [this.#styles];
  }

  /** How many questions the report asks, and how many of them have an answer. */
  get answers(): { readonly all: number; readonly done: number } {
    const asked = this.#boxes.filter(({ key }) => key.kind === "answer");
    return { all: asked.length, done: asked.filter((box) => !this.#isOpen(box)).length };
  }

  show({ body, styles, fields, isReadOnly }: ShownReport): void {
    this.#notes.clear();
    const active = this.#boxes.find(({ element }) => element === document.activeElement);
    // In a layer, the report's own styles give way to those of the editor.
    void this.#styles.replace(`@layer report { ${styles} }`);
    this.element.innerHTML = body;
    this.#boxes = [...this.element.querySelectorAll<HTMLElement>("[data-field]")].flatMap(
      (placeholder) => {
        const field = fields[Number(placeholder.dataset["field"])];
        if (field === undefined) return [];
        const box = this.#box(field.key, field.text);
        box.element.readOnly = isReadOnly;
        placeholder.replaceWith(box.element, ...placeholder.querySelectorAll("img"));
        return [box];
      },
    );
    this.#drawNotes();
    if (active === undefined) return;
    const { element } = this.#boxes.find(({ key }) => idOf(key) === idOf(active.key)) ?? {};
    element?.focus();
    element?.setSelectionRange(active.element.selectionStart, active.element.selectionEnd);
  }

  askToConfirm(questions: readonly string[]): void {
    this.#unconfirmed = questions;
    this.#drawNotes();
  }

  allSaved(): void {
    this.#unsaved.clear();
  }

  /** Goes to the first question without an answer for this cluster, or else to the first question. */
  goToQuestion(): void {
    const asked = this.#boxes.filter(({ key }) => key.kind === "answer");
    const { element } = asked.find((box) => this.#isOpen(box)) ?? asked[0] ?? {};
    if (element === undefined) return;
    // `scrollIntoView` would also scroll the parts of VS Code around this page.
    const { top, height } = this.element.getBoundingClientRect();
    this.element.scrollBy({ top: element.getBoundingClientRect().top - top - height / 3 });
    element.focus({ preventScroll: true });
  }

  #isOpen(box: Box): boolean {
    return isEmpty(box) || this.#notes.has(box);
  }

  #drawNotes(): void {
    for (const box of this.#boxes) {
      const { key, element } = box;
      const isDue = this.#unconfirmed.includes(key.label) && !this.#unsaved.has(idOf(key));
      if (isDue === this.#notes.has(box)) continue;
      this.#notes.get(box)?.remove();
      this.#notes.delete(box);
      if (!isDue) continue;
      const [note, keep] = [document.createElement("div"), document.createElement("button")];
      note.className = "lack";
      keep.className = "link";
      keep.textContent = "Keep This Answer";
      keep.addEventListener("click", () => {
        element.focus({ preventScroll: true });
        this.#change(key, element.value);
      });
      note.append("You wrote this answer about another cluster.", " ", keep);
      element.after(note);
      this.#notes.set(box, note);
    }
  }

  /** Saving an answer again confirms it. */
  #change(key: FieldName, text: string): void {
    this.#unsaved.set(idOf(key), text);
    this.askToConfirm(this.#unconfirmed.filter((label) => label !== key.label));
    this.#typed(key, text);
  }

  #box(key: FieldName, text: string): Box {
    const element: HTMLInputElement | HTMLTextAreaElement = isAnswer(key)
      ? document.createElement("textarea")
      : document.createElement("input");
    const saved = isAnswer(key) ? text : text.replaceAll("\n", " ");
    element.value = this.#unsaved.get(idOf(key)) ?? saved;
    element.dir = "auto";
    element.setAttribute("aria-label", key.label);
    element.addEventListener("input", () => this.#change(key, element.value));
    element.addEventListener("keydown", isolateTextBoxKeys);
    return { key, element };
  }
}

function isAnswer({ kind }: FieldName): boolean {
  return kind === "answer" || kind === "earlierAnswer";
}

function idOf(key: FieldName): string {
  return isAnswer(key) ? `${key.repeats} ${key.label}` : key.kind;
}

function isEmpty({ element }: Box): boolean {
  return element.value.trim() === "";
}

import type { Checklist, ChecklistItem } from "./protocol.ts";

/** What only the page knows: which step is open, and what is being typed. */
export class ListState {
  /** The steps whose question the student has seen and left: with Next, or by doing another step. */
  readonly passed: Set<string>;
  /** The step that the student has opened, or is answering. */
  chosen: string | undefined;
  /** The host's answer may lag behind the keys, so the typed text counts until the host has it. */
  readonly #typed = new Map<string, { readonly text: string; isKnown: boolean }>();
  #shown: Checklist | undefined;
  #done: readonly string[] | undefined;
  /** The steps that were ticked last. The student may do steps with the palette, and in any order. */
  #latest: readonly string[] = [];

  constructor(passed: readonly string[]) {
    this.passed = new Set(passed);
  }

  /** `isTyping` is true while the keyboard is in an answer. */
  take(checklist: Checklist, isTyping: boolean): void {
    const { items, current } = checklist;
    const opened = this.#shown && this.openIn(this.#shown);
    const chosen = items.find(({ id }) => id === this.chosen);
    const done = items.filter(({ state }) => state === "done").map(({ id }) => id);
    const before = this.#done ?? done.slice(0, -1);
    const ticked = done.filter((id) => !before.includes(id));
    this.#done = done;
    if (ticked.length > 0) this.#latest = ticked;
    if (ticked.length > 0 && opened !== undefined && asks(opened)) this.passed.add(opened.id);
    // After Start Over, the steps ask again.
    for (const { id, state } of items) if (state === "open") this.passed.delete(id);
    const hasMovedOn = current !== this.#shown?.current || ticked.length > 0;
    const hasJustAsked = chosen !== undefined && asks(chosen) && this.#latest.includes(chosen.id);
    if (hasMovedOn && !hasJustAsked && !isTyping) this.chosen = undefined;
    this.#shown = checklist;
    for (const { id, question } of items) {
      const typed = this.#typed.get(id);
      if (typed === undefined) continue;
      if (question?.answer === typed.text.trim()) typed.isKnown = true;
      // The student has changed the answer in the report since.
      else if (typed.isKnown && !isTyping) this.#typed.delete(id);
    }
  }

  type(id: string, text: string): void {
    this.chosen = id;
    this.#typed.set(id, { text, isKnown: false });
  }

  pass(id: string): void {
    this.passed.add(id);
    this.chosen = undefined;
  }

  answerAt({ id, question }: ChecklistItem): string {
    return this.#typed.get(id)?.text ?? question?.answer ?? "";
  }

  /** The question of a step that is done comes before the next step, while the screen still shows what has happened. */
  openIn({ items, current }: Checklist): ChecklistItem | undefined {
    const waits = (item: ChecklistItem): boolean =>
      asks(item) && this.answerAt(item) === "" && !this.passed.has(item.id);
    const isFinished = items.at(-1)?.state === "done";
    return (
      items.find(({ id }) => id === this.chosen) ??
      (isFinished ? undefined : items.find(waits)) ??
      items.find(({ id }) => id === current)
    );
  }
}

function asks({ state, question }: ChecklistItem): boolean {
  return state === "done" && question !== null;
}

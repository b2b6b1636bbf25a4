import type { Checklist, ChecklistItem } from "./protocol.ts";

/** What only the page knows: which step is open, and what is being typed. */
export class ListState {
  /** The steps that the student has left with Next. */
  readonly passed: Set<string>;
  /** The step that the student has opened, or is answering. */
  chosen: string | undefined;
  /** The host's answer may lag behind the keys, so the typed text counts until the host has it. */
  readonly #typed = new Map<string, { readonly text: string; isKnown: boolean }>();
  #current: string | undefined;
  #done: readonly string[] | undefined;
  /** The steps that were ticked last. The student may do steps with the palette, and in any order. */
  #latest: readonly string[] = [];

  constructor(passed: readonly string[]) {
    this.passed = new Set(passed);
  }

  /** `isTyping` is true while the keyboard is in an answer. */
  take({ items, current }: Checklist, isTyping: boolean): void {
    const chosen = items.find(({ id }) => id === this.chosen);
    const done = items.filter(({ state }) => state === "done").map(({ id }) => id);
    const before = this.#done ?? done.slice(0, -1);
    const ticked = done.filter((id) => !before.includes(id));
    this.#done = done;
    if (ticked.length > 0) this.#latest = ticked;
    const hasMovedOn = current !== this.#current || ticked.length > 0;
    const asks = chosen !== undefined && this.#asks(chosen);
    if (hasMovedOn && !asks && !isTyping) this.chosen = undefined;
    this.#current = current;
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

  /** The step that was done last stays open for its question, because the panel still shows what has happened. */
  openIn({ items, current }: Checklist): ChecklistItem | undefined {
    const waits = (item: ChecklistItem): boolean =>
      this.#asks(item) && this.answerAt(item) === "" && !this.passed.has(item.id);
    const isFinished = items.at(-1)?.state === "done";
    return (
      items.find(({ id }) => id === this.chosen) ??
      items.find((item) => item.id === current || (waits(item) && !isFinished))
    );
  }

  #asks({ id, state, question }: ChecklistItem): boolean {
    return state === "done" && question !== null && this.#latest.includes(id);
  }
}

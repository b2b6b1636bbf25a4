import type { Checklist, ChecklistItem } from "./protocol.ts";

/** What outlives the page. VS Code discards a page when it is hidden, and in a reload. */
interface SavedListState {
  readonly skipped: readonly string[];
  readonly chosen: string | undefined;
  readonly hasBegun: boolean;
  readonly progress: string | undefined;
}

/** What only the page knows: which step is open, and what is being typed. */
export class ListState {
  /** The questions that the student has just left empty with Next. Otherwise Next would go round between two of them. */
  readonly #skipped: Set<string>;
  /** The step that the student has opened, or is answering. */
  #chosen: string | undefined;
  /** The work on the chosen step may tick others, and the student must still find the rest of its instructions. */
  #hasBegun = false;
  /** The host's answer may lag behind the keys, so the typed text counts until the host has it. */
  readonly #typed = new Map<string, { readonly text: string; isKnown: boolean }>();
  #shown: Checklist | undefined;
  /** The choice of an earlier page. It holds only if the lab has not moved on since. */
  readonly #earlier: Partial<Record<keyof SavedListState, unknown>>;

  /** `saved` is from an earlier page. Releases up to 0.11.0 saved only the skipped questions, as an array. */
  constructor(saved?: unknown) {
    this.#earlier = Array.isArray(saved) ? { skipped: saved } : (saved ?? {});
    const { skipped } = this.#earlier;
    this.#skipped = new Set(Array.isArray(skipped) ? skipped.map(String) : []);
  }

  get saved(): SavedListState {
    const progress = this.#shown && progressIn(this.#shown);
    return {
      skipped: [...this.#skipped],
      chosen: this.#chosen,
      hasBegun: this.#hasBegun,
      progress,
    };
  }

  /** `isTyping` is true while the keyboard is in an answer. */
  take(checklist: Checklist, isTyping: boolean): void {
    const { items } = checklist;
    if (this.#shown === undefined && this.#earlier.progress === progressIn(checklist)) {
      this.#chosen = items.find(({ id }) => id === this.#earlier.chosen)?.id;
      this.#hasBegun = this.#earlier.hasBegun === true;
    }
    const hasMovedOn =
      this.#shown !== undefined && progressIn(checklist) !== progressIn(this.#shown);
    if (this.#shown && hasSetback(checklist, this.#shown)) this.#hasBegun = false;
    const chosen = items.find(({ id }) => id === this.#chosen);
    const isUnfinished =
      chosen !== undefined && (chosen.state === "done" ? this.lacksAnswer(chosen) : this.#hasBegun);
    if (hasMovedOn && !isUnfinished && !isTyping) this.#choose(undefined);
    const unticked = this.#shown && untickedIn(checklist, this.#shown);
    if (unticked !== undefined && !isTyping) this.#choose(unticked.id);
    // After Start Over, the steps ask again.
    for (const { id, state } of items) if (state === "open") this.#skipped.delete(id);
    this.#shown = checklist;
    for (const { id, question } of items) {
      const typed = this.#typed.get(id);
      if (typed === undefined) continue;
      if (question?.answer === typed.text.trim() && question.isUnconfirmed !== true)
        typed.isKnown = true;
      // The student has changed the answer in the report since, or has started over.
      else if (typed.isKnown && !isTyping) this.#typed.delete(id);
    }
  }

  open(id: string): void {
    if (id !== this.opened?.id) this.#skipped.clear();
    this.#choose(id);
  }

  /** A step without a status only repeats the button of an earlier one, and the report can be written at any time. */
  press(key: string): void {
    const { opened } = this;
    if (opened?.button?.key === key && opened.text !== "" && opened.id !== "report")
      this.#hasBegun = true;
  }

  type(id: string, text: string): void {
    this.#choose(id);
    this.#typed.set(id, { text, isKnown: false });
  }

  /** Leaves the open step for the next one that is undone or unanswered, or else for the first such one. */
  next(): void {
    const { opened } = this;
    if (opened !== undefined && this.lacksAnswer(opened)) this.#skipped.add(opened.id);
    else this.#skipped.clear();
    const items = this.#shown?.items ?? [];
    const below = items.slice(items.findIndex((item) => item === opened) + 1);
    this.#choose(below.find((item) => this.#isDue(item))?.id);
  }

  answerAt({ id, question }: ChecklistItem): string {
    return this.#typed.get(id)?.text ?? question?.answer ?? "";
  }

  /** Only a step that is done asks its question. */
  lacksAnswer(item: ChecklistItem): boolean {
    const isEmpty = item.question !== null && this.answerAt(item).trim() === "";
    return item.state === "done" && (isEmpty || this.isUnconfirmed(item));
  }

  /** Typing confirms an answer, before the host has saved it. */
  isUnconfirmed({ id, question }: ChecklistItem): boolean {
    return question?.isUnconfirmed === true && !this.#typed.has(id);
  }

  get opened(): ChecklistItem | undefined {
    const items = this.#shown?.items ?? [];
    return items.find(({ id }) => id === this.#chosen) ?? items.find((item) => this.#isDue(item));
  }

  #choose(id: string | undefined): void {
    if (id !== this.#chosen) this.#hasBegun = false;
    this.#chosen = id;
  }

  #isDue(item: ChecklistItem): boolean {
    return (
      item.id === this.#shown?.current || (this.lacksAnswer(item) && !this.#skipped.has(item.id))
    );
  }
}

/** The step that says why a tick was lost. One fault can cost several ticks, and the failed step names it. */
function untickedIn({ items }: Checklist, before: Checklist): ChecklistItem | undefined {
  const first = items.find(
    ({ id, state }) =>
      state !== "done" && before.items.some((old) => old.id === id && old.state === "done"),
  );
  if (first === undefined) return undefined;
  return items.find(({ state }) => state === "broken") ?? (first.text === "" ? undefined : first);
}

/** A step has lost its tick, or has failed. */
function hasSetback({ items }: Checklist, before: Checklist): boolean {
  const rank = { broken: 0, open: 1, done: 2 };
  return items.some(({ id, state }) =>
    before.items.some((old) => old.id === id && rank[state] < rank[old.state]),
  );
}

function progressIn({ items, current }: Checklist): string {
  return [current, ...items.filter(({ state }) => state === "done").map(({ id }) => id)].join();
}

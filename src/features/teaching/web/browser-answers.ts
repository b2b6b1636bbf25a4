import { readAnswers, type PracticeAnswers } from "../answers/index.ts";
import { AnswerStorage } from "../practice/index.ts";
import { storedText, storeText } from "../../../hosts/web/ui/storage.ts";
import { SavedMoves } from "./saved-moves.ts";

/**
 * The keys in `localStorage` are released, and must not change:
 *
 * - `raftLab.practice.answers ID`: The contents of `raft-practice.json`. ID is the `id` from `task.json`. A page
 *   without a task uses the key `raftLab.practice.answers`.
 * - the answers key plus `.unsaved`: New answers, if the saved answers are unreadable. Unreadable answers are never
 *   overwritten.
 * - the answers key plus `.bak TIME`: A backup of a partly damaged value, made before rewriting it.
 * - the answers key plus `.lab`: The student's lab (`lab/stored-lab.ts`). With `.lab.bak TIME`, one that was unreadable.
 * - the answers key plus `.moves PUZZLE`: The moves on the board of the puzzle with this id, as a JSON array.
 * - `raftLab.practice.at PATH`: The id of the task that was last opened at the URL path PATH.
 */
const prefix = "raftLab.practice";

/** About the size of the answers to a long task. */
const probeLength = 32 * 1024;

/**
 * A student's answers in `localStorage`. All pages of a site share it, and in Chromium all files of the disk, so
 * each task has its own key. What the browser refuses to store stays in memory.
 */
export class BrowserAnswers {
  #key = `${prefix}.answers`;
  #inMemory: string | undefined;
  #canStore = true;

  readonly storage: AnswerStorage;
  /** Use them only after `open`. */
  readonly moves = new SavedMoves((puzzleId) => `${this.#key}.moves ${puzzleId}`);

  constructor() {
    const backend = {
      read: () => Promise.resolve(storedText(this.#key)),
      write: (text: string) => this.#write(this.#key, text),
      keepCopy: async () => {
        const copy = `${this.#key}.bak ${Date.now()}`;
        await this.#write(copy, storedText(this.#key) ?? "");
        return copy;
      },
    };
    const spare = {
      read: () => this.#inMemory ?? storedText(`${this.#key}.unsaved`) ?? undefined,
      write: (text: string | undefined) => {
        this.#canStore = storeText(`${this.#key}.unsaved`, text);
        this.#inMemory = this.#canStore ? undefined : text;
        return Promise.resolve();
      },
    };
    const damaged = () =>
      "Some of the answers in this browser are damaged. If you have downloaded them, load that file.";
    this.storage = new AnswerStorage(backend, spare, {
      unreadable: () =>
        "The earlier answers in this browser cannot be read. Your new answers are kept beside them. If you have downloaded the earlier ones, load that file.",
      damaged,
      copied: damaged,
      unwritten: () => null,
    });
  }

  /** Known after `open`. */
  get labKey(): string {
    return `${this.#key}.lab`;
  }

  /** False if the answers will be gone when the page closes. */
  get canStore(): boolean {
    return this.#canStore;
  }

  /**
   * Call this before the storage's first step; `taskId` is null on a page without a task. If this address had
   * another task before, the teacher has changed it. Then the result is what was answered to that task.
   */
  open(taskId: string | null): PracticeAnswers | undefined {
    this.#canStore = storeText(`${prefix}.probe`, " ".repeat(probeLength));
    storeText(`${prefix}.probe`, undefined);
    if (taskId === null) return undefined;
    this.#key = `${prefix}.answers ${taskId}`;
    const address = `${prefix}.at ${location.pathname}${location.search}`;
    const before = storedText(address);
    storeText(address, taskId);
    if (before === null || before === taskId) return undefined;
    // A copy under the old key would outlast Remove My Answers, and return if the teacher undoes the change.
    const earlierKey = `${prefix}.answers ${before}.lab`;
    const lab = storedText(this.labKey) === null ? storedText(earlierKey) : null;
    if (lab !== null && storeText(this.labKey, lab)) storeText(earlierKey, undefined);
    const read = readAnswers(storedText(`${prefix}.answers ${before}`) ?? "");
    return read.kind === "answers" ? read.answers : undefined;
  }

  /** Calls `changed` when another tab has stored or removed answers to this task. */
  watch(changed: () => void): void {
    addEventListener("storage", ({ key }) => {
      if (key === null || key === this.#key || key === `${this.#key}.unsaved`) changed();
    });
  }

  remove(): void {
    this.#inMemory = undefined;
    this.moves.forget();
    const copies = storedKeys().filter((key) => key.startsWith(`${this.#key}.`));
    for (const key of [this.#key, ...copies]) storeText(key, undefined);
  }

  #write(key: string, text: string): Promise<void> {
    this.#canStore = storeText(key, text);
    return this.#canStore ? Promise.resolve() : Promise.reject(new Error("the browser refuses"));
  }
}

function storedKeys(): readonly string[] {
  try {
    return Object.keys(localStorage);
  } catch {
    return [];
  }
}

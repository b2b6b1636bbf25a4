import { strictTextOfBytes } from "../../../platform/index.ts";
import {
  answersFileName,
  noAnswers,
  readAnswers,
  serializeAnswers,
  type PracticeAnswers,
  type ReadAnswersResult,
} from "../answers/index.ts";
import { mergedAnswers } from "./merged-answers.ts";

/** Where answers are stored. Each function rejects with an error whose message can end a sentence. */
export interface AnswerStorageBackend {
  /** Null if nothing is stored yet. */
  read(): Promise<Uint8Array | string | null>;
  write(text: string): Promise<void>;
  /** Copies what is stored, and returns the name of the copy. */
  keepCopy(): Promise<string>;
}

/** Holds the answers that could not be written to the backend, also while the window is closed. */
export interface FallbackStorageBackend {
  /** `stored` is what the backend has. */
  read(stored: PracticeAnswers): string | undefined;
  write(text: string | undefined): PromiseLike<void>;
}

/** What a student is told about the storage of the answers. */
export interface StorageWarnings {
  unreadable(problem: string): string;
  damaged(damage: string): string;
  /** After a damaged text was copied, and written anew. */
  copied(copy: string): string;
  /** Null if the host says that itself. */
  unwritten(reason: string): string | null;
}

export type AnswersChange = (answers: PracticeAnswers) => PracticeAnswers;

/**
 * A student's answers. Each change is made to what is stored at that moment, so it never undoes what an
 * editor, git or another window has written. Await each call before the next one.
 */
export class AnswerStorage {
  readonly #backend: AnswerStorageBackend;
  readonly #fallback: FallbackStorageBackend;
  readonly #warnings: StorageWarnings;
  #answers = noAnswers;
  #isNew = true;
  #problem: string | null = null;
  /** Says where the damaged file went, until the next change. */
  #copyNote: string | null = null;
  /** The text that was last read or written, what it holds, and the name of its copy once there is one. */
  #last: { readonly text: string; readonly read: ReadAnswersResult; copy?: string } | undefined;

  constructor(
    backend: AnswerStorageBackend,
    fallback: FallbackStorageBackend,
    warnings = warningsOfFile(),
  ) {
    this.#backend = backend;
    this.#fallback = fallback;
    this.#warnings = warnings;
  }

  get answers(): PracticeAnswers {
    return this.#answers;
  }

  /** True if nothing was stored when the backend was last read. */
  get isNew(): boolean {
    return this.#isNew;
  }

  /** What is wrong with the backend, and what the student can do about it. */
  get warning(): string | null {
    return this.#problem ?? this.#copyNote;
  }

  /** Reads the answers again, and writes those that could not be written before. */
  refresh(): Promise<void> {
    return this.#store(null);
  }

  change(change: AnswersChange): Promise<void> {
    this.#copyNote = null;
    return this.#store(change);
  }

  async #store(change: AnswersChange | null): Promise<void> {
    const found = await this.#read();
    const stored = found.kind === "answers" ? found.answers : this.#answers;
    const unsaved = this.#unsaved(stored);
    const before = unsaved === undefined ? stored : mergedAnswers(stored, unsaved);
    this.#answers = change?.(before) ?? before;
    const mustWrite = unsaved !== undefined || this.#answers !== before;
    if (found.kind === "unreadable") {
      this.#problem = this.#warnings.unreadable(found.problem);
      if (mustWrite) await this.#fallback.write(serializeAnswers(this.#answers));
      return;
    }
    const [damage] = found.problems;
    if (mustWrite) return await this.#write(damage !== undefined);
    this.#problem = damage === undefined ? null : this.#warnings.damaged(damage);
  }

  async #read(): Promise<ReadAnswersResult> {
    try {
      const content = await this.#backend.read();
      this.#isNew = content === null;
      if (content === null) return { kind: "answers", answers: noAnswers, problems: [] };
      const text = typeof content === "string" ? content : strictTextOfBytes(content);
      if (text === undefined) return readAnswers(content);
      if (this.#last?.text !== text) this.#last = { text, read: readAnswers(text) };
      return this.#last.read;
    } catch (error) {
      this.#isNew = false;
      const problem = `${answersFileName} cannot be read: ${reasonOf(error)}.`;
      return { kind: "unreadable", problem };
    }
  }

  #unsaved(stored: PracticeAnswers): PracticeAnswers | undefined {
    const text = this.#fallback.read(stored);
    const read = text === undefined ? undefined : readAnswers(text);
    return read?.kind === "answers" ? read.answers : undefined;
  }

  async #write(isDamaged: boolean): Promise<void> {
    const text = serializeAnswers(this.#answers);
    try {
      if (isDamaged && this.#last !== undefined) {
        const copy = (this.#last.copy ??= await this.#backend.keepCopy());
        this.#copyNote = this.#warnings.copied(copy);
      }
      await this.#backend.write(text);
    } catch (error) {
      this.#problem = this.#warnings.unwritten(reasonOf(error));
      return await this.#fallback.write(text);
    }
    this.#last = { text, read: { kind: "answers", answers: this.#answers, problems: [] } };
    this.#isNew = false;
    this.#problem = null;
    if (this.#fallback.read(this.#answers) !== undefined) await this.#fallback.write(undefined);
  }
}

function warningsOfFile(): StorageWarnings {
  return {
    unreadable: (problem) =>
      `${problem} VS Code keeps your new answers, but they cannot be marked yet. They go into the file as soon as it can be read, or when you move it away.`,
    damaged: (damage) =>
      `${damage} With your next answer, Raft Lab keeps a copy and rewrites the file.`,
    copied: (copy) => `${answersFileName} was damaged. The old file is kept as ${copy}.`,
    unwritten: (reason) =>
      `${answersFileName} cannot be written: ${reason}. VS Code keeps your new answers, but they cannot be marked yet. They go into the file as soon as it can be written.`,
  };
}

function reasonOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

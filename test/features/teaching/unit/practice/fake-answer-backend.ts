import assert from "node:assert/strict";
import {
  readAnswers,
  type PracticeAnswers,
} from "../../../../../src/features/teaching/answers/index.ts";
import { AnswerStorage } from "../../../../../src/features/teaching/practice/index.ts";

/** A file with answers in memory, and what VS Code keeps beside it. */
export class FakeAnswerBackend {
  text: string | null = null;
  /** Makes the bytes of the file, as an editor has saved it. */
  encode: (text: string) => Uint8Array | string = (text) => text;
  unsaved: string | undefined;
  isReadOnly = false;
  /** The file cannot be written, but its folder can. */
  isFileLocked = false;
  readonly copies: (string | null)[] = [];

  /** What the file holds. */
  get answers(): PracticeAnswers {
    const read = readAnswers(this.text ?? "");
    assert(read.kind === "answers" && read.problems.length === 0, this.text ?? "there is no file");
    return read.answers;
  }

  /** A storage that knows nothing, as after a reload of the window. */
  storage(): AnswerStorage {
    const writing = <Result>(write: () => Result) =>
      this.isReadOnly ? Promise.reject(new Error("it is read-only")) : Promise.resolve(write());
    const backend = {
      read: () => Promise.resolve(this.text === null ? null : this.encode(this.text)),
      write: (text: string) =>
        this.isFileLocked
          ? Promise.reject(new Error("it is locked"))
          : writing(() => void (this.text = text)),
      keepCopy: () => writing(() => `copy ${this.copies.push(this.text)}`),
    };
    const spare = {
      read: () => this.unsaved,
      write: (text: string | undefined) => Promise.resolve(void (this.unsaved = text)),
    };
    return new AnswerStorage(backend, spare);
  }
}

import type { TranslationFact } from "../../message-checks/index.ts";

/** The request may have been of any kind, and may have changed the node's term, vote and log. */
export const unrecordedRequest: TranslationFact = {
  kind: "leftOut",
  gap: {
    text: "The handlers have run more often than the recording has requests.",
    mayBe: ["RequestVote", "PreVote", "AppendEntries", "InstallSnapshot", "entries"],
  },
};

/**
 * Counts the calls of handlers in one test against the requests that were read. If we leave out a request that
 * arrives, for whatever reason, the rebuilt log of its receiver is wrong, and a rule would blame correct code.
 */
export class HandlerCount {
  /** Requests are numbered in their order. Those before this one go to the nodes of an earlier test. */
  #first = Number.POSITIVE_INFINITY;
  readonly #expected = new Set<number>();

  /** Gets every request, whether or not it is read. */
  send(id: number): void {
    this.#first = Math.min(this.#first, id);
  }

  /** The rules get this request, or are told that it is unread, or do not need it. */
  expect(id: number): void {
    this.#expected.add(id);
  }

  /** The call has returned, so no handler will begin for it. */
  forget(id: number): void {
    this.#expected.delete(id);
  }

  /** A handler begins. False if no request accounts for that. */
  handle(id: number): boolean {
    return id < this.#first || this.#expected.delete(id);
  }
}

import type { LogIndex, Term } from "../../../../raft/index.ts";
import type { Call } from "./facts.ts";
import { hasCommand, misplacedEntry, type RevealedLogMistake } from "./log-mistakes.ts";
import type { LogSlice, RebuiltLog } from "./rebuilt-log.ts";

interface Started {
  readonly term: Term;
  readonly index: LogIndex;
  readonly command: string;
}

/**
 * A leader's own entries are new to us, so a request that shifts all of them contradicts no other request.
 * But `Start` has said where the first entry of the term is.
 */
export class ShiftedEntryTracker {
  #term: Term = 0;
  /** The first entry of the newest term, until a request carries entries. */
  #started: Started | undefined;
  #misplaced: { readonly started: Started; readonly mistake: RevealedLogMistake } | undefined;

  /** The first request that has carried such an entry one index too late. */
  get mistake(): RevealedLogMistake | undefined {
    return this.#misplaced?.mistake;
  }

  start(started: Started, log: RebuiltLog): void {
    if (started.term <= this.#term) return;
    this.#term = started.term;
    this.#started = started.index === log.maxLastIndex + 1 ? started : undefined;
  }

  send(call: Call, { term, prevLogIndex, entries }: LogSlice): void {
    const [first] = entries;
    if (first === undefined) return;
    const before = this.#misplaced?.started;
    // The entry is at its own index, too. So the tester has only repeated the command.
    if (before?.term === term && entries[before.index - prevLogIndex - 1]?.term === term) {
      this.#misplaced = undefined;
    }
    const started = this.#started;
    if (started?.term !== term) return;
    this.#started = undefined;
    const isOneTooLate = hasCommand(first, started.command) && prevLogIndex === started.index;
    if (!isOneTooLate) return;
    const mistake = misplacedEntry(call.from, call, prevLogIndex + 1, started.index);
    this.#misplaced ??= { started, mistake: { ...mistake, at: call.requestEvent } };
  }
}

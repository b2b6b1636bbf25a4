import { BoundedMap } from "../../../rules/checks/index.ts";
import type { MessageFields } from "./message-fields.ts";
import { contradictsName, guessRequestKindByFields, hintsOfName } from "./message-kind.ts";

const maxSets = 100;
const maxSetLength = 2000;

/** Learns whether a program puts one set of fields into all its messages, and which guesses are in doubt. */
export class FieldSetTracker {
  /** What the names of the messages with each set of fields are about. */
  readonly #subjects = new BoundedMap<string, "vote" | "append" | "both">(maxSets);
  #doubt: { readonly name: string; readonly set: string } | undefined;

  /** The name of a request whose fields contradict it, unless these fields have turned out to tell nothing. */
  get doubted(): string | undefined {
    return this.#doubt?.name;
  }

  /** Takes a message, and returns whether both votes and appends have had its set of fields. */
  share(name: string, fields: MessageFields): boolean {
    if (guessRequestKindByFields(fields) === undefined) return false;
    const set = setOf(fields);
    const before = this.#subjects.get(set);
    const { subject } = hintsOfName(name);
    if (before === "both" || subject === undefined) return before === "both";
    const own = subject === "RequestVote" || subject === "PreVote" ? "vote" : "append";
    const isShared = (before ?? own) !== own;
    this.#subjects.set(set, isShared ? "both" : own);
    if (isShared && this.#doubt?.set === set) this.#doubt = undefined;
    return isShared;
  }

  /** Takes a message that we have guessed to be a request. */
  noteGuess(name: string, fields: MessageFields): void {
    if (!contradictsName(name, fields)) return;
    const set = setOf(fields);
    if (this.#subjects.get(set) !== "both") this.#doubt ??= { name, set };
  }
}

function setOf({ payload }: MessageFields): string {
  return Object.keys(payload).toSorted().join().slice(0, maxSetLength);
}

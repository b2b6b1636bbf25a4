import type { Entry, LogIndex, Term } from "../../../raft/index.ts";
import type { NodeNumber } from "../../message-checks/index.ts";
import type { MessageEntry } from "./entry-parser.ts";

/** A leader in its term. */
export interface SenderInTerm {
  readonly from: NodeNumber;
  readonly term: Term;
}

/** An entry that was sent for an index, in the words of the leader that sent it last. */
interface Sent {
  readonly entry: Entry;
  readonly command: string | null;
  sender: SenderInTerm;
}

/** So many different entries are remembered for one index. */
const maxAtIndex = 6;

/** We look this far for the index at which an entry was first sent. */
const maxDistance = 50;

/** The entries that leaders have sent. The same entry at the same index is always the same object. */
export class SentEntries {
  readonly #sent = new Map<LogIndex, readonly Sent[]>();
  /** Null if a term has had several leaders. */
  readonly #leaders = new Map<Term, NodeNumber | null>();

  get isEmpty(): boolean {
    return this.#sent.size === 0;
  }

  lead({ from, term }: SenderInTerm): void {
    const before = this.#leaders.get(term);
    this.#leaders.set(term, before === undefined || before === from ? from : null);
  }

  wasLed(term: Term): boolean {
    return this.#leaders.has(term);
  }

  /** Whether the entries at this index were made in this run. Nodes may have older ones on their disks. */
  isOfThisRun(index: LogIndex): boolean {
    return this.#sent.get(index)?.every(({ entry }) => this.wasLed(entry.term)) === true;
  }

  /** Whether an entry was sent for this index, of this term if one is given. */
  hasTerm(index: LogIndex, term: Term | undefined): boolean {
    return this.#sent.get(index)?.some(({ entry }) => (term ?? entry.term) === entry.term) === true;
  }

  has(index: LogIndex, { term, command }: MessageEntry): boolean {
    const known = this.#sent.get(index) ?? [];
    return known.some((each) => each.command === command && each.entry.term === term);
  }

  /** Undefined if this leader has sent another entry for the index before. */
  place(index: LogIndex, carried: MessageEntry, sender: SenderInTerm): Entry | undefined {
    const known = this.#sent.get(index) ?? [];
    const { term, command } = carried;
    const same = known.find(
      (each) => each.command === command && (term ?? each.entry.term) === each.entry.term,
    );
    const isOwn = ({ sender: { from, term: led } }: Sent) =>
      from === sender.from && led === sender.term;
    if (known.some((each) => each !== same && isOwn(each))) return undefined;
    if (same !== undefined) {
      same.sender = sender;
      return same.entry;
    }
    const entry = this.#reworded(index, carried) ?? toLogEntry(carried, sender.term);
    this.#sent.set(index, [...known.slice(1 - maxAtIndex), { entry, command, sender }]);
    return entry;
  }

  /**
   * A follower may store an entry in a form of its own, and send it so when it leads. It is another entry only
   * if its term had two leaders, or if we know it from another index.
   */
  #reworded(index: LogIndex, { term, command }: MessageEntry): Entry | undefined {
    const first = this.#sent.get(index)?.find(({ entry }) => entry.term === term)?.entry;
    if (first === undefined || this.#leaders.get(first.term) === null) return undefined;
    for (let near = index - maxDistance; near <= index + maxDistance; near++) {
      const original = this.#sent.get(near)?.find(({ entry }) => entry.term === term);
      if (near !== index && original?.command === command) return undefined;
    }
    return first;
  }
}

/** An entry that does not show its term gets `defaultTerm`. */
export function toLogEntry({ term, command }: MessageEntry, defaultTerm: Term): Entry {
  const own = Math.max(term ?? defaultTerm, 0);
  return command === null ? { kind: "noOp", term: own } : { kind: "command", term: own, command };
}

import type { Term } from "../../raft/index.ts";
import type { TraceEvent } from "../../trace/index.ts";
import { citeRule, withGuesses, type Finding } from "../index.ts";
import type { KeyValueRequest, OperationOutcome } from "./key-history.ts";
import { truncateMiddle } from "./violation.ts";

/** What the messages of one node have shown. */
interface Sender {
  /** How many of them may have arrived. */
  carried: number;
  /** The newest term that it has led. */
  led?: Term;
  /** A write that it has confirmed alone, while it seemed to lead that term. */
  suspicion?: Finding | undefined;
  isReported?: true;
  /** The first write that it has confirmed, and how many AppendEntries it has sent since. */
  firstWrite?: { readonly hint: Finding; readonly isGuessed: boolean; laterRequests: number };
}

/** A few requests may have been built before the write, but not so many. */
const minLaterRequests = 12;

/**
 * Finds a leader that confirms a write although no other node can hold it (§5.3). This needs no read, so it
 * also checks a program that has none.
 */
export class UnreplicatedWriteDetector {
  readonly #nameOf: (node: number) => string;
  readonly #onFinding: (finding: Finding) => void;
  readonly #senders = new Map<number, Sender>();
  /** A suspicion that lacks only an entry in the run to be proved. */
  #unproved: Finding | undefined;
  #hasSeenEntries = false;
  #isStopped = false;

  /** Nodes are counted from 0. */
  constructor(nameOf: (node: number) => string, onFinding: (finding: Finding) => void) {
    this.#nameOf = nameOf;
    this.#onFinding = onFinding;
  }

  /** As `ClientHistoryChecker.asked`. */
  asked(
    node: number,
    request: KeyValueRequest,
  ): (outcome: OperationOutcome, at: TraceEvent) => void {
    const sender = this.#of(node);
    const { carried } = sender;
    return ({ kind, guess }, at) => {
      const isConfirmedWrite = request.kind === "write" && kind === "ok";
      if (!isConfirmedWrite) return;
      const name = this.#nameOf(node);
      const finding = (although: string): Finding => {
        const text = `${name} confirmed the write of "${truncateMiddle(request.value)}" at ${(at.time / 1000).toFixed(3)} s, although ${although}. A leader may confirm a write only when a majority holds its entry`;
        return {
          ...citeRule("clients", "acknowledged-is-committed"),
          certainty: guess === undefined ? "proved" : "likely",
          text: guess === undefined ? text : withGuesses(text, [guess]),
          at,
          because: [],
          node,
        };
      };
      sender.firstWrite ??= {
        hint: finding("no AppendEntries of this run had an entry"),
        isGuessed: guess !== undefined,
        laterRequests: 0,
      };
      if (sender.carried > carried) return;
      sender.suspicion ??= finding(
        `no message of ${name} had reached another node since the client asked`,
      );
    };
  }

  /** Any message of the node is on its way, also one that was not read. */
  carries(node: number): void {
    this.#of(node).carried++;
  }

  /**
   * The node sends AppendEntries. A node that no longer leads may have passed the write on, and entries may
   * travel past us. So only a later request of the same term, in a run that shows entries, proves a suspicion.
   */
  leads(node: number, term: Term, hasEntries: boolean): void {
    const sender = this.#of(node);
    const { suspicion, led } = sender;
    this.#hasSeenEntries ||= hasEntries;
    [sender.suspicion, sender.led] = [undefined, term];
    if (sender.firstWrite !== undefined) sender.firstWrite.laterRequests++;
    if (suspicion === undefined || led !== term || sender.isReported || this.#isStopped) return;
    this.#unproved ??= suspicion;
    if (!this.#hasSeenEntries) return;
    sender.isReported = true;
    this.#onFinding(suspicion);
  }

  /**
   * Gives a hint if writes were confirmed in a run without entries. It is no error, because the entries may have
   * travelled past us. `areLogsEmpty` is true if all messages were read, and each showed an empty log. Returns
   * whether a leader has gone on showing an empty log long after it had surely confirmed a write.
   */
  end(areLogsEmpty: boolean): boolean {
    if (this.#hasSeenEntries || this.#isStopped) return false;
    const senders = areLogsEmpty ? [...this.#senders.values()] : [];
    const unsent = senders.flatMap(({ firstWrite }) => firstWrite ?? []);
    const hint = unsent.find((write) => write.laterRequests > 0)?.hint ?? this.#unproved;
    if (hint !== undefined) this.#onFinding({ ...hint, certainty: "likely" });
    return unsent.some((write) => !write.isGuessed && write.laterRequests >= minLaterRequests);
  }

  /** Messages are left out from now on. */
  stop(): void {
    this.#isStopped = true;
  }

  #of(node: number): Sender {
    const sender = this.#senders.get(node) ?? { carried: 0 };
    this.#senders.set(node, sender);
    return sender;
  }
}

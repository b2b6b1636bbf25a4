import type { Term } from "../../../raft/index.ts";
import { MaxByKey, mayCarryEntries, type Call, type Request } from "../observed/index.ts";

/** Why a node must refuse a request. */
export type RefusalReason = "olderTerm" | "hasVoted" | "noMatch";

/** What a correct node answers; undefined if we cannot tell. */
export type ExpectedReply = "yes" | RefusalReason | undefined;

type Route = Pick<Call, "from" | "to">;

/**
 * Predicts the replies of one test where Figure 2 leaves no choice. It needs no flag for that, so its predictions
 * show what a flag means. `form` keeps the requests of a trial election apart from the real ones.
 */
export class ReplyPredictor {
  /** By form, node and term: whether the node is a candidate there, or has only been asked. */
  readonly #ballots = new Map<string, "candidate" | "asked">();
  /** By node and term: the last index of that term that the node may hold. */
  readonly #held = new MaxByKey<string>();
  /** The nodes whose logs may have entries, and those whose logs we cannot follow. */
  readonly #filled = new Set<number>();
  readonly #unknown = new Set<number>();
  /** The nodes that have led, or have answered a leader. */
  readonly #led = new Set<number>();

  send({ from }: Route, request: Request, form: string): void {
    if (request.kind === "AppendEntries") {
      this.#led.add(from);
      this.#filled.add(from);
      this.#held.raise(`${from} ${request.term}`, Infinity);
    } else if (!this.#led.has(from))
      this.#ballots.set(`${form} ${from} ${request.term}`, "candidate");
  }

  /** `term` is the term of the reply. */
  predictReply({ to }: Route, request: Request, form: string, term: Term = 0): ExpectedReply {
    if (request.kind === "AppendEntries" || request.kind === "InstallSnapshot") this.#led.add(to);
    if (term > request.term) return "olderTerm";
    if (request.kind === "AppendEntries") return this.#append(to, request);
    if (request.kind === "InstallSnapshot") this.#unknown.add(to);
    // Until a node knows a leader, its log is empty, and it ignores no candidate for its leader's sake.
    if (this.#led.has(to)) return undefined;
    const key = `${form} ${to} ${request.term}`;
    const ballot = this.#ballots.get(key);
    if (ballot !== undefined) return ballot === "candidate" ? "hasVoted" : undefined;
    this.#ballots.set(key, "asked");
    return "yes";
  }

  #append(node: number, request: Extract<Request, { kind: "AppendEntries" }>): ExpectedReply {
    const { prevLogIndex, prevLogTerm = 0, entries } = request;
    if (prevLogIndex === undefined && mayCarryEntries(request)) this.#unknown.add(node);
    if (entries === undefined || this.#unknown.has(node)) return undefined;
    const index = prevLogIndex ?? 0;
    if (prevLogTerm > 0 && index > this.#held.of(`${node} ${prevLogTerm}`)) return "noMatch";
    const isFirst = index === 0 && !this.#filled.has(node);
    entries.forEach(({ term }, at) => {
      if (entries[at + 1]?.term !== term) this.#held.raise(`${node} ${term}`, index + 1 + at);
    });
    if (entries.length > 0) this.#filled.add(node);
    return isFirst ? "yes" : undefined;
  }
}

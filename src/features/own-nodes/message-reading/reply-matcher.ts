import { getOrInsert } from "../../../platform/index.ts";
import type { LogIndex, Millis, Term } from "../../../raft/index.ts";
import type { Call, NodeNumber, ShownRequest } from "../../message-checks/index.ts";
import type { RequestKind } from "./message-kind.ts";

/** A request on its way, or waiting for its reply. */
export interface OpenRequest {
  readonly call: Call;
  readonly shown: ShownRequest;
  /** The last index of its entries, or of the entry before them. Undefined if it says nothing about the log. */
  readonly end: LogIndex | undefined;
  /** Keeps the requests of a trial election apart from the real ones. */
  readonly form: string;
  arrived?: Millis;
  /** What the replies said that may have been its own, although we gave them to other requests. */
  doubt?: boolean | "both";
}

/** What a reply tells about its request. */
export interface ReplyMatchHints {
  readonly kinds: readonly RequestKind[];
  readonly term: Term | undefined;
  readonly isYes: boolean;
  /** The index up to which the follower says that it matches, as the program counts. */
  readonly match: number | undefined;
}

export interface RequestWithReply {
  readonly asked: OpenRequest;
  /**
   * `exact`: the reply is for this request, or for one that says the same. `implied`: the node has accepted
   * this request, or a later one that brings at least as much. `unsure`: the pair is only our best guess.
   */
  readonly tie: "exact" | "implied" | "unsure";
  /** The other requests for which the reply may be. */
  readonly rivals: readonly OpenRequest[];
}

/** A link keeps so many requests without a reply. Many programs never answer a heartbeat. */
const maxWaiting = 48;

/** If a node is silent about a request for a vote for so long, it has probably dropped the request. */
const maxVoteDelayMillis: Millis = 1000;

/** Ties replies to requests on a wire that does not. A node may reply in any order, or not at all. */
export class ReplyMatcher {
  readonly #links = new Map<string, Link>();
  /** Whether a yes has the term of its request. Some nodes reply with the term that they had before. */
  #isTermTrue: boolean | undefined;
  /** The match in a reply, less the end of its request. Null if that varies. */
  #matchOffset: number | null | undefined;

  /** The requests that `to` has got from `from`, and has not answered. The oldest is the first. */
  waiting(from: NodeNumber, to: NodeNumber): readonly OpenRequest[] {
    return this.#link(from, to).waiting;
  }

  /** Returns the request that is forgotten to make room. */
  add(asked: OpenRequest): OpenRequest | undefined {
    const { waiting } = this.#link(asked.call.from, asked.call.to);
    waiting.push(asked);
    if (waiting.length <= maxWaiting) return undefined;
    // A heartbeat that is like the next one tells nothing of its own.
    const repeated = waiting.findIndex((each, at) => isAlike(each, waiting[at + 1]));
    return waiting.splice(Math.max(repeated, 0), 1)[0];
  }

  remove(asked: OpenRequest): void {
    const { waiting } = this.#link(asked.call.from, asked.call.to);
    const at = waiting.indexOf(asked);
    if (at !== -1) waiting.splice(at, 1);
  }

  /** The node has restarted, so it answers nothing that it got before. Returns these requests. */
  clear(node: NodeNumber): readonly OpenRequest[] {
    const links = [...this.#links.values()].filter(({ to }) => to === node);
    return links.flatMap(({ waiting }) => waiting.splice(0));
  }

  /** Finds the request for a reply from `to`; undefined if `from` has asked nothing of that kind. */
  find(from: NodeNumber, to: NodeNumber, signs: ReplyMatchHints): RequestWithReply | undefined {
    const link = this.#link(from, to);
    const isOfKind = ({ call }: OpenRequest) => signs.kinds.includes(call.request.kind);
    const all = link.waiting.filter(isOfKind);
    const { fitting, isNarrowed } = this.#fitting(all, signs);
    const [oldest, ...others] = fitting;
    const earlier = link.answered.filter(
      (each) => isOfKind(each) && this.#mayHaveTerm(each, signs),
    );
    if (oldest === undefined) {
      const last = link.answered.findLast(isOfKind);
      return last && { asked: last, tie: "unsure", rivals: earlier };
    }
    const { isYes } = signs;
    // A second yes for an earlier term must not count for a request of another term.
    const repeated = earlier.at(-1);
    if (isYes && repeated !== undefined && !all.some((each) => this.#mayHaveTerm(each, signs))) {
      return { asked: repeated, tie: "unsure", rivals: [...earlier, ...all] };
    }
    const isSteady = isNarrowed && fitting.every(({ doubt = isYes }) => doubt === isYes);
    const isExact = isSteady && others.every((each) => isAlike(oldest, each));
    const isImplied = isSteady && isYes && others.every((each) => bringsMore(each, oldest));
    if (all.length === 1 && oldest.doubt === undefined) this.#learn(oldest, signs);
    for (const each of others) each.doubt = (each.doubt ?? isYes) === isYes ? isYes : "both";
    this.remove(oldest);
    const rivals = oldest.doubt === undefined ? others : [...others, ...earlier];
    link.answered = [...link.answered.slice(-7), oldest];
    return { asked: oldest, tie: isExact ? "exact" : isImplied ? "implied" : "unsure", rivals };
  }

  /** `isNarrowed` is false if the reply may also be for a request that is not among `fitting`. */
  #fitting(all: readonly OpenRequest[], { term, isYes, match }: ReplyMatchHints) {
    let fitting = all;
    const narrow = (fits: (asked: OpenRequest) => boolean): void => {
      const left = fitting.filter(fits);
      if (left.length > 0) fitting = left;
    };
    const offset = this.#matchOffset;
    const isVote = all.some(({ call }) => "lastLogIndex" in call.request);
    if (term !== undefined && (isYes || isVote) && this.#isTermTrue !== false) {
      narrow(({ call }) => call.request.term === term);
    }
    // A node may answer a new request with its old term, which an unanswered request happens to have.
    const newest = all.at(-1);
    if (isVote && newest !== undefined && fitting.every((each) => isOvertaken(each, newest))) {
      return { fitting: [newest, ...all.slice(0, -1)], isNarrowed: false };
    }
    const hasLater = all.some(
      ({ call }) => call.request.term > (fitting[0]?.call.request.term ?? 0),
    );
    const isNarrowed = this.#isTermTrue === true || !hasLater;
    if (isYes && match !== undefined && typeof offset === "number") {
      narrow(({ end }) => end === match - offset);
    }
    return { fitting, isNarrowed };
  }

  #mayHaveTerm({ call }: OpenRequest, { term }: ReplyMatchHints): boolean {
    if (call.request.kind === "PreVote") return true;
    return term === undefined || this.#isTermTrue !== true || call.request.term === term;
  }

  #learn({ call: { request }, end }: OpenRequest, { term, isYes, match }: ReplyMatchHints): void {
    if (!isYes || request.kind === "PreVote") return;
    if (term !== undefined && term < request.term) this.#isTermTrue = false;
    else if (term !== undefined && request.kind === "RequestVote") this.#isTermTrue ??= true;
    if (match === undefined || end === undefined || this.#matchOffset === null) return;
    // A follower may hold more than the request brings, and say so.
    const offset = Math.min(match - end, this.#matchOffset ?? Infinity);
    if (offset <= 1) this.#matchOffset = offset < -1 ? null : offset;
  }

  #link(from: NodeNumber, to: NodeNumber): Link {
    return getOrInsert(this.#links, `${from} ${to}`, () => ({ to, waiting: [], answered: [] }));
  }
}

interface Link {
  readonly to: NodeNumber;
  readonly waiting: OpenRequest[];
  /** The last requests to which we have given a reply. */
  answered: readonly OpenRequest[];
}

function isOvertaken({ shown, arrived = 0 }: OpenRequest, newest: OpenRequest): boolean {
  return shown.term < newest.shown.term && (newest.arrived ?? 0) - arrived >= maxVoteDelayMillis;
}

function isAlike(one: OpenRequest, other: OpenRequest | undefined): boolean {
  const [own, theirs] = [one.shown, other?.shown];
  if (own.kind !== theirs?.kind || own.term !== theirs.term || one.end !== other?.end) return false;
  return !("entries" in own && "entries" in theirs) || own.entries.length === theirs.entries.length;
}

/** A leader only appends, so a node that holds the entries of `one` holds those of `other`, too. */
function bringsMore(one: OpenRequest, other: OpenRequest): boolean {
  const [own, theirs] = [one.shown, other.shown];
  if (own.kind !== "AppendEntries" || theirs.kind !== "AppendEntries") return false;
  if (own.term !== theirs.term) return false;
  return (
    theirs.entries.length === 0 ||
    (own.entries.length > 0 && (one.end ?? 0) >= (other.end ?? Infinity))
  );
}

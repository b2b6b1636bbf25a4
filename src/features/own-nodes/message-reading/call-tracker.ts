import { majorityOf, type LogIndex, type Millis } from "../../../raft/index.ts";
import type { Call, UntimedFact, NodeNumber, Reply } from "../../message-checks/index.ts";
import type { OpenRequest, ReplyMatcher, RequestWithReply } from "./reply-matcher.ts";

/** After this time the rules stop waiting for a reply. It still counts if it comes. */
const maxWaitMillis: Millis = 2000;

/** The rules wait for so many replies at most. Each one costs them time at every other message. */
const maxOpen = 100;

/** Turns messages into the calls that the rules know, and keeps track of what each node may hold. */
export class RpcCallTracker {
  readonly #replyMatcher: ReplyMatcher;
  readonly #members: number;
  readonly #report: (happened: UntimedFact) => void;
  /** The requests for whose replies the rules wait, oldest first. */
  readonly #open = new Set<OpenRequest>();
  /** For each node: the last index that it has sent, or has got and not surely refused. */
  readonly #held = new Map<NodeNumber, LogIndex>();
  /** For each node: the furthest request of its newest leader that it may have accepted without a word. */
  readonly #silent = new Map<NodeNumber, OpenRequest>();

  constructor(
    replyMatcher: ReplyMatcher,
    members: number,
    report: (happened: UntimedFact) => void,
  ) {
    this.#replyMatcher = replyMatcher;
    this.#members = members;
    this.#report = report;
  }

  /** The last index that a majority may hold, if the leader holds everything. */
  majorityHolds(leader: NodeNumber): LogIndex {
    const others = Array.from({ length: this.#members }, (_, node) => node).filter(
      (node) => node !== leader,
    );
    const held = others.map((node) => this.#mayHold(leader, node));
    return held.toSorted((one, other) => other - one)[majorityOf(this.#members) - 2] ?? 0;
  }

  send(asked: OpenRequest): void {
    this.#hold(asked.call.from, asked);
    this.#report({ kind: "called", call: asked.call });
  }

  arrive(asked: OpenRequest, time: Millis): void {
    asked.arrived = time;
    for (const oldest of this.#open) {
      if (this.#open.size < maxOpen && time - (oldest.arrived ?? 0) < maxWaitMillis) break;
      this.fail(oldest, time);
    }
    this.#open.add(asked);
    const forgotten = this.#replyMatcher.add(asked);
    if (forgotten !== undefined) this.#mayAccept(forgotten);
    this.#report({ kind: "arrived", call: asked.call });
  }

  /** The caller gets no reply. */
  fail(asked: OpenRequest, time: Millis): void {
    this.#open.delete(asked);
    this.return(asked.call, false, time);
  }

  return(call: Call, isOk: boolean, time: Millis): void {
    call.returned = { time, isOk };
    this.#report({ kind: "returned", call });
  }

  restart(node: NodeNumber, time: Millis): void {
    for (const asked of this.#replyMatcher.clear(node)) this.#mayAccept(asked);
    for (const asked of this.#open) if (asked.call.to === node) this.fail(asked, time);
  }

  /** The call with this reply, as the rules may know it. `isSure` is false if the answer is a guess. */
  replied({ asked, tie, rivals }: RequestWithReply, said: Reply, isSure: boolean): Call {
    const { from, to } = asked.call;
    const isGranted = isSure && tie !== "unsure" ? said.isGranted : undefined;
    if (isGranted !== false) this.#mayAccept(asked);
    // A follower may tell how far its log reaches, and that includes entries for which it has not replied.
    const unanswered = this.#replyMatcher.waiting(from, to).filter(({ end }) => end !== undefined);
    const furthest = "entries" in asked.shown ? [this.#silent.get(to), furthestOf(unanswered)] : [];
    const own = said.isGranted === false && isSure ? [] : [asked, ...rivals];
    const mayGrant = [...own, ...furthest].flatMap((each) =>
      each?.call.from === from ? [withoutReply(each.call)] : [],
    );
    // A second reply must not change what the rules remember of the first.
    const call = this.#open.delete(asked) ? asked.call : { ...asked.call };
    call.reply = { term: said.term, isGranted, mayGrant, mayHold: this.#mayHold(from, to) };
    return call;
  }

  #mayHold(leader: NodeNumber, node: NodeNumber): LogIndex {
    const ends = this.#replyMatcher.waiting(leader, node).map(({ end = 0 }) => end);
    return Math.max(this.#held.get(node) ?? 0, ...ends);
  }

  #mayAccept(asked: OpenRequest): void {
    const { to } = asked.call;
    this.#hold(to, asked);
    const before = this.#silent.get(to);
    const furthest =
      asked.end === undefined ? before : furthestOf(before ? [before, asked] : [asked]);
    if (furthest !== undefined) this.#silent.set(to, furthest);
  }

  #hold(node: NodeNumber, { end = 0 }: OpenRequest): void {
    this.#held.set(node, Math.max(end, this.#held.get(node) ?? 0));
  }
}

function furthestOf(requests: readonly OpenRequest[]): OpenRequest | undefined {
  let furthest = requests[0];
  for (const each of requests) {
    const terms = each.shown.term - (furthest?.shown.term ?? 0);
    if ((terms || (each.end ?? 0) - (furthest?.end ?? 0)) > 0) furthest = each;
  }
  return furthest;
}

/** Replies that name each other's calls would keep the whole run in memory. */
function withoutReply({ from, to, method, request }: Call): Call {
  return { from, to, method, request };
}

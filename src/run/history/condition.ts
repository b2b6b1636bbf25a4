import type { LogIndex, NodeId, Role, Term } from "../../raft/index.ts";
import { isObserved, type EventOf, type Moment, type TraceEvent } from "../../trace/index.ts";
import { maxCommitIndex } from "./entry-status.ts";

/** A condition that a user can wait for in a run. */
export type WaitCondition =
  /** A node becomes a candidate. */
  | { readonly kind: "election" }
  /** A node becomes the leader. */
  | { readonly kind: "leader" }
  /** The entry at `index` is committed; if `index` is null, any next entry. */
  | { readonly kind: "commit"; readonly index: LogIndex | null }
  | { readonly kind: "crash" }
  /** A node starts, for the first time or after a crash. */
  | { readonly kind: "restart" }
  /** A rule is broken. */
  | { readonly kind: "finding" }
  /** The first node reaches this term. */
  | { readonly kind: "term"; readonly term: Term }
  | { readonly kind: "role"; readonly node: NodeId };

/** True if the condition already holds and cannot become true again, so that waiting would never end. */
export function holdsAlready(condition: WaitCondition, moment: Moment): boolean {
  // In a recording, each test starts again at term 0 and index 0, so the condition can come true again.
  if (isObserved(moment)) return false;
  if (condition.kind === "term") return newestTerm(moment) >= condition.term;
  return condition.kind === "commit" && maxCommitIndex(moment) >= (condition.index ?? Infinity);
}

/** Takes the events after a moment, one by one, and finds the first that makes the condition true. */
export class ConditionMatcher {
  readonly #condition: WaitCondition;
  #commitIndex: LogIndex;
  #role: Role["kind"];

  constructor(condition: WaitCondition, moment: Moment) {
    this.#condition = condition;
    this.#commitIndex = maxCommitIndex(moment);
    const node = condition.kind === "role" ? condition.node : "";
    this.#role = moment.view.nodes.get(node)?.role ?? "follower";
  }

  /** True if this event makes the condition true. `hasFinding`: a check reported a finding about the event. */
  take(event: TraceEvent, hasFinding: boolean): boolean {
    const condition = this.#condition;
    if (event.kind === "testBegan") this.#commitIndex = 0;
    if (event.kind === "mentioned") return isMetBy(event, condition, hasFinding);
    switch (condition.kind) {
      case "finding":
        return hasFinding;
      case "commit":
        return this.#advancesCommit(event, condition.index);
      case "crash":
        return event.kind === "crashed" || event.kind === "failed";
      case "restart":
        return event.kind === "started" || (event.kind === "appeared" && !event.namedBy);
      case "term":
        // In a played log, a new role brings its term with it.
        return (
          (event.kind === "termChanged" || event.kind === "roleChanged") &&
          event.term >= condition.term
        );
      case "role":
        return event.node === condition.node && this.#changesRole(event);
      default: {
        const role = condition.kind === "election" ? "candidate" : "leader";
        return event.kind === "roleChanged" && event.role === role;
      }
    }
  }

  /**
   * True if the node gets another role. A candidate that begins its next election keeps its role. A node
   * becomes a follower when it starts, but that does not count as a change.
   */
  #changesRole(event: TraceEvent): boolean {
    const isStart = event.kind === "started" || event.kind === "appeared";
    if (event.kind !== "roleChanged" && !isStart) return false;
    const before = this.#role;
    this.#role = isStart ? "follower" : event.role;
    return event.kind === "roleChanged" && this.#role !== before;
  }

  /** True if the event commits a new entry. Followers learn of the same commit later; that does not count. */
  #advancesCommit(event: TraceEvent, index: LogIndex | null): boolean {
    if (event.kind !== "committed" || event.index <= this.#commitIndex) return false;
    this.#commitIndex = event.index;
    return index === null || event.index >= index;
  }
}

/** The highest term of any node. */
export function newestTerm({ view }: Moment): Term {
  return Math.max(0, ...[...view.nodes.values()].map(({ currentTerm }) => currentTerm));
}

/** True if what a line of a played log says makes the condition true. */
function isMetBy(
  { node, fact }: EventOf<"mentioned">,
  condition: WaitCondition,
  hasFinding: boolean,
): boolean {
  switch (condition.kind) {
    case "finding":
      return hasFinding;
    case "commit":
      return fact.kind === "commitIndex" && fact.index >= (condition.index ?? 1);
    case "crash":
      return fact.kind === "stops";
    case "restart":
      return fact.kind === "starts";
    case "term":
      return "term" in fact && fact.kind !== "logEnd" && (fact.term ?? 0) >= condition.term;
    case "role":
      return node === condition.node && fact.kind === "role";
    default:
      return (
        fact.kind === "role" &&
        fact.role === (condition.kind === "election" ? "candidate" : "leader")
      );
  }
}

import type { Member } from "../../cluster/index.ts";
import { unreachable, type NodeId } from "../../raft/index.ts";
import { isObserved, type Moment, type TraceEvent } from "../../trace/index.ts";
import { firstIndexAfter } from "./sliding-list.ts";

interface MemberAdded {
  readonly kind: "added";
  /** The first moment at which the node is a member. */
  readonly seq: number;
  readonly member: Member;
}

interface MemberRemoved {
  readonly kind: "removed";
  readonly seq: number;
  readonly node: NodeId;
}

/** A test began with a new cluster. */
interface ClusterReset {
  readonly kind: "renewed";
  readonly seq: number;
}

type Change = MemberAdded | MemberRemoved | ClusterReset;

/** Remembers which nodes joined the cluster and which left it. Such changes are few, so none is forgotten. */
export class MembershipHistory {
  readonly #changes: Change[] = [];
  /** The nodes that were added since the last test began. */
  readonly #addedIds = new Set<NodeId>();
  #cached: { readonly first: readonly Member[]; readonly count: number } | undefined;
  #members: readonly Member[] = [];

  constructor(changes: readonly Change[] = []) {
    for (const change of changes) this.#record(change);
  }

  /** A recording may begin in the middle of a test. Then the members are the nodes of that moment. */
  static of(moment: Moment): MembershipHistory {
    const members = new MembershipHistory();
    if (isObserved(moment))
      for (const { id, logged } of moment.view.nodes.values())
        members.#addIfNew(id, moment.seq, logged !== undefined);
    return members;
  }

  /** A copy with only the changes until the moment `seq`. */
  upTo(seq: number): MembershipHistory {
    return new MembershipHistory(this.#changes.filter((change) => change.seq <= seq));
  }

  take(event: TraceEvent): void {
    const seq = event.seq + 1;
    if (event.kind === "nodeAdded") {
      const { member: id, name, address } = event;
      this.#record({ kind: "added", seq, member: { id, name, address } });
    } else if (event.kind === "nodeRemoved") {
      this.#record({ kind: "removed", seq, node: event.member });
    } else if (event.kind === "testBegan") {
      this.#record({ kind: "renewed", seq });
    } else if (event.kind === "appeared") {
      for (const id of event.members) this.#addIfNew(id, seq, event.namedBy !== undefined);
    }
  }

  #record(change: Change): void {
    this.#changes.push(change);
    if (change.kind === "added") this.#addedIds.add(change.member.id);
    else if (change.kind === "renewed") this.#addedIds.clear();
  }

  /** A recorded node belongs to the cluster from the first event that names it. A node of a log keeps its name. */
  #addIfNew(id: NodeId, seq: number, isOfLog: boolean): void {
    if (this.#addedIds.has(id)) return;
    const member = { id, name: isOfLog ? id : id.replace(/^n(?=\d+$)/, "node "), address: "" };
    this.#record({ kind: "added", seq, member });
  }

  /**
   * The members at the moment `seq`. `first` are the members before the first event. As long as the
   * members do not change, the result is the same array.
   */
  at(seq: number, first: readonly Member[]): readonly Member[] {
    const count = firstIndexAfter(this.#changes, (change) => change.seq > seq);
    // A reader that goes through the run asks at each change, so we go on from the last result.
    const cached =
      this.#cached?.first === first && this.#cached.count <= count ? this.#cached : undefined;
    let members = cached === undefined ? first : this.#members;
    for (const change of this.#changes.slice(cached?.count ?? 0, count))
      members = membersAfter(members, change);
    this.#cached = { first, count };
    this.#members = members;
    return members;
  }

  /** All nodes that were ever members. `first` are the members before the first event. */
  known(first: readonly Member[]): readonly Member[] {
    const known = new Map(first.map((member) => [member.id, member]));
    for (const change of this.#changes) {
      if (change.kind === "added") known.set(change.member.id, change.member);
    }
    return [...known.values()];
  }

  /** A node that was added during the run, even if it has been removed since. */
  newcomer(node: NodeId): Member | undefined {
    for (const change of this.#changes) {
      if (change.kind === "added" && change.member.id === node) return change.member;
    }
    return undefined;
  }
}

function membersAfter(members: readonly Member[], change: Change): readonly Member[] {
  switch (change.kind) {
    case "added": {
      const others = members.filter(({ id }) => id !== change.member.id);
      // A trace that begins in the middle of a run names members that are already known.
      return others.length < members.length ? members : [...members, change.member];
    }
    case "removed":
      return members.filter(({ id }) => id !== change.node);
    case "renewed":
      return [];
    default:
      return unreachable(change);
  }
}

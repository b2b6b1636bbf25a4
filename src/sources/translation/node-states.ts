import type { NodeId, Role, Term } from "../../raft/index.ts";
import type { NodeNumber, Reply } from "../../rules/observed/index.ts";
import type { NodeHappening, Variables } from "../../trace/index.ts";
import type { TracedCall } from "./calls.ts";
import { StudentLog, type LogChange } from "./student-log.ts";

/** What the trace has said about a node so far. */
interface TracedState {
  term: number;
  role: Role["kind"];
  leader: NodeNumber | null;
  vote: NodeNumber | null;
  commit: number;
  applied: number;
  /** The last index that the node's snapshot replaces. */
  logStart: number;
  /** The node's term when it last saved its log, and the index and the term of the last entry in it. */
  saved: string;
  readonly log: StudentLog;
  variables: Variables;
  /** True while the node's variables give us its role, so that we need not infer it from messages. */
  isRoleRead: boolean;
  isCommitRead: boolean;
}

export const noVariables = {
  variables: new Map(),
  isRoleRead: false,
  isCommitRead: false,
} as const;

/** Infers each node's term, role, vote and log from its messages, and writes their changes into a trace. */
export class NodeStates {
  readonly nodes = new Map<NodeNumber, TracedState>();
  readonly #node: (node: NodeNumber, happening: NodeHappening) => void;
  readonly #idOf: (node: NodeNumber) => NodeId;
  readonly #hasRepeats: boolean;

  /** `hasRepeats` is as in `StudentLog`. */
  constructor(
    record: (node: NodeNumber, happening: NodeHappening) => void,
    idOf: (node: NodeNumber) => NodeId,
    hasRepeats = false,
  ) {
    this.#node = record;
    this.#idOf = idOf;
    this.#hasRepeats = hasRepeats;
  }

  restart(node: NodeNumber): void {
    const before = this.nodes.get(node);
    if (before === undefined) return;
    const begun = { role: "follower", leader: null, commit: 0, applied: 0 } as const;
    this.nodes.set(node, { ...before, ...begun, ...noVariables });
  }

  /** A node sends a request. `showsLog` is false if the trace learns its log in a better way. */
  request({ from, shown: request }: TracedCall, showsLog: boolean): void {
    const told = this.of(from);
    if (request.kind === "RequestVote" && isCandidacy(request.term, from, told)) {
      this.turn(from, told, request.term, "candidate");
      this.#vote(from, told, from);
    }
    if (request.kind === "AppendEntries" && request.term >= told.term) {
      this.turn(from, told, request.term, "leader");
      this.follow(from, told, from);
      if (showsLog && request.prevLogIndex !== undefined) {
        this.change(from, told.log.merge(request.prevLogIndex + 1, request.entries));
      }
      if (!told.isCommitRead) this.commit(from, told, request.leaderCommit ?? 0);
    }
  }

  reply({ from, to, shown: request }: TracedCall, reply: Reply, showsLog: boolean): void {
    const told = this.of(to);
    const term = Math.max(reply.term ?? 0, reply.isGranted === true ? request.term : 0);
    if (term > told.term) this.turn(to, told, term, "follower");
    if (request.kind === "RequestVote" && reply.isGranted === true && request.term === told.term) {
      this.#vote(to, told, from);
    }
    if (request.kind === "AppendEntries" && request.term === told.term && term === told.term) {
      if (told.role !== "leader") this.turn(to, told, term, "follower");
      this.follow(to, told, from);
      if (reply.isGranted === true && request.prevLogIndex !== undefined) {
        const last = request.prevLogIndex + request.entries.length;
        if (showsLog) {
          this.change(to, told.log.merge(request.prevLogIndex + 1, request.entries));
        }
        if (!told.isCommitRead) this.commit(to, told, Math.min(request.leaderCommit ?? 0, last));
      }
    }
  }

  change(node: NodeNumber, { truncated, first, appended }: LogChange): void {
    if (truncated !== null) this.#node(node, { kind: "truncated", from: truncated });
    if (appended.length > 0) this.#node(node, { kind: "appended", first, entries: appended });
  }

  commit(node: NodeNumber, told: TracedState, index: number): void {
    if (index <= told.commit) return;
    told.commit = index;
    this.#node(node, { kind: "committed", index });
  }

  turn(node: NodeNumber, told: TracedState, term: number, role: Role["kind"]): void {
    // A message in a newer term was sent before the node unlocked, so its variables are not read yet.
    if (term > told.term) this.enter(node, told, term);
    else if (told.isRoleRead) return;
    if (told.role === role) return;
    told.role = role;
    this.#node(node, { kind: "roleChanged", role, term });
  }

  enter(node: NodeNumber, told: TracedState, term: Term): void {
    [told.term, told.vote] = [term, null];
    this.#node(node, { kind: "termChanged", term });
    this.follow(node, told, null);
  }

  #vote(node: NodeNumber, told: TracedState, candidate: NodeNumber): void {
    if (told.vote === candidate) return;
    told.vote = candidate;
    this.#node(node, { kind: "voted", candidate: this.#idOf(candidate), term: told.term });
  }

  follow(node: NodeNumber, told: TracedState, leader: NodeNumber | null): void {
    if (told.leader === leader) return;
    told.leader = leader;
    const leaderId = leader === null ? null : this.#idOf(leader);
    this.#node(node, { kind: "leaderKnown", leaderId });
  }

  of(node: NodeNumber): TracedState {
    let told = this.nodes.get(node);
    if (told === undefined) {
      const log = new StudentLog(this.#hasRepeats);
      const numbers = { term: 0, commit: 0, applied: 0, logStart: 0 };
      told = {
        ...numbers,
        ...noVariables,
        role: "follower",
        leader: null,
        vote: null,
        saved: "0 0 0",
        log,
      };
      this.nodes.set(node, told);
    }
    return told;
  }
}

/**
 * Whether the sender of a RequestVote is a candidate. It may send the request late, when it already leads
 * or follows another node.
 */
function isCandidacy(
  term: Term,
  node: NodeNumber,
  { vote, leader, role, term: own }: TracedState,
): boolean {
  if (term !== own) return term > own;
  return role !== "leader" && leader === null && (vote === null || vote === node);
}

import type { NodeId, Role, Term } from "../../../raft/index.ts";
import type { NodeNumber, Reply } from "../observed/index.ts";
import type { NodeHappening, Variables } from "../../../trace/index.ts";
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
    const state = this.of(from);
    if (request.kind === "RequestVote" && isCandidacy(request.term, from, state)) {
      this.turn(from, state, request.term, "candidate");
      this.#vote(from, state, from);
    }
    if (request.kind === "AppendEntries" && request.term >= state.term) {
      this.turn(from, state, request.term, "leader");
      this.follow(from, state, from);
      if (showsLog && request.prevLogIndex !== undefined) {
        this.change(from, state.log.merge(request.prevLogIndex + 1, request.entries));
      }
      if (!state.isCommitRead) this.commit(from, state, request.leaderCommit ?? 0);
    }
  }

  reply({ from, to, shown: request }: TracedCall, reply: Reply, showsLog: boolean): void {
    const state = this.of(to);
    const term = Math.max(reply.term ?? 0, reply.isGranted === true ? request.term : 0);
    if (term > state.term) this.turn(to, state, term, "follower");
    if (request.kind === "RequestVote" && reply.isGranted === true && request.term === state.term) {
      this.#vote(to, state, from);
    }
    if (request.kind === "AppendEntries" && request.term === state.term && term === state.term) {
      if (state.role !== "leader") this.turn(to, state, term, "follower");
      this.follow(to, state, from);
      if (reply.isGranted === true && request.prevLogIndex !== undefined) {
        const last = request.prevLogIndex + request.entries.length;
        if (showsLog) {
          this.change(to, state.log.merge(request.prevLogIndex + 1, request.entries));
        }
        if (!state.isCommitRead) this.commit(to, state, Math.min(request.leaderCommit ?? 0, last));
      }
    }
  }

  change(node: NodeNumber, { truncated, first, appended }: LogChange): void {
    if (truncated !== null) this.#node(node, { kind: "truncated", from: truncated });
    if (appended.length > 0) this.#node(node, { kind: "appended", first, entries: appended });
  }

  commit(node: NodeNumber, state: TracedState, index: number): void {
    if (index <= state.commit) return;
    state.commit = index;
    this.#node(node, { kind: "committed", index });
  }

  turn(node: NodeNumber, state: TracedState, term: number, role: Role["kind"]): void {
    // A message in a newer term was sent before the node unlocked, so its variables are not read yet.
    if (term > state.term) this.enter(node, state, term);
    else if (state.isRoleRead) return;
    if (state.role === role) return;
    state.role = role;
    this.#node(node, { kind: "roleChanged", role, term });
  }

  enter(node: NodeNumber, state: TracedState, term: Term): void {
    [state.term, state.vote] = [term, null];
    this.#node(node, { kind: "termChanged", term });
    this.follow(node, state, null);
  }

  #vote(node: NodeNumber, state: TracedState, candidate: NodeNumber): void {
    if (state.vote === candidate) return;
    state.vote = candidate;
    this.#node(node, { kind: "voted", candidate: this.#idOf(candidate), term: state.term });
  }

  follow(node: NodeNumber, state: TracedState, leader: NodeNumber | null): void {
    if (state.leader === leader) return;
    state.leader = leader;
    const leaderId = leader === null ? null : this.#idOf(leader);
    this.#node(node, { kind: "leaderKnown", leaderId });
  }

  of(node: NodeNumber): TracedState {
    let state = this.nodes.get(node);
    if (state === undefined) {
      const log = new StudentLog(this.#hasRepeats);
      const numbers = { term: 0, commit: 0, applied: 0, logStart: 0 };
      state = {
        ...numbers,
        ...noVariables,
        role: "follower",
        leader: null,
        vote: null,
        saved: "0 0 0",
        log,
      };
      this.nodes.set(node, state);
    }
    return state;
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

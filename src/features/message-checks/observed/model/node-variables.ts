import type { LogIndex, Term } from "../../../../raft/index.ts";
import type { TraceEvent } from "../../../../trace/index.ts";
import type { Clue } from "../../../../rules/index.ts";
import type { ClusterFact, NodeNumber, ObservedVariables } from "./facts.ts";
import { createBoundedMap } from "./create-bounded-map.ts";

export type CheckedVariable = "role" | "currentTerm" | "votedFor" | "commitIndex" | "matchIndex";

/** The variables of a node at two readings in a row, in one life. */
export interface VariableTransition {
  readonly node: NodeNumber;
  readonly before: ObservedVariables;
  readonly now: ObservedVariables;
}

/** The indexes are the paper's. */
export interface CommitIndexChange {
  readonly name: string;
  readonly from: LogIndex;
  readonly to: LogIndex;
  /** Such as `commitIndex to 4`. */
  readonly text: string;
}

/** lastApplied has risen by more than one. */
interface AppliedJump extends Omit<CommitIndexChange, "name"> {
  readonly clue: Clue;
}

/** A leader's term has risen, and its role has not changed. */
export interface MissedStepDown {
  readonly term: Term;
  readonly at: TraceEvent;
  readonly clue: Clue;
}

/** A node applies its next entry within so many jumps. */
const keptJumps = 8;

/**
 * The variables of each node. A name alone is a guess, so a term or a commit index is given out only after the
 * run has confirmed what the variable means.
 */
export class NodeVariables {
  /** The highest index that any node has called committed, before the present fact. */
  committed: LogIndex = 0;
  /** The value of votedFor with which the nodes begin, such as `-1` or `NoVote`. */
  noVote: string | undefined;
  readonly #nodes = new Map<NodeNumber, ObservedVariables>();
  readonly #jumps = new Map<NodeNumber, readonly AppliedJump[]>();
  readonly #missedStepDowns = new Map<NodeNumber, MissedStepDown>();
  readonly #leads = createBoundedMap<string, true>();
  /** The nodes and terms in which votedFor had another value than `noVote`. */
  readonly #notedVotes = createBoundedMap<string, true>();
  /** The variable whose value a node has sent as its term. */
  #termName: string | undefined;
  /** The value of commitIndex while nothing was committed. */
  #firstCommit: number | undefined;
  #indexShift: number | undefined;
  readonly #sure = new Set<CheckedVariable>();

  /** Whether the variable was surely recognised in this test, and its indexes can be read. */
  knows(variable: CheckedVariable): boolean {
    return this.#sure.has(variable);
  }

  /** Undefined unless the fact is a reading, and not the first one since the node has started. */
  stepIn(fact: ClusterFact): VariableTransition | undefined {
    if (fact.kind !== "variablesRead") return undefined;
    const before = this.#nodes.get(fact.node);
    return before && { node: fact.node, before, now: fact.variables };
  }

  termIn({ currentTerm }: ObservedVariables): number | undefined {
    return currentTerm?.name === this.#termName ? currentTerm?.value : undefined;
  }

  /** Undefined if commitIndex has not changed, or may count in its own way. */
  commitIn({ before, now }: VariableTransition): CommitIndexChange | undefined {
    const [from, to] = [this.#commitOf(before), this.#commitOf(now)];
    if (from === undefined || to === undefined || from === to) return undefined;
    const { name = "", value = 0 } = now.commitIndex ?? {};
    return { name, from, to, text: `${name} to ${indexText(value, to)}` };
  }

  /** Undefined unless we are sure how the program counts. */
  lastAppliedOf(node: NodeNumber): LogIndex | undefined {
    const { lastApplied, indexShift } = this.#nodes.get(node) ?? {};
    return lastApplied && indexShift !== undefined ? lastApplied.value + indexShift : undefined;
  }

  /** Whether the node's role was seen to be leader in this term. */
  hasLed(node: NodeNumber, term: Term): boolean {
    return this.#leads.get(`${node} ${term}`) === true;
  }

  /** The node's votedFor, if the node is in this term and the variable has named nobody throughout the term. */
  unsetVoteOf(node: NodeNumber, term: Term): ObservedVariables["votedFor"] {
    const now = this.#nodes.get(node) ?? {};
    const mayNameNode =
      /^\d/.test(this.noVote ?? "") || this.#notedVotes.get(`${node} ${term}`) === true;
    return this.termIn(now) === term && !mayNameNode ? now.votedFor : undefined;
  }

  /** The nodes that have taken over a newer term as leaders, and still have that role. */
  get missedStepDowns(): ReadonlyMap<NodeNumber, MissedStepDown> {
    return this.#missedStepDowns;
  }

  /** The newest ones since the node has started, oldest first. */
  jumpsOf(node: NodeNumber): readonly AppliedJump[] {
    return this.#jumps.get(node) ?? [];
  }

  /** Called after every rule has seen the fact. */
  settle(fact: ClusterFact): void {
    if (fact.kind === "appeared")
      for (const each of [this.#nodes, this.#jumps, this.#missedStepDowns]) each.delete(fact.node);
    if (fact.kind !== "called" || this.#nodes.size === 0) return;
    const { from, request } = fact.call;
    const term = this.#nodes.get(from)?.currentTerm;
    if (request.term > 0 && request.term === term?.value) this.#termName = term.name;
    if (request.kind === "AppendEntries") this.#noteCommit(request.leaderCommit);
    if (request.kind === "InstallSnapshot") this.#noteCommit(request.lastIncludedIndex);
  }

  /** The same for a reading. `at` is the event that shows it. */
  read(node: NodeNumber, variables: ObservedVariables, at: TraceEvent): void {
    this.#noteJump(node, variables, at);
    this.#noteLead(node, variables, at);
    this.#noteVote(node, variables);
    this.#nodes.set(node, variables);
    this.#firstCommit ??= variables.commitIndex?.value;
    this.#indexShift = variables.indexShift;
    const commit = this.#commitOf(variables);
    this.#noteCommit(commit);
    if (commit !== undefined) this.#sure.add("commitIndex");
    if (this.termIn(variables) !== undefined) this.#sure.add("currentTerm");
    if (variables.role !== undefined) this.#sure.add("role");
    if (variables.votedFor !== undefined) this.#sure.add("votedFor");
    if (variables.matchIndex !== undefined) this.#sure.add("matchIndex");
  }

  #noteVote(node: NodeNumber, { votedFor, currentTerm }: ObservedVariables): void {
    this.noVote ??= votedFor?.value;
    if (votedFor?.value !== this.noVote)
      this.#notedVotes.set(`${node} ${currentTerm?.value}`, true);
  }

  #noteLead(node: NodeNumber, now: ObservedVariables, at: TraceEvent): void {
    const before = this.#nodes.get(node) ?? {};
    const term = this.termIn(now) ?? 0;
    if (now.role?.value === "leader") this.#leads.set(`${node} ${term}`, true);
    const staysLeader = before.role?.value === "leader" && now.role?.value === "leader";
    if (!staysLeader) return void this.#missedStepDowns.delete(node);
    if (now.currentTerm === undefined || term <= (this.termIn(before) ?? term)) return;
    this.#missedStepDowns.set(node, {
      term,
      at,
      clue: variableWriteClue(now.currentTerm.name, at),
    });
  }

  #noteJump(
    node: NodeNumber,
    { lastApplied, indexShift }: ObservedVariables,
    at: TraceEvent,
  ): void {
    const before = this.#nodes.get(node)?.lastApplied;
    if (before === undefined || lastApplied === undefined || indexShift === undefined) return;
    const [{ name, value }, from] = [lastApplied, before.value + indexShift];
    const to = value + indexShift;
    if (to <= from + 1) return;
    const jump = {
      from,
      to,
      text: `${name} to ${indexText(value, to)}`,
      clue: variableWriteClue(name, at),
    };
    this.#jumps.set(node, [...this.jumpsOf(node).slice(1 - keptJumps), jump]);
  }

  #noteCommit(index: LogIndex = 0): void {
    this.committed = Math.max(this.committed, index);
  }

  #commitOf({
    commitIndex,
    indexShift = this.#indexShift,
  }: ObservedVariables): LogIndex | undefined {
    if (commitIndex === undefined || indexShift === undefined) return undefined;
    // A variable that begins at another value is a length, or names the next entry.
    const beginsAtNoEntry = (this.#firstCommit ?? commitIndex.value) + indexShift === 0;
    return beginsAtNoEntry ? commitIndex.value + indexShift : undefined;
  }
}

/** The program's own value, so that the student finds it in a print, and the entry if that has another number. */
export function indexText(value: number, index: LogIndex): string {
  return value === index || index < 1 ? `${value}` : `${value} (entry ${index})`;
}

/** Points at the statement that has changed the variable in this event. `item` is its position in a list. */
export function variableWriteClue(name: string, { seq }: TraceEvent, item?: number): Clue {
  return { kind: "write", name, seq, ...(item !== undefined && { item }) };
}

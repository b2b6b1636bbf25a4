import { addToGroup } from "../../platform/index.ts";
import {
  invariant,
  type Entry,
  type LogIndex,
  type Millis,
  type NodeId,
  type Term,
} from "../../raft/index.ts";
import type { ClusterHappening, MessageId, NodeHappening, TraceEvent } from "../../trace/index.ts";
import type { LoggedCluster } from "./runs/clusters.ts";
import { isStatementOf, type NodeStatement } from "./runs/node-statement.ts";
import { KnownNodes } from "./runs/nodes.ts";
import type { StatementContent } from "./lines/statement.ts";

/** A trace made from the logs of other programs, which Raft Lab did not run itself. */
export interface LoggedTrace {
  readonly events: readonly TraceEvent[];
  /** For each event, by its `seq`, the line that reports it; undefined if no single line does. */
  readonly lines: readonly (NodeStatement | undefined)[];
}

/** On the timeline there is a pause before and after each cluster. It is this part of the cluster's length. */
const pausePart = 0.03;
/** The longest pause, so that the user need not wait long for the next cluster. */
const longestPause: Millis = 300;

const tellsRole: ReadonlySet<StatementContent["kind"]> = new Set([
  "stands",
  "leads",
  "actsAsLeader",
  "follows",
]);

/** How many lines one step reads. */
const linesInStep = 500;

/**
 * Makes a trace in which each cluster is a test. The trace contains only what the logs say. Each step takes a
 * few milliseconds.
 */
export function* traceOf(clusters: readonly LoggedCluster[]): Generator<void, LoggedTrace> {
  const writer = new Writer();
  for (const cluster of clusters) yield* writer.take(cluster);
  return writer;
}

/** The state of a node after the events so far. */
interface Node {
  /** True if only other nodes name it. */
  readonly isSilent: boolean;
  term: Term;
  role: "follower" | "candidate" | "leader";
  /** The term in which the node took this role. */
  roleTerm: Term;
  log: Entry[];
  commitIndex: LogIndex;
}

class Writer implements LoggedTrace {
  readonly events: TraceEvent[] = [];
  readonly lines: (NodeStatement | undefined)[] = [];
  #time: Millis = 0;
  #statement: NodeStatement | undefined;
  #messages: MessageId = 0;
  /** For each line that gives a vote, the message that carries the vote. */
  readonly #sent = new Map<NodeStatement, MessageId>();
  #nodes = new Map<NodeId, Node>();

  *take({ test, group, statements }: LoggedCluster): Generator<void, void> {
    const [first] = statements;
    if (first === undefined) return;
    const members = membersIn(statements).toSorted(inOrder);
    this.#statement = undefined;
    this.#cluster({ kind: "testBegan", name: test?.name ?? (group || first.log.file) });
    const printing = new Set(statements.map(({ node }) => node));
    const atFirst = { term: 0, role: "follower", roleTerm: 0, commitIndex: 0 } as const;
    this.#nodes = new Map(
      members.map((id) => [id, { ...atFirst, isSilent: !printing.has(id), log: [] }]),
    );
    // A node that printed nothing may be missing. None is missing if the tester counts as many nodes as we
    // found.
    const isWhole = test?.nodes === members.length;
    const appeared: NodeHappening = isWhole
      ? { kind: "appeared", members }
      : { kind: "appeared", members, isPartial: true };
    for (const node of members) this.#node(node, appeared);
    const votes = receivedVotes(statements);
    const { start, length } = spanOf(statements);
    const pause = Math.min(longestPause, length * pausePart);
    const begin = this.#time + pause;
    this.#time = begin;
    const known = new KnownNodes();
    for (const [at, each] of statements.entries()) {
      this.#statement = each;
      const time = each.time === null ? this.#time + Math.min(at, 1) : begin + each.time - start;
      this.#time = Math.max(this.#time, time);
      this.#tell(each, known.take(each).term, votes);
      if (at % linesInStep === 0) yield;
    }
    if (test?.hasPassed != null) {
      this.#statement = undefined;
      const outcome = test.hasPassed ? "passed" : "failed";
      this.#cluster({ kind: "testEnded", outcome, text: "" });
    }
    this.#time += pause;
  }

  #tell(statement: NodeStatement, term: Term, votes: Votes): void {
    const { node: id, said } = statement;
    const node = this.#nodes.get(id);
    invariant(node !== undefined, "every node that says something belongs to the cluster");
    const isNewTerm = term > node.term;
    if (isNewTerm) this.#enter(id, node, term);
    // A node that takes over a newer term is a follower (§5.1), even if it prints nothing about its role.
    if (isNewTerm && !tellsRole.has(said.kind) && node.role !== "follower") {
      this.#become(id, node, "follower");
    }
    switch (said.kind) {
      case "stands":
        // Some programs print a line for each vote request. Only the first of these lines counts.
        if (node.role === "candidate" && node.roleTerm === term) return;
        this.#node(id, { kind: "voted", candidate: id, term });
        return this.#become(id, node, "candidate");
      case "actsAsLeader":
        // A heartbeat of an old term may be printed after the node has stepped down.
        if (term < node.term || (node.role === "leader" && !isNewTerm)) return;
        return this.#lead(id, node);
      case "leads":
        return this.#lead(id, node);
      case "starts":
      case "stops":
        if (node.role !== "follower") this.#become(id, node, "follower");
        return;
      case "follows":
        this.#become(id, node, "follower");
        if (said.leader === undefined || !this.#nodes.has(said.leader)) return;
        return this.#hear(id, said.leader, term);
      case "knowsLeader":
        return this.#hear(id, said.leader, term);
      case "votes":
        this.#node(id, { kind: "voted", candidate: said.candidate, term });
        return this.#send(id, said.candidate, term, votes.arrivals.get(statement));
      case "counts": {
        const message = votes.sent.get(statement);
        const sent = message && this.#sent.get(message);
        return sent === undefined ? undefined : this.#node(id, { kind: "received", id: sent });
      }
      case "appends":
        return this.#append(id, node, { ...said, term: said.term ?? node.term });
      case "commits": {
        const index = Math.min(said.index, node.log.length);
        if (index <= node.commitIndex) return;
        node.commitIndex = index;
        return this.#node(id, { kind: "committed", index });
      }
      case "applies": {
        const entry = node.log[said.index - 1];
        if (entry === undefined) return;
        return this.#node(id, { kind: "applied", first: said.index, entries: [entry] });
      }
      default:
    }
  }

  #enter(id: NodeId, node: Node, term: Term): void {
    node.term = term;
    this.#node(id, { kind: "termChanged", term });
  }

  #lead(id: NodeId, node: Node): void {
    this.#become(id, node, "leader");
    this.#node(id, { kind: "leaderKnown", leaderId: id });
  }

  /** A node names its leader. If the leader's own log is missing, that is all we know of the leader. */
  #hear(id: NodeId, leaderId: NodeId | null, term: Term): void {
    const leader = leaderId === null ? undefined : this.#nodes.get(leaderId);
    if (leaderId !== null && leader?.isSilent === true && term > leader.term) {
      for (const [other, node] of this.#nodes) {
        const isDeposed = node.isSilent && node.role === "leader" && node.term < term;
        if (isDeposed && node !== leader) this.#become(other, node, "follower");
      }
      this.#enter(leaderId, leader, term);
      this.#become(leaderId, leader, "leader");
    }
    this.#node(id, { kind: "leaderKnown", leaderId });
  }

  #become(id: NodeId, node: Node, role: Node["role"]): void {
    if (node.role === role && node.roleTerm === node.term) return;
    node.role = role;
    node.roleTerm = node.term;
    this.#node(id, { kind: "roleChanged", role, term: node.term });
  }

  /**
   * Sends a vote as a message, if a line reports its arrival. Otherwise we do not know if the vote arrived,
   * and the trace shows no message.
   */
  #send(from: NodeId, to: NodeId, term: Term, arrival: NodeStatement | undefined): void {
    if (arrival === undefined || this.#statement === undefined) return;
    const id = ++this.#messages;
    this.#sent.set(this.#statement, id);
    const message = { kind: "RequestVoteReply", from, to, term, voteGranted: true } as const;
    const delay = Math.max(1, (arrival.time ?? 0) - (this.#statement.time ?? 0));
    this.#node(from, { kind: "sent", id, message, arrival: this.#time + delay });
  }

  #append(id: NodeId, node: Node, { index, term, command }: Appended): void {
    const { log } = node;
    // The log does not show the entries before this one, so this entry cannot be stored yet.
    if (index > log.length + 1 || index < 1) return;
    const known = [...this.#nodes.values()].map((other) => other.log[index - 1]);
    const same = known.find((entry) => entry?.term === term);
    const entry = command === null ? same : ({ kind: "command", term, command } as const);
    const before = log[index - 1];
    if (before !== undefined && before.term === term) return;
    if (before !== undefined) {
      log.length = index - 1;
      this.#node(id, { kind: "truncated", from: index });
    }
    const stored = entry ?? { kind: "command", term, command: "?" };
    log.push(stored);
    this.#node(id, { kind: "appended", first: index, entries: [stored] });
  }

  #node(node: NodeId, happening: NodeHappening): void {
    this.#add({ seq: this.events.length, time: this.#time, node, ...happening });
  }

  #cluster(happening: ClusterHappening): void {
    this.#add({ seq: this.events.length, time: this.#time, node: null, ...happening });
  }

  #add(event: TraceEvent): void {
    this.events.push(event);
    this.lines.push(this.#statement);
  }
}

/** The time from the first line to the last. If the lines have no times, each takes a millisecond. */
function spanOf(statements: readonly NodeStatement[]): {
  readonly start: Millis;
  readonly length: Millis;
} {
  const start = statements.find(({ time }) => time !== null)?.time ?? null;
  if (start === null) return { start: 0, length: statements.length - 1 };
  const last = statements.findLast(({ time }) => time !== null)?.time ?? start;
  return { start, length: Math.max(0, last - start) };
}

interface Appended {
  readonly index: LogIndex;
  readonly term: Term;
  readonly command: string | null;
}

/** Votes that were given and also received. */
interface Votes {
  /** For each line that gives a vote, the line that reports its arrival. `sent` is the other way round. */
  readonly arrivals: ReadonlyMap<NodeStatement, NodeStatement>;
  readonly sent: ReadonlyMap<NodeStatement, NodeStatement>;
}

function receivedVotes(statements: readonly NodeStatement[]): Votes {
  const open = new Map<string, NodeStatement[]>();
  const [arrivals, sent] = [
    new Map<NodeStatement, NodeStatement>(),
    new Map<NodeStatement, NodeStatement>(),
  ];
  for (const each of statements) {
    if (isStatementOf(each, "votes") && each.said.candidate !== each.node) {
      const key = `${each.node} ${each.said.candidate}`;
      addToGroup(open, key, each);
    }
    if (!isStatementOf(each, "counts")) continue;
    const vote = open.get(`${each.said.voter ?? ""} ${each.node}`)?.shift();
    if (vote === undefined) continue;
    arrivals.set(vote, each);
    sent.set(each, vote);
  }
  return { arrivals, sent };
}

/**
 * All nodes that the lines name. Consul and its like name a node by its address or by an id, and do not always
 * tell which belong together. So if a node prints its address, names that are no addresses do not count.
 */
function membersIn(statements: readonly NodeStatement[]): readonly NodeId[] {
  const haveAddresses = statements.some(({ node }) => isAddress(node));
  const named = new Set(statements.flatMap(nodesIn));
  const printing = new Set(statements.map(({ node }) => node));
  return [...named].filter((node) => !haveAddresses || isAddress(node) || printing.has(node));
}

function isAddress(node: NodeId): boolean {
  return /:\d{1,5}$/.test(node);
}

/** The nodes that a line names. */
function nodesIn({ node, said }: NodeStatement): readonly NodeId[] {
  switch (said.kind) {
    case "votes":
      return [node, said.candidate];
    case "counts":
      return said.voter === null ? [node] : [node, said.voter];
    case "knowsLeader":
      return said.leader === null ? [node] : [node, said.leader];
    case "follows":
      return said.leader === undefined ? [node] : [node, said.leader];
    case "names":
      return [node, ...said.nodes];
    case "starts":
      return [node, ...(said.members ?? [])];
    default:
      return [node];
  }
}

function inOrder(one: NodeId, other: NodeId): number {
  return one.localeCompare(other, "en", { numeric: true });
}

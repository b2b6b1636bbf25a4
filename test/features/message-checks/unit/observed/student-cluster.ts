import { majorityOf, type Entry, type LogIndex, type Term } from "../../../../../src/raft/index.ts";
import type {
  Call,
  ClusterFact,
  UntimedFact,
  NodeNumber,
  Reply,
  Request,
  ShownRequest,
} from "../../../../../src/features/message-checks/observed/index.ts";
import { RandomGenerator } from "../../../../../src/sources/simulator/index.ts";

/** Ways in which correct solutions differ from Figure 2. */
export const habits = [
  "removes a tail that the leader lacks",
  "removes entries when it refuses",
  "begins its term with an empty entry",
  "sends the length of its log",
  "sends heartbeats that name no entry",
  "sends heartbeats without entries",
  "commits up to its last entry if that is of the leader's term",
] as const;

export const mistakes = [
  "appends a repeated request again",
  "drops entries after a conflict",
  "cuts its log after every request",
  "keeps conflicting entries",
  "stamps the entries that it takes",
  "stamps the entries that it sends",
  "sends nextIndex as PrevLogIndex",
  "sends its term as PrevLogTerm",
  "ignores PrevLogTerm",
  "accepts every heartbeat",
  "refuses unless its log ends at PrevLogIndex",
  "commits beyond the last new entry",
  "ignores logs in a vote",
  "compares only lengths in a vote",
  "sends its term as LastLogTerm",
  "sends commitIndex as LastLogIndex",
  "counts a refusal as a copy",
  "counts its whole log as copied",
  "restarts without its log",
] as const;

export type Mistake = (typeof mistakes)[number];

export type Trait = (typeof habits)[number] | Mistake;

type Append = Extract<ShownRequest, { readonly kind: "AppendEntries" }> & {
  prevLogIndex: LogIndex;
};

class StudentNode {
  term: Term = 0;
  votedFor: NodeNumber | undefined;
  /** Entry 1 is at position 0. */
  log: Entry[] = [];
  role: "follower" | "candidate" | "leader" = "follower";
  commitIndex = 0;
  lastApplied = 0;
  nextIndex: LogIndex[] = [];
  matchIndex: LogIndex[] = [];
  deadline = 0;
  /** Grows with each restart. */
  life = 0;
  isConnected = true;

  termAt(index: LogIndex): Term {
    return this.log[index - 1]?.term ?? 0;
  }
}

/**
 * A Raft as students write it, on a network like the lab's, in simulated time. It saves nothing that we can
 * see. Calls are recorded later than they are built, handlers overlap, and messages are late or lost.
 */
export class StudentCluster {
  readonly nodes: readonly StudentNode[];
  readonly #random: RandomGenerator;
  readonly #traits: readonly Trait[];
  readonly #onFact: (fact: ClusterFact) => void;
  /** By millisecond. */
  readonly #due: (() => void)[][] = [];
  readonly #applied = new Map<LogIndex, string>();
  #time = 0;
  #commands = 0;
  /** When two nodes have first applied different commands. */
  #diverged = Infinity;

  constructor(seed: number, traits: readonly Trait[], onFact: (fact: ClusterFact) => void) {
    this.#random = new RandomGenerator(seed);
    this.#traits = traits;
    this.#onFact = onFact;
    this.nodes = Array.from({ length: seed % 2 === 0 ? 3 : 5 }, () => new StudentNode());
  }

  /** Runs a test that always fails. Like the lab's tests, it ends when two nodes apply different commands. */
  run(millis: number): void {
    this.#emit({ kind: "testBegan", name: "Test" });
    for (const [node, each] of this.nodes.entries()) {
      this.#emit({ kind: "appeared", node, members: this.nodes.length });
      this.#wait(each);
    }
    for (; this.#time < Math.min(millis, this.#diverged + 5); this.#time++) {
      if (this.#time % 20 === 0) this.#tick();
      for (const run of this.#due[this.#time] ?? []) run();
    }
    const complaints = [{ kind: "noLeader" }] as const;
    this.#emit({ kind: "testEnded", name: "Test", hasFailed: true, text: "", complaints });
  }

  #tick(): void {
    for (const [me, node] of this.nodes.entries()) {
      if (this.#random.happens(node.isConnected ? (node.role === "leader" ? 0.06 : 0.01) : 0.06)) {
        node.isConnected = !node.isConnected;
      }
      if (this.#random.happens(0.004)) this.#restart(me, node);
      if (node.role === "leader") {
        while (this.#random.happens(0.3)) this.#start(me, node);
        this.#sendAll(me, node);
      } else if (this.#time >= node.deadline) this.#elect(me, node);
    }
  }

  #restart(me: NodeNumber, node: StudentNode): void {
    this.#emit({ kind: "crashed", node: me });
    this.#emit({ kind: "appeared", node: me, members: this.nodes.length });
    Object.assign(node, { role: "follower", commitIndex: 0, lastApplied: 0, life: node.life + 1 });
    if (this.#has("restarts without its log")) node.log = [];
  }

  #start(me: NodeNumber, node: StudentNode): void {
    const [term, command] = [node.term, `${++this.#commands}`];
    const index = node.log.push({ kind: "command", term, command });
    this.#emit({ kind: "started", node: me, command, index, term, isLeader: true });
    if (this.#random.happens(0.5)) this.#sendAll(me, node);
  }

  #elect(me: NodeNumber, node: StudentNode): void {
    const term = ++node.term;
    [node.role, node.votedFor] = ["candidate", me];
    this.#wait(node);
    const last = this.#has("sends commitIndex as LastLogIndex")
      ? node.commitIndex
      : node.log.length;
    const lastLogIndex = last + (this.#has("sends the length of its log") ? 1 : 0);
    const isStamped = this.#has("sends its term as LastLogTerm");
    const lastLogTerm = isStamped ? term : node.termAt(node.log.length);
    let votes = 1;
    for (const [to, voter] of this.nodes.entries()) {
      const request = { kind: "RequestVote", term, lastLogIndex, lastLogTerm } as const;
      const vote = () => this.#vote(voter, me, last, lastLogTerm);
      this.#call(me, to, request, vote, (isGranted) => {
        if (node.role !== "candidate" || !isGranted) return;
        if (++votes < majorityOf(this.nodes.length)) return;
        node.role = "leader";
        node.nextIndex = this.nodes.map(() => node.log.length + 1);
        node.matchIndex = this.nodes.map(() => 0);
        if (this.#has("begins its term with an empty entry")) node.log.push({ kind: "noOp", term });
      });
    }
  }

  #vote(node: StudentNode, candidate: NodeNumber, index: LogIndex, term: Term): boolean {
    const [ownIndex, ownTerm] = [node.log.length, node.termAt(node.log.length)];
    let isBehind = term < ownTerm || (term === ownTerm && index < ownIndex);
    if (this.#has("ignores logs in a vote")) isBehind = false;
    if (this.#has("compares only lengths in a vote")) isBehind = index < ownIndex;
    if (isBehind || (node.votedFor ?? candidate) !== candidate) return false;
    node.votedFor = candidate;
    this.#wait(node);
    return true;
  }

  #sendAll(me: NodeNumber, node: StudentNode): void {
    for (const [to, follower] of this.nodes.entries()) {
      const request = this.#requestTo(to, node);
      const prev = (node.nextIndex[to] ?? 1) - 1;
      const append = () => this.#append(to, follower, request);
      this.#call(me, to, request, append, (isGranted) => {
        if (request.prevLogIndex < prev) return;
        if (!isGranted) node.nextIndex[to] = Math.max(1, prev - 3);
        if (!isGranted && !this.#has("counts a refusal as a copy")) return;
        const isWhole = this.#has("counts its whole log as copied");
        const match = isWhole ? node.log.length : prev + request.entries.length;
        node.matchIndex[to] = Math.max(node.matchIndex[to] ?? 0, match);
        if (isGranted) node.nextIndex[to] = prev + request.entries.length + 1;
        node.matchIndex[me] = node.log.length;
        const copied = node.matchIndex.toSorted((one, other) => other - one);
        const index = copied[majorityOf(this.nodes.length) - 1] ?? 0;
        if (node.termAt(index) === node.term) this.#commit(me, node, index);
      });
    }
  }

  #requestTo(to: NodeNumber, node: StudentNode): Append {
    const { term, commitIndex: leaderCommit } = node;
    const prev = (node.nextIndex[to] ?? 1) - 1;
    const isStamped = this.#has("stamps the entries that it sends");
    const entries = node.log.slice(prev).map((entry) => (isStamped ? { ...entry, term } : entry));
    const request = { kind: "AppendEntries", term, entries, leaderCommit } as const;
    if (this.#has("sends heartbeats that name no entry") && this.#random.happens(0.4)) {
      return { ...request, entries: [], prevLogIndex: 0, prevLogTerm: 0 };
    }
    if (this.#has("sends heartbeats without entries") && this.#random.happens(0.6))
      entries.length = 0;
    const isShifted = this.#has("sends nextIndex as PrevLogIndex") && entries.length > 0;
    const prevLogIndex = isShifted ? prev + 1 : prev;
    const isOwn = this.#has("sends its term as PrevLogTerm") && prev > 0;
    return { ...request, prevLogIndex, prevLogTerm: isOwn ? term : node.termAt(prevLogIndex) };
  }

  #append(me: NodeNumber, node: StudentNode, request: Append): boolean {
    const { prevLogIndex: prev, entries, term, leaderCommit = 0 } = request;
    node.role = "follower";
    this.#wait(node);
    const isSameTerm =
      node.termAt(prev) === request.prevLogTerm || this.#has("ignores PrevLogTerm");
    const isUnchecked = entries.length === 0 && this.#has("accepts every heartbeat");
    if ((prev > node.log.length || !isSameTerm) && !isUnchecked) {
      if (this.#has("removes entries when it refuses")) node.log = node.log.slice(0, prev - 1);
      return false;
    }
    if (this.#has("refuses unless its log ends at PrevLogIndex") && prev < node.log.length) {
      return false;
    }
    this.#store(node, request);
    const end = prev + entries.length;
    // Only a request that reaches the end of the leader's log shows which entries the leader lacks.
    const isStale = node.termAt(node.log.length) !== term && entries.length > 0;
    const isTrimmed = isStale && this.#has("removes a tail that the leader lacks");
    if (isTrimmed || this.#has("cuts its log after every request"))
      node.log = node.log.slice(0, end);
    const isCurrent = node.termAt(node.log.length) === term;
    const isEager =
      this.#has("commits beyond the last new entry") ||
      (isCurrent && this.#has("commits up to its last entry if that is of the leader's term"));
    this.#commit(me, node, Math.min(leaderCommit, node.log.length, isEager ? Infinity : end));
    return true;
  }

  #store(node: StudentNode, { prevLogIndex, entries, term }: Append): void {
    for (const [at, entry] of entries.entries()) {
      const position = prevLogIndex + at;
      const held = node.log[position];
      if (held?.term === entry.term) {
        if (this.#has("appends a repeated request again")) node.log.push(entry);
        continue;
      }
      if (held !== undefined && this.#has("keeps conflicting entries")) continue;
      node.log = node.log.slice(0, position);
      if (held !== undefined && this.#has("drops entries after a conflict")) return;
      node.log[position] = this.#has("stamps the entries that it takes")
        ? { ...entry, term }
        : entry;
    }
  }

  #commit(me: NodeNumber, node: StudentNode, index: LogIndex): void {
    node.commitIndex = Math.max(node.commitIndex, index);
    this.#later(me, 5, () => {
      while (node.lastApplied < Math.min(node.commitIndex, node.log.length)) {
        const entry = node.log[node.lastApplied++];
        if (entry?.kind !== "command" || this.#diverged < Infinity) continue;
        const [{ command }, applied] = [entry, node.lastApplied];
        this.#emit({ kind: "applied", node: me, index: applied, command });
        if ((this.#applied.get(applied) ?? command) !== command) this.#diverged = this.#time;
        this.#applied.set(applied, command);
      }
    });
  }

  #call(
    from: NodeNumber,
    to: NodeNumber,
    request: Request,
    handle: () => boolean,
    onReply: (isGranted: boolean) => void,
  ): void {
    const [caller, callee] = [this.nodes[from], this.nodes[to]];
    if (from === to || caller === undefined || callee === undefined) return;
    const call: Call = { from, to, method: request.kind, request };
    const { life } = caller;
    const end = (reply?: Reply): void => {
      const isOk = reply !== undefined && caller.life === life && !this.#random.happens(0.1);
      call.returned = { time: this.#time, isOk };
      this.#emit({ kind: "returned", call });
      if (!isOk) return;
      this.#later(from, 3, () => {
        this.#adopt(caller, reply.term ?? 0);
        if (caller.term === request.term) onReply(reply.isGranted === true);
      });
    };
    const respond = (): void => {
      this.#adopt(callee, request.term);
      const reply = { term: callee.term, isGranted: request.term === callee.term && handle() };
      this.#later(to, 2, () => {
        call.reply = reply;
        this.#emit({ kind: "answered", call });
        this.#later(from, this.#random.happens(0.05) ? 200 : 4, () => end(reply));
      });
    };
    this.#later(from, this.#random.happens(0.03) ? 80 : 2, () => {
      this.#emit({ kind: "called", call });
      if (!caller.isConnected || !callee.isConnected || this.#random.happens(0.1)) return end();
      this.#later(to, this.#random.happens(0.05) ? 150 : 8, () => {
        this.#emit({ kind: "arrived", call });
        this.#later(to, 2, respond);
      });
    });
  }

  #adopt(node: StudentNode, term: Term): void {
    if (term > node.term) [node.term, node.role, node.votedFor] = [term, "follower", undefined];
  }

  #wait(node: StudentNode): void {
    node.deadline = this.#time + 100 + this.#random.below(120);
  }

  /** Runs within this time, unless the node has restarted by then. */
  #later(me: NodeNumber, millis: number, run: () => void): void {
    const life = this.nodes[me]?.life;
    (this.#due[this.#time + this.#random.below(millis + 1)] ??= []).push(() => {
      if (this.nodes[me]?.life === life) run();
    });
  }

  #has(trait: Trait): boolean {
    return this.#traits.includes(trait);
  }

  #emit(happened: UntimedFact): void {
    this.#onFact({ time: this.#time, ...happened });
  }
}

import { getOrInsert } from "../../../../platform/index.ts";
import { majorityOf, type LogIndex, type Term } from "../../../../raft/index.ts";
import { AppendHistory } from "./append-history.ts";
import { mayCarryEntries } from "./calls.ts";
import type { Call, ClusterFact, NodeNumber } from "./facts.ts";
import { lastIndexOfSlice, RebuiltLog, type LogEnd, type LogSlice } from "./rebuilt-log.ts";

/** The log of one node, and the messages that may still change it. */
class Replica {
  readonly log = new RebuiltLog();
  readonly history = new AppendHistory();
  /** The newest term whose leader may have changed the log. */
  term: Term = 0;
  /** The newest term that the node has led. */
  led: Term = 0;
  /** The last index that the newest leader has sent to the node. */
  reach: LogEnd = { index: 0, term: 0 };
  /** A node may install a snapshot long after its reply. So the log is unknown until it reaches this index. */
  snapshot: LogIndex | undefined;
  /** The calls whose handlers are running and may change the log. */
  readonly open = new Set<Call>();
  /** The changes that wait until no handler runs. */
  steps: Step[] = [];
  /** The nodes that have voted for this one in its newest election. */
  election = { term: 0, voters: new Set<NodeNumber>() };
}

/** Handlers that overlap may reply in any order. But they can only have succeeded by term, and then by position. */
interface Step {
  readonly term: Term;
  readonly position: number;
  run(): void;
}

/** In a term, these steps come before the accepted requests, whose position is their prevLogIndex. */
const positions = { candidacy: -3, victory: -2, sentOrRefused: -1 };

/** A handler that hangs never replies. We give up the log when this many changes wait for it. */
const maxSteps = 200;

/**
 * Rebuilds the log of each node from what the node accepts, sends as a leader, and claims as a candidate. It
 * needs no saved state. A rule sees the logs as they were before its fact.
 */
export class RebuiltLogs {
  readonly #replicas = new Map<NodeNumber, Replica>();
  /** For requests that name no last entry: how the candidate's rebuilt log ended. */
  readonly #candidacies = new WeakMap<Call, LogEnd>();
  #members = 0;
  /** The index that a candidate names for an empty log. Some programs send the length of a list instead. */
  #emptyIndex: number | undefined;

  /** A handler that is running may have changed the log already; `settled` rules that out. */
  of(node: NodeNumber): RebuiltLog {
    return this.#replica(node).log;
  }

  historyOf(node: NodeNumber): AppendHistory {
    return this.#replica(node).history;
  }

  /**
   * The log that the node had when it sent or handled this call. Undefined if another call may have changed
   * the log in the meantime.
   */
  settled(node: NodeNumber, call: Call): RebuiltLog | undefined {
    const { log, term, open, steps, snapshot } = this.#replica(node);
    const isBusy = steps.length > 0 || open.size > (open.has(call) ? 1 : 0);
    const isLate = term > call.request.term - (call.request.kind === "AppendEntries" ? 0 : 1);
    return isBusy || isLate || snapshot !== undefined ? undefined : log;
  }

  /** Whether a handler is running whose changes the rebuilt log still lacks. */
  isChanging(node: NodeNumber): boolean {
    return this.#replica(node).open.size > 0;
  }

  /** The last entry that a request for a vote names; undefined if it names none. */
  claimIn({ request }: Call): LogEnd | undefined {
    if (!("lastLogIndex" in request)) return undefined;
    const { lastLogIndex, lastLogTerm } = request;
    if (lastLogIndex === undefined || lastLogTerm === undefined) return undefined;
    const index = lastLogIndex - (this.#emptyIndex ?? lastLogIndex);
    return index < 0 ? undefined : { index, term: index === 0 ? 0 : lastLogTerm };
  }

  /** The candidate's log was at most as up-to-date as this, by its request or else by its rebuilt log. */
  candidacyIn(call: Call): LogEnd | undefined {
    return this.claimIn(call) ?? this.#candidacies.get(call);
  }

  take(fact: ClusterFact): void {
    if (fact.kind === "appeared") this.#members = Math.max(this.#members, fact.members);
    if (fact.kind === "crashed") this.#crash(this.#replica(fact.node));
    if (fact.kind === "applied") this.of(fact.node).commit(fact.index);
    if (!("call" in fact)) return;
    const { call } = fact;
    const { kind } = call.request;
    if (kind === "RequestVote") {
      if (fact.kind === "called") this.#noteCandidacy(call);
      if (fact.kind === "returned") this.#count(call);
    } else if (kind !== "PreVote") {
      if (fact.kind === "called") this.#send(call);
      else if (fact.kind === "arrived") this.#open(call);
      else this.#close(call, fact.kind === "answered");
    }
  }

  #noteCandidacy(call: Call): void {
    const { from, request } = call;
    const replica = this.#replica(from);
    const log = this.settled(from, call);
    if (this.#emptyIndex === undefined && "lastLogIndex" in request) {
      this.#emptyIndex = log?.end?.index === 0 ? (request.lastLogIndex ?? 0) : 0;
    }
    const isFirst = request.term > replica.election.term;
    if (isFirst) replica.election = { term: request.term, voters: new Set([from]) };
    const claim = this.claimIn(call);
    const end = claim === undefined ? log?.newestEnd : undefined;
    if (end !== undefined) this.#candidacies.set(call, end);
    if (claim === undefined || !isFirst) return;
    this.#queue(replica, request.term, positions.candidacy, () => {
      if (replica.term >= request.term || replica.snapshot !== undefined) return;
      const isCredible = claim.term < request.term && replica.log.mayEndWith(claim);
      if (isCredible) replica.log.endWith(claim);
      else replica.log.forget();
      replica.history.confirm();
    });
  }

  /** A leader may append entries and lose its leadership before it sends anything. */
  #count({ from, to, request, reply, returned }: Call): void {
    const replica = this.#replica(from);
    const { term, voters } = replica.election;
    if (returned?.isOk !== true || reply?.isGranted === false || request.term !== term) return;
    if (voters.add(to).size >= majorityOf(this.#members)) this.#lead(replica, term);
  }

  #lead(replica: Replica, term: Term): void {
    if (term <= replica.led) return;
    replica.led = term;
    this.#queue(replica, term, positions.victory, () => {
      if (replica.term > term) return;
      replica.term = term;
      replica.log.lead(term);
    });
  }

  #send(call: Call): void {
    const { from, request } = call;
    const replica = this.#replica(from);
    this.#lead(replica, request.term);
    const slice = logSliceOfCall(call);
    if (slice === undefined || request.kind !== "AppendEntries") return;
    this.#queue(replica, request.term, positions.sentOrRefused, () => {
      const { log, term, snapshot } = replica;
      if (term > request.term || snapshot !== undefined) return;
      log.commit(request.leaderCommit ?? 0);
      // Some programs fill in a heartbeat carelessly, and their followers do not look at it.
      if (slice.entries.length === 0) return;
      if (log.firstLacked(slice) !== undefined) log.forget();
      log.send(slice);
    });
  }

  #open(call: Call): void {
    const replica = this.#replica(call.to);
    replica.open.add(call);
    const slice = logSliceOfCall(call);
    if (slice === undefined || slice.term < replica.reach.term) return;
    const before = slice.term === replica.reach.term ? replica.reach.index : 0;
    replica.reach = { term: slice.term, index: Math.max(before, lastIndexOfSlice(slice)) };
  }

  #close(call: Call, isAnswered: boolean): void {
    const replica = this.#replica(call.to);
    if (!replica.open.delete(call)) return;
    const { request } = call;
    const reply = isAnswered ? call.reply : undefined;
    const isAccepted = reply?.isGranted;
    const position =
      isAccepted === true ? (logSliceOfCall(call)?.prevLogIndex ?? 0) : positions.sentOrRefused;
    this.#queue(replica, request.term, position, () => {
      const isOld = request.term < Math.max(replica.term, reply?.term ?? 0);
      if (isOld && isAccepted !== true) return;
      this.#handle(replica, call, isAccepted);
      replica.term = Math.max(replica.term, request.term);
    });
  }

  #handle(replica: Replica, call: Call, isAccepted: boolean | undefined): void {
    const { log, history } = replica;
    const { request } = call;
    const slice = logSliceOfCall(call);
    const hasEntries = mayCarryEntries(request);
    if (request.kind === "InstallSnapshot") {
      replica.snapshot = Math.max(replica.snapshot ?? 0, request.lastIncludedIndex ?? Infinity);
      log.forget();
    } else if (slice === undefined || isAccepted === undefined || request.term < replica.term) {
      if (hasEntries) log.forget();
      else if (slice !== undefined) this.#refuse(replica, call, slice);
    } else if (!isAccepted) {
      history.refuse(call, slice);
      this.#refuse(replica, call, slice);
    } else if (lastIndexOfSlice(slice) >= (replica.snapshot ?? 0)) {
      history.accept(call, slice, log);
      if (hasEntries) {
        replica.snapshot = undefined;
        log.accept(slice, replica.reach.term === request.term ? replica.reach.index : Infinity);
      }
      this.#trim(log, call, lastIndexOfSlice(slice));
    }
  }

  /** Many followers remove the entries that do not match as soon as they refuse. */
  #refuse({ log }: Replica, call: Call, { prevLogIndex, prevLogTerm }: LogSlice): void {
    if (prevLogTerm !== undefined && log.holds(prevLogIndex, prevLogTerm)) {
      this.#trim(log, call, prevLogIndex);
    } else log.mayCutTermAt(prevLogIndex);
  }

  /** Many followers remove all entries after those of a request. That is safe if the leader lacks them. */
  #trim(log: RebuiltLog, { from, request }: Call, end: LogIndex): void {
    const last = log.oldestEnd;
    if (last?.term === request.term) return;
    const leader = this.#replica(from);
    const isShared = last !== undefined && leader.log.holds(last.index, last.term);
    if (!isShared || leader.term !== request.term) log.mayCutAfter(end);
  }

  #crash(replica: Replica): void {
    for (const call of replica.open) this.#close(call, false);
    replica.log.crash();
    replica.history.crash();
    // A node that has forgotten its term may lead the same term again.
    [replica.term, replica.led, replica.election] = [0, 0, { term: 0, voters: new Set() }];
  }

  #queue(replica: Replica, term: Term, position: number, run: () => void): void {
    replica.steps.push({ term, position, run });
    if (replica.steps.length > maxSteps) {
      const newest = Math.max(...replica.steps.map((step) => step.term));
      const giveUp = (): void => {
        replica.log.forget();
        [replica.term, replica.snapshot] = [Math.max(replica.term, newest), Infinity];
      };
      replica.steps = [{ term: newest, position: Infinity, run: giveUp }];
    }
    if (replica.open.size > 0) return;
    const steps = replica.steps.toSorted((one, other) => {
      return one.term - other.term || one.position - other.position;
    });
    replica.steps = [];
    for (const step of steps) step.run();
  }

  #replica(node: NodeNumber): Replica {
    return getOrInsert(this.#replicas, node, () => new Replica());
  }
}

/** The entries of a call of AppendEntries; undefined for other calls, and if their position is not known. */
export function logSliceOfCall({ request }: Call): LogSlice | undefined {
  if (request.kind !== "AppendEntries") return undefined;
  const { term, prevLogIndex, prevLogTerm, entries } = request;
  if (entries === undefined || prevLogIndex === undefined || prevLogIndex < 0) return undefined;
  return { term, prevLogIndex, prevLogTerm, entries };
}

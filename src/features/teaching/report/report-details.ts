import { isKeptDownOnResume, type History, type TestSpan } from "../../../run/history/index.ts";
import {
  invariant,
  majorityOf,
  type LogIndex,
  type Millis,
  type NodeId,
  type Role,
  type Term,
} from "../../../raft/index.ts";
import {
  leaderIn,
  scriptEndAction,
  type Failure,
  type MessageId,
  type TraceEvent,
} from "../../../trace/index.ts";
import { AppliedIndexes } from "./applied-indexes.ts";
import {
  momentSortKey,
  toReportedParts,
  type PartMoment,
  type ReportedPart,
  type RunPart,
} from "./run-parts.ts";
import { connectedComponents } from "./connected-components.ts";

/** Something that happened at a node; `seq` is the first moment that shows it. */
export interface NodeMoment extends PartMoment {
  readonly node: NodeId;
  readonly time: Millis;
}

/** The election of one term: its candidates and its winner. */
export interface Election {
  readonly term: Term;
  readonly candidates: readonly NodeMoment[];
  /** The nodes whose votes the winner had when it became leader. The winner itself comes first. */
  readonly votes: readonly NodeId[];
  /** Null if no candidate won. */
  readonly leader: NodeMoment | null;
  /** The number of gaps before the last part in which the winner is known to be the newest leader. */
  readonly gaps: number;
}

/** Candidates of one term and one run that are part of no `Election`. */
export interface ElectionAttempt {
  readonly term: Term;
  readonly candidates: readonly NodeMoment[];
  /** True if these candidates surely lost. If false, a gap may hide a winner. */
  readonly isLost: boolean;
}

/** A node went down. */
export interface NodeDownEvent extends NodeMoment {
  readonly wasLeader: boolean;
  /** The term of the node, if it was leader. */
  readonly term: Term | undefined;
  /** Why the node failed; null if somebody crashed it on purpose. */
  readonly failure: Failure | null;
  /** True if its script has ended without an error. */
  readonly isScriptEnd: boolean;
}

/** A time in which the network is in several parts. */
export interface ReportedPartition {
  readonly first: PartMoment;
  readonly last: PartMoment;
  /** The first moment at which the network is known to be whole again; null if there is none. */
  readonly end: PartMoment | null;
}

/** An event, and the part that has it. */
export interface Incident {
  readonly part: ReportedPart;
  readonly event: TraceEvent;
  /** True if the event stands for a start of the whole cluster, which ends all faults but a crash that it names. */
  readonly isFreshStart?: true;
}

/**
 * What the report covers: one run, or all runs of a cluster. `history`, `from` and `to` are those of its last part.
 * The other fields are the events that decide what its sections say.
 */
export interface ReportDetails extends Pick<ReportedPart, "history" | "from" | "to"> {
  readonly parts: readonly ReportedPart[];
  readonly last: ReportedPart;
  /** The number of gaps: before the first part, between the parts, and after the last one. */
  readonly gaps: number;
  /** If the run is a recording of tests, the one test that the report is about; undefined for other runs. */
  readonly test: TestSpan | undefined;
  /** In order of their terms. If a node leads already when the history begins, its term comes first. */
  readonly elections: readonly Election[];
  readonly attempts: readonly ElectionAttempt[];
  readonly downEvents: readonly NodeDownEvent[];
  /** Each start of a node, in order. */
  readonly starts: readonly NodeMoment[];
  /** Faults, restarts and changes of the members, in order. */
  readonly incidents: readonly Incident[];
  readonly partitions: readonly ReportedPartition[];
  /** For each node that installed a snapshot of the leader: the last entry that the snapshot contains. */
  readonly installed: ReadonlyMap<NodeId, LogIndex>;
  /**
   * The last entry that each node has ever applied. A restarted node applies its log again from the start,
   * but its file keeps the newer values.
   */
  readonly applied: ReadonlyMap<NodeId, LogIndex>;
}

const pieceSize = 4096;

/** Reads the parts once, oldest first. If a run is a recording of several tests, the report is about one of them. */
export function collectReportDetails(runs: readonly RunPart[], lacksEnd: boolean): ReportDetails {
  const parts = toReportedParts(runs, (history) => {
    const test = testToReport(history);
    return {
      from: Math.max(test?.seq ?? 0, history.start.seq),
      to: test?.end?.seq ?? history.count,
    };
  });
  const last = parts.at(-1);
  invariant(last !== undefined, "a cluster history has at least one part");
  const { history, from, to } = last;
  const reader = new Reader(parts[0] ?? last);
  for (const part of parts) reader.read(part);
  const gaps = last.gaps + (lacksEnd ? 1 : 0);
  return {
    parts,
    last,
    gaps,
    history,
    from,
    to,
    test: testToReport(history),
    ...reader.result(gaps),
  };
}

/**
 * Chooses the test with the first certain finding, or else the first test that failed, or else the last test.
 */
function testToReport({ timeline, findings, start }: History): TestSpan | undefined {
  const kept = timeline.chapters.filter(({ end }) => end === null || end.seq > start.seq);
  const known = findings.filter(({ at }) => at.seq >= start.seq);
  const finding = known.find(({ certainty }) => certainty === "proved") ?? known.at(-1);
  if (finding !== undefined) return kept.findLast(({ seq }) => seq <= finding.at.seq + 1);
  return kept.find(({ end }) => end?.outcome === "failed") ?? kept.at(-1);
}

/** An election whose events are still being read. */
interface Contest {
  candidates: NodeMoment[];
  /** The votes that have arrived at their candidates. */
  readonly grants: { readonly voter: NodeId; readonly candidate: NodeId }[];
  leader: NodeMoment | null;
  votes: readonly NodeId[];
  gaps: number;
}

class Reader {
  readonly #elections = new Map<Term, Contest>();
  readonly #roles = new Map<NodeId, Role["kind"]>();
  /** The term in which each node last became leader. */
  readonly #led = new Map<NodeId, Term>();
  /** Each time that a node became a candidate, by term. */
  readonly #candidacies = new Map<Term, NodeMoment[]>();
  /** For a term that certainly had no leader in an earlier gap: the number of those gaps. */
  readonly #openAfter = new Map<Term, number>();
  readonly #downEvents: NodeDownEvent[] = [];
  readonly #starts: NodeMoment[] = [];
  readonly #incidents: Incident[] = [];
  readonly #partitions: ReportedPartition[] = [];
  readonly #indexes = new AppliedIndexes();
  #part: ReportedPart;
  #newestWonTerm: Term = -1;

  constructor(first: ReportedPart) {
    this.#part = first;
  }

  read(part: ReportedPart): void {
    const { history, from, to } = part;
    const before = this.#part;
    this.#part = part;
    if (part.run !== before.run || part.gaps !== before.gaps) this.#breakOff(before);
    this.#begin(part === before);
    for (let at = from; at < to; at += pieceSize) {
      for (const event of history.events(at, Math.min(at + pieceSize, to))) this.#take(event);
    }
    this.#look(to);
  }

  /** No election goes on from the part before. */
  #breakOff(before: ReportedPart): void {
    for (const election of this.#elections.values()) election.grants.length = 0;
    const part = this.#part;
    const { nodes, cutLinks } = before.history.moment(before.to).view;
    const hadFault =
      cutLinks.size > 0 || [...nodes.values()].some(({ life }) => life.kind !== "running");
    const event = part.history.eventBefore(1);
    if (hadFault && event !== undefined) this.#incidents.push({ part, event, isFreshStart: true });
  }

  #begin(isFirst: boolean): void {
    const part = this.#part;
    const { view, time } = part.history.moment(part.from);
    const nodes = [...view.nodes.values()];
    this.#roles.clear();
    for (const { id, role, life, lastApplied, currentTerm } of nodes) {
      this.#roles.set(id, life.kind === "running" ? role : "follower");
      this.#led.set(id, currentTerm);
      this.#indexes.noteApplied(id, lastApplied);
    }
    const leader = leaderIn(view);
    if (leader === undefined) return;
    // If another node is in a newer term, that term may have had a leader in a gap.
    const isNewest = nodes.every(({ currentTerm }) => currentTerm <= leader.currentTerm);
    const election = this.#election(leader.currentTerm);
    this.#newestWonTerm = Math.max(this.#newestWonTerm, leader.currentTerm);
    if (election.leader === null) {
      election.candidates = [];
      election.leader = { node: leader.id, time, seq: part.from, part };
      election.gaps = -1;
    }
    if (isNewest || isFirst) election.gaps = part.gaps;
  }

  /** `gaps` is the number of all gaps of the history. */
  result(
    gaps: number,
  ): Omit<ReportDetails, "parts" | "last" | "gaps" | "history" | "from" | "to" | "test"> {
    const all = [...this.#elections]
      .map(([term, each]): Election => {
        // A node that was down may stand in a term without a winner after Continue. It was no rival in the earlier run.
        const run = (each.leader ?? each.candidates[0])?.part.run;
        return {
          term,
          candidates: each.candidates.filter(({ part }) => part.run === run),
          votes: each.votes,
          leader: each.leader,
          gaps: each.gaps,
        };
      })
      .toSorted((one, other) => one.term - other.term);
    // A term without a winner may have had one in a gap.
    const elections = all.filter(({ term, leader }, at) => {
      if (leader !== null || gaps === 0) return true;
      const before = all.slice(0, at).findLast((each) => each.leader !== null);
      const next = all.slice(at).find((each) => each.leader !== null);
      const gapsBefore = this.#openAfter.get(term) ?? before?.gaps ?? 0;
      return gapsBefore === (next?.leader?.part.gaps ?? gaps);
    });
    const inElections = new Set(elections.flatMap(({ candidates }) => candidates));
    const attempts = [...this.#candidacies].flatMap(([term, candidacies]) => {
      const others = candidacies.filter((nodeMoment) => !inElections.has(nodeMoment));
      const winner = this.#elections.get(term)?.leader?.node;
      // If a gap lies within the winner's election, its own candidacy is left over, too.
      const losers = others.filter(({ node }) => node !== winner);
      return [...new Set(losers.map(({ part }) => part.run))].map((run): ElectionAttempt => {
        const candidates = losers.filter(({ part }) => part.run === run);
        return { term, candidates, isLost: winner !== undefined || gaps === 0 };
      });
    });
    return {
      elections,
      attempts,
      downEvents: this.#downEvents,
      starts: this.#starts,
      incidents: this.#incidents,
      partitions: this.#partitions,
      installed: this.#indexes.installed,
      applied: this.#indexes.applied,
    };
  }

  #take(event: TraceEvent): void {
    if (event.node === null) {
      this.#takeOfCluster(event);
      return;
    }
    if (isKeptDownOnResume(this.#part.history, event)) return this.#keepDown(event.node, event);
    const nodeMoment = { node: event.node, time: event.time, seq: event.seq + 1, part: this.#part };
    switch (event.kind) {
      case "received":
        this.#onReceived(event.id);
        return;
      case "roleChanged":
        this.#roles.set(event.node, event.role);
        if (event.role === "candidate") this.#addCandidacy(event.term, nodeMoment);
        if (event.role === "leader") this.#elect(event.term, nodeMoment);
        return;
      case "voted":
        // If a candidate of another program starts its next election, only its vote shows that.
        if (event.candidate === event.node && this.#roles.get(event.node) === "candidate")
          this.#addCandidacy(event.term, nodeMoment);
        return;
      case "crashed":
      case "failed": {
        const wasLeader = this.#roles.get(event.node) === "leader";
        const failure = event.kind === "failed" ? event.failure : null;
        const term = wasLeader ? this.#led.get(event.node) : undefined;
        const isScriptEnd = event.action === scriptEndAction;
        this.#downEvents.push({ ...nodeMoment, wasLeader, term, failure, isScriptEnd });
        this.#roles.set(event.node, "follower");
        this.#addIncident(event);
        return;
      }
      case "started":
      case "appeared":
        this.#starts.push(nodeMoment);
        // The first start of a node is no incident. Only a restart is one.
        if (this.#roles.has(event.node)) this.#addIncident(event);
        this.#roles.set(event.node, "follower");
        return;
      case "restored":
        this.#indexes.take(event);
        this.#addIncident(event);
        return;
      case "applied":
        this.#indexes.take(event);
        return;
      case "transferRequested":
      case "membershipRequested":
      case "timedOut":
        this.#addIncident(event);
        return;
      default:
    }
  }

  /** This is neither a restart nor a new crash. Its row takes the place of the one that says that all nodes start. */
  #keepDown(node: NodeId, event: TraceEvent): void {
    this.#roles.set(node, "follower");
    if (event.seq === 0 && this.#incidents.at(-1)?.part === this.#part) this.#incidents.pop();
    if (event.kind === "crashed")
      this.#incidents.push({ part: this.#part, event, isFreshStart: true });
  }

  #takeOfCluster(event: Extract<TraceEvent, { node: null }>): void {
    if (incidentKinds.has(event.kind)) this.#addIncident(event);
  }

  #addIncident(event: TraceEvent): void {
    this.#look(event.seq);
    this.#incidents.push({ part: this.#part, event });
    if (incidentKinds.has(event.kind)) this.#look(event.seq + 1);
  }

  /** Notes whether a partition begins, goes on or has ended at this moment. */
  #look(seq: number): void {
    const isParted = connectedComponents(this.#part.history.moment(seq).view).length > 1;
    const now = { part: this.#part, seq };
    const open = this.#partitions.at(-1)?.end === null ? this.#partitions.pop() : undefined;
    if (isParted) this.#partitions.push({ first: open?.first ?? now, last: now, end: null });
    else if (open !== undefined) this.#partitions.push({ ...open, end: now });
  }

  /** Counts a vote when it arrives at the candidate. */
  #onReceived(id: MessageId): void {
    const message = this.#part.history.journey(id)?.message;
    if (message?.kind !== "RequestVoteReply" || !message.voteGranted) return;
    const { from: voter, to: candidate, term } = message;
    this.#election(term).grants.push({ voter, candidate });
  }

  /** A node that was down may stand in a term that the others have long left. It was no rival then. */
  #addCandidacy(term: Term, candidate: NodeMoment): void {
    const earlier = this.#candidacies.get(term) ?? [];
    if (earlier.some(({ node }) => node === candidate.node)) return;
    this.#candidacies.set(term, [...earlier, candidate]);
    if (term > this.#newestWonTerm) this.#election(term).candidates.push(candidate);
    const { gaps } = candidate.part;
    if (gaps > 0 && isNewToMajority(term, candidate)) this.#openAfter.set(term, gaps);
  }

  #elect(term: Term, leader: NodeMoment): void {
    const election = this.#election(term);
    const { part } = leader;
    this.#led.set(leader.node, term);
    this.#newestWonTerm = Math.max(this.#newestWonTerm, term);
    if (election.leader !== null) return;
    election.leader = leader;
    election.gaps = part.gaps;
    // Otherwise an election could begin with a node that went down long before the others stood.
    election.candidates = election.candidates.filter(
      (each) =>
        areContiguousParts(each.part, part) &&
        !this.#downEvents.some(
          (downEvent) =>
            downEvent.node === each.node && momentSortKey(downEvent) > momentSortKey(each),
        ),
    );
    // If the election began in a gap, some of its votes may have arrived there.
    const hasAllVotes =
      part.history.isObserved || election.candidates.some(({ node }) => node === leader.node);
    // A recording may lack the moment at which the node became a candidate.
    if (election.candidates.length === 0) election.candidates.push(leader);
    const voters = election.grants.filter(({ candidate }) => candidate === leader.node);
    if (hasAllVotes)
      election.votes = [...new Set([leader.node, ...voters.map(({ voter }) => voter)])];
  }

  #election(term: Term): Contest {
    let election = this.#elections.get(term);
    if (election === undefined) {
      election = { candidates: [], grants: [], leader: null, votes: [], gaps: 0 };
      this.#elections.set(term, election);
    }
    return election;
  }
}

/** Whether most nodes are still in an older term. Then no node can have won this one yet. */
function isNewToMajority(term: Term, { part, seq }: PartMoment): boolean {
  const { history, members } = part;
  if (history.isObserved) return false;
  const nodes = [...history.moment(seq).view.nodes.values()];
  const older = nodes.filter(({ currentTerm }) => currentTerm < term);
  return older.length >= majorityOf(Math.max(nodes.length, members.length));
}

const incidentKinds: ReadonlySet<TraceEvent["kind"]> = new Set<TraceEvent["kind"]>([
  "linkCut",
  "linkHealed",
  "partitioned",
  "allHealed",
  "disturbed",
  "nodeAdded",
  "nodeRemoved",
]);

/** The elections that have a winner, in order of their terms. */
export function wonElections({ elections }: ReportDetails): readonly ElectionWithWinner[] {
  return elections.filter((each): each is ElectionWithWinner => each.leader !== null);
}

export interface ElectionWithWinner extends Election {
  readonly leader: NodeMoment;
}

/** Whether two parts are of the same run, and nothing is missing between them. */
export function areContiguousParts(one: ReportedPart, other: ReportedPart): boolean {
  return one.run === other.run && one.gaps === other.gaps;
}

/** Whether this node led already when its part begins. Its election is then not part of the recording. */
export function wasElectedBeforeRecording({ leader }: ElectionWithWinner): boolean {
  return leader.seq === leader.part.from;
}

/** Whether the history shows this election, and no leader can have been elected before it. */
export function isFirstElection(won: ElectionWithWinner): boolean {
  return !wasElectedBeforeRecording(won) && (won.leader.part.gaps === 0 || won.term === 1);
}

/** A change of the leader: another node leads, or the same node was elected again. */
export interface ReportedLeaderChange {
  readonly before: ElectionWithWinner;
  readonly next: ElectionWithWinner;
  /** The crash that ended the time of the earlier leader; null if it did not crash. */
  readonly downEvent: NodeDownEvent | null;
  /** What lies between the two: a start of the whole cluster, or a gap, which may hide other leaders. */
  readonly across: "nothing" | "start" | "gap";
}

/**
 * The first crash of a leader that another election followed. Without one, the first change of the leader. A
 * change within one run comes before one that is interrupted.
 */
export function findLeaderChangeToReport(details: ReportDetails): ReportedLeaderChange | undefined {
  const won = wonElections(details);
  const leaderChanges = won.slice(1).map((next, index): ReportedLeaderChange => {
    const before = won[index] ?? next;
    const downEvent = details.downEvents.find((each) => {
      const isSameLeader =
        each.node === before.leader.node &&
        (details.parts.length === 1 || each.term === before.term);
      const isBetween =
        momentSortKey(each) > momentSortKey(before.leader) &&
        momentSortKey(each) < momentSortKey(next.leader);
      return each.wasLeader && isSameLeader && isBetween;
    });
    const { gaps, run } = next.leader.part;
    const isSameRun = (downEvent ?? before.leader).part.run === run;
    const across = before.gaps !== gaps ? "gap" : isSameRun ? "nothing" : "start";
    return { before, next, downEvent: downEvent ?? null, across };
  });
  const direct = leaderChanges.filter(({ across }) => across === "nothing");
  const crashed = [...direct, ...leaderChanges].find(({ downEvent }) => downEvent !== null);
  // A leader that only a new start has replaced says less than a crash after which none was elected yet.
  const other = findCrashWithoutSuccessor(details) === undefined ? leaderChanges[0] : undefined;
  return crashed ?? direct[0] ?? other;
}

/** The crash of a leader after which the history shows no election; undefined if there is none. */
export function findCrashWithoutSuccessor(details: ReportDetails): NodeDownEvent | undefined {
  const last = wonElections(details).at(-1);
  return details.downEvents.find(
    (downEvent) =>
      downEvent.wasLeader &&
      last !== undefined &&
      momentSortKey(downEvent) > momentSortKey(last.leader),
  );
}

/** The first start of a node after it went down. */
export function restartAfter(
  downEvent: NodeDownEvent,
  { starts }: ReportDetails,
): NodeMoment | undefined {
  return starts.find(
    (each) => each.node === downEvent.node && momentSortKey(each) > momentSortKey(downEvent),
  );
}

/** The findings of all parts, in order. */
export function findingsOf({ parts }: ReportDetails) {
  return parts.flatMap((part) =>
    part.history.findings
      .filter(({ at }) => at.seq >= part.from && at.seq < part.to)
      .map((finding) => ({ part, finding })),
  );
}

/**
 * The first moment at which all other running nodes know the new leader. If a fault or another election comes
 * before that, it is the moment at which the leader was elected.
 */
export function leaderKnownToAllAt({ leader }: ElectionWithWinner): number {
  const { history, to } = leader.part;
  const { view } = history.moment(leader.seq);
  const others = [...view.nodes.values()].filter(
    ({ id, life }) => id !== leader.node && life.kind === "running",
  );
  const waiting = new Set(others.map(({ id }) => id));
  for (const event of history.events(leader.seq, Math.min(leader.seq + pieceSize, to))) {
    if (event.kind === "leaderKnown" && event.leaderId === leader.node) waiting.delete(event.node);
    if (waiting.size === 0) return event.seq + 1;
    const ends =
      event.kind === "crashed" || event.kind === "failed" || incidentKinds.has(event.kind);
    if (ends || (event.kind === "roleChanged" && event.role !== "follower")) break;
  }
  return leader.seq;
}

import type { Chapter, History } from "../../run/history/index.ts";
import type { LogIndex, Millis, NodeId, Role, Term } from "../../raft/index.ts";
import { leaderIn, type Failure, type MessageId, type TraceEvent } from "../../trace/index.ts";
import { partsOf } from "./reach.ts";

/** Something that happened at a node; `seq` is the first moment that shows it. */
export interface Deed {
  readonly node: NodeId;
  readonly time: Millis;
  readonly seq: number;
}

/** The election of one term: its candidates and its winner. */
export interface Election {
  readonly term: Term;
  readonly candidates: readonly Deed[];
  /** The nodes whose votes the winner had when it became leader. The winner itself comes first. */
  readonly votes: readonly NodeId[];
  /** Null if no candidate won. */
  readonly leader: Deed | null;
}

/** A node went down. */
export interface Fall extends Deed {
  readonly wasLeader: boolean;
  /** Why the node failed; null if somebody crashed it on purpose. */
  readonly failure: Failure | null;
}

/**
 * The part of a run that the report tells: it begins and ends at the moments `from` and `to`. The other
 * fields are the events that decide what its sections say.
 */
export interface Story {
  readonly history: History;
  readonly from: number;
  readonly to: number;
  /** If the run is a recording of tests, the one test that the report is about; undefined for other runs. */
  readonly test: Chapter | undefined;
  /** In order of their terms. If a node leads already when the story begins, its term comes first. */
  readonly elections: readonly Election[];
  readonly falls: readonly Fall[];
  /** Faults, restarts and changes of the members, in order. */
  readonly incidents: readonly TraceEvent[];
  /** A moment at which the network is in several parts; null if it never is. */
  readonly parted: number | null;
  /** For each node that installed a snapshot of the leader: the last entry that the snapshot contains. */
  readonly installed: ReadonlyMap<NodeId, LogIndex>;
  /**
   * The last entry that each node has ever applied. A restarted node applies its log again from the start,
   * but its file keeps the newer values.
   */
  readonly applied: ReadonlyMap<NodeId, LogIndex>;
}

const pieceSize = 4096;

/** Reads the run once. If it is a recording of several tests, the story is about one of them. */
export function storyOf(history: History): Story {
  const test = testToTell(history);
  const from = Math.max(test?.seq ?? 0, history.start.seq);
  const to = test?.end?.seq ?? history.count;
  const reader = new Reader(history, from);
  for (let at = from; at < to; at += pieceSize) {
    for (const event of history.events(at, Math.min(at + pieceSize, to))) reader.take(event);
  }
  return { history, from, to, test, ...reader.told(to) };
}

/**
 * Chooses the test with the first certain finding, or else the first test that failed, or else the last test.
 */
function testToTell({ timeline, findings, start }: History): Chapter | undefined {
  const kept = timeline.chapters.filter(({ end }) => end === null || end.seq > start.seq);
  const known = findings.filter(({ at }) => at.seq >= start.seq);
  const finding = known.find(({ certainty }) => certainty === "proved") ?? known.at(-1);
  if (finding !== undefined) return kept.findLast(({ seq }) => seq <= finding.at.seq + 1);
  return kept.find(({ end }) => end?.outcome === "failed") ?? kept.at(-1);
}

/** An election whose events are still being read. */
interface Contest {
  candidates: Deed[];
  /** The votes that have arrived at their candidates. */
  readonly grants: { readonly voter: NodeId; readonly candidate: NodeId }[];
  leader: Deed | null;
  votes: readonly NodeId[];
}

class Reader {
  readonly #elections = new Map<Term, Contest>();
  readonly #roles = new Map<NodeId, Role["kind"]>();
  readonly #falls: Fall[] = [];
  readonly #incidents: TraceEvent[] = [];
  readonly #installed = new Map<NodeId, LogIndex>();
  readonly #applied = new Map<NodeId, LogIndex>();
  readonly #history: History;
  /** True when the network was in several parts and is whole again. */
  #isWhole = false;
  #parted: number | null = null;

  constructor(history: History, from: number) {
    this.#history = history;
    const { view, time } = history.moment(from);
    for (const { id, role, lastApplied } of view.nodes.values()) {
      this.#roles.set(id, role);
      this.#applied.set(id, lastApplied);
    }
    const leader = leaderIn(view);
    if (leader === undefined) return;
    this.#election(leader.currentTerm).leader = { node: leader.id, time, seq: from };
  }

  /** `to` is the moment at which the story ends. */
  told(to: number): Omit<Story, "history" | "from" | "to" | "test"> {
    this.#look(to);
    const elections = [...this.#elections]
      .map(([term, { candidates, votes, leader }]) => ({ term, candidates, votes, leader }))
      .toSorted((one, other) => one.term - other.term);
    return {
      elections,
      falls: this.#falls,
      incidents: this.#incidents,
      parted: this.#parted,
      installed: this.#installed,
      applied: this.#applied,
    };
  }

  take(event: TraceEvent): void {
    if (event.node === null) {
      this.#takeOfCluster(event);
      return;
    }
    const deed = { node: event.node, time: event.time, seq: event.seq + 1 };
    switch (event.kind) {
      case "received":
        this.#hear(event.id);
        return;
      case "roleChanged":
        this.#roles.set(event.node, event.role);
        if (event.role === "candidate") this.#stand(event.term, deed);
        if (event.role === "leader") this.#elect(event.term, deed);
        return;
      case "crashed":
      case "failed": {
        const wasLeader = this.#roles.get(event.node) === "leader";
        const failure = event.kind === "failed" ? event.failure : null;
        this.#falls.push({ ...deed, wasLeader, failure });
        this.#roles.set(event.node, "follower");
        this.#tell(event);
        return;
      }
      case "started":
      case "appeared":
        // The first start of a node is no incident. Only a restart is one.
        if (this.#roles.has(event.node)) this.#tell(event);
        this.#roles.set(event.node, "follower");
        return;
      case "restored":
        this.#installed.set(event.node, event.index);
        this.#apply(event.node, event.index);
        this.#tell(event);
        return;
      case "applied":
        this.#apply(event.node, event.first + event.entries.length - 1);
        return;
      case "transferRequested":
      case "membershipRequested":
      case "timedOut":
        this.#tell(event);
        return;
      default:
    }
  }

  #takeOfCluster(event: Extract<TraceEvent, { node: null }>): void {
    if (incidentKinds.has(event.kind)) this.#tell(event);
  }

  #tell(event: TraceEvent): void {
    this.#look(event.seq);
    this.#incidents.push(event);
  }

  /** Remembers the last moment of the first partition, because that moment shows the most. */
  #look(seq: number): void {
    if (this.#isWhole) return;
    const isParted = partsOf(this.#history.moment(seq).view).length > 1;
    if (isParted) this.#parted = seq;
    else if (this.#parted !== null) this.#isWhole = true;
  }

  /** Counts a vote when it arrives at the candidate. */
  #hear(id: MessageId): void {
    const message = this.#history.journey(id)?.message;
    if (message?.kind !== "RequestVoteReply" || !message.voteGranted) return;
    const { from: voter, to: candidate, term } = message;
    this.#election(term).grants.push({ voter, candidate });
  }

  /** A node that was down may stand in a term that others have long decided. It was no rival then. */
  #stand(term: Term, candidate: Deed): void {
    const { leader, candidates } = this.#election(term);
    if (leader === null) candidates.push(candidate);
  }

  #elect(term: Term, leader: Deed): void {
    const election = this.#election(term);
    if (election.leader !== null) return;
    election.leader = leader;
    // Otherwise an election could begin with a node that went down long before the others stood.
    election.candidates = election.candidates.filter(
      ({ node, seq }) => !this.#falls.some((fall) => fall.node === node && fall.seq > seq),
    );
    // A recording may lack the moment at which the node became a candidate.
    if (election.candidates.length === 0) election.candidates.push(leader);
    const voters = election.grants.filter(({ candidate }) => candidate === leader.node);
    election.votes = [...new Set([leader.node, ...voters.map(({ voter }) => voter)])];
  }

  #apply(node: NodeId, index: LogIndex): void {
    this.#applied.set(node, Math.max(index, this.#applied.get(node) ?? 0));
  }

  #election(term: Term): Contest {
    let election = this.#elections.get(term);
    if (election === undefined) {
      election = { candidates: [], grants: [], leader: null, votes: [] };
      this.#elections.set(term, election);
    }
    return election;
  }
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
export function wonElections({ elections }: Story): readonly Won[] {
  return elections.filter((each): each is Won => each.leader !== null);
}

export interface Won extends Election {
  readonly leader: Deed;
}

/** Whether this node led already when the story begins. Its election is then not part of the recording. */
export function leadsAlready({ from }: Story, { leader }: Won): boolean {
  return leader.seq === from;
}

/** A change of the leader: another node leads, or the same node was elected again. */
export interface Succession {
  readonly before: Won;
  readonly next: Won;
  /** The crash that ended the time of the earlier leader; null if it did not crash. */
  readonly fall: Fall | null;
}

/**
 * The first crash of a leader that another election followed. Without one, the first change of the leader.
 */
export function successionToTell(story: Story): Succession | undefined {
  const won = wonElections(story);
  const successions = won.slice(1).map((next, place): Succession => {
    const before = won[place] ?? next;
    const fall = story.falls.find(({ node, wasLeader, seq }) => {
      return (
        wasLeader && node === before.leader.node && seq > before.leader.seq && seq < next.leader.seq
      );
    });
    return { before, next, fall: fall ?? null };
  });
  return successions.find(({ fall }) => fall !== null) ?? successions[0];
}

/** The crash of a leader after which no node was elected; undefined if there is none. */
export function fallWithoutHeir(story: Story): Fall | undefined {
  const last = wonElections(story).at(-1);
  return story.falls.find(
    ({ wasLeader, seq }) => wasLeader && last !== undefined && seq > last.leader.seq,
  );
}

/**
 * The first moment at which all other running nodes know the new leader. If a fault or another election comes
 * before that, it is the moment at which the leader was elected.
 */
export function settledAt({ history, to }: Story, { leader }: Won): number {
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

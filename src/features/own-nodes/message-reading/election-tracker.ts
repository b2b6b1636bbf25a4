import { majorityOf, type Term } from "../../../raft/index.ts";
import type { Call, NodeNumber } from "../../message-checks/index.ts";

interface Election {
  readonly term: Term;
  /** The nodes whose replies may have been votes, and the candidate itself. */
  readonly voters: Set<NodeNumber>;
  /** The nodes that have surely voted for the candidate, and the candidate itself. */
  readonly sureVoters: Set<NodeNumber>;
  isRefused: boolean;
  /** A message that the candidate has got since, and that was not read. It may have been a vote. */
  unread?: string;
}

/** So many elections without a leader are no bad luck. A new leader may first wait for an old lease. */
const hopeless = { won: 3, refused: 12 };

/** Follows the newest election of each node. */
export class ElectionTracker {
  readonly #members: number;
  readonly #elections = new Map<NodeNumber, Election>();
  /** The elections since a node last led. One without a reply in time only shows a slow machine or network. */
  #leaderless = { won: 0, refused: 0 };
  #givenTerm: Term | undefined;

  constructor(members: number) {
    this.#members = members;
  }

  /** A program may begin with a leader that nobody has elected. This is its term. */
  get givenTerm(): Term | undefined {
    return this.#givenTerm;
  }

  get isHopeless(): boolean {
    return this.#leaderless.won >= hopeless.won || this.#leaderless.refused >= hopeless.refused;
  }

  mayHaveWon(node: NodeNumber, term: Term): boolean {
    const election = this.#elections.get(node);
    return election?.term === term && election.voters.size >= majorityOf(this.#members);
  }

  hasWon(node: NodeNumber, term: Term): boolean {
    const election = this.#elections.get(node);
    return election?.term === term && election.sureVoters.size >= majorityOf(this.#members);
  }

  hasAsked(node: NodeNumber, term: Term): boolean {
    return this.#elections.get(node)?.term === term;
  }

  unreadBy(node: NodeNumber): string | undefined {
    return this.#elections.get(node)?.unread;
  }

  noteUnread(receiver: NodeNumber, name: string): void {
    const election = this.#elections.get(receiver);
    if (election !== undefined) election.unread = name;
  }

  send({ from, request: { kind, term } }: Call): void {
    if (kind === "AppendEntries") this.#leaderless = { won: 0, refused: 0 };
    if (kind === "AppendEntries" && this.#elections.size === 0) this.#givenTerm = term;
    if (kind === "RequestVote" && this.#elections.get(from)?.term !== term) {
      this.#elections.set(from, {
        term,
        voters: new Set([from]),
        sureVoters: new Set([from]),
        isRefused: false,
      });
    }
  }

  /** The caller gets the reply. */
  onReply(call: Call): void {
    const { from, to, reply } = call;
    const election = this.#elections.get(from);
    if (election === undefined) return;
    const isOwn = ({ request }: Call) =>
      request.kind === "RequestVote" && request.term === election.term;
    if (reply?.isGranted === true && isOwn(call)) election.sureVoters.add(to);
    if (this.mayHaveWon(from, election.term)) return;
    if (reply?.isGranted === false && isOwn(call) && !election.isRefused) {
      election.isRefused = true;
      this.#leaderless.refused++;
    }
    if (reply?.mayGrant?.some(isOwn) === true) election.voters.add(to);
    if (this.mayHaveWon(from, election.term)) this.#leaderless.won++;
  }
}

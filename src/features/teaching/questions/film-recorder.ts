import {
  invariant,
  majorityOf,
  type LogIndex,
  type NodeId,
  type Term,
} from "../../../raft/index.ts";
import type { BoardFrame, BoardSpot, Film } from "../pages/practice/index.ts";
import type { CitedSentence } from "../../../views/wording/index.ts";
import { nodeName } from "../../../views/wording/narrator/index.ts";
import { withMatchIndexes } from "./board-of-logs.ts";
import { nodeNamesOf } from "./answer-options.ts";
import {
  commonPrefixLength,
  isAsUpToDate,
  votersFor,
  type GeneratedLog,
} from "./reachable-states.ts";
import { QuestionGame } from "./question-game.ts";
import { updatedFollowers, type GeneratedLeadership } from "./leaderships.ts";
import { entryCopySpots, entryNameOf, holdsEntry, type LogPrefix } from "./entry-survival.ts";
import { explainVotes } from "./explain-votes.ts";

/** A leader needs a few messages for each entry; with so many, something has gone wrong. */
const maxMessages = 30;

/**
 * Makes a film that spans several terms. Real nodes play every message, but a frame may show a whole
 * election or a whole repair.
 */
export class FilmRecorder extends QuestionGame {
  readonly #frames: BoardFrame[] = [];
  #commands = 0;

  show(
    move: string,
    effects: readonly CitedSentence[] = [],
    marked: readonly BoardSpot[] = [],
  ): void {
    this.#frames.push({ board: this.board, move, effects, marked });
  }

  /** The first frame. Its text says at which moment the film begins. */
  showStart(text: string, marked: readonly BoardSpot[] = []): void {
    this.show("", [{ text, section: "" }], marked);
  }

  film(title: string, conclusion: readonly CitedSentence[]): Film {
    return { title, frames: this.#frames, conclusion };
  }

  /** The node starts elections that nobody hears of, until it is in this term. */
  raiseTerm(id: NodeId, term: Term): void {
    while (this.diskOf(id).currentTerm < term) this.play(`wake ${id}`, `lose ${id} to all`);
  }

  /** The node wins this term, and appends its no-op. Its first AppendEntries are lost. */
  elect(id: NodeId, term: Term, voters: readonly NodeId[]): void {
    this.#startElection(id, term);
    this.#collect(id, voters);
  }

  /** Clients submit commands until the leader's log is so long. */
  fill(leader: NodeId, length: number): void {
    for (let index = this.diskOf(leader).log.length; index < length; index++) {
      this.play(`submit "x=${++this.#commands}" to ${leader}`);
    }
  }

  showElection(id: NodeId, term: Term, voters: readonly NodeId[]): void {
    const crashes = this.#depose();
    this.#startElection(id, term);
    const { move, effects } = this.#win(id, voters);
    const noOp = entrySpot(id, this.diskOf(id).log.length);
    this.show([...crashes, move].join(" "), effects, [noOp]);
  }

  /**
   * One frame for the election, and one for all that the leader does. The last reply of each `unheard`
   * follower is lost. Needs `isStepwise`.
   */
  *showLeadership(
    leadership: GeneratedLeadership,
    unheard: readonly GeneratedLog[] = [],
  ): Generator<void, void> {
    const { term, leader, voters, log } = leadership;
    yield;
    this.showElection(leader, term, voters);
    const name = nodeName(leader);
    const first = this.diskOf(leader).log.length;
    this.fill(leader, log.length);
    const reached = updatedFollowers(leadership);
    for (const node of reached) {
      yield;
      this.#sendUpTo(leader, node.id, node.log.length);
      this.play(`deliver ${leader} to ${node.id}`);
      if (!unheard.includes(node)) this.play(`deliver ${node.id} to ${leader}`);
      this.clearNetwork();
    }
    this.clearNetwork();
    const moves = [
      ...(log.length > first ? [`${name} appends a client's command.`] : []),
      ...[...new Set(reached.map((node) => node.log.length))].map((last) => {
        const nodes = reached.filter((node) => node.log.length === last);
        return `${name} copies its log to ${nodeNamesOf(nodes)}, up to index ${last}.`;
      }),
      ...(reached.length === 0 ? [`All messages of ${name} are lost.`] : []),
    ];
    const losses = unheard.map(({ id }) => {
      return { text: `The last reply of ${nodeName(id)} is lost.`, section: "" };
    });
    const marked = reached.map((node) => entrySpot(node.id, node.log.length));
    this.show(moves.join(" "), losses, marked);
  }

  /** The only frame with a commit index: that of the leader, beside what it knows of its followers. */
  showCommit(leader: NodeId, move: string, effects: readonly CitedSentence[]): void {
    const { commitIndex, matchIndexOf } = this.memoryOf(leader);
    const board = withMatchIndexes(this.board, matchIndexOf);
    const nodes = board.nodes.map((node) => (node.id === leader ? { ...node, commitIndex } : node));
    this.#frames.push({
      board: { ...board, nodes },
      move,
      effects,
      marked: [{ kind: "node", node: leader }],
    });
  }

  /** Of the nodes that lack the entry, the most up-to-date one asks for votes. No frame if all have it. */
  showBestRefused(entry: LogPrefix): void {
    const { disks } = this;
    const lackers = disks.filter((node) => !holdsEntry(node, entry));
    const best = lackers.find(({ log }) => lackers.every((other) => isAsUpToDate(log, other.log)));
    if (best === undefined) return;
    const { id } = best;
    const crashes = this.#depose();
    this.#startElection(id, this.#nextTerm);
    this.play(`deliver ${id} to all`, `deliver all to ${id}`);
    const asks = `${nodeName(id)} is the best candidate without ${entryNameOf(entry)}. It needs ${majorityOf(disks.length)} votes, and gets only ${this.board.nodes.find((node) => node.id === id)?.votes.length ?? 0}.`;
    const effects = explainVotes(
      best,
      disks.filter((node) => node !== best),
    );
    this.show([...crashes, asks].join(" "), effects, [
      { kind: "node", node: id },
      ...entryCopySpots(entry, disks),
    ]);
  }

  /** The rival is elected, and overwrites the entry in every log. Each frame marks the copies that are left. */
  *showLoss(rival: NodeId, entry: LogPrefix): Generator<void, void> {
    const { disks } = this;
    const [name, lost] = [nodeName(rival), entryNameOf(entry)];
    const copies = () => entryCopySpots(entry, this.disks);
    const crashes = this.#depose();
    this.#startElection(rival, this.#nextTerm);
    const asks = `${name} lacks ${lost}. It times out, and asks for votes.`;
    this.show([...crashes, asks].join(" "), [], copies());
    const voters = votersFor(this.diskOf(rival), disks).filter(({ id }) => id !== rival);
    const { move, effects } = this.#win(
      rival,
      voters.map(({ id }) => id),
    );
    this.show(move, effects, copies());
    const [first, ...others] = disks.filter((node) => holdsEntry(node, entry));
    invariant(first !== undefined, "some node has the entry");
    yield;
    const { log } = this.diskOf(rival);
    const conflict = commonPrefixLength(log, first.log) + 1;
    const holder = nodeName(first.id);
    this.#sendUpTo(rival, first.id, conflict);
    this.show(
      `The log of ${holder} conflicts with the new leader's at index ${conflict}. ${name} sends its own entry for that index.`,
      [],
      copies(),
    );
    this.play(`deliver ${rival} to ${first.id}`);
    this.clearNetwork();
    const text =
      "A follower deletes an entry that conflicts with the leader's, and all entries after it.";
    this.show(`${holder} deletes ${lost}.`, [{ text, section: "§5.3" }], copies());
    if (others.length === 0) return;
    for (const { id } of others) {
      yield;
      this.play(`wake ${rival}`, `talk ${rival} ${id}`);
      this.clearNetwork();
    }
    this.show(
      `${name} overwrites the entry on ${nodeNamesOf(others)}, too.`,
      [],
      [{ kind: "index", index: entry.length }],
    );
  }

  /** The node becomes a candidate in this term. */
  #startElection(id: NodeId, term: Term): void {
    this.raiseTerm(id, term - 1);
    this.play(`wake ${id}`);
  }

  /** Only these voters hear of the candidate, and it gets their votes. */
  #collect(id: NodeId, voters: readonly NodeId[]): void {
    const asked = voters.join(" ");
    this.play(`deliver ${id} to ${asked}`, `deliver ${asked} to ${id}`);
    this.clearNetwork();
  }

  /** Collects the votes, and returns the words for that. */
  #win(id: NodeId, voters: readonly NodeId[]): Pick<BoardFrame, "move" | "effects"> {
    const candidate = this.diskOf(id);
    const granters = this.disks.filter((node) => voters.includes(node.id));
    this.#collect(id, voters);
    const move = `${nodeName(id)} wins term ${candidate.currentTerm} with the votes of ${nodeNamesOf([candidate, ...granters])}, and appends a no-op entry.`;
    const effects = candidate.log.length > 0 ? explainVotes(candidate, granters) : [];
    return { move, effects };
  }

  /** The leader crashes and comes back, if there is one. Returns the words for that. */
  #depose(): readonly string[] {
    const leader = this.board.nodes.find(({ role }) => role === "leader")?.id;
    if (leader === undefined) return [];
    this.play(`crash ${leader}`, `restart ${leader}`);
    return [`${nodeName(leader)} crashes and comes back.`];
  }

  /** The two nodes talk until a request is under way that gives the follower the leader's entry at `index`. */
  #sendUpTo(leader: NodeId, follower: NodeId, index: LogIndex): void {
    this.clearNetwork();
    this.play(`wake ${leader}`, `lose ${leader} to all except ${follower}`);
    for (let sent = 0; ; sent++) {
      const { message } = this.newest(leader, follower);
      invariant(message.kind === "AppendEntries" && sent < maxMessages, "a repair is short");
      const agreed = commonPrefixLength(this.diskOf(leader).log, this.diskOf(follower).log);
      const { prevLogIndex, entries } = message;
      if (prevLogIndex <= agreed && prevLogIndex + entries.length >= index) return;
      this.play(`deliver ${leader} to ${follower}`, `deliver ${follower} to ${leader}`);
    }
  }

  get #nextTerm(): Term {
    return 1 + Math.max(...this.disks.map(({ currentTerm }) => currentTerm));
  }
}

function entrySpot(node: NodeId, index: LogIndex): BoardSpot {
  return { kind: "entry", node, index };
}

import {
  invariant,
  majorityOf,
  slice,
  type LogIndex,
  type NodeId,
  type Term,
} from "../../raft/index.ts";
import type { Game } from "../../sources/scenario/index.ts";
import type { Board, Film, BoardFrame, CitedSentence, Spot } from "../../views/practice/index.ts";
import type { Say } from "../../views/wording/index.ts";
import { boardOf, nodeName } from "../board/index.ts";
import { gameFrom } from "./game-from.ts";
import { agreedLength, isAsUpToDate, type DrawnLog } from "./reachable.ts";
import type { DrawnReign } from "./reigns.ts";
import { holdsEntry, nodeNamesOf, votersFor, type LogPrefix } from "./survival.ts";
import { whyEnd, whyVote } from "./why-vote.ts";

/** A leader needs a few messages for each entry; with so many, something has gone wrong. */
const mostMessages = 30;

/**
 * Makes a film that spans several terms. Real nodes play every message, but a frame shows a whole election
 * or a whole repair.
 */
export class Retelling {
  readonly #game: Game;
  readonly #say: Say;
  readonly #frames: BoardFrame[] = [];
  #commands = 0;

  /** With `isStepwise` a request carries one entry, so that a follower can get just a part of a log. */
  constructor(start: readonly DrawnLog[], say: Say, { isStepwise = false } = {}) {
    this.#game = gameFrom(start, isStepwise ? ["messages of 1 entry"] : []);
    this.#say = say;
  }

  get board(): Board {
    return boardOf(this.#game, this.#say, { isTermsOnly: true });
  }

  /** Plays steps of a scenario, without a frame. */
  play(...lines: readonly string[]): void {
    for (const line of lines) {
      const obstacle = this.#game.direct(line);
      invariant(obstacle === undefined, `a film can play ${line}`);
    }
  }

  show(move: string, effects: readonly CitedSentence[] = [], marked: readonly Spot[] = []): void {
    this.#frames.push({ board: this.board, move, effects, marked });
  }

  film(title: string, conclusion: readonly CitedSentence[]): Film {
    return { title, frames: this.#frames, conclusion };
  }

  /** The node starts elections that nobody hears of, until it is in this term. */
  raiseTerm(id: NodeId, term: Term): void {
    while (this.#node(id).currentTerm < term) this.play(`wake ${id}`, `lose ${id} to all`);
  }

  /** The node wins this term, and appends its no-op. Its first AppendEntries stay under way. */
  elect(id: NodeId, term: Term, voters: readonly NodeId[]): void {
    this.raiseTerm(id, term - 1);
    const others = this.#nodes.filter((node) => node.id !== id && !voters.includes(node.id));
    const unasked = others.map((node) => `lose ${id} to ${node.id}`);
    const asked = voters.join(" ");
    this.play(`wake ${id}`, ...unasked, `deliver ${id} to ${asked}`, `deliver ${asked} to ${id}`);
  }

  /** Clients submit commands until the leader's log is so long. */
  fill(leader: NodeId, length: number): void {
    for (let index = this.#node(leader).log.length; index < length; index++) {
      this.play(`submit "x=${++this.#commands}" to ${leader}`);
    }
  }

  /** One frame for the election, and one for all that the leader does. Needs `isStepwise`. */
  *showReign({ term, leader, voters, log, before, after }: DrawnReign): Generator<void, void> {
    const say = this.#say;
    yield;
    this.showElection(leader, term, voters);
    const name = nodeName(leader);
    const first = this.#node(leader).log.length;
    this.fill(leader, log.length);
    const reached = after.filter((node) => {
      const old = before.find(({ id }) => id === node.id);
      return node.id !== leader && old !== undefined && !holdsEntry(old, node.log);
    });
    for (const node of reached) {
      yield;
      this.#copy(leader, node);
    }
    this.play("lose all to all");
    const moves = [
      ...(log.length > first ? [say("{0} appends a client's command.", name)] : []),
      ...[...new Set(reached.map((node) => node.log.length))].map((last) => {
        const nodes = reached.filter((node) => node.log.length === last);
        return say(
          "The log of {0} reaches {1} up to index {2}.",
          name,
          nodeNamesOf(nodes, say),
          last,
        );
      }),
      ...(reached.length === 0 ? [say("The new entries of {0} reach nobody.", name)] : []),
    ];
    const marked = reached.map((node) => entrySpot(node.id, node.log.length));
    this.show(moves.join(" "), [], marked);
  }

  /** Of the nodes that lack the entry, the most up-to-date one asks for votes. No frame if all have it. */
  showBestRefused(entry: LogPrefix): void {
    const nodes = this.#nodes;
    const lackers = nodes.filter((node) => !holdsEntry(node, entry));
    const best = lackers.find(({ log }) => lackers.every((other) => isAsUpToDate(log, other.log)));
    if (best === undefined) return;
    const say = this.#say;
    const { id } = best;
    const crashes = this.#depose();
    this.raiseTerm(id, this.#newestTerm);
    this.play(`wake ${id}`, `deliver ${id} to all`, `deliver all to ${id}`);
    const votes = this.board.nodes.find((node) => node.id === id)?.votes ?? [];
    const asks = say(
      "{2} has the most up-to-date log that lacks entry {0} of term {1}. It asks for votes, and gets {3} of the {4} that it needs.",
      entry.length,
      entry.at(-1) ?? 0,
      nodeName(id),
      votes.length,
      majorityOf(nodes.length),
    );
    const refusers = nodes.filter((voter) => !isAsUpToDate(best.log, voter.log));
    const effects = [whyEnd(best, say), ...refusers.map((voter) => whyVote(best, voter, say))];
    this.show([...crashes, asks].join(" "), effects, [{ kind: "node", node: id }]);
  }

  /** The node is elected, and makes all logs match its own. The last frame points at the index. */
  showTakeover(id: NodeId, index: LogIndex): void {
    const say = this.#say;
    const voters = votersFor(this.#node(id), this.#nodes).filter((node) => node.id !== id);
    this.showElection(
      id,
      this.#newestTerm + 1,
      voters.map((node) => node.id),
    );
    this.play(`wake ${id}`, "talk all");
    const text = say(
      "Each follower deletes the entry that conflicts with the leader's, and all after it.",
    );
    this.show(
      say("{0} sends its log to all nodes.", nodeName(id)),
      [{ text, section: "§5.3" }],
      [{ kind: "index", index }],
    );
  }

  showElection(id: NodeId, term: Term, voters: readonly NodeId[]): void {
    const say = this.#say;
    const crashes = this.#depose();
    const candidate = this.#node(id);
    const granters = this.#nodes.filter((node) => voters.includes(node.id));
    this.elect(id, term, voters);
    this.play("lose all to all");
    const wins = say(
      "{0} wins term {1} with the votes of {2}, and appends the first entry of its term.",
      nodeName(id),
      term,
      nodeNamesOf([candidate, ...granters], say),
    );
    const votes = [
      whyEnd(candidate, say),
      ...granters.map((voter) => whyVote(candidate, voter, say)),
    ];
    const { length } = candidate.log;
    this.show([...crashes, wins].join(" "), length > 0 ? votes : [], [entrySpot(id, length + 1)]);
  }

  /** The leader crashes and comes back, if there is one. Answers that in words. */
  #depose(): readonly string[] {
    const say = this.#say;
    const leader = this.#game.nodes.find(({ state }) => state?.role.kind === "leader")?.id;
    if (leader === undefined) return [];
    this.play(`crash ${leader}`, `restart ${leader}`);
    return [say("{0} crashes and comes back.", nodeName(leader))];
  }

  /** The leader and the follower talk until the follower has this log, and no more of the leader's. */
  #copy(leader: NodeId, { id, log }: DrawnLog): void {
    this.play(`wake ${leader}`, `lose ${leader} to all except ${id}`);
    for (let sent = 0; agreedLength(log, this.#node(id).log) < log.length; sent++) {
      invariant(sent < mostMessages, "a leader repairs a short log with few messages");
      this.play(`deliver ${leader} to ${id}`, `deliver ${id} to ${leader}`);
    }
    this.play("lose all to all");
  }

  get #nodes(): readonly DrawnLog[] {
    return this.#game.nodes.map(({ id, disk: { currentTerm, log } }) => {
      return { id, currentTerm, log: slice(log, 1).map(({ term }) => term) };
    });
  }

  get #newestTerm(): Term {
    return Math.max(...this.#nodes.map(({ currentTerm }) => currentTerm));
  }

  #node(id: NodeId): DrawnLog {
    const node = this.#nodes.find((each) => each.id === id);
    invariant(node !== undefined, "a film names only its own nodes");
    return node;
  }
}

function entrySpot(node: NodeId, index: LogIndex): Spot {
  return { kind: "entry", node, index };
}

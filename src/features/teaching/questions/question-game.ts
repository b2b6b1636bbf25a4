import { invariant, progressOf, slice, type LogIndex, type NodeId } from "../../../raft/index.ts";
import { Game, parseScenario, type MessageEnvelope } from "../../../sources/scenario/index.ts";
import type { Board, BoardFrame, BoardMessage, BoardSpot } from "../pages/practice/index.ts";
import { boardMessageOf, createBoard, playFrame, type FrameScript } from "../board/index.ts";
import type { GeneratedLog, GeneratedNode } from "./reachable-states.ts";

interface QuestionGameOptions {
  /** A node that only helps to elect a leader. The board shows neither that node nor any vote. */
  readonly hidden?: NodeId | null;
  /** If true, a request carries one entry, so that a follower can get just a part of a log. */
  readonly isStepwise?: boolean;
}

/**
 * Real nodes that start from drawn terms and logs, and the board that a question shows of them. A question and
 * its proof play the same lines, so the film begins with the question's board.
 */
export class QuestionGame {
  readonly #game: Game;
  readonly #hidden: NodeId | null;
  #held: MessageEnvelope | null = null;

  constructor(
    start: readonly GeneratedLog[],
    { hidden = null, isStepwise = false }: QuestionGameOptions = {},
  ) {
    this.#game = gameFrom(start, isStepwise ? ["messages of 1 entry"] : []);
    this.#hidden = hidden;
  }

  get board(): Board {
    return this.#shown(createBoard(this.#game, { isTermsOnly: true }));
  }

  /** Plays steps of the scenario language, without frames. */
  play(...lines: readonly string[]): void {
    for (const line of lines) {
      const obstacle = this.#game.direct(line);
      invariant(obstacle === undefined, `a question can play ${line}: ${obstacle?.text}`);
    }
  }

  /** The newest message that waits on this link. */
  newest(from: NodeId, to: NodeId): MessageEnvelope {
    const envelope = this.#game.envelopes.findLast(
      ({ message }) => message.from === from && message.to === to,
    );
    invariant(envelope !== undefined, `a message from ${from} to ${to} waits`);
    return envelope;
  }

  /** Delivers only the newest message on this link, and returns it. */
  deliver(from: NodeId, to: NodeId): MessageEnvelope {
    const envelope = this.newest(from, to);
    this.play(deliverMoveLine(envelope));
    return envelope;
  }

  /** Loses all messages. The board shows the `held` one as waiting, because a copy of it can still arrive. */
  clearNetwork(held: MessageEnvelope | null = null): void {
    this.play("lose all to all");
    this.#held = held;
  }

  get disks(): readonly GeneratedNode[] {
    return this.#game.nodes.map(({ id, disk: { currentTerm, votedFor, log } }) => {
      return { id, currentTerm, votedFor, log: slice(log, 1).map(({ term }) => term) };
    });
  }

  diskOf(id: NodeId): GeneratedNode {
    const disk = this.disks.find((each) => each.id === id);
    invariant(disk !== undefined, `${id} is in the game`);
    return disk;
  }

  /** What a leader keeps in memory: its commit index, and the matchIndex of each follower. */
  memoryOf(leader: NodeId): { commitIndex: LogIndex; matchIndexOf: (id: NodeId) => LogIndex } {
    const state = this.#game.nodes.find(({ id }) => id === leader)?.state;
    invariant(state?.role.kind === "leader", `${leader} leads`);
    const { commitIndex, role } = state;
    return { commitIndex, matchIndexOf: (id) => progressOf(role, id)?.matchIndex ?? 0 };
  }

  firstFrame(marked: readonly BoardSpot[] = []): BoardFrame {
    return { board: this.board, move: "", effects: [], marked };
  }

  frameAfter(script: FrameScript): BoardFrame {
    this.#held = null;
    const frame = playFrame(this.#game, script, { isTermsOnly: true });
    return { ...frame, board: this.#shown(frame.board) };
  }

  /** All nodes have just started, so their commit indexes would say nothing about the drawn past. */
  #shown({ nodes }: Board): Board {
    const hidden = this.#hidden;
    const envelopes = this.#held === null ? this.#game.envelopes : [this.#held];
    return {
      nodes: nodes
        .filter(({ id }) => id !== hidden)
        .map((node) => ({
          ...node,
          votedFor: hidden === null ? node.votedFor : null,
          commitIndex: null,
        })),
      messages: envelopes
        .filter(({ message }) => message.to !== hidden)
        .map((envelope) => withEntryTerms(envelope)),
      requests: [],
    };
  }
}

/** Real nodes that start with these terms and logs. `more` are further headings of the scenario. */
function gameFrom(nodes: readonly GeneratedLog[], more: readonly string[]): Game {
  const starts = nodes
    .filter(({ currentTerm }) => currentTerm > 0)
    .map(({ id, log, currentTerm }) => {
      return `node ${id} ${log.length > 0 ? `log ${log.join(" ")}` : ""} term ${currentTerm}`;
    });
  const headings = ["title A question", "shows Its answer.", `nodes ${nodes.length}`, "by hand"];
  const parsed = parseScenario([...headings, ...more, ...starts, "sync all"].join("\n"));
  invariant(parsed.kind === "scenario", "drawn nodes can be written as a scenario");
  return new Game(parsed.scenario, { isQuick: true });
}

export function deliverMoveLine({ message: { from, to }, number }: MessageEnvelope): string {
  return `deliver ${from} to ${to} number ${number}`;
}

/** The panel counts the entries of a request. To find a conflict, a student needs their terms. */
function withEntryTerms(envelope: MessageEnvelope): BoardMessage {
  const shown = boardMessageOf(envelope);
  if (envelope.message.kind !== "AppendEntries") return shown;
  const terms = envelope.message.entries.map(({ term }) => `term ${term}`);
  const fields = shown.fields.map((field) =>
    field[0] === "entries[]" ? (["entries", `[${terms.join(", ")}]`] as const) : field,
  );
  return { ...shown, fields };
}

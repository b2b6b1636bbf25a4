import { resultOf } from "../../cluster/index.ts";
import {
  lastIndex,
  nothingSaved,
  paperOnly,
  paperTiming,
  unreachable,
  type Message,
  type NodeId,
  type Persistent,
  type RaftState,
  type RuleId,
} from "../../raft/index.ts";
import { checks } from "../../rules/checks/index.ts";
import type { Finding } from "../../rules/index.ts";
import type { TraceEvent } from "../../trace/index.ts";
import {
  GameHistory,
  type CommittedEntry,
  type GameRequest,
  type MessageEnvelope,
  type NodeInput,
} from "./game-history.ts";
import { findWinEvidence, type WinEvidence } from "./win-evidence.ts";
import { historyKey, messageKey, persistentStateKey, requestKey, stateKey } from "./game-key.ts";
import { isAllowed, isSameOperation, readMove } from "./game-move.ts";
import { alternativesText, LineScanner } from "./line-scanner.ts";
import { puzzleSetupStepKinds } from "./read-puzzle.ts";
import { readStep } from "./read-step.ts";
import { ScenarioRun, type FailedLine } from "./run.ts";
import type {
  AllowedMove,
  GameClientOperation,
  GameMove,
  Puzzle,
  Scenario,
  ScenarioStep,
} from "./scenario.ts";
import { ScenarioCluster } from "./scenario-cluster.ts";

export const gameLimits = {
  moves: 200,
  /** While this many messages wait, the player can only make moves that add none by themselves. */
  waiting: 40,
  /** The newest requests that have arrived stay on the board, if the puzzle allows `repeat`. */
  copies: 12,
  /** The longest log with which a puzzle can begin. */
  entries: 30,
  /** The length of a line, in characters. */
  line: 200,
};

export interface GameOptions {
  /** The rules that the nodes leave out, in place of those of the scenario. */
  readonly ignoring?: readonly RuleId[];
  /** If true, only the checks that the goal names run. That is faster, and `findings` lacks the others. */
  readonly isQuick?: boolean;
  readonly listener?: (event: TraceEvent) => void;
}

export interface GameNode {
  readonly id: NodeId;
  /** Undefined while the node is down. */
  readonly state: RaftState | undefined;
  /** What the node would have after a crash. */
  readonly disk: Persistent;
  /** True while the disk waits for `sync`. */
  readonly isWriting: boolean;
}

/** What one move or step has caused. */
export interface GameTurn {
  /** Null for a step. A move about a message has the message's number. */
  readonly move: GameMove | null;
  /** The message that the move has delivered or lost, as it was before the move. */
  readonly envelope: MessageEnvelope | undefined;
  readonly events: readonly TraceEvent[];
  readonly inputs: readonly NodeInput[];
}

/** Why a line cannot be played. The game has not changed then. */
export interface MoveRejection {
  readonly kind:
    | "unreadable"
    | "notAllowed"
    | "impossible"
    | "tooManyMessages"
    | "tooManyMoves"
    | "won";
  /** In the words of a failed line of a scenario. */
  readonly text: string;
}

/**
 * A scenario that a player moves by hand, after its steps have set the scene.
 *
 * No deadline passes unless the player wakes its node: a client waits for ever, and a message waits even
 * while its receiver is down. Disks finish after each move and each step, unless the puzzle allows `sync`.
 * A scenario without a goal allows every move but `sync` and `repeat`, and is never won.
 */
export class Game {
  readonly scenario: Scenario;
  /** The lines of the scene that have failed. Such a game is not what its author meant. */
  readonly setupFailures: readonly FailedLine[];
  readonly #cluster: ScenarioCluster;
  readonly #history: GameHistory;
  readonly #ids: readonly NodeId[];
  readonly #allowed: readonly AllowedMove[];
  readonly #conditions: Puzzle["conditions"];
  readonly #made: GameMove[] = [];
  /** For each node whose disk is writing, the inputs since the write began. Their replies wait for it. */
  readonly #behindDisk = new Map<NodeId, readonly NodeInput[]>();
  #last: GameTurn | null = null;
  #winEvidence: readonly (WinEvidence | undefined)[] = [];

  constructor(scenario: Scenario, { ignoring, isQuick = false, listener }: GameOptions = {}) {
    this.scenario = { ...timeless(scenario), ignoring: ignoring ?? scenario.ignoring };
    this.#allowed = scenario.puzzle?.allowed ?? everyMove;
    this.#conditions = scenario.puzzle?.conditions ?? [];
    const named = this.#conditions.flatMap((each) => (each.kind === "breaks" ? each.check : []));
    const take = (event: TraceEvent): void => {
      this.#history.take(event);
      listener?.(event);
    };
    this.#cluster = new ScenarioCluster(this.scenario, take, () => {}, {
      checks: isQuick ? checks.filter(({ id }) => named.includes(id)) : checks,
      wakesAtOnce: true,
    });
    this.#history = new GameHistory(this.#cluster, scenario.size);
    this.#ids = this.#cluster.members;
    const failures = this.#playSteps(scenario.steps);
    this.#checkWin();
    this.setupFailures = failures.length > 0 ? failures : this.#flawsOfScene();
  }

  get nodes(): readonly GameNode[] {
    return this.#ids.map((id) => {
      const { saved = nothingSaved, isWriting = false } = this.#cluster.diskOf(id) ?? {};
      return { id, state: this.#cluster.stateOf(id), disk: saved, isWriting };
    });
  }

  /** The messages that wait, and those of which the player may deliver a copy. Oldest first. */
  get envelopes(): readonly MessageEnvelope[] {
    const { envelopes } = this.#history;
    // A second copy of a reply never tells a node anything new.
    const copies = envelopes
      .filter(
        (envelope) => envelope.fate === "delivered" && !envelope.message.kind.endsWith("Reply"),
      )
      .filter((envelope) => isAllowed(moveOf("deliver", envelope), this.#allowed, true))
      .slice(-gameLimits.copies);
    return envelopes.filter((envelope) => envelope.fate === "waiting" || copies.includes(envelope));
  }

  /** What the clients have asked and were told, in the scene too. Oldest first. */
  get requests(): readonly GameRequest[] {
    return this.#history.requests;
  }

  /** The entries that any node has ever committed, in the scene too. */
  get committed(): readonly CommittedEntry[] {
    return this.#history.committed;
  }

  get findings(): readonly Finding[] {
    return this.#cluster.findings;
  }

  /** The moves so far. `serializeMove` gives their lines. */
  get made(): readonly GameMove[] {
    return this.#made;
  }

  /** Null before the first move. */
  get last(): GameTurn | null {
    return this.#last;
  }

  get isWon(): boolean {
    return this.#winEvidence.length > 0 && !this.#winEvidence.includes(undefined);
  }

  /** What makes each winning condition true. Null until all of them are. */
  get winEvidence(): readonly WinEvidence[] | null {
    return this.isWon ? this.#winEvidence.filter((evidence) => evidence !== undefined) : null;
  }

  /** The winning conditions that are not true now. */
  get unmet(): Puzzle["conditions"] {
    return this.#conditions.filter((_, at) => this.#winEvidence[at] === undefined);
  }

  /** True while so many messages wait that the player cannot cause more. */
  get isCrowded(): boolean {
    return isCrowded(this.#history.envelopes);
  }

  /** The moves that are possible now: those at nodes, and then those of the messages, oldest first. */
  moves(): readonly GameMove[] {
    const { envelopes } = this;
    const operations = this.#allowed
      .filter((each) => each.kind === "submit" || each.kind === "read")
      .filter((each, at, all) => all.findIndex((other) => isSameOperation(each, other)) === at)
      .map((each): GameClientOperation => {
        const { nodes: _, ...operation } = each;
        return operation;
      });
    const atNodes = this.#ids.flatMap((node): readonly GameMove[] => [
      { kind: "wake", node },
      ...operations.map((operation) => ({ ...operation, node })),
      { kind: "sync", node },
      { kind: "crash", node },
      { kind: "restart", node },
    ]);
    const ofEnvelopes = envelopes.flatMap((each) => [
      moveOf("deliver", each),
      moveOf("lose", each),
    ]);
    return [...atNodes, ...ofEnvelopes].filter(
      (move) => this.#obstacleTo(move, envelopes) === undefined,
    );
  }

  /** Plays a line, which may be any text. Undefined if it was played. */
  play(text: string): MoveRejection | undefined {
    if (text.length > gameLimits.line) {
      return { kind: "unreadable", text: `a move has at most ${gameLimits.line} characters` };
    }
    const line = new LineScanner(1, text);
    const move = readMove(line, this.#ids);
    return move === undefined ? unreadable(line) : this.make(move);
  }

  /** Undefined if the move was made. */
  make(wanted: GameMove): MoveRejection | undefined {
    const { envelopes } = this;
    const obstacle = this.#obstacleTo(wanted, envelopes);
    if (obstacle !== undefined) return obstacle;
    const [envelope] = "to" in wanted ? envelopesMeant(wanted, envelopes) : [];
    const move = "to" in wanted && envelope !== undefined ? moveOf(wanted.kind, envelope) : wanted;
    this.#history.beginTurn();
    this.#carryOut(move);
    this.#finishDisks();
    this.#made.push(move);
    this.#endTurn(move, envelope);
    return undefined;
  }

  /**
   * Plays a step as the scene does, such as `elect n1 by n2`, `talk all` or `lose all to all`. It is no move,
   * so nothing limits it: a player's lines belong to `play`. A step that fails may have been played in part.
   */
  direct(text: string): MoveRejection | undefined {
    const line = new LineScanner(1, text);
    const step = readStep(line, new Set(this.#ids));
    if (step === undefined || line.ends() === undefined) return unreadable(line);
    if (!puzzleSetupStepKinds.includes(step.kind))
      return { kind: "notAllowed", text: "a game has no such step" };
    this.#history.beginTurn();
    const [failure] = this.#playSteps([{ ...step, line: 1 }]);
    this.#endTurn(null, undefined);
    return failure && { kind: "impossible", text: failure.text };
  }

  /**
   * Equal for two games of one puzzle that go on alike, whichever moves led to them. The numbers of their
   * messages may differ. Of what the checks remember, the key has only who has led, voted and committed. So a
   * search by keys may miss a way to break another check, but whatever it finds does win.
   */
  get key(): string {
    const nodes = this.nodes.map(({ id, state, disk, isWriting }) => {
      if (state === undefined) return `down ${persistentStateKey(disk)}`;
      if (!isWriting) return stateKey(state);
      const behind = (this.#behindDisk.get(id) ?? []).map(({ input }) =>
        input.kind === "receive" ? messageKey(input.message) : input.kind,
      );
      return `${stateKey(state)} on ${persistentStateKey(disk)} before ${behind.join()}`;
    });
    const envelopes = this.envelopes.map(({ message, fate }) => `${fate} ${messageKey(message)}`);
    const past = this.#conditions.map((condition, at) => {
      return `${this.#winEvidence[at] !== undefined} ${historyKey(condition, this.#history)}`;
    });
    const requests = this.requests.map(requestKey);
    return [...nodes, ...envelopes.toSorted(), ...requests.toSorted(), ...past].join("\n");
  }

  #playSteps(steps: readonly ScenarioStep[]): readonly FailedLine[] {
    const run = new ScenarioRun(this.scenario, this.#cluster, () => {});
    for (const step of steps) {
      const goesOn = resultOf(run.playAll([step]));
      this.#finishDisks();
      if (!goesOn || this.#isTooLong) break;
    }
    return run.failures;
  }

  /** Whether a log is longer than a puzzle may begin with. */
  get #isTooLong(): boolean {
    if (this.scenario.puzzle === undefined) return false;
    return this.nodes.some(
      ({ state, disk }) => lastIndex((state ?? disk).log) > gameLimits.entries,
    );
  }

  #flawsOfScene(): readonly FailedLine[] {
    const [first] = this.#conditions;
    if (first === undefined) return [];
    const at = { line: first.line, events: this.#cluster.eventCount };
    if (this.isWon) return [{ ...at, text: "the puzzle is won before the first move" }];
    const { entries, waiting } = gameLimits;
    if (this.#isTooLong) {
      return [{ ...at, text: `a puzzle begins with at most ${entries} entries in a log` }];
    }
    const text = `a puzzle begins with fewer than ${waiting} waiting messages: lose some in the scene`;
    return this.isCrowded ? [{ ...at, text }] : [];
  }

  #obstacleTo(move: GameMove, envelopes: readonly MessageEnvelope[]): MoveRejection | undefined {
    if (this.isWon) return { kind: "won", text: "the puzzle is already won" };
    if (this.#made.length >= gameLimits.moves) {
      return { kind: "tooManyMoves", text: `a game has at most ${gameLimits.moves} moves` };
    }
    const meant = "to" in move ? envelopesMeant(move, envelopes) : [];
    const isCopy = meant[0]?.fate === "delivered";
    const isOperation = move.kind === "submit" || move.kind === "read";
    const isFree = isOperation && this.scenario.puzzle === undefined;
    if (!isFree && !isAllowed(move, this.#allowed, isCopy)) {
      return { kind: "notAllowed", text: "the puzzle does not offer this move" };
    }
    const text = "to" in move ? this.#whyNotMessage(move, meant) : this.#whyNotAt(move);
    if (text !== undefined) return { kind: "impossible", text };
    if (!(isOperation || isCopy || move.kind === "wake") || !isCrowded(envelopes)) return undefined;
    const full = `${gameLimits.waiting} messages are waiting: deliver or lose some first`;
    return { kind: "tooManyMessages", text: full };
  }

  #whyNotMessage(
    { kind, from, to }: MessageMove,
    meant: readonly MessageEnvelope[],
  ): string | undefined {
    if (meant.length === 0) {
      const others = envelopesMeant({ kind, from, to, number: null }, this.envelopes);
      const only = others.length === 0 ? "" : `, only ${numbersOf(others)}`;
      return `no such message is on its way${only}`;
    }
    if (meant.length > 1) {
      return `several messages from ${from} to ${to} are waiting: add ${numbersOf(meant)}`;
    }
    return kind === "deliver" && !this.#cluster.isUp(to) ? `${to} is down` : undefined;
  }

  #whyNotAt(move: Exclude<GameMove, MessageMove>): string | undefined {
    const { node } = move;
    const state = this.#cluster.stateOf(node);
    if (move.kind === "restart") return state && `${node} is not down`;
    if (state === undefined) return `${node} is down`;
    if (move.kind === "sync") {
      return this.#cluster.diskOf(node)?.isWriting === true
        ? undefined
        : `${node} has nothing to save`;
    }
    const isLeader = state.role.kind === "leader";
    if (move.kind === "wake" && isLeader && this.#ids.length === 1)
      return `${node} has no followers`;
    if (move.kind !== "submit" && move.kind !== "read") return undefined;
    return isLeader ? this.#whyNotOperation(move) : `${node} is not a leader`;
  }

  #whyNotOperation(move: GameClientOperation & { readonly node: NodeId }): string | undefined {
    const { requests } = this;
    const same = requests.filter(({ operation }) => isSameOperation(operation, move));
    const isWaiting = same.some(({ node, answer }) => node === move.node && answer === null);
    if (move.kind === "read") return isWaiting ? "the client still waits for this read" : undefined;
    const { by } = move;
    // Without a client's number, no node could tell a retry from a new command.
    if (by === null) return same.length > 0 ? "this command was already submitted" : undefined;
    const hasGoneOn = requests.some(({ operation }) => {
      return (
        operation.kind === "submit" &&
        operation.by?.name === by.name &&
        operation.by.sequence > by.sequence
      );
    });
    return hasGoneOn ? `${by.name} has already submitted a later command` : undefined;
  }

  #carryOut(move: GameMove): void {
    const cluster = this.#cluster;
    switch (move.kind) {
      case "wake":
        return void cluster.wake(move.node);
      case "crash":
      case "restart":
        return void cluster.act({ kind: move.kind, node: move.node });
      case "sync":
        return cluster.manualScheduler?.finish(move.node);
      case "deliver":
        return void cluster.manualScheduler?.deliverNumber(move.from, move.to, move.number ?? 0);
      case "lose":
        return void cluster.manualScheduler?.loseNumber(move.from, move.to, move.number ?? 0);
      case "submit": {
        const { node, command, by } = move;
        cluster.submit(node, command, by && { client: by.name, sequence: by.sequence, opened: 0 });
        return cluster.run(0);
      }
      case "read":
        cluster.read(move.node, move.name);
        return cluster.run(0);
      default:
        return unreachable(move);
    }
  }

  #finishDisks(): void {
    for (const node of this.#ids) {
      if (!isAllowed({ kind: "sync", node }, this.#allowed))
        this.#cluster.manualScheduler?.finish(node);
    }
  }

  #endTurn(move: GameMove | null, envelope: MessageEnvelope | undefined): void {
    const { events, inputs } = this.#history;
    this.#last = { move, envelope, events, inputs };
    for (const id of this.#ids) {
      if (this.#cluster.diskOf(id)?.isWriting !== true) this.#behindDisk.delete(id);
      else {
        const own = inputs.filter(({ before }) => before.id === id);
        this.#behindDisk.set(id, [...(this.#behindDisk.get(id) ?? []), ...own]);
      }
    }
    this.#checkWin();
  }

  #checkWin(): void {
    this.#winEvidence = this.#conditions.map((each) =>
      findWinEvidence(each, this.#cluster, this.#history),
    );
  }
}

type MessageMove = Extract<GameMove, { readonly to: NodeId }>;

const everyMove: readonly AllowedMove[] = (
  ["wake", "deliver", "lose", "crash", "restart"] as const
).map((kind) => ({ kind, nodes: null }));

/** Longer than any game. A node gives up a read after an election timeout, which the player would not see. */
const neverMillis = 86_400_000;

/** The scenario without everything that depends on time or on randomness. */
function timeless(scenario: Scenario): Scenario {
  const { limits } = scenario.settings;
  return {
    ...scenario,
    isByHand: true,
    weather: "calm",
    extensions: paperOnly,
    settings: limits === undefined ? {} : { limits },
    timing: { ...paperTiming, electionTimeoutMillis: { min: neverMillis, max: neverMillis } },
    nodes: new Map(
      [...scenario.nodes].map(([id, start]) => [id, { ...start, electionTimeoutMillis: null }]),
    ),
  };
}

function moveOf(
  kind: MessageMove["kind"],
  { message: { from, to }, number }: MessageEnvelope,
): MessageMove {
  return { kind, from, to, number };
}

/** The messages that the move can mean. Only `deliver` with a number can mean one that has arrived. */
function envelopesMeant(
  move: MessageMove,
  envelopes: readonly MessageEnvelope[],
): readonly MessageEnvelope[] {
  return envelopes.filter(({ message, number, fate }) => {
    if (message.from !== move.from || message.to !== move.to) return false;
    if (move.number === null) return fate === "waiting";
    return number === move.number && (fate === "waiting" || move.kind === "deliver");
  });
}

/** An author cannot see the numbers anywhere else, so each comes with its message. */
function numbersOf(envelopes: readonly MessageEnvelope[]): string {
  return alternativesText(
    envelopes.map(({ number, message }) => {
      const entries = message.kind === "AppendEntries" ? entriesOf(message) : "";
      return `number ${number} (${message.kind} of term ${message.term}${entries})`;
    }),
  );
}

function entriesOf({ prevLogIndex, entries }: Extract<Message, { kind: "AppendEntries" }>): string {
  if (entries.length === 0) return " without entries";
  const [first, last] = [prevLogIndex + 1, prevLogIndex + entries.length];
  return first === last ? ` with entry ${first}` : ` with entries ${first} to ${last}`;
}

function isCrowded(envelopes: readonly MessageEnvelope[]): boolean {
  return envelopes.filter(({ fate }) => fate === "waiting").length >= gameLimits.waiting;
}

function unreadable({ problem }: LineScanner): MoveRejection {
  return { kind: "unreadable", text: problem?.text ?? "this line is not a move" };
}

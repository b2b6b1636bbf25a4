import type {
  Extensions,
  Message,
  Millis,
  NodeId,
  RuleId,
  Term,
  Timing,
} from "../../raft/index.ts";
import type { BeatDetail, SketchLayer } from "../../run/index.ts";
import type { DriverSettings, TimeRange } from "../simulator/index.ts";

/**
 * A cluster, the steps that happen to it, and the results that are expected. docs/scenarios.md describes
 * the text of a scenario.
 */
export interface Scenario {
  readonly title: string;
  /** A sentence that says what a reader learns from the scenario. */
  readonly shows: string;
  /** The number of nodes. Their names are n1, n2 and so on. */
  readonly size: number;
  readonly seed: number;
  readonly weather: WeatherName;
  readonly timing: Timing;
  readonly extensions: Extensions;
  /** When nodes take snapshots without a request, and how much they send in one message. */
  readonly settings: DriverSettings;
  /** True if the scenario is played by hand: nothing happens without a step. */
  readonly isByHand: boolean;
  /**
   * The rules of Raft that the nodes ignore. Because of that, each check in `breaks` must find a
   * finding.
   */
  readonly ignoring: readonly RuleId[];
  readonly breaks: readonly string[];
  /** The line that names the checks in `breaks`. */
  readonly breaksLine: number;
  /** The nodes that start with entries, a term or a timeout of their own. All others start empty. */
  readonly nodes: ReadonlyMap<NodeId, InitialNodeState>;
  /** The scenario runs, but perhaps not as its author expects. */
  readonly warning?: ScenarioProblem;
  /** In a puzzle, these steps set the scene. Any other scenario without steps opens as a simulation. */
  readonly steps: readonly ScenarioStep[];
  /** Missing unless the scenario has a goal. */
  readonly puzzle?: Puzzle;
}

/** What a player must bring about, and with which moves. */
export interface Puzzle {
  readonly story: string;
  /** The task, as a sentence for the player. */
  readonly goal: string;
  readonly hints: readonly string[];
  readonly allowed: readonly AllowedMove[];
  /** The player wins when all of these hold at once. There is at least one. */
  readonly conditions: readonly (WinCondition & { readonly line: number })[];
  /** The shortest solution that the author knows. Empty if the file has none. */
  readonly solution: readonly SolutionMove[];
}

export interface SolutionMove {
  readonly move: GameMove;
  /** The move as a line that `Game.play` takes. */
  readonly text: string;
  readonly line: number;
}

/** What a client can ask of a leader. */
export type GameClientOperation =
  | {
      readonly kind: "submit";
      /** The command as the file has it, such as `x=1`. */
      readonly typed: string;
      readonly command: string;
      readonly by: Client | null;
    }
  | { readonly kind: "read"; readonly name: string };

/** One move of a player. */
export type GameMove =
  | { readonly kind: "wake" | "crash" | "restart" | "sync"; readonly node: NodeId }
  /** Without a `number`, the move is about the only message that waits on this link. */
  | {
      readonly kind: "deliver" | "lose";
      readonly from: NodeId;
      readonly to: NodeId;
      readonly number: number | null;
    }
  | (GameClientOperation & { readonly node: NodeId });

/** `repeat` lets the player deliver a request again that has arrived already. */
export const basicMoveKinds = [
  "wake",
  "deliver",
  "lose",
  "repeat",
  "crash",
  "restart",
  "sync",
] as const;
export type BasicMoveKind = (typeof basicMoveKinds)[number];

/** A kind of move that a puzzle offers. For a message, `nodes` are its receivers. Null means all nodes. */
export type AllowedMove = ({ readonly kind: BasicMoveKind } | GameClientOperation) & {
  readonly nodes: readonly NodeId[] | null;
};

export type WinCondition =
  | { readonly kind: "breaks"; readonly check: string }
  | { readonly kind: "twoLeaders"; readonly terms: "one" | "different" }
  /** A client was told that its command is committed, and a leader of that term or a later one lacks it. */
  | { readonly kind: "confirmedLost" }
  /** A client was told that its command is committed, and a node has deleted it from its log. */
  | { readonly kind: "confirmedOverwritten" }
  /** An entry was in a majority of the logs at one moment, and a node has deleted it since. */
  | { readonly kind: "majorityOverwritten" }
  /** A read missed a write that was confirmed before the read began, and returned another value. */
  | { readonly kind: "staleRead" }
  /** A node has applied one command of one client at two indexes. */
  | { readonly kind: "appliedTwice" }
  /** The node is up, and has given the vote of its current term to the candidate. */
  | { readonly kind: "voted"; readonly node: NodeId; readonly candidate: NodeId }
  | { readonly kind: "holds"; readonly expectation: WinExpectation };

export const winExpectations = ["role", "log", "applied", "committed", "uncommitted"] as const;
export type WinExpectation = Extract<Expectation, { kind: (typeof winExpectations)[number] }>;

/**
 * How a node starts if it is not empty, for example like a node in a figure of the paper. `log` has the
 * terms of its entries.
 */
export interface InitialNodeState {
  readonly log: readonly Term[];
  readonly currentTerm: Term;
  /** Missing if the node has not voted in its current term. */
  readonly votedFor?: NodeId;
  /** Null if the node has the same timeout as the others. */
  readonly electionTimeoutMillis: TimeRange | null;
}

export const weatherNames = ["calm", "unreliable", "reordering"] as const;
export type WeatherName = (typeof weatherNames)[number];

/** The steps of a scenario that is played by hand. In such a scenario, nothing happens without a step. */
export type ManualStep =
  /** The deadlines of these nodes pass, one node after the other. */
  | { readonly kind: "wake"; readonly nodes: NodeSelection }
  /** The disks of these nodes finish all writes, or with `isOnce` only the oldest one. */
  | { readonly kind: "sync"; readonly nodes: NodeSelection; readonly isOnce: boolean }
  /**
   * All messages that are under way between these nodes arrive. With a `number`, only that one arrives: 1
   * is the first message that was ever sent over the link. It can arrive again, even if it has arrived
   * before.
   */
  | {
      readonly kind: "deliver";
      readonly from: NodeSelection;
      readonly to: NodeSelection;
      readonly number: number | null;
    }
  /** All messages that are under way between these nodes are lost, or only the one with this `number`. */
  | {
      readonly kind: "lose";
      readonly from: NodeSelection;
      readonly to: NodeSelection;
      readonly number?: number;
    }
  /** These nodes exchange messages and save what they learn, until no message is left. */
  | { readonly kind: "talk"; readonly nodes: NodeSelection }
  /**
   * The node starts elections until it leads, and only the nodes in `by` vote. Its messages to all other
   * nodes stay under way.
   */
  | { readonly kind: "elect"; readonly node: NodeSelection; readonly by: NodeSelection };

/** The question of a lesson, and its answer at the place where the run has shown it. Neither changes the run. */
export type QuestionStep =
  | { readonly kind: "ask"; readonly question: string; readonly choices: readonly QuestionChoice[] }
  | { readonly kind: "answer"; readonly right: QuestionChoice; readonly why: string };

/** What a reader of the lesson sees. None of these changes the run. */
export type NarrationStep =
  /** The run stops and shows the text. An invitation asks the reader to cause the next action. */
  | { readonly kind: "caption" | "invite"; readonly text: string }
  /** A chapter begins at the next stop. */
  | { readonly kind: "chapter"; readonly title: string }
  /** From here on, the simple picture with these parts takes the place of the panel. */
  | { readonly kind: "draw"; readonly parts: readonly SketchLayer[] }
  /** At the next stop, that picture points these nodes out as a group. */
  | { readonly kind: "mark"; readonly nodes: readonly NodeId[]; readonly label: string }
  /** From here on, the panel shows these parts besides the nodes. */
  | { readonly kind: "detail"; readonly parts: readonly BeatDetail[] };

/** A choice of a question: a node, or a text. */
export interface QuestionChoice {
  readonly text: string;
  readonly node: NodeId | null;
}

/** One line of a scenario, or the block that it opens. */
export type ScenarioStep = StepBody & { readonly line: number };

export type StepBody =
  | ManualStep
  | QuestionStep
  | NarrationStep
  /** Lets time pass. */
  | { readonly kind: "run"; readonly millis: TimeRange }
  /** Gives a name to the nodes that are chosen at this moment. */
  | { readonly kind: "let"; readonly name: string; readonly nodes: NodeSelection }
  /** Submits commands to these nodes, or to the leader if `to` is null. It does not wait for responses. */
  | {
      readonly kind: "submit";
      readonly commands: ScenarioCommands;
      readonly to: NodeSelection | null;
      readonly by: Client | null;
    }
  /** Submits each command again and again until this many nodes have applied it, like a patient client. */
  | {
      readonly kind: "agree";
      readonly commands: ScenarioCommands;
      readonly on: NodeCount;
      readonly within: Millis;
    }
  | { readonly kind: "crash" | "restart"; readonly nodes: NodeSelection }
  /** The leader hands its leadership to this node. The scenario does not wait for that. */
  | { readonly kind: "transfer"; readonly to: NodeSelection }
  /** These nodes take a snapshot of their state machine, and remove old entries from their log (§7). */
  | { readonly kind: "snapshot"; readonly nodes: NodeSelection }
  /** A new node starts, and the leader adds it to the cluster. */
  | { readonly kind: "add"; readonly as: "voter" | "learner" }
  /**
   * The leader removes these nodes from the cluster, and then they stop. The scenario does not wait for
   * that.
   */
  | { readonly kind: "remove"; readonly nodes: NodeSelection }
  | { readonly kind: "isolate" | "rejoin" | "partition"; readonly nodes: NodeSelection }
  /** From now on, no message from the nodes in `from` arrives at the nodes in `to`. */
  | { readonly kind: "cut"; readonly from: NodeSelection; readonly to: NodeSelection }
  | { readonly kind: "heal" }
  | { readonly kind: "weather"; readonly weather: WeatherName }
  /** From now on, messages of this kind take longer if they come from these nodes, or go to them. */
  | {
      readonly kind: "slow";
      readonly messages: Message["kind"];
      readonly side: "from" | "to";
      readonly nodes: NodeSelection;
      readonly more: TimeRange;
    }
  /** The numbers of requests and bytes start again at 0. */
  | { readonly kind: "count" }
  /**
   * Asks these nodes, or the leader if `from` is null, for the value of a name. It does not wait for
   * responses.
   */
  | { readonly kind: "read"; readonly name: string; readonly from: NodeSelection | null }
  | { readonly kind: "expect"; readonly expectation: Expectation; readonly time: ExpectationWindow }
  | { readonly kind: "repeat"; readonly times: number; readonly steps: readonly ScenarioStep[] }
  | {
      readonly kind: "when";
      readonly condition: ScenarioCondition;
      readonly steps: readonly ScenarioStep[];
    };

/** A description of some nodes. The nodes are chosen when the run reaches the line. */
export interface NodeSelection {
  readonly of: readonly NodeSelector[];
  readonly except: readonly NodeSelector[];
}

export type NodeSelector =
  /** A node, or a name that a `let` has defined. */
  | { readonly kind: "name"; readonly name: string }
  | { readonly kind: "set"; readonly set: NodeSet }
  /** Some nodes of the set, chosen at random with the seed. */
  | { readonly kind: "any"; readonly count: number; readonly set: NodeSet };

/** `leader` and `followers` are only nodes that run and are not isolated. */
export const nodeSets = [
  "all",
  "up",
  "down",
  "connected",
  "isolated",
  "leader",
  "followers",
] as const;
export type NodeSet = (typeof nodeSets)[number];

export type ScenarioCommands =
  | { readonly kind: "these"; readonly commands: readonly string[] }
  /** `count` new commands. Each has at least `bytes` bytes. */
  | { readonly kind: "new"; readonly count: number; readonly bytes: number };

/**
 * A client with a session. `sequence` is the number of its first command here. A client that repeats a
 * command uses its old number.
 */
export interface Client {
  readonly name: string;
  readonly sequence: number;
}

/** A number of nodes; `all` means every node of the cluster. */
export type NodeCount = number | "all";

export type ExpectationWindow =
  | { readonly kind: "now" }
  /** The expectation must become true within this time. */
  | { readonly kind: "within"; readonly millis: Millis }
  /** The expectation must be true now and stay true for this time. */
  | { readonly kind: "for"; readonly millis: Millis };

export type ScenarioCondition =
  | { readonly kind: "leader" }
  /** Fewer nodes than this are up, or are not isolated. */
  | { readonly kind: "fewer"; readonly set: "up" | "connected"; readonly than: number }
  | { readonly kind: "chance"; readonly percent: number };

export type Expectation =
  /**
   * One of these nodes leads, and the others follow it. Null means all nodes that run and are not
   * isolated.
   */
  | { readonly kind: "leader"; readonly among: NodeSelection | null }
  | { readonly kind: "noLeader" }
  /** The leader's configuration is committed, and has exactly these voters. */
  | { readonly kind: "voters"; readonly are: NodeSelection }
  | { readonly kind: "role"; readonly role: RoleName; readonly on: NodeSelection }
  | { readonly kind: "log"; readonly terms: readonly Term[]; readonly on: NodeSelection }
  /** The number of entries that are in the log (`kept`), or that a snapshot has replaced (`gone`). */
  | {
      readonly kind: "entries";
      readonly which: "kept" | "gone";
      readonly comparison: "<=" | ">=";
      readonly amount: number;
      readonly on: NodeSelection;
    }
  | { readonly kind: "same"; readonly what: "logs" | "terms"; readonly on: NodeSelection }
  /** Exactly these commands were applied, in this order. */
  | { readonly kind: "applied"; readonly commands: readonly string[]; readonly on: NodeSelection }
  | { readonly kind: "committed"; readonly what: CommittedExpectation; readonly on: NodeCount }
  /** No node has ever known this to be committed. */
  | { readonly kind: "uncommitted"; readonly what: CommandsOrIndex }
  | {
      readonly kind: "total";
      readonly of: "requests" | "bytes";
      readonly comparison: "<=" | ">=";
      readonly amount: number;
    }
  /** The result of the newest read at each of these nodes. */
  | { readonly kind: "read"; readonly what: ReadResult; readonly on: NodeSelection };

export type ReadResult =
  /** The node answered that `name` has this value. */
  | { readonly kind: "value"; readonly name: string; readonly value: string }
  /** The node has not answered with a value. */
  | { readonly kind: "nothing" }
  | { readonly kind: "refused" };

export const roleNames = ["leader", "follower", "candidate"] as const;
export type RoleName = (typeof roleNames)[number];

export type CommandsOrIndex =
  | { readonly kind: "commands"; readonly commands: readonly string[] }
  | { readonly kind: "index"; readonly index: number };

export type CommittedExpectation =
  | CommandsOrIndex
  /** Every command that was reported to its client as committed. */
  | { readonly kind: "acknowledged" };

/** A problem in the text of a scenario. The first line and the first column have the number 1. */
export interface ScenarioProblem {
  readonly line: number;
  readonly column: number;
  readonly text: string;
}

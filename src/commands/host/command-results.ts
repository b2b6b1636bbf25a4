import type { Member } from "../../cluster/index.ts";
import type { LogIndex, NodeId, Term } from "../../raft/index.ts";
import type { Disturbance, MessageId } from "../../trace/index.ts";

// The results of the commands to the program that calls them. A command may also return `Refused`, or
// `undefined` if the user cancelled it.

/** A command returns this if it did nothing. The text tells why, and the user has seen it. */
export interface Refused {
  readonly refused: string;
}

/**
 * `raftLab.startSimulation`, called with `{ size, seed?, speed?, timing?, isUnreliable?, without? }`.
 * `timing` is a value of the setting `raftLab.timing`. `without` lists the ids of the rules of Raft that
 * the nodes leave out.
 */
export interface Simulated {
  readonly seed: number;
  readonly members: readonly Member[];
}

/**
 * `raftLab.goOnFromHere`, called with `{ event?, seed? }`. The new run begins after the first `event`
 * events of the run that the panel shows. `seed` is the seed of its random numbers.
 */
export interface Branched {
  readonly name: string;
  readonly event: number;
  readonly members: readonly Member[];
}

/** `raftLab.showRun`, called with the name of a run. */
export interface RunShown {
  readonly name: string;
}

/**
 * `raftLab.runUntil`, called with `{ until, term?, index?, node? }`: `until` is `election`, `leader`,
 * `commit`, `crash`, `restart`, `finding`, `term` or `role`. It returns the moment that was reached.
 */
export interface Reached {
  /** The number of events up to this moment. */
  readonly seq: number;
  /** The time on the cluster's own clock, in milliseconds. */
  readonly time: number;
}

/** `raftLab.submitEntry`, called with the text or `{ text, node?, isObject? }`. */
export interface Stored {
  /** The leader that answered. */
  readonly node: NodeId;
  readonly index: LogIndex;
  readonly term: Term;
}

/**
 * The result of `raftLab.submitEntry` and `raftLab.readValue` for a student's own nodes, which name no index.
 * Only a read has a `value`.
 */
export interface Confirmed {
  readonly node: NodeId;
  readonly value?: string | null;
}

/**
 * `raftLab.readValue`, called with the name or `{ name?, node? }`. If the name is null, all values are
 * read.
 */
export interface ValueRead {
  /** The node that answered. */
  readonly node: NodeId;
  readonly name: string | null;
  /** The index of the last entry that the node had applied when it read the value. */
  readonly index: LogIndex;
  /** As JSON; null if the name was never set. */
  readonly value: string | null;
}

/**
 * `raftLab.crashNode`, `raftLab.crashMidWrite`, `raftLab.restartNode`, `raftLab.timeOutNode`,
 * `raftLab.transferLeadership` and `raftLab.takeSnapshot`, called with a node's id, name or address;
 * `raftLab.addNode`, called with `voter` or `learner`; and `raftLab.removeNode`, called with
 * `{ node, isConfirmed? }`.
 */
export interface NodeChanged {
  readonly node: NodeId;
  /** If several nodes were restarted together, all of them. `node` is the first. */
  readonly nodes?: readonly NodeId[];
}

/**
 * The cut and disturbed links of the network, as these commands return them:
 *
 * - `raftLab.partition`, called with `{ groups }`, or with `{ nodes }` to cut these off from all others;
 * - `raftLab.isolateNode`, called with a node;
 * - `raftLab.healEverything`;
 * - `raftLab.cutLink` and `raftLab.healLink`, called with `{ from, to, isOneWay? }`;
 * - `raftLab.disturbNetwork`, called with `{ delay?, loss? }` for all links, or with `from` and `to` as
 *   well for one link. `delay` is in milliseconds, one number or `{ min, max }`; `loss` is a probability
 *   from 0 to 1.
 */
export interface NetworkStanding {
  /** No message passes over these links. A link has one direction; the opposite direction is another link. */
  readonly cutLinks: readonly { readonly from: NodeId; readonly to: NodeId }[];
  /** If several of them name the same link, the last one counts. Null stands for every node. */
  readonly disturbances: readonly Disturbance[];
}

/**
 * `raftLab.dropMessage`, `raftLab.duplicateMessage` and `raftLab.holdMessage`, called with the number of a
 * message or `{ message }`. `raftLab.holdMessage` also takes `millis`.
 */
export interface MessageChanged {
  readonly message: MessageId;
}

/** `raftLab.setSpeed`, called with the speed or `{ speed }`. */
export interface SpeedSet {
  readonly speed: number;
}

/** `raftLab.checkCluster`. The cluster is as it should be if both lists are empty. */
export interface Checked {
  /** What the checks have found since the cluster was started. */
  readonly findings: readonly { readonly check: string; readonly text: string }[];
  /** The places where a file differs from what its node wrote, or from the file of another node. */
  readonly differences: readonly {
    readonly node: NodeId;
    readonly file: string;
    readonly text: string;
  }[];
  /** How many events were checked. */
  readonly events: number;
}

/**
 * `raftLab.playScenario`, called with the URI or the path of a file. A file with a goal opens as a puzzle, and
 * the result is about its solution.
 */
export interface Played {
  readonly title: string;
  /** The number of events in the run. The panel may show only some of them. */
  readonly events: number;
  /** The lines of the scenario that failed. */
  readonly failures: readonly { readonly line: number; readonly text: string }[];
  /** Everything that the checks found, also what the scenario expects. */
  readonly findings: readonly { readonly check: string; readonly text: string }[];
}

/**
 * `raftLab.startTour`, `raftLab.tourNext` and `raftLab.tourBack`. They return undefined if there is no
 * tour.
 */
export interface TourStanding {
  /** From 0 to `count - 1`. */
  readonly stop: number;
  readonly count: number;
  readonly title: string;
  readonly isEnd: boolean;
}

/** `raftLab.practise`, called with the id of a puzzle or of a kind of question, or with `{ lesson }`. */
export interface Practised {
  readonly kind: "puzzle" | "questions" | "lesson";
  readonly id: string;
}

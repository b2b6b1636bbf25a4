import { unreachable } from "../../../raft/index.ts";
import type { PracticeTask } from "../answers/index.ts";

/** The requirements for a cluster. A task gives their points in `points`. */
export const requirementIds = [
  "leader",
  "crash",
  "majority",
  "partition",
  "entries",
  "agree",
  "rules",
] as const;

export type ClusterRequirementId = (typeof requirementIds)[number];

/** `practice` stands for all puzzles and questions of a task together. */
export type RequirementId = ClusterRequirementId | "practice";

/** What every submission of a class must show, and the points for it. */
export interface Task {
  /** The cluster must have at least this number of nodes. */
  readonly nodes: number;
  /** Every node must hold at least this number of entries. */
  readonly entries: number;
  /** In the order in which the results list them. */
  readonly requirements: readonly Requirement[];
  /** Files or folders that were given to everybody. The paths are relative to the folder of the task file. */
  readonly handout: readonly string[];
  /** The teacher's questions for the lab report. If there are none, the report asks its own. */
  readonly questions: readonly string[];
  /** Missing if the task asks for no puzzles and no questions that mark themselves. */
  readonly practice?: PracticeTask;
}

export interface Requirement {
  readonly id: RequirementId;
  /** A whole number, because Classroom 50 takes no other. */
  readonly points: number;
}

/**
 * The default lab has three nodes. A leader writes an entry and crashes, and another leader follows it. The
 * crashed node often stays down, so it holds only what the first leader wrote. That is why one entry is
 * enough.
 */
export const defaultTask: Task = {
  nodes: 3,
  entries: 1,
  requirements: (["leader", "crash", "entries", "agree", "rules"] as const).map((id) => ({
    id,
    points: 2,
  })),
  handout: [],
  questions: [],
};

/** Whether a task asks for no cluster. */
export function isPracticeOnly({ requirements }: Task): boolean {
  return requirements.every(({ id }) => id === "practice");
}

/** The requirement as a sentence. Autograders know their tests by these sentences, so they must stay. */
export function requirementText(id: RequirementId, { entries }: Task): string {
  switch (id) {
    case "leader":
      return "A leader was elected";
    case "crash":
      return "The leader crashed, and another node took over";
    case "majority":
      return "Without a majority no leader was elected, and after a restart one was";
    case "partition":
      return "The network was partitioned and then healed";
    case "entries":
      return `At least ${entries === 1 ? "1 entry is" : `${entries} entries are`} committed on every node`;
    case "agree":
      return "The files of the nodes agree";
    case "rules":
      return "No rule of Raft was broken";
    case "practice":
      return "The puzzles are solved and the questions are answered";
    default:
      return unreachable(id);
  }
}

/**
 * The text that `raft-lab mark --example` prints: the default task, with every property that a task can have.
 */
export const exampleTask = `// What a Raft lab has to show, for raft-lab mark and for Raft Lab: Mark a Class… in VS Code.
{
  // How many nodes the cluster has at least.
  "nodes": 3,

  // How many entries every node must hold. The empty entry with which a leader begins does not count.
  "entries": 1,

  // Points for each requirement, as whole numbers. Leave out what you do not ask for.
  "points": {
    "leader": 2, // a leader was elected
    "crash": 2, // the leader crashed, and another node took over; half for one of the two
    // "majority": 2, // so many nodes crashed that an election failed; half if no leader came back
    // "partition": 2, // the network was partitioned and then healed; half if it was never healed
    "entries": 2, // that many entries are committed on every node; fewer give a part of the points
    "agree": 2, // the files of the nodes agree
    "rules": 2 // no rule of Raft was broken
  },

  // Puzzles with their points, and kinds of questions with a point for each right answer, up to that number.
  // A puzzle of your own goes beside this file. For practice alone, remove nodes, entries and points.
  // "practice": {
  //   "puzzles": { "two-leaders": 2, "./own.raft": 3 },
  //   "questions": { "election": 3, "safe": 2 }
  // },

  // Files and folders that you gave to everybody, as paths from this file. They do not count as copies.
  "handout": [],

  // Your own questions for the lab report. Without any, the report asks its own.
  "questions": []
}
`;

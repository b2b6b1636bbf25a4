import { unreachable } from "../../raft/index.ts";
import type { Say } from "../../views/wording/index.ts";
import type { RequirementId, Task } from "../marking/index.ts";
import type { Move } from "./next-move.ts";
import type { WindowSituation } from "./progress.ts";

/** A requirement, as a teacher would ask for it. */
export function titleOf(
  id: RequirementId,
  { entries, practice }: Task,
  { isOwnProgram }: WindowSituation,
  say: Say,
): string {
  switch (id) {
    case "leader":
      return say("Elect a leader");
    case "crash":
      return say("Crash the leader, get a new one");
    case "partition":
      return say("Partition the network, heal it");
    case "entries":
      return entries === 1
        ? say("Store an entry on every node")
        : say("Store {0} entries on every node", entries);
    case "agree":
      return isOwnProgram === true ? say("The nodes' logs agree") : say("The nodes' files agree");
    case "rules":
      return say("No rule of Raft is broken");
    case "practice":
      if (practice?.puzzles.length === 0) return say("Answer the practice questions");
      return practice?.questions.length === 0
        ? say("Solve the puzzles")
        : say("Solve puzzles, answer questions");
    default:
      return unreachable(id);
  }
}

export function labelOf(move: Move, say: Say): string {
  switch (move.kind) {
    case "takeTour":
      return say("Take the Guided Tour");
    case "practise":
      return say("Practise");
    case "start":
      return say("Start Raft Cluster");
    case "startOwnNodes":
      return say("Start My Own Nodes");
    case "resume":
      return say("Resume the Cluster");
    case "closeSimulation":
      return say("Close the Simulation");
    case "submit":
      return say("Submit Entry");
    case "heal":
      return say("Heal Everything");
    case "addNode":
      return say("Add Node");
    case "crash":
      return say("Crash {0}", move.node);
    case "restart":
      return say("Restart {0}", move.node);
    case "isolate":
      return say("Isolate {0}", move.node);
    case "writeReport":
      return say("Write Lab Report");
    case "updateReport":
      return say("Update the Report");
    case "openReport":
      return say("Open the Report");
    case "openTask":
      return say("Open the Task");
    case "showFault":
      return say("Open {0}", move.file);
    default:
      return unreachable(move);
  }
}

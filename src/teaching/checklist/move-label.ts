import { unreachable } from "../../raft/index.ts";
import type { Say } from "../../views/wording/index.ts";
import type { Move } from "./next-move.ts";

export function labelOf(move: Move, say: Say): string {
  switch (move.kind) {
    case "takeTour":
      return say("Take the Guided Tour");
    case "startSimulation":
      return say("Start Simulation");
    case "manageTrust":
      return say("Manage Workspace Trust");
    case "practise":
      return say("Practise");
    case "openFolder":
      return say("Open a Folder");
    case "openLogs":
      return say("Open the Logs");
    case "start":
      return say("Start Raft Cluster");
    case "startOwnNodes":
      return say("Start My Own Nodes");
    case "startTask":
      return say("Start Task {0}", move.task);
    case "showOutput":
      return say("Show Node Output");
    case "showFiles":
      return say("Show Their Files");
    case "reportFiles":
      return say("Write a Report of These Files");
    case "testWithFaults":
      return say("Test with Faults");
    case "checkLab":
      return say("Check My Lab");
    case "recordTest":
      return say("Record a Test");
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

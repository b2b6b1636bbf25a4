import { unreachable } from "../../../raft/index.ts";
import type { ChecklistAction } from "./next-action.ts";

export function checklistActionLabel(action: ChecklistAction): string {
  switch (action.kind) {
    case "takeTour":
      return "Take the Guided Tour";
    case "startSimulation":
      return "Start Simulation";
    case "manageTrust":
      return action.start === null ? "Manage Workspace Trust" : "Trust and Start…";
    case "practise":
      return "Practise";
    case "openFolder":
      return "Open a Folder";
    case "openLogs":
      return "Open Replicated Log";
    case "showVotes":
      return "Show Terms and Votes";
    case "start":
      return "Start Raft Cluster";
    case "startOwnNodes":
      return "Start My Own Nodes";
    case "startTask":
      return `Start Task ${action.task}`;
    case "showOutput":
      return "Show Node Output";
    case "showFiles":
      return "Show Their Files";
    case "reportFiles":
      return "Write a Report of These Files";
    case "testWithFaults":
      return "Test with Faults";
    case "checkLab":
      return "Check My Lab";
    case "recordTest":
      return "Record a Test";
    case "resume":
      return "Resume the Cluster";
    case "backToCluster":
      return "Back to Your Cluster";
    case "submit":
      return "Submit Entry";
    case "heal":
      return "Heal";
    case "addNode":
      return "Add Node";
    case "crash":
      return `Crash ${action.node}`;
    case "restart":
      return `Restart ${action.node}`;
    case "isolate":
      return `Isolate ${action.node}`;
    case "writeReport":
      return "Write Lab Report";
    case "updateReport":
      return "Update the Report";
    case "openReport":
      return "Open the Report";
    case "openStep":
      return "Go to the Missing Step";
    case "openTask":
      return "Open the Task";
    case "showFault":
      return `Open ${action.file}`;
    default:
      return unreachable(action);
  }
}

import type { ChecklistAction } from "../../checklist/index.ts";
import { clusterCommandOf, isClusterAction } from "../../commands/checklist/index.ts";
import type { LabTab } from "./lab-list.ts";

type PageAction =
  | { readonly kind: "tab"; readonly tab: LabTab }
  /** `isOnCluster`: the student must see the cluster while the command runs. */
  | {
      readonly kind: "command";
      readonly id: string;
      readonly given?: object;
      readonly isOnCluster: boolean;
    };

/** What a button of the list does in the web page. Undefined for one that needs files or processes. */
export function pageActionOf(action: ChecklistAction): PageAction | undefined {
  switch (action.kind) {
    case "takeTour":
      return { kind: "command", id: "raftLab.startTour", isOnCluster: false };
    case "practise":
      return { kind: "command", id: "raftLab.practise", isOnCluster: false };
    case "start":
    case "backToCluster":
      return { kind: "tab", tab: "cluster" };
    case "openLogs":
    case "showVotes":
    case "showFault":
      return { kind: "tab", tab: "files" };
    case "showOutput":
      return { kind: "tab", tab: "output" };
    case "writeReport":
    case "updateReport":
    case "openReport":
      return { kind: "tab", tab: "report" };
    default:
      return isClusterAction(action)
        ? { kind: "command", ...clusterCommandOf(action), isOnCluster: true }
        : undefined;
  }
}

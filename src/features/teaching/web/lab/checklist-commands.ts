import type { ChecklistAction, LabChecklist } from "../../checklist/index.ts";
import { clusterCommandOf, isClusterAction } from "../../commands/checklist/index.ts";
import type { Checklist, ChecklistButton } from "../../pages/checklist/index.ts";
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

/** The list without the buttons that would only show the sheet that is in front already. */
export function withoutButtonsTo(tab: LabTab, { checklist, actions }: LabChecklist): Checklist {
  const isUseful = (button: ChecklistButton) => {
    const action = actions.get(button.key);
    if (tab === "cluster" || action === undefined || action.kind === "updateReport") return true;
    const wanted = pageActionOf(action);
    return wanted?.kind !== "tab" || wanted.tab !== tab;
  };
  const items = checklist.items.map(({ link, button, ...item }) => ({
    ...item,
    button: button !== null && isUseful(button) ? button : null,
    ...(link !== undefined && isUseful(link) && { link }),
  }));
  return { ...checklist, items };
}

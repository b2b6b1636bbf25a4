import { commands, Range, Uri, ViewColumn, window } from "vscode";
import { calledBy, kindOfOtherRun, returnToLive } from "../../../../commands/index.ts";
import { invariant, unreachable } from "../../../../raft/index.ts";
import type { ChecklistAction } from "../../checklist/index.ts";
import type { LabWorkPaths } from "../../checklist/node/index.ts";
import { clusterCommandOf, isClusterAction } from "../../commands/checklist/index.ts";
import type { CommandId } from "../../../../hosts/vscode/ui/command-table.ts";
import { reportEditorViewType } from "../../../../hosts/vscode/ui/manifest.ts";
import { columnForPage } from "../../../../hosts/vscode/ui/tabs.ts";
import { manageTrust } from "../../../../hosts/vscode/ui/trust.ts";
import type { ClusterPanel } from "../../../../hosts/vscode/window/panel.ts";

/** Does what a button of the list offers. A command that fails tells the user itself. */
export function runChecklistAction(
  action: Exclude<ChecklistAction, { readonly kind: "openStep" }>,
  paths: LabWorkPaths,
  panel: ClusterPanel,
): Thenable<unknown> {
  const { folder, report } = paths;
  switch (action.kind) {
    case "takeTour":
      return run("raftLab.startTour");
    case "startSimulation":
      return run("raftLab.startSimulation");
    case "manageTrust": {
      const { start } = action;
      return manageTrust(
        start === null || start.kind === "openStep"
          ? undefined
          : () => runChecklistAction(start, paths, panel),
      );
    }
    case "practise":
      return run("raftLab.practise");
    case "start":
      return run("raftLab.startCluster", { sizeIfNew: action.size });
    case "openFolder":
      return commands.executeCommand("vscode.openFolder");
    case "openLogs":
      return run("raftLab.openReplicatedLog", { folder });
    case "showVotes": {
      const files = action.files.map((name) => Uri.joinPath(Uri.file(folder), name).toString());
      // The student may be typing the answer by the time the last file opens.
      return Promise.all(
        files.map((file) => run("raftLab.openNodeAccount", { file, preserveFocus: true })),
      );
    }
    case "startOwnNodes":
      return run("raftLab.startOwnNodes", { isAgain: true });
    case "startTask":
      return run("raftLab.startOwnNodes", { isAgain: true, task: action.task });
    case "showOutput":
      return run("raftLab.followAccounts");
    case "showFiles":
      return commands.executeCommand("revealInExplorer", Uri.file(folder));
    case "testWithFaults":
      return run("raftLab.runFaultSeries");
    case "checkLab":
      return run("raftLab.checkLab");
    case "recordTest":
      return run("raftLab.recordTest");
    case "backToCluster":
      return run("raftLab.showRun", { isOwnCluster: true });
    case "resume":
    case "submit":
    case "heal":
    case "addNode":
    case "crash":
    case "restart":
    case "isolate": {
      invariant(isClusterAction(action), "these kinds change the cluster");
      const { id, given } = clusterCommandOf(action);
      showCluster(panel);
      // As a button of the panel, the command never changes a cluster that is out of sight.
      return run(id, given, calledBy("panel"));
    }
    case "reportFiles":
    case "writeReport":
    case "updateReport":
      return run("raftLab.writeReport", { lab: true });
    case "openReport":
      return commands.executeCommand(
        "vscode.openWith",
        Uri.file(report),
        reportEditorViewType,
        columnForPage(),
      );
    case "openTask":
      return window.showTextDocument(Uri.file(action.path));
    case "showFault": {
      const line = (action.line ?? 1) - 1;
      const selection = new Range(line, 0, line, 0);
      const file = Uri.joinPath(Uri.file(folder), action.file);
      // A log that is open beside the panel must not open again in front of it.
      const shown = window.visibleTextEditors.find(
        ({ document }) => document.uri.fsPath === file.fsPath,
      );
      const viewColumn = shown?.viewColumn ?? ViewColumn.Active;
      return window.showTextDocument(file, { selection, viewColumn });
    }
    default:
      return unreachable(action);
  }
}

/** Brings the student's cluster into sight, so that they see what the button does. */
function showCluster(panel: ClusterPanel): void {
  const other = kindOfOtherRun(panel);
  // In the tour the command would refuse, and in a lesson it would branch.
  const isLesson = other === "tour" || other === "scenario";
  // Only the user may close any other run, because closing it loses it.
  if (other !== null && !isLesson) return;
  if (isLesson || !panel.isVisible) returnToLive(panel);
  if (!panel.isVisible) panel.showWithoutFocus();
}

function run(command: CommandId, ...given: readonly unknown[]): Thenable<unknown> {
  return commands.executeCommand(command, ...given);
}

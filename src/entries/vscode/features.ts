/** Entry of the bundle with all that the first command, the panel or the node output needs. */
import { notifyOfProblems } from "../../commands/index.ts";
import { invariant } from "../../raft/index.ts";
import { EntryHighlighter } from "../../hosts/vscode/cluster/entry-highlighter.ts";
import { fileStack } from "../../hosts/vscode/cluster/file-stack.ts";
import { offerRoomForLogs } from "../../hosts/vscode/cluster/wrap-offer.ts";
import { followClusterWithLogs } from "../../hosts/vscode/cluster/follow-cluster-with-logs.ts";
import { LogScrollSynchronizer } from "../../hosts/vscode/cluster/log-scroll-synchronizer.ts";
import { allCommands, runCommand } from "../../hosts/vscode/commands.ts";
import type { LogCommandServices } from "../../hosts/vscode/logs/commands.ts";
import { programLogsInWindow } from "../../features/program-logs/vscode/program-logs-in-window.ts";
import { NodeOutputView } from "../../hosts/vscode/node-output/node-output-view.ts";
import { ownNodesInWindow } from "../../features/own-nodes/vscode/own-nodes-in-window.ts";
import { GoLabInWindow } from "../../features/go-lab/vscode/go-lab-in-window.ts";
import { FailedLineDiagnostics } from "../../hosts/vscode/scenarios/failed-line-diagnostics.ts";
import {
  TeachingInWindow,
  type ActivatedTeaching,
} from "../../features/teaching/vscode/teaching-in-window.ts";
import { vscodeHost } from "../../hosts/vscode/ui/host.ts";
import type { CommandId } from "../../hosts/vscode/ui/command-table.ts";
import type { CommandHandlers } from "../../hosts/vscode/window/command.ts";
import type { ContextKeyUpdater } from "../../hosts/vscode/window/context-key-updater.ts";
import { followEditedFiles } from "../../hosts/vscode/window/edited-files.ts";
import { fetchLastRun, LastRunSaver } from "../../hosts/vscode/window/last-run.ts";
import { progressSaved, restoreProgress } from "../../hosts/vscode/window/node/progress-files.ts";
import { logEventsToOutput } from "../../hosts/vscode/window/output.ts";
import { ClusterPanel } from "../../hosts/vscode/window/panel.ts";
import type { WindowContext } from "../../hosts/vscode/window/window-context.ts";
import type { WindowFeature } from "../../hosts/vscode/window/window-feature.ts";
import type { WorkspaceContexts } from "../../hosts/vscode/window/workspace-contexts.ts";

/** The objects that `activate` creates. */
export interface Activated
  extends Omit<WindowContext, "host" | "lastRun" | "panel">, LogCommandServices {
  readonly contexts: ContextKeyUpdater;
  readonly inWorkspace: WorkspaceContexts;
  readonly teaching: ActivatedTeaching;
}

/** Makes the rest of the window and the features, and connects them. */
export class Features {
  readonly panel: ClusterPanel;
  readonly nodeOutput: NodeOutputView;
  readonly list;
  readonly #context: WindowContext;
  readonly #commands: CommandHandlers;

  static async open(activated: Activated): Promise<Features> {
    await restoreProgress(activated.extension, (text) => activated.channel.warn(text));
    await fetchLastRun(activated);
    activated.inWorkspace.refresh();
    return new Features(activated);
  }

  private constructor(activated: Activated) {
    const { extension, lab, channel, nodes, contexts, inWorkspace, language, detection } =
      activated;
    const host = vscodeHost(extension, channel);
    const panel = new ClusterPanel(extension, lab, host, inWorkspace);
    const failedLines = new FailedLineDiagnostics();
    this.panel = panel;
    this.nodeOutput = new NodeOutputView(extension, lab, panel, channel);
    const lastRun = new LastRunSaver(activated);
    this.#context = { extension, lab, channel, nodes, host, panel, lastRun };
    this.list = {
      goLab: new GoLabInWindow(this.#context),
      ownNodes: ownNodesInWindow,
      programLogs: programLogsInWindow(() => import("./logs-entry.ts")),
      teaching: new TeachingInWindow(this.#context, activated.teaching),
    };
    this.#commands = allCommands(Object.values(this.list), {
      language,
      detection,
      failedLines,
      contextValues: async () => ({ ...(await inWorkspace.values()), ...contexts.values }),
    });
    contexts.follow(panel);
    logEventsToOutput(channel, lab);
    const scrolling = new LogScrollSynchronizer(fileStack, lab);
    extension.subscriptions.push(
      panel,
      fileStack.start(extension.workspaceState),
      offerRoomForLogs(fileStack, extension.globalState),
      ...followClusterWithLogs(this.#context),
      scrolling,
      new EntryHighlighter(this.#context, scrolling),
      this.nodeOutput,
      failedLines,
      notifyOfProblems(this.#context),
      followEditedFiles(this.#context),
    );
  }

  run(id: CommandId, given: readonly unknown[]): Promise<unknown> {
    const command = this.#commands[id];
    invariant(command !== undefined, `the feature with the command ${id} is in the list`);
    return runCommand(command, given, this.#context);
  }

  /** The last run is complete only when its cluster has been closed. */
  async close(clusterClosed: Promise<unknown>): Promise<void> {
    const features = Object.values<WindowFeature>(this.list);
    await Promise.all([clusterClosed, ...features.map(async (feature) => await feature.close?.())]);
    await this.#context.lastRun.close();
    await progressSaved(this.#context.extension);
  }
}

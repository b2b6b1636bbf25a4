import { commands } from "vscode";
import {
  isOtherRun,
  panelContentKind,
  refuseWhileOtherRunShown,
  requireRunningCluster,
  runsRaftos,
  type CallContext,
  type RunningCluster,
} from "../../../commands/index.ts";
import { linkedFileArgument, logsArgument } from "../ui/arguments.ts";
import { refuse } from "../ui/notifications.ts";
import type { WindowCommand, CommandHandlers } from "../window/command.ts";
import { lastRunFolder } from "../window/last-run.ts";
import type { WindowContext } from "../window/window-context.ts";
import { openLogs } from "./open-logs.ts";
import { openLinkedFile, openNodeFile, openStoredFile } from "./open-node-file.ts";
import { startCluster } from "./start-command.ts";

/** The commands that need the folder of a live cluster. */
export const liveClusterCommands = {
  "raftLab.startCluster": startCluster,
  "raftLab.openNodeAccount": openFileCommand("nodeOutput"),
  "raftLab.openReplicatedLog": openFileCommand("log"),
} satisfies CommandHandlers;

/**
 * Makes a command that opens files of a node. They tell of the past, too, so the panel need not return to
 * the present. They also exist after the cluster was stopped, and the next day. A simulation has no files.
 */
function openFileCommand(which: "nodeOutput" | "log"): WindowCommand {
  const open = (raw: unknown, cluster: RunningCluster, context: CallContext<WindowContext>) => {
    const shown = context.caller === "panel" ? panelContentKind(context.panel) : "live";
    if (isOtherRun(shown)) return refuseWhileOtherRunShown(shown, context);
    if (!cluster.isOwnProgram) return openNodeFile(raw, cluster, which, context);
    const folder = runsRaftos(cluster) ? lastRunFolder(context.extension) : undefined;
    if (which === "log" && folder !== undefined)
      return openLogs({ folder, all: false, index: null, from: "program" }, context);
    return which === "nodeOutput"
      ? commands.executeCommand("raftLab.followAccounts")
      : refuse(
          "Raft Lab knows the logs of your own nodes only from their messages. The panel shows them.",
        );
  };
  return async (raw, context) => {
    const linked = which === "nodeOutput" ? linkedFileArgument(raw) : null;
    if (linked !== null) return await openLinkedFile(linked, context);
    const logs = which === "log" ? logsArgument(raw) : null;
    if (logs !== null) return await openLogs({ ...logs, index: null, from: "program" }, context);
    const { latest, state } = context.lab;
    if (latest !== undefined) return await open(raw, latest, context);
    // Without a cluster, the panel can only show another run, whose nodes have no files.
    if (state.kind === "idle" && context.caller !== "panel") {
      const opened = await openStoredFile(raw, which, context);
      if (opened !== "noCluster") return opened;
    }
    const openIfRunning = requireRunningCluster((_raw, running) => open(raw, running, context));
    return await openIfRunning(raw, context);
  };
}

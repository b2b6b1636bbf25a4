import type { ExtensionContext, LogOutputChannel } from "vscode";
import type { CommandContext } from "../../../commands/index.ts";
import type { LastRunSaver } from "./last-run.ts";
import type { NodesView } from "./nodes-view.ts";
import type { ClusterPanel } from "./panel.ts";

/** The objects of the window that the commands of every feature work with. */
export interface WindowContext extends CommandContext {
  readonly extension: ExtensionContext;
  readonly channel: LogOutputChannel;
  readonly nodes: NodesView;
  readonly panel: ClusterPanel;
  readonly lastRun: LastRunSaver;
}

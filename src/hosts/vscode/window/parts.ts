import type { ExtensionContext, LogOutputChannel } from "vscode";
import type { Lab } from "./lab.ts";
import type { LastRun } from "./last-run.ts";
import type { NodesView } from "./nodes-view.ts";
import type { ClusterPanel } from "./panel.ts";

/** The parts of the window that the commands of every feature work with. */
export interface Parts {
  readonly extension: ExtensionContext;
  readonly lab: Lab;
  readonly channel: LogOutputChannel;
  readonly nodes: NodesView;
  readonly panel: ClusterPanel;
  readonly lastRun: LastRun;
}

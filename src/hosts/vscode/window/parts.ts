import type { ExtensionContext, LogOutputChannel } from "vscode";
import type { FailedLines } from "../scenarios/failed-lines.ts";
import type { Lab } from "./lab.ts";
import type { LastRun } from "./last-run.ts";
import type { LanguageClient } from "../logs/language-client.ts";
import type { LogDetection } from "../logs/log-detection.ts";
import type { NodesView } from "./nodes-view.ts";
import type { ClusterPanel } from "./panel.ts";
import type { StudentLabs } from "../recording/student-labs.ts";
import type { TourGuide } from "../tour/tour-guide.ts";

/** The parts of the extension that commands work with. */
export interface Parts {
  readonly extension: ExtensionContext;
  readonly lab: Lab;
  readonly channel: LogOutputChannel;
  readonly nodes: NodesView;
  readonly panel: ClusterPanel;
  readonly language: LanguageClient;
  readonly detection: LogDetection;
  readonly tours: TourGuide;
  readonly failedLines: FailedLines;
  readonly lastRun: LastRun;
  readonly studentLabs: StudentLabs;
}

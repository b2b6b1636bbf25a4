import { EventEmitter, window, type ExtensionContext } from "vscode";
import type { TraceEvent } from "../../trace/index.ts";
import type { RaftLabApi } from "./ui/api.ts";
import { registerCommands } from "./commands.ts";
import { Contexts } from "./window/contexts.ts";
import { FailedLines } from "./scenarios/failed-lines.ts";
import { showWhereToBegin } from "./tour/first-start.ts";
import { FollowView } from "./node-output/follow-view.ts";
import { Lab } from "./window/lab.ts";
import { LastRun } from "./window/last-run.ts";
import { LanguageClient } from "./logs/language-client.ts";
import { LogDetection } from "./logs/log-detection.ts";
import { NodesView } from "./window/nodes-view.ts";
import { announce } from "./ui/notifications.ts";
import { writeOutput } from "./window/output.ts";
import { ClusterPanel } from "./window/panel.ts";
import { registerRunEditor } from "./saved/run-editor.ts";
import { StatusBar } from "./window/status-bar.ts";
import { StudentLabs } from "./recording/student-labs.ts";
import { TourGuide } from "./tour/tour-guide.ts";
import { followWalkthrough } from "./tour/walkthrough-contexts.ts";

const displayName = "Raft Lab";

let current: Lab | undefined;
let kept: LastRun | undefined;
let language: LanguageClient | undefined;
let studentLabs: StudentLabs | undefined;

/** Called by VS Code when one of our commands is first used or our view is first seen. */
export function activate(extension: ExtensionContext): RaftLabApi {
  const lab = new Lab();
  current = lab;
  const channel = window.createOutputChannel(displayName, { log: true });
  language = new LanguageClient(extension, channel);
  const detection = new LogDetection(extension);
  const nodes = new NodesView(lab);
  const panel = new ClusterPanel(extension, lab, channel);
  const tours = new TourGuide(panel);
  const failedLines = new FailedLines();
  studentLabs = new StudentLabs({ extension, lab, panel });
  const events = new EventEmitter<TraceEvent>();
  // Other extensions get the events of the cluster that the user started, not those of a simulation.
  lab.onDidHappen(({ running, what }) => {
    if (running.files !== null) events.fire(what);
  });
  writeOutput(channel, lab);
  const lastRun = new LastRun({ extension, lab, channel });
  kept = lastRun;
  extension.subscriptions.push(
    lab,
    channel,
    nodes,
    new StatusBar(lab, displayName),
    events,
    panel,
    tours,
    followWalkthrough(lab, tours),
    new FollowView(extension, lab, panel, channel),
    new Contexts(lab, panel),
    announce(lab),
    language,
    detection,
    failedLines,
    studentLabs,
    registerRunEditor(),
    ...registerCommands({
      extension,
      lab,
      channel,
      nodes,
      panel,
      language,
      detection,
      tours,
      failedLines,
      lastRun,
      studentLabs,
    }),
  );
  void showWhereToBegin();
  return {
    onEvent: events.event,
    get members() {
      const { started } = lab;
      return started.kind === "running" ? started.running.cluster.members : [];
    },
  };
}

/** VS Code waits for this before it ends. Afterwards no socket, timer or file is open. */
export async function deactivate(): Promise<void> {
  await Promise.all([current?.close(), language?.close(), studentLabs?.close()]);
  await kept?.close();
  current = undefined;
  kept = undefined;
  language = undefined;
  studentLabs = undefined;
}

/** Entry of the bundle with all that the first command, the panel or the node output needs. */
import type { WebviewPanel } from "vscode";
import { notifyOfProblems, TourGuide } from "../../commands/index.ts";
import { ChecklistView } from "./checklist/checklist-view.ts";
import { EntryHighlighter } from "./cluster/entry-highlighter.ts";
import { fileStack } from "./cluster/file-stack.ts";
import { followClusterWithLogs } from "./cluster/follow-cluster-with-logs.ts";
import { LogScrollSynchronizer } from "./cluster/log-scroll-synchronizer.ts";
import { allCommands, runCommand, type AllCommands, type FeatureState } from "./commands.ts";
import { NodeOutputView } from "./node-output/node-output-view.ts";
import type { CourseTree } from "./practice/course-tree.ts";
import { Practice } from "./practice/practice.ts";
import { Recordings } from "./recording/recordings.ts";
import { ReportEditors } from "./report/report-editors.ts";
import { FailedLineDiagnostics } from "./scenarios/failed-line-diagnostics.ts";
import type { WalkthroughContexts } from "./tour/walkthrough-contexts.ts";
import { vscodeHost } from "./ui/host.ts";
import type { CommandId } from "./ui/manifest.ts";
import { deferToTrustRequest } from "./ui/trust.ts";
import type { ContextKeyUpdater } from "./window/context-key-updater.ts";
import { followEditedFiles } from "./window/edited-files.ts";
import { LastRunSaver } from "./window/last-run.ts";
import { logEventsToOutput } from "./window/output.ts";
import { ClusterPanel } from "./window/panel.ts";
import type { WindowContext } from "./window/window-context.ts";
import { rememberTour } from "./window/tour-taken.ts";
import type { WorkspaceContexts } from "./window/workspace-contexts.ts";

/** The objects that `activate` creates. */
export interface ActivationContext
  extends
    Omit<WindowContext, "host" | "lastRun" | "panel">,
    Pick<FeatureState, "detection" | "language"> {
  readonly contexts: ContextKeyUpdater;
  readonly inWorkspace: WorkspaceContexts;
  readonly course: CourseTree;
  readonly walkthrough: WalkthroughContexts;
}

/** Makes the rest of the window and the state of each feature, and connects them. */
export class Features {
  readonly panel: ClusterPanel;
  readonly nodeOutput: NodeOutputView;
  readonly checklist: ChecklistView;
  readonly reports: ReportEditors;
  readonly practice: Practice;
  readonly #context: WindowContext;
  readonly #commands: AllCommands;
  #recordings: Recordings | undefined;

  constructor({
    contexts,
    inWorkspace,
    course,
    walkthrough,
    language,
    detection,
    ...window
  }: ActivationContext) {
    const { extension, lab, channel } = window;
    const host = vscodeHost(extension, channel);
    const panel = new ClusterPanel(extension, lab, host);
    const failedLines = new FailedLineDiagnostics();
    this.panel = panel;
    this.nodeOutput = new NodeOutputView(extension, lab, panel, channel);
    this.#context = { ...window, host, panel, lastRun: new LastRunSaver(window) };
    this.reports = new ReportEditors(this.#context);
    this.checklist = new ChecklistView(this.#context, inWorkspace, walkthrough, (file, write) =>
      this.reports.replace(file, write),
    );
    this.practice = new Practice(this.#context, course);
    this.#commands = allCommands({
      language,
      detection,
      failedLines,
      reports: this.reports,
      practice: this.practice,
      guide: new TourGuide(panel, () => {
        rememberTour(extension);
        this.checklist.refresh();
        this.practice.refresh();
      }),
      recordings: () => this.#openRecordings(),
      contextValues: async () => ({ ...(await inWorkspace.values()), ...contexts.values }),
    });
    contexts.follow(panel);
    deferToTrustRequest(() => this.checklist.asksForTrust);
    logEventsToOutput(channel, lab);
    const scrolling = new LogScrollSynchronizer(fileStack, lab);
    extension.subscriptions.push(
      panel,
      fileStack.start(extension.workspaceState),
      ...followClusterWithLogs(this.#context),
      scrolling,
      new EntryHighlighter(this.#context, scrolling),
      this.nodeOutput,
      this.checklist,
      this.practice,
      failedLines,
      notifyOfProblems(this.#context),
      followEditedFiles(this.#context),
    );
  }

  run(id: CommandId, given: readonly unknown[]): Promise<unknown> {
    return runCommand(this.#commands[id], given, this.#context);
  }

  findStudentLabs(): Promise<void> {
    this.checklist.refresh();
    return this.#recordings === undefined ? this.#openRecordings().refresh() : Promise.resolve();
  }

  adoptLabResult(page: WebviewPanel, state: unknown): Promise<void> {
    return this.#openRecordings().adoptResult(page, state);
  }

  /** Stops the tests that run. The last run is complete only when its cluster has been closed. */
  async close(clusterClosed: Promise<unknown>): Promise<void> {
    this.checklist.dispose();
    await Promise.all([
      clusterClosed,
      this.#recordings?.close(),
      this.reports.close(),
      this.practice.settled(),
    ]);
    await this.#context.lastRun.close();
  }

  /** Made on first use, because they add the Test Explorer to the window. */
  #openRecordings(): Recordings {
    if (this.#recordings === undefined) {
      this.#recordings = new Recordings(this.#context);
      this.#context.extension.subscriptions.push(this.#recordings);
    }
    return this.#recordings;
  }
}

import { TourGuide } from "../commands/index.ts";
import type { OpenPuzzle } from "../../../commands/index.ts";
import { ChecklistView } from "./checklist/checklist-view.ts";
import type { CourseTree } from "./practice/course-tree.ts";
import { Practice } from "./practice/practice.ts";
import { ReportEditors } from "./report/report-editors.ts";
import { teachingCommands } from "./teaching-commands.ts";
import { rememberTourChapter } from "./tour-progress.ts";
import type { WalkthroughContexts } from "./tour/walkthrough-contexts.ts";
import { deferToTrustRequest } from "../../../hosts/vscode/ui/trust.ts";
import type { CommandsOf } from "../../../hosts/vscode/window/command.ts";
import type { WindowContext } from "../../../hosts/vscode/window/window-context.ts";
import type { WindowFeature } from "../../../hosts/vscode/window/window-feature.ts";
import type { WorkspaceContexts } from "../../../hosts/vscode/window/workspace-contexts.ts";

/** The parts that exist from activation on. */
export interface ActivatedTeaching {
  readonly course: CourseTree;
  readonly walkthrough: WalkthroughContexts;
  readonly inWorkspace: WorkspaceContexts;
}

export class TeachingInWindow implements WindowFeature {
  readonly panel: WindowContext["panel"];
  readonly checklist: ChecklistView;
  readonly reports: ReportEditors;
  readonly practice: Practice;
  readonly commands: CommandsOf<"teaching">;
  readonly openPuzzle: OpenPuzzle;

  constructor(context: WindowContext, { course, walkthrough, inWorkspace }: ActivatedTeaching) {
    const { extension, panel } = context;
    this.panel = panel;
    this.reports = new ReportEditors(context, () => this.checklist);
    this.checklist = new ChecklistView(context, inWorkspace, walkthrough, this.reports);
    this.practice = new Practice(context, course, this.checklist);
    const guide = new TourGuide(panel, (chapter) => {
      rememberTourChapter(extension, chapter);
      this.checklist.noteTourChapter();
      this.practice.refresh();
    });
    this.commands = teachingCommands(guide, this.practice, this.reports);
    this.openPuzzle = this.practice.guide.openPuzzle;
    deferToTrustRequest(() => this.checklist.asksForTrust);
    extension.subscriptions.push(
      this.checklist,
      this.practice,
      inWorkspace.onDidOpenGoLab(() => this.checklist.refresh()),
    );
  }

  async close(): Promise<void> {
    this.checklist.dispose();
    await Promise.all([this.reports.close(), this.practice.settled()]);
  }
}

import {
  isInvokedByUser,
  isPanelMenuArgument,
  sharedCommands,
  type ContextValues,
  type TourGuide,
} from "../../commands/index.ts";
import { liveClusterCommands } from "./cluster/commands.ts";
import { goToLineOfLog, logCommands, type LogCommandServices } from "./logs/commands.ts";
import { markClassCommand } from "./marking/mark-class.ts";
import { showNodeOutput } from "./node-output/show-node-output.ts";
import { ownNodesCommands } from "./own-nodes/commands.ts";
import { goToOwnCode } from "./own-nodes/go-to-own-code.ts";
import type { Practice } from "./practice/practice.ts";
import { recordingCommands } from "./recording/commands.ts";
import type { Recordings } from "./recording/recordings.ts";
import type { ReportEditors } from "./report/report-editors.ts";
import { writeReportCommand } from "./report/write-report.ts";
import { savedCommands } from "./saved/commands.ts";
import type { FailedLineDiagnostics } from "./scenarios/failed-line-diagnostics.ts";
import { playScenario } from "./scenarios/play-scenario.ts";
import { exportPicture } from "./timeline/export-picture.ts";
import { breakFile } from "./tour/break-file.ts";
import { openWalkthrough } from "./tour/walkthrough-contexts.ts";
import type { CommandId } from "./ui/manifest.ts";
import type { WindowCommand } from "./window/command.ts";
import { showMore } from "./window/more-command.ts";
import type { WindowContext } from "./window/window-context.ts";

/** The type checker names a command of `commandIds` that no feature has. */
export type AllCommands = Readonly<Record<CommandId, WindowCommand>>;

/** The state that features keep between commands. Each feature gets only its own. */
export interface FeatureState extends LogCommandServices {
  readonly failedLines: FailedLineDiagnostics;
  readonly reports: ReportEditors;
  readonly practice: Practice;
  readonly guide: TourGuide;
  readonly recordings: () => Recordings;
  /** The values of our own contexts. VS Code lets no extension read them back. */
  readonly contextValues: () => Promise<ContextValues>;
}

export function allCommands(state: FeatureState): AllCommands {
  const ofRecordings = recordingCommands(state.recordings);
  const shared = sharedCommands(state.guide);
  return {
    ...shared,
    "raftLab.stopCluster": async (raw, context, isByHand) => {
      const result = await shared["raftLab.stopCluster"](raw, context, isByHand);
      // The end of the run goes into the cluster's folder, too. A caller may copy or delete it next.
      await context.lastRun.settled();
      return result;
    },
    ...liveClusterCommands,
    ...savedCommands,
    "raftLab.playScenario": (raw, context) =>
      playScenario(raw, context, {
        failedLines: state.failedLines,
        openPuzzle: (...file) => state.practice.guide.openFile(...file),
      }),
    "raftLab.openWalkthrough": openWalkthrough,
    "raftLab.breakFile": breakFile,
    "raftLab.exportPicture": exportPicture,
    ...logCommands(state),
    ...ownNodesCommands,
    ...ofRecordings,
    "raftLab.goToCode": (raw, context) => {
      const kind = context.panel.run?.description.about?.kind;
      if (kind === "logs") return goToLineOfLog(raw, context);
      return kind === "ownNodes"
        ? goToOwnCode(raw, context)
        : ofRecordings["raftLab.goToCode"](raw);
    },
    "raftLab.followAccounts": showNodeOutput,
    "raftLab.writeReport": (raw, context) =>
      writeReportCommand(raw, { ...context, editors: state.reports }),
    "raftLab.practise": (raw) => state.practice.guide.practise(raw),
    "raftLab.markClass": markClassCommand,
    "raftLab.showOutput": (_raw, { channel }) => channel.show(true),
    "raftLab.more": async (_raw, { extension }) =>
      showMore(extension.extension.packageJSON.contributes, await state.contextValues()),
  };
}

/** Carries out a command with the arguments that VS Code has passed. */
export async function runCommand(
  command: WindowCommand,
  given: readonly unknown[],
  context: WindowContext,
): Promise<unknown> {
  // The palette, which passes no argument, and the menus of the panel take the focus from the page.
  if (given.length === 0 || isPanelMenuArgument(given[0])) await context.panel.focusReturned();
  return await command(given[0], context, isInvokedByUser(given));
}

// The panel's commands, for any host: they import neither VS Code nor Node. A host provides these things. The
// examples are from `hosts/vscode` and from `hosts/web`.
//
// - A `Host`, which asks the user and shows messages: `ui/host.ts` in both.
// - A subclass of `Panel`, which opens the page, posts updates and passes on requests: `window/panel.ts` in both.
// - The global `acquireVsCodeApi`, the page's end of that connection: VS Code's webview; `ui/page-frame.ts`.
// - The page's HTML, with script, styles and codicons: `ui/panel-html.ts`; `tools/build/web-page.ts`.
// - The theme, as `--vscode-*` variables: VS Code's own; `media/web/theme.css`.
// - Context menus and keys: `ui/command-table.ts`; `menus/`.
//
// The host then makes a `Lab`, and calls the handlers of `sharedCommands` with the result of `decodeCall`.
// Commands that need files, processes or editors are the host's own; `test/support/host-commands.ts` lists them.
// The panel shows no button for a command that its host lacks (`Host.has`, `HostLimits`).
// `test/unit/commands/scripted-host.ts` is the smallest host, and `test/panel/preview.ts` shows the pages with
// sample data.

export { refuseBusy } from "./cluster/busy.ts";
export { requireRunningCluster, resolveSelectionArgument } from "./cluster/commands.ts";
export {
  isOtherRun,
  panelContentKind,
  refuseWhileOtherRunShown,
  returnToLive,
} from "./cluster/live-first.ts";
export { acceptAnyNode, matchesMember, nodePickItems } from "./cluster/node-choice.ts";
export { resolveOrPickNode } from "./cluster/node-commands.ts";
export { nodeSummary, termColourId } from "./cluster/node-summary.ts";
export { clusterSizes, formatNodeCount, pickSize } from "./host/sizes.ts";
export { writeFinding } from "./cluster/write-finding.ts";
export { sharedCommands } from "./commands.ts";
export type {
  Branched,
  Checked,
  Confirmed,
  MessageChanged,
  NetworkStanding,
  NodeChanged,
  Played,
  Practised,
  Reached,
  Refused,
  RunShown,
  Simulated,
  SpeedSet,
  Stored,
  TourStanding,
  ValueRead,
} from "./host/command-results.ts";
export {
  argumentFields,
  entryArgument,
  isPanelMenuArgument,
  nodeArgument,
} from "./host/arguments.ts";
export { asTreeItem, calledBy, decodeCall, type Caller } from "./host/caller.ts";
export type { CancellableTask, Host } from "./host/host.ts";
export type {
  Confirmation,
  PickItem,
  PickOptions,
  PickOrTypeOptions,
  PickSomeOptions,
  TextInputOptions,
  TextInputResult,
  TextValidation,
} from "./host/prompts.ts";
export { clauseHolds, type ContextValues } from "./host/when-clause.ts";
export { notifyOfProblems } from "./lab/notify-of-problems.ts";
export type { CallContext, CommandContext, CommandHandler, CommandTable } from "./lab/command.ts";
export { Emitter } from "./lab/emitter.ts";
export { currentContextKeys } from "./lab/context-keys.ts";
export { addToOpenRuns, findOpenRunByFile } from "./lab/keep-open.ts";
export { hostFor } from "./lab/host-for.ts";
export { Lab, type LabState } from "./lab/lab.ts";
export { OpenRuns, type ShownRun } from "./lab/open-runs.ts";
export { kindOfOtherRun, type OtherRunKind } from "./lab/other-run.ts";
export { Panel, type Guide } from "./lab/panel.ts";
export { ownRun, rootRunOf, runNotice, type RunNotice } from "./lab/run-notice.ts";
export { runName } from "./lab/run-name.ts";
export {
  runningCluster,
  runsRaftos,
  type HostedCluster,
  type RunningCluster,
} from "./lab/running-cluster.ts";
export { selectedNode } from "./lab/selected.ts";
export {
  openWithProgress,
  proposedFileName,
  refuseNothingToSave,
  saveWithProgress,
  showOpenedRun,
} from "./saved/saved-runs.ts";
export { pickScenario, scenarioHeadings, type OfferedScenario } from "./scenarios/pick-scenario.ts";
export { playScenarioFile, type OpenPuzzle } from "./scenarios/play-scenario-file.ts";
export {
  repeatSimulation,
  startOwnSimulation,
  type RepeatSimulationOptions,
} from "./simulation/repeat-simulation.ts";
export { isRule, maxSeed, toSimulationArgument } from "./simulation/simulation-choices.ts";
export { isTiming, timingNames } from "./simulation/timings.ts";
export {
  askPictureFormat,
  askPictureKind,
  parsePictureKind,
  pictureFileName,
  pictureRequest,
  pngScale,
  type PictureFormat,
} from "./timeline/picture-choice.ts";

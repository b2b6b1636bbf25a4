import { commands, workspace } from "vscode";
import {
  clusterSizes,
  formatNodeCount,
  pickSize,
  refuseBusy,
  runningCluster,
  type RunningCluster,
} from "../../../commands/index.ts";
import {
  findClusters,
  FolderInUse,
  FolderLost,
  inspectFolder,
  OpenFailure,
  openLiveSource,
  readCrashedNodes,
  type FolderContents,
  type FoundCluster,
  type OpenOptions,
} from "../../../sources/live/index.ts";
import { FileIsHeld } from "../../../platform/node/index.ts";
import type { Started } from "../ui/api.ts";
import { startArgument, type StartArgument } from "../ui/arguments.ts";
import { pickOne } from "../ui/ask.ts";
import { fileNoticesOf, folderLostText } from "./file-notices.ts";
import {
  openSettingButton,
  refuseAccess,
  refuseFiles,
  refuseFolder,
  refuseLockedFile,
} from "./folder-refusals.ts";
import {
  lastSizeKey,
  resolveStartChoice,
  startOverQuestion,
  type StartChoice,
} from "./start-choice.ts";
import { refuseFolderInUse, stopForOtherWindow } from "./folder-in-use.ts";
import { closeLeftoverPanelTabs } from "./leftover-tabs.ts";
import { rememberWaitingEntries } from "./remember-waiting-entries.ts";
import {
  notify,
  refuse,
  reportCommandFailure,
  type NotificationButton,
  type Refused,
} from "../ui/notifications.ts";
import type { WindowContext } from "../window/window-context.ts";
import { withProgress, withProgressIfLong } from "../ui/progress.ts";
import { readSettings, type ClusterFolder } from "../ui/settings.ts";
import { refuseUntrusted, startAfterTrust } from "../ui/trust.ts";
import { joinWithAnd } from "../../../views/wording/index.ts";

/** Starts a cluster in the lab's folder. Asks for its size and for nothing else. */
export async function startCluster(
  raw: unknown,
  context: WindowContext,
): Promise<Started | Refused | undefined> {
  const argument = startArgument(raw);
  if (!workspace.isTrusted) return refuseInRestrictedMode(argument);
  const replaced = argument.isAgain && argument.size === null ? builtInCluster(context) : undefined;
  if (context.lab.started.kind !== "idle" && replaced === undefined)
    return showStarted(argument, context);
  const settings = readSettings(context.extension);
  if (settings.kind === "bad") {
    return refuse(settings.text, openSettingButton(settings.setting));
  }
  const { folder: defaultFolder, preset, extensions, quickElections, snapshotAfter } = settings;
  const tuning = { preset, extensions, quickElections, snapshotAfter };
  if (replaced !== undefined)
    return await startOver(replaced, { folder: defaultFolder, tuning }, context);
  const progressTitle = `Reading the folder ${defaultFolder.shown}`;
  let contents: FolderContents;
  let elsewhere: readonly FoundCluster[] = [];
  try {
    contents = await withProgressIfLong(progressTitle, () => inspectFolder(defaultFolder.path));
    // The lab's folder may have another name now, or the user has opened that folder itself.
    if (contents.kind === "nothing" && argument.size === null && settings.workspace !== null) {
      elsewhere = await findClusters(settings.workspace);
    }
  } catch (error) {
    return refuseAccess(defaultFolder, error, context.channel);
  }
  if (contents.kind === "unusable" && !argument.startAnew) {
    return refuseFiles(defaultFolder, contents.problems, argument, context.channel);
  }

  const choice = await resolveStartChoice(argument, contents, elsewhere, defaultFolder, context);
  if (choice === undefined) return undefined;
  if (!clusterSizes.includes(choice.size)) return refuse("A cluster has 1 to 9 nodes.");
  await context.extension.globalState.update(lastSizeKey, choice.size);
  return await startAndShow({ ...choice, tuning, wasAsked: argument.size === null }, context);
}

function builtInCluster({ lab: { started } }: WindowContext): RunningCluster | undefined {
  return started.kind === "running" && !started.running.isOwnProgram ? started.running : undefined;
}

/** A user who starts the cluster a second time is looking for it, or for a way on. A program must not wait for that choice. */
function showStarted({ size, startAnew }: StartArgument, context: WindowContext): Refused {
  const running = builtInCluster(context);
  const run = running && context.lab.runs.of(running.run);
  if (running === undefined || run === undefined || size !== null || startAnew)
    return refuseBusy(context);
  context.panel.showRun(run);
  const isOneDown = [...running.watch.view.nodes.values()].some(
    ({ life }) => life.kind !== "running",
  );
  const text = "Your cluster is already running.";
  notify("information", text, [
    ...(isOneDown ? [restartAllButton()] : []),
    { label: "Start Over…", command: "raftLab.startCluster", argument: { isAgain: true } },
  ]);
  return { refused: text };
}

/** The old cluster stops only after the user has chosen a size, so Escape loses nothing. */
async function startOver(
  old: RunningCluster,
  defaults: Pick<StartPlan, "folder" | "tuning">,
  context: WindowContext,
): Promise<Started | Refused | undefined> {
  const path = old.files?.folder ?? defaults.folder.path;
  const folder =
    path === defaults.folder.path
      ? defaults.folder
      : { path, shown: workspace.asRelativePath(path) };
  const choice = await pickSize(
    { ...startOverQuestion(folder), preferred: old.cluster.members.length },
    { pickOne },
  );
  if (choice === undefined) return undefined;
  if (builtInCluster(context) === old) await context.lab.stopStarted();
  // The end of the old run must be in the folder before its files move.
  await context.lastRun.settled();
  const plan = { ...defaults, folder, size: choice.size, startAnew: true, wasAsked: true };
  return await startAndShow(plan, context);
}

/** A start for which all questions are answered. */
interface StartPlan extends StartChoice {
  readonly tuning: Pick<OpenOptions, "preset" | "extensions" | "quickElections" | "snapshotAfter">;
  /** False if a program has given the size. */
  readonly wasAsked: boolean;
}

async function startAndShow(
  plan: StartPlan,
  context: WindowContext,
): Promise<Started | Refused | undefined> {
  const { size, startAnew, folder, tuning, wasAsked, stopsHolder = false, keepsCrashes } = plan;
  const hadPanel = context.panel.isOpen;
  const isFirst = context.lab.run === undefined;
  const started = await start(context, folder, {
    size,
    startAnew,
    ...tuning,
    stopsHolder,
    keepsCrashes: keepsCrashes === true,
    askedToStop: () =>
      stopForOtherWindow(folder, context).catch(
        (error) => void reportCommandFailure(error, context.channel),
      ),
    folder: folder.path,
    // On a slow computer, the first election could be over before the panel is drawn. A program does not look.
    ...(wasAsked && { beforeStart: (signal) => context.panel.showForCluster(signal) }),
    ...fileNoticesOf(folder, context),
  });
  if (started instanceof FolderInUse) {
    return refuseFolderInUse(
      folder,
      started,
      wasAsked ? () => void startHere(plan, context) : null,
    );
  }
  if (started === undefined || "refused" in started) return started;
  rememberWaitingEntries(started, { folder: folder.path, isContinued: !startAnew }, context);
  if (keepsCrashes) notifyStillDown((await readCrashedNodes(folder.path)).map(({ name }) => name));
  if (!hadPanel && context.panel.isOpen) await closeLeftoverPanelTabs();
  // The first time, the user learns where the tree of the nodes is. Later it would only take room again
  // that the user has given to something else.
  if (wasAsked && isFirst) await context.nodes.show();
  return { members: started.cluster.members, folder: folder.path };
}

function restartAllButton(): NotificationButton {
  return {
    label: "Restart All Crashed Nodes",
    command: "raftLab.restartNode",
    argument: { all: true },
  };
}

function notifyStillDown(names: readonly string[]): void {
  const [name] = names;
  if (name === undefined) return;
  if (names.length > 1) {
    const text = `${joinWithAnd(names)} are still down, as you left them.`;
    return notify("information", text, [restartAllButton()]);
  }
  const label = `Restart ${name}`;
  const restart: NotificationButton = { label, command: "raftLab.restartNode", argument: name };
  notify("information", `${name} is still down, as you left it.`, [restart]);
}

/** Stop It and Start Here. No command runs this, so it reports its own failures. */
async function startHere(plan: StartPlan, context: WindowContext): Promise<void> {
  try {
    // The other window may have added or removed a node since the user chose to continue.
    const contents = await inspectFolder(plan.folder.path);
    const size = contents.kind === "cluster" && !plan.startAnew ? contents.size : plan.size;
    await startAndShow({ ...plan, size, stopsHolder: true }, context);
  } catch (error) {
    reportCommandFailure(error, context.channel);
  }
}

async function start(
  { host, lab, channel }: WindowContext,
  folder: ClusterFolder,
  options: Omit<OpenOptions, "listener" | "signal">,
): Promise<RunningCluster | FolderInUse | Refused | undefined> {
  const title = `Starting ${formatNodeCount(options.size)} in ${folder.shown}`;
  let signal: AbortSignal | undefined;
  try {
    return await withProgress(title, async (cancelling, reportProgress) => {
      // Another cluster may have been started while the user was asked.
      if (lab.started.kind !== "idle") return refuseBusy({ host, lab });
      signal = cancelling;
      if (options.stopsHolder === true) reportProgress("waiting for the other window to stop");
      const progress = (share: number): void => reportProgress(progressText(share));
      return await lab.start({
        signal,
        open: async (closing) => {
          const source = await openLiveSource({ ...options, progress, signal: closing });
          return runningCluster(source, source.control);
        },
      });
    });
  } catch (error) {
    if (signal?.aborted === true) return undefined;
    if (error instanceof OpenFailure) {
      const [first] = error.problems;
      // The folder itself is a link. Starting anew moves bad files away, but it cannot move the folder.
      return first?.file === folder.path
        ? refuseFolder(folder, first)
        : refuseFiles(folder, error.problems, options, channel);
    }
    if (error instanceof FolderInUse) return error;
    if (error instanceof FolderLost) return refuse(folderLostText(folder, error));
    if (error instanceof FileIsHeld) return refuseLockedFile(error, channel);
    return refuseAccess(folder, error, channel);
  }
}

function progressText(share: number): string {
  return share < 1
    ? `${Math.round(100 * share)} % of the stored entries read`
    : "checking the other files against these entries";
}

/** A program takes the refusal as final, so only the start of a user goes on later. */
function refuseInRestrictedMode(argument: StartArgument): Refused {
  if (argument.size !== null) {
    return refuseUntrusted(
      "Starting a cluster writes files here and opens sockets on this computer. Trust this workspace first.",
    );
  }
  return startAfterTrust(
    "A cluster writes files and opens sockets. It starts when you trust this workspace. A simulation needs no trust.",
    () => commands.executeCommand("raftLab.startCluster", argument),
    { label: "Start Simulation", command: "raftLab.startSimulation" },
  );
}

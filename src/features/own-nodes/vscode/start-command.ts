import { commands, Range, Uri, ViewColumn, window, workspace, type LogOutputChannel } from "vscode";
import { argumentFields, refuseBusy, runningCluster } from "../../../commands/index.ts";
import {
  loadSetup,
  runNameOf,
  setupMistakeText,
  setupName,
  type OwnNodesWarning,
  type Setup,
} from "../index.ts";
import type { OwnNodesStarted } from "../../../hosts/vscode/ui/api.ts";
import { fileArgument } from "../../../hosts/vscode/ui/arguments.ts";
import { pickOne } from "../../../hosts/vscode/ui/ask.ts";
import {
  notify,
  refuse,
  showOutputButton,
  type NotificationButton,
  type Refused,
} from "../../../hosts/vscode/ui/notifications.ts";
import { withProgressIfLong } from "../../../hosts/vscode/ui/progress.ts";
import { threadFor } from "../../../hosts/vscode/ui/thread.ts";
import { startAfterTrust } from "../../../hosts/vscode/ui/trust.ts";
import { parseUriOrPath } from "../../../hosts/vscode/ui/parse-uri-or-path.ts";
import { copyLastRunTo } from "../../../hosts/vscode/window/autosave-run.ts";
import { lastRunFolder, rememberRunFolder } from "../../../hosts/vscode/window/last-run.ts";
import {
  lastSetupFile,
  lastSetupTask,
  rememberSetup,
} from "../../../hosts/vscode/window/last-setup.ts";
import type { WindowContext } from "../../../hosts/vscode/window/window-context.ts";
import { askConsentToRun } from "./consent.ts";
import { drawSeed, NodesInThread, NodesStartError } from "./nodes-in-thread.ts";
import { canTryPythonUnasked, ensureUsablePython } from "./python-choice.ts";
import { pickSetupFile } from "./setup-choice.ts";

type StartResult = Promise<OwnNodesStarted | Refused | undefined>;

/** Starts the nodes that a `raft-nodes.jsonc` describes. If there is no such file, it helps to write one. */
export async function startOwnNodes(raw: unknown, context: WindowContext): StartResult {
  if (!workspace.isTrusted) {
    return startAfterTrust(
      "Your nodes run code from this workspace. Trust the workspace to start them.",
      () => commands.executeCommand("raftLab.startOwnNodes", raw),
    );
  }
  if (context.lab.started.kind !== "idle") return refuseBusy(context);
  const given = fileArgument(raw);
  const isAgain = argumentFields(raw)["isAgain"] === true;
  const file =
    given === null ? await pickSetupFile(isAgain, context.extension) : parseUriOrPath(given);
  if (file === undefined || "refused" in file) return file;
  // Trust is given to a workspace, and not to a file that somebody has opened beside it.
  const isInside = file.scheme === "file" && workspace.getWorkspaceFolder(file) !== undefined;
  if (!isInside || !file.path.endsWith(`/${setupName}`)) {
    return refuse(`Nodes are started from a ${setupName} in a folder of this workspace.`);
  }
  // The student wants to run the code that they see.
  await workspace.saveAll(false);
  const { task } = argumentFields(raw);
  if (typeof task === "number") return await startFrom(file, task, context);
  const loaded = await loadSetup(Uri.joinPath(file, "..").fsPath);
  const tasks = loaded?.kind === "read" ? (loaded.setup.tasks?.all ?? []) : [];
  const last = tasks.find((each) => each === lastSetupTask(context.extension));
  if (isAgain || tasks.length < 2) return await startFrom(file, last, context);
  const chosen = await pickOne({
    title: "Start My Own Nodes",
    placeholder: "Which task? One report covers all the tasks that you have run.",
    items: tasks.map((number) => ({ label: `Task ${number}`, number })),
    active: undefined,
  });
  return chosen && (await startFrom(file, chosen.number, context));
}

/** Reads the file, and starts its nodes if the student agrees. */
async function startFrom(
  file: Uri,
  task: number | undefined,
  context: WindowContext,
  isPythonChosen = false,
): StartResult {
  const loaded = await loadSetup(Uri.joinPath(file, "..").fsPath, { task });
  if (loaded === undefined) {
    return refuse(`${workspace.asRelativePath(file)} does not exist.`);
  }
  if (loaded.kind === "mistaken") {
    const { mistakes } = loaded;
    await showFile(file, mistakes[0]?.line);
    return refuse(mistakes.slice(0, 3).map(setupMistakeText).join(" "));
  }
  const { setup } = loaded;
  const { globalState: memento, workspaceState } = context.extension;
  const agrees = async () => {
    const consent = await askConsentToRun(setup, file, workspaceState);
    if (consent === "edit") await showFile(file);
    return consent === "start";
  };
  // Another Python changes the commands. So it is chosen first if possible, and the student agrees only once.
  const asksFirst = !(await canTryPythonUnasked(setup));
  if (asksFirst && !(await agrees())) return undefined;
  const python = isPythonChosen
    ? "kept"
    : await ensureUsablePython(setup, file, { memento, hasConsent: asksFirst });
  if (python === "changed") return await startFrom(file, task, context, true);
  if (python === undefined) return undefined;
  return asksFirst || (await agrees()) ? await start(setup, file, context) : undefined;
}

/** Starts the very setup that the user has seen. The file is not read again. */
async function start(setup: Setup, file: Uri, context: WindowContext): StartResult {
  const { lab, panel, extension, channel } = context;
  await rememberSetup(file, setup.tasks?.chosen, extension);
  if (setup.wire === "raftos") await keepTaskBefore(context);
  // Another cluster may have been started while the user was asked.
  if (lab.started.kind !== "idle") return refuseBusy(context);
  const task = { setup, name: runNameOf(setup), seed: drawSeed() };
  const edit: NotificationButton = { label: `Open ${setupName}`, command: "raftLab.openNodesFile" };
  const listener = {
    onWarning: createWarningReporter(
      channel,
      () => panel.isVisible && panel.otherRun === undefined,
    ),
    onFolder: (folder: string) => {
      rememberRunFolder(extension, folder);
      channel.info(`What your nodes write is kept in ${folder}.`);
    },
    onBreak: (text: string, lastLines: readonly string[]) => {
      channel.error([text, ...lastLines].join("\n"));
      // Most programs end with the line that names their error.
      notify("error", [text, ...lastLines.slice(-1)].join(" "), [edit, showOutputButton()]);
      void lab.stopStarted();
    },
  };
  const open = async (signal: AbortSignal) => {
    rememberRunFolder(extension, undefined);
    const thread = threadFor("ownNodes", extension);
    return runningCluster(await NodesInThread.open(thread, task, listener, signal), null);
  };
  return await withProgressIfLong("Starting your nodes", async (signal) => {
    try {
      const { cluster } = await lab.start({ open, signal });
      return { members: cluster.members, file: file.fsPath };
    } catch (error) {
      if (signal.aborted) return undefined;
      if (error instanceof NodesStartError) return refuse(error.message, edit);
      throw error;
    }
  });
}

/** The report needs the run of the task before. If its window was closed, that run is only in our storage. */
async function keepTaskBefore(context: WindowContext): Promise<void> {
  const folder = lastRunFolder(context.extension);
  if (folder === undefined || context.lab.started.kind !== "idle") return;
  await context.lastRun.settled();
  await copyLastRunTo(folder, context);
}

/** Opens the file from which the student's nodes were last started. */
export async function openNodesFile(
  _raw: unknown,
  { extension, panel }: WindowContext,
): Promise<Refused | undefined> {
  const file = lastSetupFile(extension);
  if (file === undefined) return refuse("Your own nodes have not been started here yet.");
  // Beside the panel, the student sees the guesses while they correct them.
  const viewColumn = panel.hasFocus ? ViewColumn.Beside : ViewColumn.Active;
  await window.showTextDocument(file, { viewColumn });
  return undefined;
}

/** `line` is counted from 1. */
async function showFile(file: Uri, line = 1): Promise<void> {
  await window.showTextDocument(file, { selection: new Range(line - 1, 0, line - 1, 0) });
}

/**
 * Makes the listener for the warnings of one run. The output gets each with its last lines. Only the first of
 * each kind is a notification, because the other nodes mostly have the same problem. The very first one
 * heads the panel, so it needs none while the user sees that.
 */
function createWarningReporter(
  channel: Pick<LogOutputChannel, "warn">,
  isPanelInSight: () => boolean,
): (warning: OwnNodesWarning) => void {
  const reportedKinds = new Set<OwnNodesWarning["kind"]>();
  return ({ kind, text, lastLines }) => {
    channel.warn([text, ...lastLines].join("\n    "));
    if (reportedKinds.has(kind)) return;
    reportedKinds.add(kind);
    if (reportedKinds.size === 1 && isPanelInSight()) return;
    const offer = { label: "Show Node Output", command: "raftLab.followAccounts" } as const;
    notify("warning", text, kind === "forgetful" ? [] : [offer]);
  };
}

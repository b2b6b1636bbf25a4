/**
 * Entry of the bundle that VS Code loads at activation. It holds only what must watch the window from the
 * start. The panel and the commands are in entries/vscode/features.ts, which is loaded when it is first needed.
 */
import { commands, EventEmitter, window, type ExtensionContext } from "vscode";
import { Lab } from "./commands/index.ts";
import type { TraceEvent } from "./trace/index.ts";
import { activateTeaching } from "./features/teaching/vscode/activate-teaching.ts";
import type { Features, Activated } from "./entries/vscode/features.ts";
import { LanguageClient } from "./hosts/vscode/logs/language-client.ts";
import { LogDetection } from "./hosts/vscode/logs/log-detection.ts";
import { NodeDecorations } from "./hosts/vscode/logs/node-decorations.ts";
import { registerSaveRestoredFile } from "./hosts/vscode/logs/save-restored-file.ts";
import { activateGoLab } from "./features/go-lab/vscode/activate-go-lab.ts";
import { registerRunEditor } from "./hosts/vscode/saved/run-editor.ts";
import type { RaftLabApi } from "./hosts/vscode/ui/api.ts";
import type { CommandId } from "./hosts/vscode/ui/command-table.ts";
import { nodeOutputViewId, panelView } from "./hosts/vscode/ui/manifest.ts";
import { reportCommandFailure } from "./hosts/vscode/ui/notifications.ts";
import { ContextKeyUpdater } from "./hosts/vscode/window/context-key-updater.ts";
import { NodesView } from "./hosts/vscode/window/nodes-view.ts";
import { StatusBar } from "./hosts/vscode/window/status-bar.ts";
import { WorkspaceContexts } from "./hosts/vscode/window/workspace-contexts.ts";

const displayName = "Raft Lab";

let close: (() => Promise<void>) | undefined;

/** Called by VS Code for the first of our commands, views or `activationEvents`, such as a log or a Go file. */
export function activate(extension: ExtensionContext): RaftLabApi {
  let loaded: Promise<Features> | undefined;
  const features = (): Promise<Features> =>
    (loaded ??= import("./entries/vscode/features.ts").then(
      ({ Features }) => Features.open(activated),
      (error: unknown) => {
        // The file could not be read. The next command tries again.
        loaded = undefined;
        throw error;
      },
    ));
  const lab = new Lab();
  const channel = window.createOutputChannel(displayName, { log: true });
  const nodes = new NodesView(lab);
  const contexts = new ContextKeyUpdater(lab);
  const inWorkspace = new WorkspaceContexts(extension, lab);
  const detection = new LogDetection(extension, () => import("./entries/vscode/logs-entry.ts"));
  const language = new LanguageClient({ extension, channel, lab, detection });
  const context = {
    extension,
    channel,
    inWorkspace,
    areFeaturesLoaded: () => loaded !== undefined,
  };
  activateGoLab(context, async () => (await features()).list.goLab);
  const activated: Activated = {
    ...context,
    lab,
    nodes,
    contexts,
    language,
    detection,
    teaching: activateTeaching(context, async () => (await features()).list.teaching),
  };
  const events = new EventEmitter<TraceEvent>();
  // Other extensions get the events of the cluster that the user started, not those of a simulation.
  lab.onDidHappen(({ running, what }) => {
    if (!running.isSimulated) events.fire(what);
  });
  // The table of commands is too large for this bundle, and VS Code has loaded its ids from package.json.
  const contributed: readonly { readonly command: CommandId }[] =
    extension.extension.packageJSON.contributes.commands;
  extension.subscriptions.push(
    lab,
    channel,
    nodes,
    contexts,
    inWorkspace,
    language,
    detection,
    events,
    new StatusBar(lab, displayName),
    new NodeDecorations(lab),
    registerRunEditor(),
    window.registerWebviewPanelSerializer(panelView, {
      deserializeWebviewPanel: async (page) => (await features()).panel.adopt(page),
    }),
    window.registerWebviewViewProvider(nodeOutputViewId, {
      resolveWebviewView: async (view) => (await features()).nodeOutput.adopt(view),
    }),
    registerSaveRestoredFile(),
    ...contributed.map(({ command: id }) =>
      commands.registerCommand(id, async (...given: readonly unknown[]) => {
        try {
          return await (await features()).run(id, given);
        } catch (error) {
          return reportCommandFailure(error, channel);
        }
      }),
    ),
  );
  close = async () => {
    const closing = Promise.all([lab.close(), language.close()]);
    await Promise.all([closing, loaded?.then((each) => each.close(closing))]);
  };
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
  await close?.();
  close = undefined;
}

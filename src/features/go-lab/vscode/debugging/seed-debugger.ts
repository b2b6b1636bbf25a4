import {
  commands,
  debug,
  DebugAdapterInlineImplementation,
  ViewColumn,
  window,
  workspace,
  type DebugSession,
  type Disposable,
  type Uri,
} from "vscode";
import { errorText } from "../../../../platform/node/index.ts";
import type { Run } from "../../../../run/index.ts";
import { debugStopEvent, type DapMessage, type DebugLaunch, type DebugStop } from "../../index.ts";
import type { PanelSession } from "../../../../views/presenter/index.ts";
import { debuggerType } from "../../../../hosts/vscode/ui/manifest.ts";
import { notify } from "../../../../hosts/vscode/ui/notifications.ts";
import { threadFor } from "../../../../hosts/vscode/ui/thread.ts";
import type { WindowContext } from "../../../../hosts/vscode/window/window-context.ts";
import { AdapterInThread } from "./adapter-in-thread.ts";
import { showDebugStop } from "./show-debug-stop.ts";

export interface SeedDebugConfig {
  readonly launch: DebugLaunch;
  /** The recording of the same seed. The panel shows it while the debugger runs. */
  readonly run: Run;
  /** The file that opens beside the panel. */
  readonly file: Uri;
}

/** A config that VS Code debugs. Its button Restart makes a new adapter for the same config. */
interface Debugged extends SeedDebugConfig {
  readonly id: string;
  readonly shown: PanelSession | undefined;
  /** Called at each stop, and when the adapter has ended. */
  readonly arrived: () => void;
}

/** Runs one seed at a time in VS Code's debugger, and lets the panel follow it. */
export class SeedDebugger {
  readonly #context: Pick<WindowContext, "extension" | "panel">;
  readonly #factory: Disposable;
  readonly #adapters = new Map<AdapterInThread, DebugSession>();
  #debugged: Debugged | undefined;
  #stops = 0;

  constructor(context: Pick<WindowContext, "extension" | "panel">) {
    this.#context = context;
    this.#factory = debug.registerDebugAdapterDescriptorFactory(debuggerType, {
      createDebugAdapterDescriptor: (session) =>
        new DebugAdapterInlineImplementation(this.#adapterFor(session)),
    });
  }

  /** Ends the session before, and waits for the first stop. Returns false if it was cancelled or has failed. */
  async start(config: SeedDebugConfig): Promise<boolean> {
    await this.#stop();
    const { panel } = this.#context;
    const { launch, run, file } = config;
    panel.showOtherRun(run);
    const id = crypto.randomUUID();
    const arrival = new Promise<void>((arrived) => {
      this.#debugged = { ...config, id, shown: panel.session, arrived };
    });
    await this.#showBesidePanel(file);
    const configuration = {
      type: debuggerType,
      request: "launch",
      name: launch.seed.test,
      order: id,
      // The prints are on the panel, which needs the height.
      internalConsoleOptions: "neverOpen",
    };
    const stops = this.#stops;
    // VS Code shows the adapter's progress, with a button that cancels it.
    const folder = workspace.getWorkspaceFolder(file);
    if (await debug.startDebugging(folder, configuration, { suppressSaveBeforeStart: true }))
      await arrival;
    return this.#stops > stops;
  }

  async close(): Promise<void> {
    this.#factory.dispose();
    await this.#endAdapters();
  }

  async #stop(): Promise<void> {
    await Promise.all([...this.#adapters.values()].map((session) => debug.stopDebugging(session)));
    await this.#endAdapters();
  }

  async #endAdapters(): Promise<void> {
    const adapters = [...this.#adapters.keys()];
    for (const adapter of adapters) adapter.dispose();
    await Promise.allSettled(adapters.map(({ ended }) => ended));
  }

  /** VS Code shows a stop in the active group of editors. If that were the panel's, the code would cover it. */
  async #showBesidePanel(file: Uri): Promise<void> {
    const { page } = this.#context.panel;
    const { all, activeTabGroup } = window.tabGroups;
    const ofPanel = page?.viewColumn ?? activeTabGroup.viewColumn;
    const other = all.find(({ viewColumn }) => viewColumn !== ofPanel)?.viewColumn;
    await commands.executeCommand("workbench.view.debug");
    await window.showTextDocument(file, { viewColumn: other ?? ofPanel, preview: false });
    if (other === undefined) page?.reveal(ViewColumn.Two, true);
  }

  #adapterFor(session: DebugSession): AdapterInThread {
    const debugged = this.#debugged;
    // A launch.json can name our debugger, but not the programs that it runs.
    if (debugged === undefined || session.configuration["order"] !== debugged.id) {
      throw new Error("Start this debugger with Debug This Moment, or Debug above a test.");
    }
    const { extension, panel } = this.#context;
    const { launch, run, shown, arrived } = debugged;
    const adapter = new AdapterInThread(threadFor("debugging", extension), launch);
    this.#adapters.set(adapter, session);
    adapter.onDidSendMessage((message) => {
      if (!isStop(message)) return;
      this.#stops++;
      if (shown !== undefined) showDebugStop(message.body, this.#stops, run, shown);
      panel.refresh();
      arrived();
    });
    void adapter.ended
      .catch((error: unknown) => {
        notify("error", `The debugger has failed: ${errorText(error)}`, []);
        void debug.stopDebugging(session);
      })
      .finally(() => {
        this.#adapters.delete(adapter);
        shown?.followDebugger(undefined);
        panel.refresh();
        arrived();
      });
    return adapter;
  }
}

function isStop(message: DapMessage): message is DapMessage & { readonly body: DebugStop } {
  return message.type === "event" && message.event === debugStopEvent;
}

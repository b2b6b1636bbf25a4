import { ViewColumn, window, workspace, type Disposable, type WebviewPanel } from "vscode";
import { testsWithoutResult } from "../../lab-check/index.ts";
import {
  decodeLabResultRequest,
  type LabResultRequest,
  type LabResultUpdate,
} from "../../pages/lab-result/index.ts";
import { labResultViewType } from "../../../../hosts/vscode/ui/manifest.ts";
import {
  onPageRequest,
  panelIcon,
  postToPage,
  showPage,
} from "../../../../hosts/vscode/ui/show-page.ts";
import type { WindowContext } from "../../../../hosts/vscode/window/window-context.ts";
import type { CheckedLab } from "./checked-lab.ts";
import type { CheckedLabs } from "./checked-labs.ts";

type RequestHandler = (
  request: Exclude<LabResultRequest, { kind: "ready" }>,
  shown: CheckedLab,
) => Promise<void>;

/** The editor with the result of Check My Lab. A window has one, which shows the lab that was checked last. */
export class LabResultPanel implements Disposable {
  readonly #context: Pick<WindowContext, "channel" | "extension">;
  readonly #labs: CheckedLabs;
  readonly #handleRequest: RequestHandler;
  readonly #listening: Disposable;
  #panel: WebviewPanel | undefined;
  #folder = "";
  #closed = new AbortController();

  constructor(
    context: Pick<WindowContext, "channel" | "extension">,
    labs: CheckedLabs,
    handleRequest: RequestHandler,
  ) {
    this.#context = context;
    this.#labs = labs;
    this.#handleRequest = handleRequest;
    this.#listening = labs.onDidChange(({ lab }) => {
      if (lab.uri.toString() === this.#folder) void this.#post();
    });
  }

  /** Opens beside the code, which the student changes while they read the result. */
  show(folder: string): void {
    if (this.#panel === undefined) {
      const column = window.activeTextEditor === undefined ? ViewColumn.Active : ViewColumn.Beside;
      const options = { enableFindWidget: true };
      return this.adopt(
        window.createWebviewPanel(labResultViewType, titleOf(), column, options),
        folder,
      );
    }
    this.#folder = folder;
    this.#panel.reveal();
    void this.#post();
  }

  /** Takes a new tab, or one that VS Code has restored. */
  adopt(panel: WebviewPanel, folder: string): void {
    if (this.#panel !== undefined) return void panel.dispose();
    const { extension, channel } = this.#context;
    [this.#panel, this.#folder] = [panel, folder];
    panel.iconPath = panelIcon(extension.extensionUri);
    this.#closed = new AbortController();
    panel.onDidDispose(() => {
      this.#panel = undefined;
      this.#closed.abort();
    });
    onPageRequest(panel.webview, channel, decodeLabResultRequest, async (request) => {
      const shown = this.#labs.of(this.#folder);
      if (request.kind === "ready") await this.#post();
      else if (shown !== undefined) await this.#handleRequest(request, shown);
    });
    showPage(panel.webview, extension.extensionUri, { name: "lab-answer", title: titleOf() });
  }

  /** Replays the failures that the open editor shows, if their code has changed. Closing the editor stops that. */
  async replay(): Promise<void> {
    const shown = this.#labs.of(this.#folder);
    if (this.#panel === undefined || shown === undefined || !workspace.isTrusted) return;
    await this.#labs.replay(shown.lab, this.#closed.signal);
  }

  dispose(): void {
    this.#listening.dispose();
  }

  async #post(): Promise<void> {
    const shown = this.#labs.of(this.#folder);
    if (shown !== undefined)
      await postToPage(this.#panel, resultUpdateOf(shown, this.#labs.canReplay(shown.lab)));
  }
}

function titleOf(): string {
  return "Check My Lab";
}

function resultUpdateOf(shown: CheckedLab, canReplay: boolean): LabResultUpdate {
  const { lab, result, isOld, progress, output, isReplay } = shown;
  return {
    folder: lab.uri.toString(),
    name: lab.name,
    result: result?.formatted ?? null,
    isOld,
    status: statusOf(shown, canReplay),
    isRunning: progress !== null,
    output: isReplay ? "" : output,
    buttons: buttonsOf(shown),
    labels: { debug: "Debug This Moment", show: "Show on the Cluster Panel" },
  };
}

function statusOf(
  { result, isOld, progress, output, isReplay }: CheckedLab,
  canReplay: boolean,
): string {
  if (progress !== null) return progress.charAt(0).toUpperCase() + progress.slice(1);
  if (output !== "" && isReplay && isOld)
    return "Your code does not build yet. The next save tries again.";
  if (output !== "" && !isReplay) {
    return isOld
      ? "Go could not build the tests, so this result is out of date."
      : "Go could not build the tests.";
  }
  if (result === null) return "Your lab is not checked yet.";
  if (isOld) return "This result is out of date: your code has changed.";
  return canReplay ? "Each save replays the failures while this tab is open." : "";
}

function buttonsOf({ result, isOld, progress }: CheckedLab): LabResultUpdate["buttons"] {
  if (progress !== null) return [{ action: "stop", label: "Stop", isPrimary: false }];
  if (result === null) return [{ action: "own", label: "Check My Lab", isPrimary: true }];
  if (isOld || result.checkResult.isReplayOnly)
    return [{ action: "own", label: "Check Again", isPrimary: true }];
  const labels = { race: "Check with -race", real: "Run in Real Time" };
  const more = { action: "own", label: "Run More Seeds" } as const;
  if (testsWithoutResult(result.checkResult).length > 0) {
    return [
      { ...more, isPrimary: result.checkResult.bugs.length === 0 },
      { action: "real", label: labels.real, isPrimary: false },
    ];
  }
  return [
    ...result.checkResult.lastSteps.map((action, at) => ({
      action,
      label: labels[action],
      isPrimary: at === 0,
    })),
    { ...more, isPrimary: false },
  ];
}

import type { WebviewPanel } from "vscode";
import type { WindowContext } from "../../../hosts/vscode/window/window-context.ts";
import type { WindowFeature } from "../../../hosts/vscode/window/window-feature.ts";
import { recordingCommands } from "./commands.ts";
import { Recordings } from "./recordings.ts";

export class GoLabInWindow implements WindowFeature {
  readonly commands = recordingCommands(() => this.#openRecordings());
  readonly goToCode = { default: (raw: unknown) => this.#openRecordings().goToCode(raw) };
  readonly #context: WindowContext;
  #recordings: Recordings | undefined;

  constructor(context: WindowContext) {
    this.#context = context;
  }

  async findStudentLabs(): Promise<void> {
    if (this.#recordings === undefined) await this.#openRecordings().refresh();
  }

  adoptLabResult(page: WebviewPanel, state: unknown): Promise<void> {
    return this.#openRecordings().adoptResult(page, state);
  }

  /** Stops the tests that run. */
  async close(): Promise<void> {
    await this.#recordings?.close();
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

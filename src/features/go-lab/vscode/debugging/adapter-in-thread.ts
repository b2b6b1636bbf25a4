import { EventEmitter, type DebugAdapter, type DebugProtocolMessage } from "vscode";
import { runInThread, type ThreadSpec } from "../../../../platform/node/index.ts";
import type { DapMessage, DebugLaunch } from "../../index.ts";
import type { DebugJobMessage } from "./debug-job.ts";

/** How long the adapter may take to end its processes. After that, its thread is terminated. */
const stopTimeoutMillis = 5000;

/** VS Code's end of the debug adapter. The adapter parses and patches Go code, so it has a thread of its own. */
export class AdapterInThread implements DebugAdapter {
  readonly #sent = new EventEmitter<DapMessage>();
  readonly #stopping = new AbortController();
  readonly #waiting: DebugProtocolMessage[] = [];
  #isListening = false;
  #send: ((request: unknown) => void) | undefined;

  readonly onDidSendMessage = this.#sent.event;
  /** Resolves when the thread and its processes have ended. Rejects if the thread has failed. */
  readonly ended: Promise<void>;

  constructor(thread: ThreadSpec, launch: DebugLaunch) {
    this.ended = this.#run(thread, launch);
  }

  handleMessage(message: DebugProtocolMessage): void {
    if (this.#isListening) this.#send?.(message);
    else this.#waiting.push(message);
  }

  dispose(): void {
    this.#stopping.abort();
  }

  async #run(thread: ThreadSpec, launch: DebugLaunch): Promise<void> {
    const { signal } = this.#stopping;
    try {
      await runInThread<DebugJobMessage, void>(thread, launch, {
        signal,
        stopTimeoutMillis,
        connect: (send) => void (this.#send = send),
        onMessage: (jobMessage) => this.#onMessage(jobMessage),
      });
    } catch (error) {
      if (!signal.aborted) throw error;
    } finally {
      this.#sent.dispose();
    }
  }

  #onMessage(jobMessage: DebugJobMessage): void {
    if (jobMessage !== "listening") return this.#sent.fire(jobMessage);
    this.#isListening = true;
    for (const message of this.#waiting.splice(0)) this.handleMessage(message);
  }
}

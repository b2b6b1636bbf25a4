import { runInThread, type ThreadSpec } from "../../../../platform/node/index.ts";
import type { LabWork } from "../../checklist/index.ts";
import type { LabWorkPaths } from "../../checklist/node/index.ts";
import type { LabWorkResponse } from "./checklist-job.ts";

/** Reads a student's files in one thread, which remembers them. If that thread fails, the next read starts another. */
export class LabWorkThread {
  readonly #spec: ThreadSpec;
  readonly #stopping = new AbortController();
  /** Undefined while no thread runs. */
  #send: ((request: LabWorkPaths) => void) | undefined;
  #waiting: ((response: LabWorkResponse | Error) => void) | undefined;

  constructor(spec: ThreadSpec) {
    this.#spec = spec;
  }

  /** Calls must not overlap. */
  async read(paths: LabWorkPaths): Promise<LabWork> {
    const response = await new Promise<LabWorkResponse | Error>((resolve) => {
      this.#waiting = resolve;
      if (this.#send === undefined) this.#start(paths);
      else this.#send(paths);
    });
    if (response instanceof Error) throw response;
    if (response.kind === "error") throw new Error(response.text);
    return response.work;
  }

  dispose(): void {
    this.#stopping.abort();
  }

  #start(paths: LabWorkPaths): void {
    runInThread<LabWorkResponse, never>(this.#spec, paths, {
      signal: this.#stopping.signal,
      connect: (send) => void (this.#send = send),
      onMessage: (response) => this.#waiting?.(response),
    }).catch((error: unknown) => {
      this.#send = undefined;
      this.#waiting?.(error instanceof Error ? error : new Error(String(error)));
    });
  }
}

import { runInThread, type ThreadSpec } from "../../../../platform/node/index.ts";
import type { LabWork } from "../../checklist/index.ts";
import type { LabWorkPaths } from "../../checklist/node/index.ts";
import type { LabWorkResponse } from "./checklist-job.ts";

/** Reads a student's files in one thread, which remembers them. If that thread fails, the next read starts another. */
export class LabWorkThread {
  readonly #spec: ThreadSpec;
  #started: { readonly stopping: AbortController; send: (request: unknown) => void } | undefined;
  #waiting: ((response: LabWorkResponse | Error) => void) | undefined;

  constructor(spec: ThreadSpec) {
    this.#spec = spec;
  }

  /** Calls must not overlap. */
  async read(paths: LabWorkPaths): Promise<LabWork> {
    const response = await new Promise<LabWorkResponse | Error>((resolve) => {
      this.#waiting = resolve;
      if (this.#started === undefined) this.#start(paths);
      else this.#started.send(paths);
    });
    if (response instanceof Error) throw response;
    if (response.kind === "error") throw new Error(response.text);
    return response.work;
  }

  dispose(): void {
    this.#started?.stopping.abort();
  }

  #start(paths: LabWorkPaths): void {
    const started = { stopping: new AbortController(), send: (_request: unknown) => {} };
    this.#started = started;
    runInThread<LabWorkResponse, never>(this.#spec, paths, {
      signal: started.stopping.signal,
      connect: (send) => void (started.send = send),
      onMessage: (response) => this.#waiting?.(response),
    }).catch((error: unknown) => {
      this.#started = undefined;
      this.#waiting?.(error instanceof Error ? error : new Error(String(error)));
    });
  }
}

import { beginWork, type World } from "../../../src/driver/index.ts";
import type { Message } from "../../../src/raft/index.ts";
import type { NodeHappening } from "../../../src/trace/index.ts";

/**
 * A world that records, in order, what a node sends and what its state machine gets. The test acts
 * as its disk.
 */
export class RecordingWorld implements World {
  time = 0;
  wakeTime = 0;
  readonly calls: string[] = [];
  readonly responses: string[] = [];
  readonly happened: NodeHappening[] = [];
  readonly #writes: (() => void)[] = [];
  readonly #works: (() => void)[] = [];

  now(): number {
    return this.time;
  }
  wakeAt(time: number): void {
    this.wakeTime = time;
  }
  send({ kind, to }: Message): void {
    this.calls.push(`${kind} to ${to}`);
  }
  save(_changes: unknown, saved: () => void): void {
    this.calls.push("save");
    this.#writes.push(saved);
  }
  work<T>(steps: Generator<void, T>, done: (result: T) => void): void {
    this.#works.push(beginWork(steps, done));
  }
  apply(): void {
    this.calls.push("apply");
  }
  restore(): void {
    this.calls.push("restore");
  }
  record(happening: NodeHappening): void {
    this.happened.push(happening);
    if (happening.kind === "unanswered") this.responses.push(`${happening.action} unanswered`);
    if (happening.kind !== "answered") return;
    const { action, answer: response } = happening;
    const value = response.kind === "read" ? ` ${response.value}` : "";
    this.responses.push(`${action} ${response.kind}${value}`);
  }
  stopped(): void {
    this.calls.push("stopped");
  }
  /** The disk and the state machine finish everything that they were given. */
  sync(): void {
    for (let next = this.#next(); next !== undefined; next = this.#next()) next();
  }
  finishWrites(): void {
    for (let next = this.#writes.shift(); next !== undefined; next = this.#writes.shift()) next();
  }
  /** The state machine finishes the oldest task that it was given. */
  finishWork(): void {
    this.#works.shift()?.();
  }
  #next(): (() => void) | undefined {
    return this.#writes.shift() ?? this.#works.shift();
  }
}

/** A client of the debug adapter for tests and for `debug-seed.ts`. It does what a user does in the editor. */
import { basename } from "node:path";
import { History } from "../../../../src/run/history/index.ts";
import {
  debugStopEvent,
  lastWriteRequest,
  recordTests,
  startDebugAdapter,
  type BuildCache,
  type DapMessage,
  type DebugAdapter,
  type DebugLaunch,
  type DebugStop,
} from "../../../../src/features/go-lab/index.ts";

export interface DebugFrame {
  readonly id: number;
  readonly name: string;
  readonly line: number;
  readonly source: { readonly path: string };
}

export interface DebugVariable {
  readonly name: string;
  readonly value: string;
  readonly evaluateName: string;
  readonly variablesReference: number;
}

export interface ObservedStop extends DebugStop {
  readonly reason: string;
  readonly threadId: number;
  /** The name of the thread. */
  readonly thread: string;
  readonly frames: readonly DebugFrame[];
  /** Such as `raft.go:120`. */
  readonly location: string;
}

/** The parts of DAP's bodies that the driver reads. */
interface Body extends DebugStop {
  readonly reason: string;
  readonly threadId: number;
  readonly category: string;
  readonly output: string;
  readonly schedule?: string;
  readonly progressId: string;
  readonly result: string;
  readonly threads: readonly { readonly id: number; readonly name: string }[];
  readonly stackFrames: readonly DebugFrame[];
  readonly scopes: readonly { readonly variablesReference: number }[];
  readonly variablesReference: number;
  readonly variables: readonly DebugVariable[];
  readonly breakpoints: readonly { readonly verified: boolean; readonly line?: number }[];
}

/** Records a seed as the editor does before it can be debugged. */
export async function recordedSeed(
  { folder, go, seed, environment = {} }: Omit<DebugLaunch, "delve" | "location">,
  builds?: BuildCache,
) {
  const history = new History();
  let [schedule, output] = ["", ""];
  const recorded = await recordTests(
    {
      folder,
      go,
      seed,
      environment,
      run: `^${seed.test}$`,
      isRace: seed.isRace === true,
      onEvent: (event) => history.take(event),
      onSchedule: (text) => void (schedule = text),
      onOutput: (text) => void (output += text),
    },
    builds,
  );
  return { ...recorded, history, schedule, output };
}

export class DebugDriver {
  /** What the program has printed, and what the adapter has said. */
  prints = "";
  notes = "";
  /** The fingerprint, once the test has ended. */
  schedule: string | undefined;
  messages: DebugStop | undefined;
  onProgress: (progressId: string) => void = () => {};
  readonly #adapter: DebugAdapter;
  readonly #waiting = new Map<number, (body: Body, refusal: string | undefined) => void>();
  #onStop: (body: Body | undefined) => void = () => {};
  #stop: ObservedStop | undefined;
  #seq = 0;

  constructor(launch: DebugLaunch) {
    this.#adapter = startDebugAdapter(launch, (message) => this.#take(message));
  }

  get stop(): ObservedStop {
    if (this.#stop === undefined) throw new Error(`The test has ended. ${this.notes}`.trim());
    return this.#stop;
  }

  async launch(): Promise<ObservedStop> {
    await this.request("initialize");
    await this.request("launch");
    await this.move("configurationDone");
    return this.stop;
  }

  request(command: string, parameters: object = {}): Promise<Body> {
    const seq = ++this.#seq;
    return new Promise((resolve, reject) => {
      this.#waiting.set(seq, (body, refusal) => {
        if (refusal === undefined) resolve(body);
        else reject(new Error(refusal));
      });
      this.#adapter.take({ seq, type: "request", command, arguments: parameters });
    });
  }

  /** Sends a request such as `next`, and waits for the stop. Undefined if the test has ended. */
  async move(command: string, parameters: object = {}): Promise<ObservedStop | undefined> {
    const stopped = new Promise<Body | undefined>((resolve) => (this.#onStop = resolve));
    await this.request(command, { threadId: this.#stop?.threadId, ...parameters });
    const body = await stopped;
    this.#stop = undefined;
    if (body === undefined || this.messages === undefined) return undefined;
    const { reason, threadId } = body;
    const { threads } = await this.request("threads");
    const { stackFrames: frames } = await this.request("stackTrace", { threadId });
    const thread = threads.find(({ id }) => id === threadId)?.name ?? "";
    const location = `${basename(frames[0]?.source.path ?? "")}:${frames[0]?.line}`;
    return (this.#stop = { ...this.messages, reason, threadId, thread, frames, location });
  }

  lastWrite(expression: string): Promise<ObservedStop | undefined> {
    return this.move(lastWriteRequest, { expression, frameId: this.stop.frames[0]?.id });
  }

  async value(expression: string, frame = 0): Promise<string> {
    const frameId = this.stop.frames[frame]?.id;
    return (await this.request("evaluate", { expression, frameId, context: "clipboard" })).result;
  }

  /** The arguments and local variables, or else the parts of an expression. */
  async variables(expression?: string) {
    const frameId = this.stop.frames[0]?.id;
    const holder =
      expression === undefined
        ? (await this.request("scopes", { frameId })).scopes[0]
        : await this.request("evaluate", { expression, frameId });
    const variablesReference = holder?.variablesReference;
    const { variables } = await this.request("variables", { variablesReference });
    return { variablesReference, variables };
  }

  async setBreakpoints(path: string, breakpoints: readonly { line: number; condition?: string }[]) {
    return (await this.request("setBreakpoints", { source: { path }, breakpoints })).breakpoints;
  }

  async close(): Promise<void> {
    await this.request("disconnect");
  }

  #take(message: DapMessage): void {
    // As on the way to a real client, only plain data arrives.
    const body: Body = JSON.parse(JSON.stringify(message.body ?? {}));
    if (message.type === "response") {
      this.#waiting.get(message.request_seq)?.(body, message.success ? undefined : message.message);
    } else if (message.event === "output") {
      this[body.category === "stdout" ? "prints" : "notes"] += body.output;
    } else if (message.event === "terminated") {
      this.schedule = body.schedule;
      this.#onStop(undefined);
    } else if (message.event === debugStopEvent) this.messages = body;
    else if (message.event === "stopped") this.#onStop(body);
    else if (message.event === "progressStart") this.onProgress(body.progressId);
  }
}

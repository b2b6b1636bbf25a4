import { rm } from "node:fs/promises";
import * as v from "valibot";
import {
  errorText,
  makeTemporaryFolder,
  removeFolderOnExit,
} from "../../../platform/node/index.ts";
import { DebugClient, WorkCancelled, type DapRequest } from "./debug-client.ts";
import { buildForDebugger, type DebugProgram } from "./debug-program.ts";
import { debugStopEvent, lastWriteRequest } from "./debug-protocol.ts";
import type {
  DapMessage,
  DebugAdapter,
  DebugLaunch,
  TerminatedEventBody,
} from "./debug-protocol.ts";
import type { DebugStop, SeedDivergenceReason } from "./debug-protocol.ts";
import { DebugConsoleOutput } from "./debug-console-output.ts";
import { StopInspector } from "./stop-inspector.ts";
import { digestOfLab } from "./lab-digest.ts";
import { TimeTravelNavigator, type MoveResult } from "./time-travel-navigator.ts";

/** Starts a session that debugs a seed. It parses Go, so it must not run on the extension host's thread. */
export function startDebugAdapter(
  launch: DebugLaunch,
  send: (message: DapMessage) => void,
): DebugAdapter {
  return new SeedSession(launch, new DebugClient(send));
}

const capabilities = {
  supportsConfigurationDoneRequest: true,
  supportsConditionalBreakpoints: true,
  supportsEvaluateForHovers: true,
  supportsClipboardContext: true,
  supportsSetVariable: true,
  supportsStepBack: true,
  supportsCancelRequest: true,
};

const [number, text] = [v.optional(v.number()), v.optional(v.string())];
const threadSchema = v.object({ threadId: number });
const stackSchema = v.object({ threadId: number, startFrame: number, levels: number });
const referenceSchema = v.looseObject({ variablesReference: v.number() });
const settingSchema = v.object({ ...referenceSchema.entries, name: v.string(), value: v.string() });
const expressionSchema = v.object({ expression: v.string(), frameId: number, context: text });
const breakpointsSchema = v.object({
  source: v.object({ path: v.optional(v.string(), "") }),
  breakpoints: v.optional(
    v.array(v.object({ line: v.number(), condition: text, logMessage: text })),
    [],
  ),
});

const differenceTexts: Readonly<Record<SeedDivergenceReason, string>> = {
  valueSet: "You have set a value, so this is no longer the same run. Going back undoes that.",
  codeEdited:
    "Your code was edited, so this is no longer the same run. Run the seed again, and debug that run.",
  otherGo: "The seed was made with another Go, system or Raft Lab, so this may be a different run.",
  otherRun: "This is not the run that was recorded. Run the seed again, and debug that run.",
};

const goingBack = "Running the seed again";

/** Handles the requests of DAP. One move through the run is under way at a time. */
class SeedSession implements DebugAdapter {
  readonly #launch: DebugLaunch;
  readonly #client: DebugClient;
  readonly #prints: DebugConsoleOutput;
  #folder: { readonly path: string; readonly release: () => void } | undefined;
  #built: { readonly program: DebugProgram; readonly navigator: TimeTravelNavigator } | undefined;
  /** Undefined while the program runs forwards. */
  #stop: StopInspector | undefined;
  #threads: StopInspector["threads"] = [];
  #work: { readonly cancel: AbortController; readonly done: Promise<unknown> } | undefined;
  #closing: Promise<void> | undefined;
  #difference: SeedDivergenceReason | null = null;
  #isAstray = false;

  constructor(launch: DebugLaunch, client: DebugClient) {
    [this.#launch, this.#client] = [launch, client];
    this.#prints = new DebugConsoleOutput(
      (output) => client.event("output", { category: "stdout", output }),
      (sentence) => client.print(sentence),
    );
  }

  take(message: unknown): void {
    void this.#client.handleRequest(message, (request) => this.#handle(request));
  }

  close(): Promise<void> {
    return (this.#closing ??= this.#close());
  }

  async #close(): Promise<void> {
    this.#work?.cancel.abort();
    await this.#built?.navigator.keepOnly();
    await this.#work?.done.catch(() => {});
    await this.#built?.navigator.keepOnly();
    this.#prints.flush();
    if (this.#folder === undefined) return;
    await rm(this.#folder.path, { recursive: true, force: true, maxRetries: 3 });
    this.#folder.release();
  }

  async #handle({ command, parameters, respond }: DapRequest): Promise<unknown> {
    const read = <Schema extends v.GenericSchema>(schema: Schema) => v.parse(schema, parameters);
    switch (command) {
      case "initialize":
        return capabilities;
      case "launch":
        await this.#alone("Building your test for the debugger", (signal) => this.#build(signal));
        respond();
        return this.#client.event("initialized");
      case "setBreakpoints": {
        const { source, breakpoints } = read(breakpointsSchema);
        return { breakpoints: await this.#navigator.setBreakpoints(source.path, breakpoints) };
      }
      case "setExceptionBreakpoints":
        return undefined;
      case "configurationDone": {
        const navigator = this.#navigator;
        const begin = (signal: AbortSignal) => navigator.begin(this.#launch.location, signal);
        return this.#move("Running the seed to that moment", respond, begin);
      }
      case "continue":
      case "next":
      case "stepIn":
      case "stepOut": {
        const [from, { threadId }] = [this.#stopped, read(threadSchema)];
        return this.#move(undefined, respond, (signal) => {
          this.#stop = undefined;
          if (command === "continue") return this.#navigator.continue(from, signal);
          return this.#navigator.step(from, from.thread(threadId), command, signal);
        });
      }
      case "stepBack": {
        const [from, { threadId }] = [this.#stopped, read(threadSchema)];
        return this.#move(goingBack, respond, (signal) => {
          return this.#navigator.stepBack(from, from.thread(threadId), signal);
        });
      }
      case "reverseContinue": {
        const from = this.#stopped;
        return this.#move(goingBack, respond, (signal) =>
          this.#navigator.reverseContinue(from, signal),
        );
      }
      case lastWriteRequest:
        return this.#goToLastWrite(read(expressionSchema));
      case "pause":
        if (!this.#navigator.pause() && this.#stop !== undefined) this.#work?.cancel.abort();
        return undefined;
      case "cancel":
        // A client also cancels requests whose responses it no longer needs.
        if (read(v.object({ progressId: text })).progressId !== undefined)
          this.#work?.cancel.abort();
        return undefined;
      case "disconnect":
        return this.close();
      default:
        return this.#inspect(command, parameters);
    }
  }

  async #inspect(command: string, parameters: unknown): Promise<unknown> {
    const read = <Schema extends v.GenericSchema>(schema: Schema) => v.parse(schema, parameters);
    switch (command) {
      case "threads":
        return { threads: this.#threads };
      case "stackTrace": {
        const { threadId, startFrame = 0, levels = 0 } = read(stackSchema);
        return this.#stopped.stack(threadId, startFrame, levels);
      }
      case "scopes": {
        const { frameId } = read(v.object({ frameId: v.number() }));
        return (await this.#whileStopped((stop) => stop.scopes(frameId))) ?? { scopes: [] };
      }
      case "variables": {
        const wanted = read(referenceSchema);
        return (await this.#whileStopped((stop) => stop.variables(wanted))) ?? { variables: [] };
      }
      case "evaluate": {
        const { expression, frameId, context } = read(expressionSchema);
        return this.#stopped.evaluate(expression, frameId, context);
      }
      case "setVariable": {
        const [stop, { variablesReference, name, value }] = [this.#stopped, read(settingSchema)];
        const body = await stop.setVariable(variablesReference, name, value);
        this.#client.event(debugStopEvent, await this.#stopEventOf(stop));
        return body;
      }
      default:
        throw new Error(`The debugger of Raft Lab has no request "${command}".`);
    }
  }

  /**
   * Undefined if a move has left the stop. VS Code asks for the variables a moment after a stop, even if the
   * user has stepped on since, and it would show an error in their place.
   */
  async #whileStopped<Body>(ask: (stop: StopInspector) => Promise<Body>) {
    const stop = this.#stop;
    if (stop === undefined) return undefined;
    try {
      return await ask(stop);
    } catch (error) {
      if (this.#stop === stop) throw error;
      return undefined;
    }
  }

  get #navigator(): TimeTravelNavigator {
    if (this.#built === undefined) throw new Error("The test is not built yet.");
    return this.#built.navigator;
  }

  get #stopped(): StopInspector {
    if (this.#stop === undefined) throw new Error("The test is not stopped.");
    return this.#stop;
  }

  async #build(signal: AbortSignal): Promise<void> {
    if (this.#folder !== undefined) throw new Error("The test has already been launched.");
    const path = await makeTemporaryFolder("debug");
    this.#folder = { path, release: removeFolderOnExit(path) };
    const program = await buildForDebugger(this.#launch, path, signal, ({ step, fraction }) => {
      if (step !== "tests") this.#client.progress(fraction);
    });
    this.#built = { program, navigator: new TimeTravelNavigator(program, this.#prints) };
  }

  /** Does work that can be cancelled. With a title, the client sees its progress if it takes long. */
  async #alone<Result>(title: string | undefined, work: (signal: AbortSignal) => Promise<Result>) {
    if (this.#closing !== undefined) throw new Error("The session has ended.");
    if (this.#work !== undefined) throw new Error("The debugger has not reached its target yet.");
    const cancel = new AbortController();
    const endProgress = title === undefined ? undefined : this.#client.beginProgress(title);
    const done = work(cancel.signal);
    this.#work = { cancel, done };
    try {
      return await done;
    } catch (error) {
      throw cancel.signal.aborted ? new WorkCancelled("Cancelled.") : error;
    } finally {
      this.#work = undefined;
      endProgress?.();
    }
  }

  /** DAP answers a move at once. The client then waits for a stop or the end, even if the move fails. */
  async #move(
    title: string | undefined,
    respond: DapRequest["respond"],
    move: (signal: AbortSignal) => Promise<MoveResult>,
  ): Promise<void> {
    if (this.#work !== undefined) throw new Error("The debugger has not reached its target yet.");
    respond();
    try {
      await this.#arrive(await this.#alone(title, (signal) => this.#tidily(move(signal))));
    } catch (error) {
      if (this.#closing !== undefined) return;
      this.#prints.flush();
      this.#client.print(
        errorText(error),
        error instanceof WorkCancelled ? "console" : "important",
      );
      if (this.#stop === undefined) this.#client.event("terminated");
      else
        await this.#arrive({
          kind: "stopped",
          run: this.#stop.run,
          halt: this.#stop.halt,
          reason: "pause",
        });
    }
  }

  async #goToLastWrite({ expression, frameId }: v.InferOutput<typeof expressionSchema>) {
    const from = this.#stopped;
    const result = await this.#alone("Looking for the last write", async (signal) => {
      const field = await from.fieldOf(expression, frameId);
      return this.#tidily(this.#navigator.lastWrite(from, field, signal));
    }).catch((error: unknown) => {
      if (!(error instanceof WorkCancelled)) throw error;
    });
    if (result) await this.#arrive(result);
  }

  /** Ends the runs that a move has left behind, whether it succeeds or not. */
  async #tidily(move: Promise<MoveResult>): Promise<MoveResult> {
    let kept = () => this.#stop?.run;
    try {
      const result = await move;
      this.#stop = undefined;
      kept = () => (result.kind === "stopped" ? result.run : undefined);
      return result;
    } finally {
      await this.#navigator.keepOnly(kept());
    }
  }

  async #arrive(result: MoveResult): Promise<void> {
    if (result.kind === "ended") {
      this.#prints.flush();
      return this.#client.event("terminated", {
        schedule: result.schedule,
      } satisfies TerminatedEventBody);
    }
    const { run, halt, reason, note, warning, isAstray = false } = result;
    const stop = new StopInspector(run, halt, this.#built?.program.program.statements ?? []);
    this.#isAstray ||= isAstray;
    const stopEvent = await this.#stopEventOf(stop);
    [this.#stop, this.#threads] = [stop, stop.threads];
    this.#prints.flush();
    if (note !== undefined) this.#client.print(note);
    if (warning !== undefined) this.#client.print(warning, "important");
    this.#client.event(debugStopEvent, stopEvent);
    const threadId = halt.thread.serial;
    this.#client.event("stopped", { reason, threadId, allThreadsStopped: true, text: note });
  }

  async #stopEventOf({ run, halt }: StopInspector): Promise<DebugStop> {
    const difference = run.alteredAt === undefined ? await this.#lastingDifference() : "valueSet";
    if (difference !== this.#difference) {
      this.#client.print(difference ? differenceTexts[difference] : "This is the same run again.");
    }
    this.#difference = difference;
    const statement = halt.statement + (halt.isLeaving ? 1 : 0);
    const { node, group } = halt.thread;
    return { statement, node: group === "" ? node : null, difference };
  }

  async #lastingDifference(): Promise<SeedDivergenceReason | null> {
    if (this.#built === undefined) return null;
    const { lab, program, digest } = this.#built.program;
    const { seed, digest: recorded = digest } = this.#launch;
    if (recorded !== digest || (await digestOfLab(lab)) !== digest) return "codeEdited";
    if ((seed.identity ?? program.identity) !== program.identity) return "otherGo";
    return this.#isAstray ? "otherRun" : null;
  }
}

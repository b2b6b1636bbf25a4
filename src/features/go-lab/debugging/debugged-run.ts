import { appendFile, open, readFile, rm, type FileHandle } from "node:fs/promises";
import * as v from "valibot";
import { killGroupIdOnExit } from "../../../platform/node/index.ts";
import { seedLaunchOptions } from "../running/virtual-program.ts";
import type { DebugConsoleOutput } from "./debug-console-output.ts";
import { lastReportIn, prepareRun, type DebugProgram } from "./debug-program.ts";
import { Delve } from "./delve.ts";
import { haltSchema, handshakeSchema, type Halt, type StopRequest } from "./debuggee-protocol.ts";
import { studentFramesIn, type StudentFrame } from "./student-frames.ts";

export type RunOutcome =
  | { readonly kind: "halted"; readonly halt: Halt }
  /** The program would end next. `frame` is the student's innermost one. */
  | { readonly kind: "panicked"; readonly text: string; readonly frame: StudentFrame | undefined }
  /** It was asked to pause, but no statement has begun since this one. */
  | { readonly kind: "stuck"; readonly statement: number }
  | { readonly kind: "ended" };

const valueSchema = v.looseObject({
  result: v.string(),
  type: v.optional(v.string(), ""),
  variablesReference: v.optional(v.number(), 0),
});

/** A program that does not obey a pause in this time is in a loop without statements. */
const stuckMillis = 1500;

/** The frames of a probe lie above the student's. They are fewer than this. */
const probeFrames = 14;

/** One run of the seed under Delve. It only goes forwards. */
export class DebuggedRun {
  /** The statement at which a value was first set by hand. */
  alteredAt: number | undefined;
  readonly #built: DebugProgram;
  #files: { folder: string; requests: string; schedule: string } | undefined;
  #reports: FileHandle | undefined;
  #delve: Delve | undefined;
  /** Delve gives the program a process group of its own. */
  #process: { readonly id: number; readonly release: () => void } | undefined;
  #starting: Promise<unknown> = Promise.resolve();
  #sending: Promise<unknown> = Promise.resolve();
  #closing: Promise<void> | undefined;
  #isGoing = false;
  #stuck: NodeJS.Timeout | undefined;

  constructor(built: DebugProgram) {
    this.#built = built;
  }

  get delve(): Delve {
    if (this.#delve === undefined) throw new Error("The test has not started.");
    return this.#delve;
  }

  /** Starts the program, which then waits before its first statement. */
  async start(prints: DebugConsoleOutput): Promise<void> {
    const starting = this.#startDelve(prints);
    this.#starting = starting.catch(() => {});
    const parameters = await starting;
    const { lab, program } = this.#built;
    const client = {
      adapterID: "go",
      pathFormat: "path",
      linesStartAt1: true,
      columnsStartAt1: true,
    };
    const skills = { supportsVariableType: true, supportsVariablePaging: true };
    await this.delve.request("initialize", { ...client, ...skills });
    const launch = { mode: "exec", program: program.path, args: parameters, cwd: lab.folder };
    await this.delve.request("launch", launch);
    await this.delve.resume("configurationDone");
    const handshake = await this.#report(handshakeSchema);
    if (handshake === undefined) throw new Error("The test did not start under Delve.");
    if (this.#closing !== undefined) return;
    this.#process = { id: handshake.process, release: killGroupIdOnExit(handshake.process) };
  }

  async #startDelve(prints: DebugConsoleOutput): Promise<readonly string[]> {
    const { launch, lab, program } = this.#built;
    const { folder, requests, reports, environment } = await prepareRun(this.#built, {});
    const start = await seedLaunchOptions(program, launch.seed, folder);
    this.#files = { folder, requests, schedule: start.schedule };
    this.#reports = await open(reports);
    this.#delve = await Delve.start({
      path: launch.delve,
      folder: lab.folder,
      environment: { ...environment, ...start.environment },
      onOutput: prints.listenerFor(() => this.alteredAt !== undefined),
    });
    return start.parameters;
  }

  /** Runs until the request is fulfilled. Without one, the last request still holds. */
  async go(request?: StopRequest): Promise<RunOutcome> {
    this.#isGoing = true;
    await (request === undefined ? this.#sending : this.sendRequest(request));
    const stop = await this.delve.resume("continue").finally(() => {
      this.#isGoing = false;
      clearInterval(this.#stuck);
    });
    if (stop === undefined) return { kind: "ended" };
    const halt = await this.#report(haltSchema);
    if (halt !== undefined && stop.reason !== "pause") return { kind: "halted", halt };
    if (stop.reason === "pause") {
      const { result } = await this.evaluate("labrpc.raftlabStatements");
      return { kind: "stuck", statement: Number(result) };
    }
    // The student's own code may call runtime.Breakpoint.
    if (stop.reason !== "exception") return this.go();
    const frames = await this.framesOf(stop.threadId).catch(() => []);
    return { kind: "panicked", text: stop.text, frame: frames.find((each) => each.hasProbes) };
  }

  /** A running program takes the new request within a moment. */
  sendRequest(request: StopRequest): Promise<unknown> {
    const [path, line] = [this.#files?.requests ?? "", `${JSON.stringify(request)}\n`];
    // If the file is gone, so is the program, and Delve says so.
    return (this.#sending = this.#sending.then(() => appendFile(path, line)).catch(() => {}));
  }

  /** Interrupts the program, unless it stops by itself soon. */
  insist(): void {
    clearInterval(this.#stuck);
    // Otherwise the interruption would hit a later move.
    if (!this.#isGoing) return;
    const pause = () => void this.delve.request("pause", { threadId: 1 }).catch(() => {});
    // On a busy machine, Delve may get the first pause before the program runs.
    this.#stuck = setInterval(pause, stuckMillis);
  }

  /** The innermost comes first. `depth` is the number of the student's calls, if it is known. */
  async framesOf(goroutine: number, depth = Infinity, levels = 100) {
    const stack = await this.delve.request("stackTrace", { threadId: goroutine, levels });
    return studentFramesIn(stack, this.#built, depth);
  }

  /** The id of the frame in which the program has halted. */
  async frameOf({ thread }: Halt): Promise<number | undefined> {
    return (await this.framesOf(thread.goroutine, Infinity, probeFrames))[0]?.id;
  }

  async evaluate(expression: string, frameId?: number, context = "watch") {
    const body = await this.delve.request("evaluate", { expression, frameId, context });
    return v.parse(valueSchema, body);
  }

  /** The fingerprint of the run so far. */
  schedule(): Promise<string> {
    return readFile(this.#files?.schedule ?? "", "utf8");
  }

  close(): Promise<void> {
    return (this.#closing ??= this.#close());
  }

  async #close(): Promise<void> {
    await this.#starting;
    clearInterval(this.#stuck);
    await this.#delve?.close(() => this.#kill());
    this.#process?.release();
    await this.#reports?.close();
    if (this.#files) await rm(this.#files.folder, { recursive: true, force: true, maxRetries: 3 });
  }

  #kill(): void {
    try {
      if (this.#process !== undefined) process.kill(this.#process.id, "SIGKILL");
    } catch {
      // It has ended by itself.
    }
  }

  /** Each call reads on from where the last one has ended. */
  async #report<Report>(schema: v.GenericSchema<unknown, Report>): Promise<Report | undefined> {
    return lastReportIn((await this.#reports?.readFile("utf8")) ?? "", schema);
  }
}

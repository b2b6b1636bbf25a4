import { EventEmitter, type Disposable, type ExtensionContext } from "vscode";
import { failuresToReplay, withRun, type EndedRun, type LabCheck } from "../../lab-check/index.ts";
import {
  CheckWorker,
  digestOfLab,
  loadSavedCheck,
  updateSavedCheck,
  type CheckOutcome,
  type CheckProgressMessage,
  type CheckTask,
} from "../../index.ts";
import { threadFor } from "../../../../hosts/vscode/ui/thread.ts";
import type { StudentLab } from "../labs.ts";
import { formatBuildProgress } from "../virtual-progress.ts";
import { createDisplayedResult, type CheckedLab, type DisplayedLabResult } from "./checked-lab.ts";

export type CheckRequest = Pick<CheckTask, "go" | "isReplayOnly" | "millis" | "only" | "way">;

/** After a save, the course's tests that failed before get this long. */
const replayMillis = 20_000;

/** Runs the checks of a window's labs, and holds their results. Every view of a result listens here. */
export class CheckedLabs implements Disposable {
  readonly #changed = new EventEmitter<CheckedLab>();
  readonly onDidChange = this.#changed.event;
  readonly #extension: ExtensionContext;
  readonly #labs = new Map<string, CheckedLab>();
  readonly #running = new Map<string, { stop: AbortController; end: Promise<unknown> }>();
  readonly #workers = new Map<string, CheckWorker>();
  /** The Go of each lab that the user has checked in this window. */
  readonly #goPaths = new Map<string, string>();
  /** The labs whose whole check has not built the tests yet. Such a check takes up a saved file by itself. */
  readonly #starting = new Map<string, CheckRequest>();

  constructor(extension: ExtensionContext) {
    this.#extension = extension;
  }

  /** `folder` is the URI of the lab's folder. */
  of(folder: string): CheckedLab | undefined {
    return this.#labs.get(folder);
  }

  isRunning(lab: StudentLab): boolean {
    return this.#running.has(keyOf(lab));
  }

  /** Reads what is saved, which the terminal may have written, and looks whether the code has changed since. */
  async read(labs: readonly StudentLab[]): Promise<void> {
    for (const lab of labs) {
      const known = this.of(keyOf(lab));
      const check = (await loadSavedCheck(lab.folder)) ?? known?.result?.check;
      const isOld = check !== undefined && check.digest !== (await digestOfLab(lab));
      if (this.isRunning(lab)) continue;
      this.#change(lab, {
        isOld,
        ...(check !== undefined && { result: createDisplayedResult(check) }),
      });
    }
  }

  /** Runs a check. One that is running for this lab ends first. */
  async run(lab: StudentLab, request: CheckRequest, signal: AbortSignal): Promise<CheckOutcome> {
    this.#goPaths.set(keyOf(lab), request.go);
    if (request.isReplayOnly !== true) this.#starting.set(keyOf(lab), request);
    while (this.isRunning(lab)) await this.stop(lab);
    const stop = new AbortController();
    const end = this.#run(lab, request, AbortSignal.any([signal, stop.signal])).finally(() => {
      this.#running.delete(keyOf(lab));
      this.#endStart(lab, request);
      this.#change(lab, { progress: null });
    });
    this.#running.set(keyOf(lab), { stop, end: end.catch(() => {}) });
    return await end;
  }

  /** Whether a save would replay failures. No code runs before the user has started a check in this window. */
  canReplay(lab: StudentLab): boolean {
    const check = this.of(keyOf(lab))?.result?.check;
    return this.#goPaths.has(keyOf(lab)) && check !== undefined && hasReplayableFailure(check);
  }

  /** Replays the failures of the last result, if the code has changed since. */
  async replay(lab: StudentLab, signal: AbortSignal): Promise<void> {
    const go = this.#goPaths.get(keyOf(lab));
    if (go === undefined || !this.canReplay(lab)) return;
    const hasChanged = (await digestOfLab(lab)) !== this.of(keyOf(lab))?.result?.check.digest;
    if (!hasChanged || this.#starting.has(keyOf(lab))) return;
    await this.run(lab, { go, way: "own", millis: replayMillis, isReplayOnly: true }, signal);
  }

  async stop(lab: StudentLab): Promise<void> {
    const running = this.#running.get(keyOf(lab));
    running?.stop.abort();
    await running?.end;
  }

  /** Adds the runs of another button to the result. Undefined unless the result is about the same code. */
  async note(
    lab: StudentLab,
    digest: string,
    runs: readonly EndedRun[],
  ): Promise<DisplayedLabResult | undefined> {
    const saveResult = await updateSavedCheck(lab.folder, (saved) => {
      if (saved?.digest !== digest) return undefined;
      // A seed that has failed before is no new run.
      const isNew = ({ failure }: EndedRun) =>
        !saved.failures.some(({ seed }) => seed !== null && seed === failure?.seed);
      return runs.filter(isNew).reduce(withRun, saved);
    });
    if (saveResult.kind !== "kept") return undefined;
    await this.read([lab]);
    return createDisplayedResult(saveResult.check);
  }

  async close(): Promise<void> {
    await Promise.all([...this.#labs.values()].map(({ lab }) => this.stop(lab)));
    for (const worker of this.#workers.values()) worker.close();
  }

  dispose(): void {
    this.#changed.dispose();
    void this.close();
  }

  async #run(lab: StudentLab, request: CheckRequest, signal: AbortSignal): Promise<CheckOutcome> {
    const isReplay = request.isReplayOnly === true;
    const first = isReplay ? "Replaying the failures with your edit" : "Go is building the tests";
    this.#change(lab, { progress: first, output: "", isReplay, ...(isReplay && { isOld: true }) });
    const onMessage = (message: CheckProgressMessage): void => {
      if (message.kind === "building") {
        if (message.step !== "tests") this.#change(lab, { progress: formatBuildProgress(message) });
        return;
      }
      this.#endStart(lab, request);
      const result = createDisplayedResult(message.check);
      // The old result stays until there is a verdict, so that the page does not go blank at each save.
      if (isReplay && result.checkResult.verdicts.every(({ kind }) => kind === "unsure")) return;
      const progress = isReplay
        ? first
        : progressText(message.millis, message.isRealTime ? null : request.millis);
      this.#change(lab, { progress, result, isOld: false });
    };
    const thread = threadFor("testWorker", this.#extension);
    const task: CheckTask = { ...request, folder: lab.folder, thread };
    const end = await this.#workerFor(lab).check(task, signal, onMessage);
    if (end.kind === "notBuilt") this.#change(lab, { output: end.output });
    if (end.kind === "checked") {
      const isOld = end.check.digest !== (await digestOfLab(lab));
      this.#change(lab, { result: createDisplayedResult(end.check), isOld });
    }
    return end;
  }

  #workerFor(lab: StudentLab): CheckWorker {
    const known = this.#workers.get(keyOf(lab));
    const worker =
      known?.isClosed === false ? known : new CheckWorker(threadFor("check", this.#extension));
    this.#workers.set(keyOf(lab), worker);
    return worker;
  }

  #endStart(lab: StudentLab, request: CheckRequest): void {
    if (this.#starting.get(keyOf(lab)) === request) this.#starting.delete(keyOf(lab));
  }

  #change(lab: StudentLab, change: Partial<CheckedLab>): void {
    const nothing = { result: null, isOld: false, progress: null, output: "", isReplay: false };
    const changed = { ...nothing, ...this.of(keyOf(lab)), ...change, lab };
    this.#labs.set(keyOf(lab), changed);
    this.#changed.fire(changed);
  }
}

/** A failure with `-race` or in real time would take too long. */
function hasReplayableFailure(check: LabCheck): boolean {
  const { before, replays } = failuresToReplay(check);
  return (
    replays.length > 0 ||
    (before ?? []).some(({ failure: { way } }) => way === "own" || way === "harsh")
  );
}

function keyOf({ uri }: StudentLab): string {
  return uri.toString();
}

/** `millis` is the time limit, which real time does not have. */
function progressText(passed: number, millis: number | null): string {
  if (millis === null) return `Each test runs once in real time: ${clockText(passed)}`;
  if (passed >= millis) return `Finishing the last runs: ${clockText(passed)}`;
  return `Checking: ${clockText(passed)} of ${clockText(millis)}`;
}

function clockText(millis: number): string {
  const seconds = Math.floor(millis / 1000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
}

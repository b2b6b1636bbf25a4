import { EventEmitter, l10n, type Disposable, type ExtensionContext } from "vscode";
import { runInThread } from "../../../../platform/node/index.ts";
import { withRun, type EndedRun } from "../../../../rules/lab-check/index.ts";
import {
  changeKeptCheck,
  digestOfLab,
  keptCheck,
  type CheckEnd,
  type CheckNews,
  type CheckTask,
} from "../../../../sources/go-tests/index.ts";
import { threadFor } from "../../ui/thread.ts";
import type { StudentLab } from "../labs.ts";
import { buildingText } from "../virtual-progress.ts";
import { resultOfCheck, type CheckedLab, type LabResult } from "./checked-lab.ts";

export type CheckRequest = Pick<CheckTask, "go" | "millis" | "only" | "way">;

/** How long a stopped check may take to end. After that, its thread is terminated. */
const patienceMillis = 5000;

/** Runs the checks of a window's labs, and holds their answers. Every view of an answer listens here. */
export class CheckedLabs implements Disposable {
  readonly #changed = new EventEmitter<CheckedLab>();
  readonly onDidChange = this.#changed.event;
  readonly #extension: ExtensionContext;
  readonly #labs = new Map<string, CheckedLab>();
  readonly #running = new Map<string, { stop: AbortController; end: Promise<unknown> }>();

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

  /** Reads what is kept, which the terminal may have written, and looks whether the code has changed since. */
  async read(labs: readonly StudentLab[]): Promise<void> {
    for (const lab of labs) {
      const known = this.of(keyOf(lab));
      const check = (await keptCheck(lab.folder)) ?? known?.result?.check;
      const isOld = check !== undefined && check.digest !== (await digestOfLab(lab));
      if (this.isRunning(lab)) continue;
      this.#change(lab, { isOld, ...(check !== undefined && { result: resultOfCheck(check) }) });
    }
  }

  /** Runs a check. One that is running for this lab ends first. */
  async run(lab: StudentLab, request: CheckRequest, signal: AbortSignal): Promise<CheckEnd> {
    while (this.isRunning(lab)) await this.stop(lab);
    const stop = new AbortController();
    const end = this.#run(lab, request, AbortSignal.any([signal, stop.signal])).finally(() => {
      this.#running.delete(keyOf(lab));
      this.#change(lab, { progress: null });
    });
    this.#running.set(keyOf(lab), { stop, end: end.catch(() => {}) });
    return await end;
  }

  async stop(lab: StudentLab): Promise<void> {
    const running = this.#running.get(keyOf(lab));
    running?.stop.abort();
    await running?.end;
  }

  /** Adds the runs of another button to the answer. Undefined unless the answer is about the same code. */
  async note(
    lab: StudentLab,
    digest: string,
    runs: readonly EndedRun[],
  ): Promise<LabResult | undefined> {
    const keeping = await changeKeptCheck(lab.folder, (kept) => {
      if (kept?.digest !== digest) return undefined;
      // A seed that has failed before is no new run.
      const isNew = ({ failure }: EndedRun) =>
        !kept.failures.some(({ seed }) => seed !== null && seed === failure?.seed);
      return runs.filter(isNew).reduce(withRun, kept);
    });
    if (keeping.kind !== "kept") return undefined;
    await this.read([lab]);
    return resultOfCheck(keeping.check);
  }

  async close(): Promise<void> {
    await Promise.all([...this.#labs.values()].map(({ lab }) => this.stop(lab)));
  }

  dispose(): void {
    this.#changed.dispose();
  }

  async #run(lab: StudentLab, request: CheckRequest, signal: AbortSignal): Promise<CheckEnd> {
    this.#change(lab, { progress: l10n.t("Go is building the tests"), output: "" });
    const hear = (news: CheckNews): void => {
      if (news.kind === "building") {
        if (news.step !== "tests") this.#change(lab, { progress: buildingText(news) });
        return;
      }
      const progress = progressText(news.millis, news.isRealTime ? null : request.millis);
      this.#change(lab, { progress, result: resultOfCheck(news.check), isOld: false });
    };
    const thread = threadFor("checkLane", this.#extension);
    const task: CheckTask = { ...request, folder: lab.folder, thread };
    const options = { signal, hear, patienceMillis };
    const end = await runInThread<CheckNews, CheckEnd>(
      threadFor("check", this.#extension),
      task,
      options,
    ).catch((error: unknown) => {
      if (!signal.aborted) throw error;
      return { kind: "stopped" } as const;
    });
    if (end.kind === "notBuilt") this.#change(lab, { output: end.output });
    if (end.kind === "checked") {
      const isOld = end.check.digest !== (await digestOfLab(lab));
      this.#change(lab, { result: resultOfCheck(end.check), isOld });
    }
    return end;
  }

  #change(lab: StudentLab, change: Partial<CheckedLab>): void {
    const nothing = { result: null, isOld: false, progress: null, output: "" };
    const changed = { ...nothing, ...this.of(keyOf(lab)), ...change, lab };
    this.#labs.set(keyOf(lab), changed);
    this.#changed.fire(changed);
  }
}

function keyOf({ uri }: StudentLab): string {
  return uri.toString();
}

/** `millis` is the time limit, which real time does not have. */
function progressText(passed: number, millis: number | null): string {
  if (millis === null) return l10n.t("Each test runs once in real time: {0}", clockText(passed));
  if (passed >= millis) return l10n.t("Finishing the last runs: {0}", clockText(passed));
  return l10n.t("Checking: {0} of {1}", clockText(passed), clockText(millis));
}

function clockText(millis: number): string {
  const seconds = Math.floor(millis / 1000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
}

import { Emitter } from "../../../../commands/index.ts";
import type { WebContext } from "../../../../hosts/web/window/web-context.ts";
import type { TraceEvent } from "../../../../trace/index.ts";
import { LabCluster } from "./lab-cluster.ts";
import { LabStorage } from "./lab-storage.ts";
import { labLimits, newLab, type StoredLab } from "./stored-lab.ts";

/** A cluster at rest pauses after this many events, so that a forgotten tab does not use up the limit. */
const maxIdleEvents = 5000;

/** A cluster at rest has only these, and they change no step and no file. */
const routineEvents: ReadonlySet<TraceEvent["kind"]> = new Set([
  "woke",
  "sent",
  "received",
  "dropped",
] as const);

/** The lab of this tab: it runs the stored cluster, and stores each change. */
export class OpenLab {
  readonly #context: WebContext;
  readonly #storage: LabStorage;
  readonly #nodes: number;
  readonly #changed = new Emitter<void>();
  #stored: StoredLab | undefined;
  #cluster: LabCluster | undefined;
  #turn: Promise<unknown> = Promise.resolve();
  /** The number of events when the student last acted. */
  #actedAt = 0;
  #waitingTurns = 0;
  #willSave = false;
  #storageWarning: { dispose(): void } | undefined;
  #limitWarning: { dispose(): void } | undefined;

  readonly onDidChange = this.#changed.event;

  /** `nodes` is the size of a new cluster. */
  constructor(context: WebContext, key: string, nodes: number) {
    this.#context = context;
    this.#nodes = nodes;
    this.#storage = new LabStorage(key, () => void this.close());
    context.lab.onDidHappen(({ running, what }) => {
      if (running !== this.#cluster?.running) return;
      const isByStudent = ("action" in what && what.action != null) || what.kind === "requested";
      if (isByStudent) this.#actedAt = what.seq;
      const isLong = what.seq > this.#actedAt + maxIdleEvents || what.seq >= labLimits.events;
      if (isByStudent || isLong || !routineEvents.has(what.kind)) this.#saveSoon();
    });
    document.addEventListener("visibilitychange", () => this.change());
    addEventListener("pagehide", () => this.change());
  }

  /** Undefined while another tab has the lab, or while it is being opened. */
  get current(): { readonly stored: StoredLab; readonly cluster: LabCluster } | undefined {
    const [stored, cluster] = [this.#stored, this.#cluster];
    return stored && cluster && { stored, cluster };
  }

  /** True while a cluster starts or stops. */
  get isBusy(): boolean {
    return this.#waitingTurns > 0;
  }

  get canStore(): boolean {
    return this.#storageWarning === undefined;
  }

  /** Runs the lab that the browser has, or a new one. Does nothing if it runs already. */
  open(): Promise<void> {
    return this.#inTurn(async () => {
      if (this.#cluster?.running.watch.isEnded === false) return;
      const read = this.#stored ?? this.#storage.read();
      // Another tab must stop before the run is repeated here, or its next write would take the lab back.
      if (typeof read === "object") this.#storage.write(read);
      const isRunning = typeof read === "object" && (await this.#run(read));
      if (isRunning) return;
      if (read !== undefined) {
        this.#storage.keepCopy();
        const text =
          read === "unreadable"
            ? "The lab in this browser cannot be read, so a new one begins. If you have downloaded your report, drop it on this page."
            : "Your cluster is too large to continue, so a new one begins. Your answers are kept.";
        this.#context.host.notify("warning", text, []);
      }
      const fresh = newLab(this.#nodes);
      await this.#run(typeof read === "object" ? { ...read, cluster: fresh.cluster } : fresh);
    });
  }

  /** Goes on with another cluster. Returns false, and keeps the lab, if that cluster cannot be repeated. */
  replace(lab: StoredLab): Promise<boolean> {
    return this.#inTurn(async () => {
      this.change();
      const before = this.#stored;
      if (await this.#run(lab)) return true;
      if (before !== undefined) await this.#run(before);
      return false;
    });
  }

  /** Stops the cluster without storing it. The next `open` reads the browser's lab again. */
  close(): Promise<void> {
    this.#stored = this.#cluster = undefined;
    return this.#inTurn(() => this.#context.lab.stopStarted());
  }

  /** Stores the lab with this change, and with the cluster as it is now. */
  change(changed: (lab: StoredLab) => StoredLab = (lab) => lab): void {
    const { stored, cluster } = this.current ?? {};
    if (stored === undefined || cluster === undefined) return;
    this.#stored = changed({ ...stored, cluster: { ...stored.cluster, ...cluster.script } });
    const outcome = this.#storage.write(this.#stored);
    if (outcome === "taken") return void this.close();
    if (outcome === "refused") {
      this.#storageWarning ??= this.#context.shell.warn(
        "This browser cannot store your lab. Download your report before you leave: you can drop it on this page to go on.",
      );
    } else {
      this.#storageWarning?.dispose();
      this.#storageWarning = undefined;
    }
    this.#changed.fire();
  }

  async #run(lab: StoredLab): Promise<boolean> {
    this.#cluster = undefined;
    await this.#context.lab.stopStarted();
    const cluster = await LabCluster.start(lab.cluster, this.#context);
    if (cluster === undefined) return false;
    [this.#stored, this.#cluster] = [lab, cluster];
    this.#actedAt = cluster.running.history.count;
    this.#limitWarning?.dispose();
    this.#limitWarning = undefined;
    this.change();
    return true;
  }

  /** Events come in bursts, and one write serves a burst. */
  #saveSoon(): void {
    if (this.#willSave) return;
    this.#willSave = true;
    setTimeout(() => {
      this.#willSave = false;
      this.#pauseIfLong();
      this.change();
    });
  }

  #pauseIfLong(): void {
    const { running } = this.#cluster ?? {};
    if (running === undefined || running.watch.view.paused) return;
    const { count } = running.history;
    if (count >= labLimits.events) {
      this.#limitWarning ??= this.#context.shell.warn(
        "Your cluster has run for as long as a report can hold. Write your report, or choose Start Over in the menu.",
      );
    } else if (count <= this.#actedAt + maxIdleEvents) return;
    void running.perform({ kind: "pause" }, new AbortController().signal);
  }

  #inTurn<Result>(work: () => Promise<Result>): Promise<Result> {
    this.#waitingTurns++;
    const done = this.#turn.then(work).finally(() => {
      this.#waitingTurns--;
      this.#changed.fire();
    });
    this.#turn = done.catch(() => {});
    return done;
  }
}

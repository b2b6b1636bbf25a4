import { mkdir, stat } from "node:fs/promises";
import { dirname } from "node:path";
import type { Cluster, Unsubscribe } from "../../../cluster/index.ts";
import type { History } from "../../../run/history/index.ts";
import {
  isNotFoundError,
  openRegular,
  removeLeftovers,
  renameWithRetry,
  writeAtEnd,
  writeAtomically,
} from "../../../platform/node/index.ts";
import { TraceEncoder } from "../codec/codec.ts";
import { CutPoints } from "../cut-points.ts";
import { isIdleEvent, RunBackups } from "./run-backups.ts";
import { replaceFileStart } from "./replace-file-start.ts";
import {
  serializeEvents,
  serializeRun,
  serializeRunStart,
  type RunMetadata,
  type SerializedChunk,
} from "../writing/serialize-run.ts";

export interface RunStorageOptions {
  readonly cluster: Pick<Cluster, "subscribe">;
  /** The history that gets every event of the cluster. */
  readonly history: History;
  /** The file for the run. Its folder is created if it does not exist. */
  readonly path: string;
  /** If the file already has an earlier run, it is renamed to this path. */
  readonly previousPath: string;
  readonly about: RunMetadata;
  /** What else is known of another program's run. It is written whenever the whole file is, and at the end. */
  readonly remarks?: () => Pick<RunMetadata, "diagnoses" | "missing">;
  /** The greatest size of the file in bytes. The default is 32 MB. */
  readonly limit?: number;
  /** Is called once, if the file could not be written. After that, nothing more is saved. */
  readonly failed: (error: unknown) => void;
}

const defaultLimit = 32 * 1024 * 1024;

/** The storage waits this long after an event, so that one write takes the next events, too. */
const waitMillis = 1000;

/** The file can be cut at about this many points. A cluster that does little has many more small writes. */
const cutPointCount = 256;

/**
 * If a run ends with more heartbeat events than this, they are not written. They would delay the stop, and
 * push the user's work out of the file.
 */
const maxTrailingIdleEvents = 20_000;

/**
 * Saves the run of a live cluster to a file while it goes on, so that the run can be opened after the
 * editor was closed. If the process is killed, the file has everything up to the last write. Nothing is
 * written while the nodes only send heartbeats, so that a cluster at rest does not use the disk.
 *
 * When the file is full, it loses the older half of its events. It then begins with the whole state of the
 * cluster at that moment. This state does not count for the limit, and it can be large if the logs are.
 */
export class RunStorage {
  readonly #options: RunStorageOptions;
  readonly #unsubscribe: Unsubscribe;
  /** Is set while an event waits to be written. A cluster at rest needs no timer. */
  #timer: NodeJS.Timeout | undefined;
  readonly #backups: RunBackups;
  #encoder = new TraceEncoder();
  #limit = 0;
  /** The size of the file; 0 before its first write. */
  #bytes = 0;
  /** The first and the last moment of the run that are in the file. */
  #first = 0;
  #last = 0;
  #cutPoints: CutPoints;
  #writing: Promise<void> = Promise.resolve();
  #isEnded = false;
  /** How many findings the run had, and its remarks as text, when the whole file was last written. */
  #noted = { findings: 0, remarks: "{}" };
  #isClosing = false;

  constructor(options: RunStorageOptions) {
    this.#options = options;
    this.#backups = new RunBackups(options.path);
    this.#cutPoints = this.#noCutPoints();
    this.#unsubscribe = options.cluster.subscribe((event) => {
      if (!isIdleEvent(event) || this.#lacksNotes) this.#saveSoon();
    });
    if (options.history.count > 0) this.#saveSoon();
  }

  /** Writes everything that has happened so far. */
  save(): Promise<void> {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    return this.#inTurn(() => this.#write());
  }

  /** Copies the work that the history has forgotten, see `RunBackups`. Each write does this, too. */
  saveForgotten(): Promise<void> {
    const { history } = this.#options;
    return this.#inTurn(() => this.#backups.keepBefore(history.start.seq, history.count));
  }

  /** Resolves when nothing is being written. */
  settled(): Promise<void> {
    return this.#writing;
  }

  /** Writes the remaining events, and ends. Call this after the cluster has stopped. */
  async close(): Promise<void> {
    this.#unsubscribe();
    this.#isClosing = true;
    if (this.#timer !== undefined) void this.save();
    await this.settled();
    const isShort = this.#options.history.count - this.#last <= maxTrailingIdleEvents;
    if (isShort || this.#lacksNotes) await this.save();
    this.#isEnded = true;
  }

  #saveSoon(): void {
    this.#timer ??= setTimeout(() => void this.save(), waitMillis).unref();
  }

  /** Does the step after all earlier ones. If it fails, the storage ends. */
  #inTurn(step: () => Promise<void>): Promise<void> {
    this.#writing = this.#writing
      .then(() => (this.#isEnded ? undefined : step()))
      .catch((error: unknown) => {
        this.#isEnded = true;
        this.#unsubscribe();
        this.#options.failed(error);
      });
    return this.#writing;
  }

  async #write(): Promise<void> {
    const { history } = this.#options;
    const { start, count } = history;
    if (count === this.#last && (count === 0 || !this.#lacksNotes)) return;
    const isFull = this.#bytes > this.#limit;
    await this.#backups.keepBefore(isFull ? count : start.seq, count);
    const canGoOn = await this.#canGoOn();
    if (canGoOn && (!isFull || (await this.#dropOlderHalf()))) await this.#append();
    else await this.#begin();
  }

  /**
   * True if we can append to the file. It must have the size that we left, and the history must not
   * have forgotten any event since.
   */
  async #canGoOn(): Promise<boolean> {
    const { history, path } = this.#options;
    if (this.#bytes === 0 || history.start.seq > this.#last || this.#lacksNotes) return false;
    return (await sizeOf(path)) === this.#bytes;
  }

  /**
   * No check can find the faults of another program again when the file is opened. Their findings stand
   * between the events, so the whole file must be written again.
   */
  get #lacksNotes(): boolean {
    const { history, remarks } = this.#options;
    if (!history.isObserved) return false;
    if (history.findings.length !== this.#noted.findings) return true;
    return this.#isClosing && JSON.stringify(remarks?.() ?? {}) !== this.#noted.remarks;
  }

  async #append(): Promise<void> {
    const { history, path } = this.#options;
    const events = history.events(this.#last, history.count);
    this.#backups.follow(events);
    this.#cutPoints.add({ seq: this.#last, bytes: this.#bytes });
    this.#last = history.count;
    const file = await openRegular(path, "append");
    try {
      for (const text of this.#counted(serializeEvents(events, this.#encoder))) {
        this.#cutPoints.follow(text);
        await writeAtEnd(file, text);
      }
    } finally {
      await file.close();
    }
  }

  /**
   * Copies the newer half of the file to a new one. False if that is not possible, so that the file must be
   * encoded again.
   */
  async #dropOlderHalf(): Promise<boolean> {
    const { history, path, about } = this.#options;
    const cutPoint = this.#cutPoints.after(Math.max(this.#middle, history.start.seq));
    if (cutPoint === undefined) return false;
    const encoder = new TraceEncoder();
    const beginning = serializeRunStart(history, cutPoint.seq, about, encoder);
    if (beginning === undefined) return false;
    const kept = this.#bytes - cutPoint.bytes;
    this.#first = cutPoint.seq;
    this.#noted = { ...this.#noted, remarks: "{}" };
    this.#encoder = encoder;
    this.#bytes = 0;
    await writeAtomically(
      path,
      replaceFileStart(this.#counted(beginning), path, cutPoint.bytes),
      "user",
    );
    this.#cutPoints.cut(cutPoint, this.#bytes);
    this.#bytes += kept;
    this.#makeRoom();
    // If this took very long, the history may have forgotten events that are not in the file.
    return history.start.seq <= this.#last;
  }

  async #begin(): Promise<void> {
    const { history, path, about } = this.#options;
    if (this.#bytes === 0) await this.#prepareFolder();
    const isFull = this.#bytes > this.#limit;
    this.#first = Math.max(isFull ? this.#middle : this.#first, history.start.seq);
    this.#backups.follow(history.events(this.#last, history.count));
    this.#last = history.count;
    this.#bytes = 0;
    this.#encoder = new TraceEncoder();
    this.#cutPoints = this.#noCutPoints();
    const remarks = this.#options.remarks?.() ?? {};
    this.#noted = { findings: history.findings.length, remarks: JSON.stringify(remarks) };
    const run = serializeRun(history, this.#first, { ...about, ...remarks }, this.#encoder);
    await writeAtomically(path, this.#counted(run), "user");
    this.#makeRoom();
  }

  /** Before the first write, the last run becomes the previous one. */
  async #prepareFolder(): Promise<void> {
    const { path, previousPath } = this.#options;
    await mkdir(dirname(path), { recursive: true });
    if ((await sizeOf(path)) !== null) {
      await this.#backups.forgetRun(previousPath);
      await renameWithRetry(path, previousPath);
    }
    await removeLeftovers(dirname(path));
  }

  /** The moment in the middle of the file. */
  get #middle(): number {
    return Math.ceil((this.#first + this.#last) / 2);
  }

  /** Sets the limit of a new file. If the state of the cluster is large, there is still room for events. */
  #makeRoom(): void {
    const { limit = defaultLimit } = this.#options;
    this.#limit = Math.max(limit, this.#bytes + limit / 2);
  }

  #noCutPoints(): CutPoints {
    const { limit = defaultLimit } = this.#options;
    return new CutPoints(limit / cutPointCount);
  }

  *#counted(pieces: Iterable<SerializedChunk>): Generator<string> {
    for (const { text } of pieces) {
      this.#bytes += Buffer.byteLength(text);
      yield text;
    }
  }
}

/** The size of a file; null if it does not exist. */
async function sizeOf(path: string): Promise<number | null> {
  try {
    return (await stat(path)).size;
  } catch (error) {
    if (isNotFoundError(error)) return null;
    throw error;
  }
}

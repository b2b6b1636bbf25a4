import { lstat, mkdir, rm } from "node:fs/promises";
import { join } from "node:path";
import * as timers from "node:timers/promises";
import { storyFolderName, type Cluster, type Unsubscribe } from "../../../cluster/index.ts";
import {
  findFolderLease,
  FolderLost,
  isAlreadyExistsError,
  openRegular,
  removeLeftovers,
  toFileResult,
  writeAtEnd,
  writeAtomically,
  type FolderLease,
} from "../../../platform/node/index.ts";
import { invariant } from "../../../raft/index.ts";
import type { History } from "../../../run/history/index.ts";
import { TraceEncoder } from "../codec/codec.ts";
import type { TraceEvent } from "../../../trace/index.ts";
import { serializeEvents, serializeRunStart, type RunMetadata } from "../writing/serialize-run.ts";
import { MilestoneFinder } from "../cluster-history/milestone-finder.ts";
import {
  clusterHistoryLimits,
  milestonesIn,
  noteLine,
  partFileName,
  partsToDrop,
  type HistoryPartId,
  type Milestone,
  type PartNote,
} from "../cluster-history/history-files.ts";
import { isIdleEvent } from "./run-backups.ts";
import { listClusterHistoryFiles, readClusterId } from "./cluster-history-folder.ts";

export interface ClusterHistoryStorageOptions {
  readonly cluster: Pick<Cluster, "subscribe">;
  /** The history that gets every event of the cluster, from its first one. */
  readonly history: History;
  /** The folder of the cluster. */
  readonly folder: string;
  readonly about: RunMetadata;
  readonly limits?: Partial<typeof defaultLimits>;
  /** Is called once, if a file could not be written in several tries. After that, nothing more is saved. */
  readonly failed: (error: unknown) => void;
}

const defaultLimits = {
  ...clusterHistoryLimits,
  /** After more heartbeat events than this, the next work begins a new part. */
  restEvents: 1000,
  /** If a part is full within this time, the cluster is under load. The next part then waits this long. */
  loadMillis: 10_000,
};

/** One write takes the events of this time. A killed process loses no more. */
const waitMillis = 100;

/** A virus scanner or a sync client may hold a file for a moment. So a failed write is tried again. */
const retryMillis = [100, 400, 1500];

/** This many events before and after some work are written with it. */
const margin = 64;

/** A part is looked at again after this many events, because one event may be very long. */
const batchEvents = 16;

/** The part that is being written. */
interface OpenPart {
  readonly path: string;
  readonly encoder: TraceEncoder;
  /** The moment at which the part begins. */
  readonly from: number;
  readonly isAfterGap: boolean;
  /** When it was begun and last written, as `performance.now()` tells it. */
  readonly begun: number;
  written: number;
  bytes: number;
  /** True after a failed write. */
  isTorn?: boolean;
  /** The size at which it is full. */
  readonly limit: number;
}

/**
 * Adds the run of a live cluster to the history in the cluster's folder, while the run goes on. Long rests are left
 * out, so an idle cluster writes nothing. Under load, only the milestones and a part now and then are written.
 */
export class ClusterHistoryStorage {
  readonly #options: ClusterHistoryStorageOptions;
  readonly #limits: typeof defaultLimits;
  readonly #unsubscribe: Unsubscribe;
  readonly #finder: MilestoneFinder;
  readonly #lease: FolderLease | undefined;
  /** The milestones in the parts that will not change any more, by file name. */
  readonly #milestones = new Map<string, readonly Milestone[]>();
  #name: HistoryPartId | undefined;
  #part: OpenPart | undefined;
  /** The moments up to which the events were looked at, and were written or skipped. */
  #seen = 0;
  #done = 0;
  /** No work before this event waits to be written; undefined if none waits at all. */
  #firstWork: number | undefined = 0;
  #lastWork = 0;
  /** True if the next part does not go on from the one before it. */
  #hasSkipped = false;
  #timer: NodeJS.Timeout | undefined;
  #writing: Promise<void> = Promise.resolve();
  #isEnded = false;

  constructor(options: ClusterHistoryStorageOptions) {
    this.#options = options;
    this.#limits = { ...defaultLimits, ...options.limits };
    this.#finder = new MilestoneFinder(options.history);
    this.#lease = findFolderLease(join(options.folder, storyFolderName));
    this.#unsubscribe = options.cluster.subscribe((event) => {
      if (!isWork(event)) return;
      this.#firstWork ??= event.seq;
      this.#keepSoon();
    });
    this.#keepSoon();
  }

  /** The newest part. Undefined before the first one is written, and once the run is no longer saved. */
  get newestPart(): HistoryPartId | undefined {
    return this.#isEnded ? undefined : this.#name;
  }

  /** Writes the work so far. Under load, it writes only the milestones. */
  save(): Promise<void> {
    return this.#inTurn(() => this.#write(false));
  }

  /** As `save`, but the history then ends with the newest work even under load. */
  saveNewest(): Promise<void> {
    return this.#inTurn(() => this.#write(true));
  }

  /** Writes the remaining work, and ends. Call this after the cluster has stopped. */
  close(): Promise<void> {
    this.#unsubscribe();
    return this.#inTurn(async () => {
      await this.#write(true);
      await this.#note("stopped");
      this.#end();
    });
  }

  #keepSoon(): void {
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      void this.save();
    }, waitMillis).unref();
  }

  #inTurn(step: () => Promise<void>): Promise<void> {
    return (this.#writing = this.#writing.then(() => this.#withRetry(step)));
  }

  async #withRetry(step: () => Promise<void>): Promise<void> {
    for (let tries = 0; !this.#isEnded; tries++) {
      try {
        return await step();
      } catch (error) {
        // The cluster tells the user of that.
        if (error instanceof FolderLost) return this.#end();
        if (this.#part !== undefined) this.#part.isTorn = true;
        const wait = retryMillis[tries];
        if (wait !== undefined) await timers.setTimeout(wait);
        else {
          this.#end();
          this.#options.failed(error);
        }
      }
    }
  }

  /** @throws FolderLost if another process has taken the folder */
  async #mayWrite(): Promise<boolean> {
    await this.#lease?.confirm();
    return !this.#isEnded;
  }

  #end(): void {
    this.#isEnded = true;
    this.#part = undefined;
    this.#unsubscribe();
    clearTimeout(this.#timer);
  }

  async #write(isUrgent: boolean): Promise<void> {
    await this.#rewindIfChanged();
    this.#look();
    const lastWork = this.#lastWork;
    const end = Math.min(this.#seen, lastWork + margin);
    while (this.#firstWork !== undefined && this.#firstWork < end && (await this.#mayWrite())) {
      const part = this.#part;
      if (part !== undefined && this.#canTake(part, this.#firstWork)) {
        await this.#append(part, end);
        this.#firstWork = this.#done > lastWork ? undefined : Math.max(this.#firstWork, this.#done);
        continue;
      }
      const wanted = this.#nextWanted(this.#firstWork, isUrgent);
      if (wanted === undefined) return this.#keepSoon();
      await this.#begin(wanted, this.#firstWork);
    }
  }

  /** If somebody has deleted or changed the part, it is written again from the history. */
  async #rewindIfChanged(): Promise<void> {
    const [part, name] = [this.#part, this.#name];
    if (part === undefined || name === undefined) return;
    const found = await toFileResult(lstat(part.path));
    if (found.kind === "found" && found.value.size === part.bytes && !part.isTorn) return;
    this.#part = undefined;
    // The file has moments that the history has forgotten. It stays, and the next part follows it.
    if (found.kind === "found" && this.#options.history.start.seq > part.from) {
      this.#hasSkipped = true;
      return;
    }
    this.#name = { ...name, part: name.part - 1 };
    this.#hasSkipped = part.isAfterGap;
    this.#done = part.from;
    this.#firstWork = part.from;
  }

  #look(): void {
    const { history } = this.#options;
    for (const event of history.events(this.#seen, history.count)) {
      this.#finder.take(event);
      if (!isWork(event) && this.#finder.found.get("finding") !== event.seq) continue;
      this.#firstWork = Math.min(this.#firstWork ?? Infinity, event.seq);
      this.#lastWork = event.seq;
    }
    this.#seen = history.count;
  }

  #canTake({ bytes, limit }: OpenPart, firstWork: number): boolean {
    const isForgotten = this.#options.history.start.seq > this.#done;
    const hasRested = firstWork - this.#done > margin + this.#limits.restEvents;
    return bytes < limit && !isForgotten && !hasRested;
  }

  /** The event for which the next part begins; undefined if that part must wait. */
  #nextWanted(firstWork: number, isUrgent: boolean): number | undefined {
    const part = this.#part;
    const { loadMillis } = this.#limits;
    if (part === undefined || part.bytes < part.limit || part.written - part.begun >= loadMillis) {
      return firstWork;
    }
    const milestone = [...this.#finder.found.values()].find((seq) => seq >= this.#done);
    const mayGoOn = isUrgent || performance.now() - part.written >= loadMillis;
    return milestone ?? (mayGoOn ? this.#lastWork : undefined);
  }

  async #begin(wanted: number, firstWork: number): Promise<void> {
    const { history, folder, about } = this.#options;
    await this.#note("goesOn");
    this.#part = undefined;
    const name = await this.#nextName();
    if (name === undefined) return this.#end();
    const from = Math.max(wanted - margin, this.#done, history.start.seq);
    const isAfterGap = (this.#hasSkipped ||= from > firstWork);
    const encoder = new TraceEncoder();
    const beginning = serializeRunStart(history, from, about, encoder);
    invariant(beginning !== undefined, "a live run has no notes between its events");
    const path = join(folder, storyFolderName, partFileName(name));
    let bytes = 0;
    const notes = linesOf(isAfterGap ? ["version 1", "afterGap"] : ["version 1"]);
    const texts = function* (): Generator<string> {
      for (const pieces of [beginning, [{ text: notes }]]) {
        for (const { text } of pieces) {
          bytes += Buffer.byteLength(text);
          yield text;
        }
      }
    };
    await writeAtomically(path, texts());
    const [begun, limit] = [performance.now(), bytes + this.#limits.partBytes];
    this.#part = { path, encoder, from, isAfterGap, begun, written: begun, bytes, limit };
    this.#name = name;
    this.#hasSkipped = false;
    this.#done = from;
    this.#firstWork = Math.max(firstWork, from);
    await this.#dropOldParts();
  }

  /** Makes room for the next part. Undefined if the folder is gone, or holds another cluster now. */
  async #nextName(): Promise<HistoryPartId | undefined> {
    const { folder } = this.#options;
    const cluster = (await readClusterId(folder)) ?? (await this.#clusterWithoutFile());
    if (cluster === undefined || cluster !== (this.#name?.cluster ?? cluster)) return undefined;
    const historyFolder = join(folder, storyFolderName);
    await mkdir(historyFolder).catch((error: unknown) => {
      if (!isAlreadyExistsError(error)) throw error;
    });
    if (!(await lstat(historyFolder)).isDirectory())
      throw new Error(`${historyFolder} is not a folder`);
    if (this.#name !== undefined) return { ...this.#name, part: this.#name.part + 1 };
    await removeLeftovers(historyFolder);
    return {
      cluster,
      run: ((await listClusterHistoryFiles(folder)).at(-1)?.run ?? 0) + 1,
      part: 1,
    };
  }

  /** A sync client may take `cluster.json` away for a moment. While we hold the folder, the cluster is the same. */
  async #clusterWithoutFile(): Promise<string | undefined> {
    const lease = this.#lease;
    if (
      lease === undefined ||
      lease !== findFolderLease(join(this.#options.folder, storyFolderName))
    )
      return undefined;
    await lease.look();
    if (this.#name === undefined) throw new Error("cluster.json is missing, or names no cluster");
    return this.#name.cluster;
  }

  /** Writes the events up to the moment `end`, or until the part is full. */
  async #append(part: OpenPart, end: number): Promise<void> {
    const { history } = this.#options;
    const file = await openRegular(part.path, "append");
    try {
      while (this.#done < end && this.#canTake(part, this.#done)) {
        const [from, to] = [this.#done, Math.min(this.#done + batchEvents, end)];
        const isWithin = (seq: number): boolean => seq >= from && seq < to;
        const reached = [...this.#finder.found].filter(([, seq]) => isWithin(seq));
        // The checks may need earlier events to find a broken rule again.
        const findings = history.findings.filter(({ at }) => part.from > 0 && isWithin(at.seq));
        const pieces = serializeEvents(history.events(from, to), part.encoder, findings);
        for (const { text } of [...pieces, { text: linesOf(reached.map(([note]) => note)) }]) {
          await writeAtEnd(file, text);
          part.bytes += Buffer.byteLength(text);
        }
        part.written = performance.now();
        this.#done = to;
      }
    } finally {
      await file.close();
    }
  }

  async #note(note: PartNote): Promise<void> {
    const part = this.#part;
    if (part === undefined || !(await this.#mayWrite())) return;
    const file = await openRegular(part.path, "append");
    try {
      await writeAtEnd(file, linesOf([note]));
    } finally {
      await file.close();
    }
  }

  async #dropOldParts(): Promise<void> {
    const { folder } = this.#options;
    const files = await listClusterHistoryFiles(folder);
    const unread = files.map((file) => ({ ...file, milestones: [] }));
    if (partsToDrop(unread, this.#limits).length === 0) return;
    for (const { name, read } of files.slice(0, -1)) {
      if (!this.#milestones.has(name)) this.#milestones.set(name, milestonesIn(await read()));
    }
    const parts = files.map((file) => {
      return { ...file, milestones: this.#milestones.get(file.name) ?? [] };
    });
    const paths = partsToDrop(parts, this.#limits).map(({ name }) => {
      this.#milestones.delete(name);
      return join(folder, storyFolderName, name);
    });
    // Windows cannot remove a file that is open. We try again with the next part.
    await Promise.allSettled(paths.map((path) => rm(path)));
  }
}

/** While a node is down, the heartbeats to it are lost. The cluster is at rest all the same. */
function isWork(event: TraceEvent): boolean {
  return event.kind === "dropped" ? event.action !== undefined : !isIdleEvent(event);
}

function linesOf(notes: readonly PartNote[]): string {
  return notes.map((note) => `${noteLine(note)}\n`).join("");
}

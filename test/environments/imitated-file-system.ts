import { EventEmitter } from "node:events";
import { constants, Dirent } from "node:fs";
import files, { type FileHandle } from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { dirname } from "node:path";
import { setTimeout } from "node:timers/promises";
import type { Environment } from "./environments.ts";

type Call = (...parameters: never[]) => Promise<unknown>;
type Around = (call: () => Promise<unknown>, ...parameters: unknown[]) => Promise<unknown>;

/**
 * Makes this process behave as on another computer, by wrapping `node:fs/promises`. Create it before the product
 * is imported. The synchronous functions stay as they are, so tests use those to see the truth.
 */
export class ImitatedFileSystem {
  readonly environment: Environment;
  /** Emits the folder of each file that an editor would be told has changed, with the file's path. */
  readonly fileEvents = new EventEmitter<Record<string, [path: string]>>();
  /** Until when each file is held, by `performance.now()`. */
  readonly #holds = new Map<string, { readonly until: number; readonly allowsReading: boolean }>();
  /** The last sync in each folder. Each student has a disk of their own. */
  readonly #syncs = new Map<string, Promise<void>>();
  /** When the computer woke up, by the real clock. */
  readonly #wakeUps: number[] = [];
  readonly #realNow = Date.now;

  constructor(environment: Environment) {
    this.environment = environment;
    const { platform, isSynced, sleeps } = environment;
    if (platform !== undefined) Object.defineProperty(process, "platform", { value: platform });
    if (isSynced === true) {
      const [no, yes] = [() => false, () => true];
      Object.assign(Dirent.prototype, { isFile: no, isDirectory: no, isSymbolicLink: yes });
    }
    if (sleeps === true) Date.now = () => this.#wallTime(this.#realNow());
    this.#wrapFileSystem();
    syncBuiltinESMExports();
  }

  hold(path: string, millis: number, allowsReading: boolean): void {
    this.#holds.set(path, { until: performance.now() + millis, allowsReading });
  }

  /** Blocks the whole process for longer than any election timeout. */
  sleep(): void {
    this.#wakeUps.push(this.#realNow() + 600);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1200);
  }

  /** Reports a change that another program has made. */
  changed(path: string): void {
    if (this.environment.fileEvents !== "never") this.fileEvents.emit(dirname(path), path);
  }

  #wrapFileSystem(): void {
    wrap(files, "open", async (open, path, flags) => {
      if (isForWriting(flags) || this.#holds.get(String(path))?.allowsReading === false) {
        this.#refuseIfHeld(path);
      }
      await this.#seek();
      const handle = await open();
      if (isHandle(handle)) this.#wrapHandle(handle, String(path));
      if (typeof flags === "number" && (flags & constants.O_CREAT) !== 0)
        this.changed(String(path));
      return handle;
    });
    for (const [name, count] of Object.entries({ rename: 2, rm: 1, unlink: 1, writeFile: 1 })) {
      wrap(files, name, async (change, ...parameters) => {
        const paths = parameters.slice(0, count).map(String);
        for (const path of paths) this.#refuseIfHeld(path);
        await this.#seek();
        await change();
        for (const path of paths) this.changed(path);
      });
    }
    for (const name of ["stat", "lstat"]) {
      wrap(files, name, async (stat) => {
        await this.#seek();
        return this.#withWallTimes(await stat());
      });
    }
  }

  #wrapHandle(handle: FileHandle, path: string): void {
    let isWritten = false;
    for (const name of ["write", "writeFile", "appendFile", "truncate"]) {
      wrap(handle, name, async (write) => {
        const result = await write();
        isWritten = true;
        if (this.environment.fileEvents === "onWrite") this.changed(path);
        return result;
      });
    }
    wrap(handle, "close", async (close) => {
      await close();
      if (isWritten && this.environment.fileEvents === "onClose") this.changed(path);
    });
    wrap(handle, "stat", async (stat) => this.#withWallTimes(await stat()));
    if (this.environment.hasSlowDisk !== true) return;
    for (const name of ["sync", "datasync"]) {
      wrap(handle, name, async (sync) => {
        const before = this.#syncs.get(dirname(path)) ?? Promise.resolve();
        const turn = before.then(() => setTimeout(25));
        this.#syncs.set(dirname(path), turn);
        await turn;
        await sync();
      });
    }
  }

  #refuseIfHeld(path: unknown): void {
    if (performance.now() >= (this.#holds.get(String(path))?.until ?? 0)) return;
    const error = new Error(`EBUSY: resource busy or locked, '${String(path)}'`);
    throw Object.assign(error, { code: "EBUSY", path });
  }

  async #seek(): Promise<void> {
    if (this.environment.hasSlowDisk === true) await setTimeout(10);
  }

  #wallTime(real: number): number {
    return real + 3_600_000 * this.#wakeUps.filter((time) => time <= real).length;
  }

  /** The disk's clock goes on in sleep, too. */
  #withWallTimes(stats: unknown): unknown {
    if (this.environment.sleeps !== true || typeof stats !== "object" || stats === null)
      return stats;
    for (const name of ["mtimeMs", "ctimeMs"]) {
      const time: unknown = Reflect.get(stats, name);
      if (typeof time === "number") Reflect.set(stats, name, this.#wallTime(time));
      if (typeof time === "bigint") Reflect.set(stats, name, BigInt(this.#wallTime(Number(time))));
    }
    return stats;
  }
}

function wrap(owner: object, name: string, around: Around): void {
  const original: Call = Reflect.get(owner, name);
  Reflect.set(owner, name, (...parameters: never[]) =>
    around(() => original.apply(owner, parameters), ...parameters),
  );
}

function isHandle(value: unknown): value is FileHandle {
  return typeof value === "object" && value !== null && "fd" in value;
}

function isForWriting(flags: unknown): boolean {
  if (typeof flags === "number") return (flags & (constants.O_WRONLY | constants.O_RDWR)) !== 0;
  return typeof flags === "string" && /[wa+]/.test(flags);
}

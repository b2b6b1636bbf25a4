import assert from "node:assert/strict";
import fs, { type FileHandle } from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { basename, dirname } from "node:path";
import type { TestContext } from "node:test";

/** A call to the disk that changes something or may fail. Files are given by their names. */
export type DiskStep =
  | { readonly kind: "open"; readonly file: string }
  | { readonly kind: "create"; readonly file: string }
  | {
      readonly kind: "write";
      readonly file: string;
      /** The position in the file; null to write after the last write. */
      readonly at: number | null;
      readonly bytes: Buffer;
    }
  | { readonly kind: "truncate"; readonly file: string; readonly length: number }
  | { readonly kind: "sync"; readonly file: string }
  | { readonly kind: "rename"; readonly file: string; readonly to: string }
  | { readonly kind: "remove"; readonly file: string }
  /** The names of the files in the folder are synced. */
  | { readonly kind: "syncFolder" };

export interface DiskWatcher {
  /** Called before each step. The step waits for it, and fails if it throws. */
  readonly before?: (step: DiskStep) => void | Promise<void>;
  readonly done?: (step: DiskStep) => void;
}

type Act = <T>(step: DiskStep, call: () => Promise<T>) => Promise<T>;

/**
 * Reports every step in this folder until the test is over, or until the function that this returns
 * is called. The files are real. Each file that is opened meanwhile asks the watcher before a step.
 */
export function watchDisk(t: TestContext, folder: string, watcher: DiskWatcher): () => void {
  let isOff = false;
  const act: Act = async (step, call) => {
    if (!isOff) await watcher.before?.(step);
    const result = await call();
    if (!isOff) watcher.done?.(step);
    return result;
  };
  const { open, rename, rm } = fs;
  const isHere = (path: unknown): boolean => dirname(String(path)) === folder;
  const mocks = [
    t.mock.method(fs, "open", async (...all: Parameters<typeof open>) => {
      const [path, flags] = all;
      if (path === folder) return watchedFolder(await open(...all), act);
      if (!isHere(path)) return await open(...all);
      const file = basename(String(path));
      const isNew = typeof flags === "number" && (flags & fs.constants.O_CREAT) !== 0;
      const kind = isNew ? "create" : "open";
      const isDurable = typeof flags === "number" && (flags & fs.constants.O_DSYNC) !== 0;
      return watchedFile(await act({ kind, file }, () => open(...all)), { file, isDurable }, act);
    }),
    t.mock.method(fs, "rename", async (from: string, to: string) => {
      if (!isHere(from)) return await rename(from, to);
      const step = { kind: "rename", file: basename(from), to: basename(to) } as const;
      await act(step, () => rename(from, to));
    }),
    t.mock.method(fs, "rm", async (...all: Parameters<typeof rm>) => {
      const [path] = all;
      if (!isHere(path)) return await rm(...all);
      await act({ kind: "remove", file: basename(String(path)) }, () => rm(...all));
    }),
  ];
  syncBuiltinESMExports();
  const stop = (): void => {
    isOff = true;
    for (const { mock } of mocks) mock.restore();
    syncBuiltinESMExports();
  };
  t.after(stop);
  return stop;
}

function watchedFolder(handle: FileHandle, act: Act): FileHandle {
  const real = methodsOf(handle);
  return Object.assign(handle, {
    sync: () => act({ kind: "syncFolder" }, () => real.sync.call(handle)),
  });
}

/** If `isDurable`, each write syncs the file, too, so the watcher sees two steps. */
function watchedFile(
  handle: FileHandle,
  { file, isDurable }: { readonly file: string; readonly isDurable: boolean },
  act: Act,
): FileHandle {
  const real = methodsOf(handle);
  const write = async (
    buffer: Buffer,
    offset: number,
    length: number,
    at: number | null,
  ): Promise<{ readonly bytesWritten: number }> => {
    const bytes = Buffer.from(buffer.subarray(offset, offset + length));
    const written = await act<{ readonly bytesWritten: number }>(
      { kind: "write", file, at, bytes },
      () => Reflect.apply(Reflect.get(real, "write"), handle, [buffer, offset, length, at]),
    );
    if (isDurable) await act({ kind: "sync", file }, () => Promise.resolve());
    return written;
  };
  return Object.assign(handle, {
    write,
    async appendFile(text: string) {
      const bytes = Buffer.from(text);
      const { bytesWritten } = await write(bytes, 0, bytes.length, null);
      assert.equal(bytesWritten, bytes.length);
    },
    truncate: (length: number) =>
      act({ kind: "truncate", file, length }, () => real.truncate.call(handle, length)),
    datasync: () => act({ kind: "sync", file }, () => real.datasync.call(handle)),
    sync: () => act({ kind: "sync", file }, () => real.sync.call(handle)),
  });
}

function methodsOf(handle: FileHandle): FileHandle {
  const methods: FileHandle = Object.getPrototypeOf(handle);
  return methods;
}

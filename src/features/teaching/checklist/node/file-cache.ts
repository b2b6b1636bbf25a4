import { stat } from "node:fs/promises";
import { timeResolutionMillis } from "../../../../sources/node-files/disk/index.ts";

/** Keeps what was made from some files, until one of them changes. */
export class FileCache<Value> {
  readonly #mayKeep: (value: Value) => boolean;
  #kept: { readonly key: string; readonly value: Value } | undefined;

  /** `mayKeep` is false for the result of a failed read. A file does not change when another program lets it go. */
  constructor(mayKeep: (value: Value) => boolean = () => true) {
    this.#mayKeep = mayKeep;
  }

  /** `inputs` is whatever else the value depends on, as plain data. A file need not exist. */
  async get(paths: readonly string[], inputs: unknown, make: () => Promise<Value>): Promise<Value> {
    const found = await Promise.all(paths.map((path) => stat(path).catch(() => undefined)));
    const versions = found.map((file) => file && [file.ino, file.size, file.mtimeMs, file.ctimeMs]);
    const key = JSON.stringify([paths, versions, inputs]);
    if (this.#kept?.key === key) return this.#kept.value;
    const now = Date.now();
    // A second write right after the first may leave the same size and time.
    const isRecent = found.some(
      (file) => file && Math.abs(now - file.mtimeMs) < timeResolutionMillis,
    );
    const value = await make();
    this.#kept = isRecent || !this.#mayKeep(value) ? undefined : { key, value };
    return value;
  }
}

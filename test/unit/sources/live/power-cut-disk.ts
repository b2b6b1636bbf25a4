import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { unreachable } from "../../../../src/raft/index.ts";
import type { DiskStep } from "./disk-steps.ts";

/** A write since the last sync: bytes at their position, or a new end of the file. */
type Unsynced = { readonly at: number; readonly bytes: Buffer } | { readonly end: number };

interface Content {
  synced: Buffer;
  unsynced: readonly Unsynced[];
  /** The length of the file, as the system shows it. */
  length: number;
}

type Names = ReadonlyMap<string, Content>;

/** Returns whether the next unsynced write is on the disk all the same. */
export type CoinFlip = () => boolean;

/**
 * Simulates what a folder has after a power cut: everything that was synced, and any of the other
 * sectors that the system happened to have written. It must be told of every step in that folder:
 * see `watchDisk`.
 */
export class PowerCutDisk {
  /** The files by their names: at the last sync of the folder, and after each change since. */
  #names: readonly Names[];

  private constructor(names: Names) {
    this.#names = [names];
  }

  /** Begins with the files in the folder, all of which count as synced. */
  static async of(folder: string): Promise<PowerCutDisk> {
    const names = new Map<string, Content>();
    for (const name of await readdir(folder)) {
      const synced = await readFile(join(folder, name));
      names.set(name, { synced, unsynced: [], length: synced.length });
    }
    return new PowerCutDisk(names);
  }

  done(step: DiskStep): void {
    switch (step.kind) {
      case "open":
        return;
      case "create":
        return this.#change(step.file, { synced: Buffer.alloc(0), unsynced: [], length: 0 });
      case "rename":
        this.#change(step.to, this.#content(step.file));
        return this.#change(step.file, undefined);
      case "remove":
        return this.#change(step.file, undefined);
      case "syncFolder":
        this.#names = this.#names.slice(-1);
        return;
      case "write": {
        const content = this.#content(step.file);
        const at = step.at ?? content.length;
        content.unsynced = [...content.unsynced, { at, bytes: step.bytes }];
        content.length = Math.max(content.length, at + step.bytes.length);
        return;
      }
      case "truncate": {
        const content = this.#content(step.file);
        content.unsynced = [...content.unsynced, { end: step.length }];
        content.length = step.length;
        return;
      }
      case "sync": {
        const content = this.#content(step.file);
        content.synced = remains(content, () => true);
        content.unsynced = [];
        return;
      }
      default:
        return unreachable(step);
    }
  }

  /**
   * The sync has failed and nothing is on the disk. But the system still shows the writes and
   * treats them as written, so the next sync succeeds without them.
   */
  syncFailed(file: string): void {
    this.#content(file).unsynced = [];
  }

  /** The files that a power cut would leave now, by their names. Each byte is one character. */
  left(coinFlip: CoinFlip): Readonly<Record<string, string>> {
    let changes = 0;
    while (changes < this.#names.length - 1 && coinFlip()) changes++;
    const names = this.#names[changes] ?? [];
    return Object.fromEntries(
      [...names].map(([name, content]) => [name, remains(content, coinFlip).toString("latin1")]),
    );
  }

  #content(file: string): Content {
    const content = this.#names.at(-1)?.get(file);
    assert(content !== undefined, `${file} was opened before anybody watched`);
    return content;
  }

  #change(file: string, content: Content | undefined): void {
    const names = new Map(this.#names.at(-1));
    if (content === undefined) names.delete(file);
    else names.set(file, content);
    this.#names = [...this.#names, names];
  }
}

const sectorBytes = 512;

function remains({ synced, unsynced }: Content, coinFlip: CoinFlip): Buffer {
  let bytes = synced;
  for (const change of unsynced) {
    if ("end" in change) {
      if (coinFlip()) bytes = withLength(bytes, change.end);
      continue;
    }
    const end = change.at + change.bytes.length;
    // The file may already have its new length, but not yet the new bytes.
    if (coinFlip()) bytes = withLength(bytes, Math.max(bytes.length, end));
    for (let at = change.at; at < end;) {
      const next = Math.min((Math.floor(at / sectorBytes) + 1) * sectorBytes, end);
      if (coinFlip()) {
        bytes = withLength(bytes, Math.max(bytes.length, next));
        change.bytes.copy(bytes, at, at - change.at, next - change.at);
      }
      at = next;
    }
  }
  return bytes;
}

/** A copy of this length, with zeros at its end if needed. */
function withLength(bytes: Buffer, length: number): Buffer {
  const copy = Buffer.alloc(length);
  bytes.copy(copy);
  return copy;
}

import { inputLimits } from "../input-limits.ts";
import type { FileNotice } from "../notice.ts";
import type { RowsFormat } from "./export-format.ts";

/** Counts the bytes and lines of an export. That is many times faster than parsing it. */
export class ExportSizeCounter {
  readonly #maxLines: number;
  #bytes = 0;
  #lines = 0;

  constructor({ hasFreeLayout = false }: RowsFormat, maxRows: number) {
    this.#maxLines = hasFreeLayout ? Infinity : maxRows;
  }

  /** Names the limit that the export exceeds; null if it is within both. */
  get excess(): FileNotice | null {
    const kind = "largeExport";
    if (this.#lines > this.#maxLines) return { kind, limit: this.#maxLines, of: "rows" };
    const limit = inputLimits.maxExportBytes;
    return this.#bytes > limit ? { kind, limit, of: "bytes" } : null;
  }

  add(piece: Uint8Array): void {
    this.#bytes += piece.length;
    if (this.#maxLines === Infinity) return;
    for (let at = piece.indexOf(0x0a); at !== -1; at = piece.indexOf(0x0a, at + 1)) this.#lines++;
  }
}

import type { FileNotice } from "../../../file-text/index.ts";

export type RowFields = Readonly<Record<string, unknown>>;

/** One line of a program, as a store of logs exports it. */
export interface ExportRow {
  /** The line of the file, counted from 0. */
  readonly line: number;
  /** The program's line, the store's time and the labels, under the names that the store gives them. */
  readonly fields: RowFields;
  /** The object around the list of rows. Its labels may follow the list, so they are known only after it. */
  readonly stream?: RowFields;
  /** True for a JSON object that is in no list. A program may print its own lines in this form. */
  readonly isAlone?: boolean;
}

export type TextChunks = AsyncIterable<string> | readonly string[];

/**
 * Parses an export while it is read, and gives each row to `take`. `onResponse` gets the objects around the rows of
 * JSON. The notice says which rows were not read.
 */
export type RowsReader = (
  pieces: TextChunks,
  take: (row: ExportRow) => void,
  onResponse?: (response: RowFields) => void,
) => Promise<FileNotice | null>;

/** Finds the rows of an export without parsing them, which is many times faster. */
export interface RowSplitter {
  /** The lines that the reader needs above a row. */
  readonly head: string;
  /** Is given each line after `head`. Returns the row that ends with this line, or null if none does. */
  readonly rowEndingWith: (line: string) => string | null;
}

/** Reads the rows in a piece from the middle of an export. */
export interface RowSampling {
  /** Matches where a row may begin. */
  readonly rowStart: RegExp;
  /** What `rowStart` must capture, if it has a group. Objects inside a row begin with other keys. */
  readonly firstKey?: string;
  /** The text that `read` needs before the first row. */
  readonly head: string;
  readonly read: RowsReader;
}

export function hasFields(value: unknown): value is RowFields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Leaves out the lines above the rows, which no parser could read. */
export async function* withoutTitle(
  pieces: TextChunks,
  titleLines: number,
): AsyncGenerator<string> {
  let left = titleLines;
  for await (let piece of pieces) {
    for (; left > 0 && piece.includes("\n"); left--) piece = piece.slice(piece.indexOf("\n") + 1);
    if (left === 0) yield piece;
  }
}

import {
  JSONParser,
  TokenType,
  type ParsedElementInfo,
  type ParsedTokenInfo,
} from "@streamparser/json";
import { inputLimits, type FileNotice } from "../../../file-text/index.ts";
import {
  hasFields,
  withoutTitle,
  type ExportRow,
  type RowFields,
  type RowSampling,
  type RowSplitter,
  type TextChunks,
} from "./export-row.ts";
import { isTextField, isTimeField } from "./field-names.ts";

/** Reads the rows of one JSON value or of several, wherever their lists are. */
export async function readJsonRows(
  titleLines: number,
  pieces: TextChunks,
  take: (row: ExportRow) => void,
  onResponse: (response: RowFields) => void = () => {},
): Promise<FileNotice | null> {
  const rows = new JsonRows(titleLines, take, onResponse);
  for await (const piece of withoutTitle(pieces, titleLines)) {
    const problem = rows.write(Buffer.from(piece));
    if (problem !== null) return problem;
  }
  return rows.end();
}

/** For JSON that has one row in each line. */
export function jsonLineSplitter(): RowSplitter {
  const rowEndingWith = (line: string) => {
    const text = line.trim();
    return text.startsWith("{") && (text.endsWith("}") || text.endsWith("},")) ? line : null;
  };
  return { head: "", rowEndingWith };
}

/** Finds further rows by the way in which the first `rows` of this text begin. */
export function jsonRowSampling(
  start: string,
  rows: readonly ExportRow[],
): RowSampling | undefined {
  const [first] = rows;
  if (first === undefined) return undefined;
  const read: RowSampling["read"] = (pieces, take) => readJsonRows(0, pieces, take);
  if (start.search(lokiPair) !== -1) return { rowStart: lokiPair, head: '{"values":[', read };
  if (start.search(insightsPairs) !== -1) return { rowStart: insightsPairs, head: "[", read };
  const [firstKey = ""] = Object.keys(first.fields);
  return { rowStart: objectStart, firstKey, head: first.isAlone === true ? "" : "[", read };
}

const objectStart = /\{\s{0,99}"([\w@]{1,80})"/g;
const lokiPair = /\[\s{0,99}"\d{19}"/g;
const insightsPairs = /\[\s{0,99}\{\s{0,99}"field"/g;

/** No export is nested so deeply, and each level takes memory. */
const deepest = 200;

class JsonRows {
  readonly #parser = new JSONParser({ separator: "" });
  readonly #take: (row: ExportRow) => void;
  readonly #onResponse: (response: RowFields) => void;
  #isBroken = false;
  #line: number;
  /** The line in which the current row names its text; null before that. */
  #textLine: number | null = null;
  #openLists = 0;
  #openObjects = 0;
  #bytesSinceRow = 0;
  /** A value that ends above this depth has held rows. */
  #rowDepth = 0;

  constructor(
    firstLine: number,
    take: (row: ExportRow) => void,
    onResponse: (response: RowFields) => void,
  ) {
    this.#line = firstLine;
    this.#take = take;
    this.#onResponse = onResponse;
    this.#parser.onToken = (token) => this.#handleToken(token);
    this.#parser.onValue = (value) => this.#handleValue(value);
    this.#parser.onError = () => {
      this.#isBroken = true;
    };
  }

  /** The parser does not count lines, so it gets one line at a time. */
  write(bytes: Buffer): FileNotice | null {
    for (let from = 0; from < bytes.length;) {
      const newline = bytes.indexOf(0x0a, from);
      const to = newline === -1 ? bytes.length : newline + 1;
      this.#bytesSinceRow += to - from;
      this.#parser.write(bytes.subarray(from, to));
      if (this.#isBroken) return { kind: "export", why: "broken" };
      if (this.#bytesSinceRow > inputLimits.maxRowBytes) return { kind: "export", why: "longRow" };
      if (newline !== -1) this.#line++;
      from = to;
    }
    return null;
  }

  end(): FileNotice | null {
    if (this.#openLists + this.#openObjects === 0) return null;
    const isInRow = this.#openLists > 0 && this.#textLine !== null;
    return { kind: "export", why: isInRow ? "tornRow" : "broken" };
  }

  #handleToken({ token, value }: ParsedTokenInfo): void {
    if (token === TokenType.LEFT_BRACKET) this.#openLists++;
    else if (token === TokenType.RIGHT_BRACKET) this.#openLists--;
    else if (token === TokenType.LEFT_BRACE) this.#openObjects++;
    else if (token === TokenType.RIGHT_BRACE) this.#openObjects--;
    else if (token === TokenType.STRING && isTextField(value)) this.#textLine ??= this.#line;
    if (this.#openLists + this.#openObjects > deepest) this.#isBroken = true;
  }

  #handleValue(element: ParsedElementInfo): void {
    const { value, key, parent, stack } = element;
    if (this.#isBroken) return;
    const isContainer = typeof value === "object";
    const hasHeldRows = isContainer && stack.length < this.#rowDepth;
    if (hasHeldRows) this.#rowDepth = stack.length;
    const row = isContainer ? this.#rowOf(element) : null;
    // A page of CloudWatch may be empty.
    const isPage = hasHeldRows || (hasFields(value) && Array.isArray(value["events"]));
    const isRow = row !== null && (!isPage || Object.keys(row.fields).some(isTextField));
    // Otherwise the parser would collect all rows, and all that lies between them.
    if (Array.isArray(parent)) {
      if (isRow || stack.length <= this.#rowDepth) parent.pop();
    } else if (parent !== undefined && hasHeldRows) parent[String(key)] = null;
    if (hasFields(value) && stack.length <= this.#rowDepth) this.#onResponse(value);
    if (!isRow) return;
    this.#take(row);
    this.#textLine = null;
    this.#bytesSinceRow = 0;
    this.#rowDepth = stack.length;
  }

  #rowOf({ value, parent, stack }: ParsedElementInfo): ExportRow | null {
    const line = this.#textLine ?? this.#line;
    if (parent === undefined)
      return hasFields(value) ? { line, fields: value, isAlone: true } : null;
    // A line in JSON may have lists of its own.
    if (!Array.isArray(parent) || stack.some(({ key }) => isTextField(key))) return null;
    const owner = stack.at(-1);
    // Loki's API lists pairs of time and line, beside the labels of their stream.
    if (Array.isArray(value) && owner?.key === "values" && hasFields(owner.value)) {
      const [timestamp, text] = value;
      if (typeof timestamp !== "string") return null;
      return { line: this.#line, fields: { timestamp, line: text }, stream: owner.value };
    }
    const fields = Array.isArray(value) ? fieldsOfPairs(value) : value;
    if (!hasFields(fields)) return null;
    const row = hasFields(owner?.value) ? { line, fields, stream: owner.value } : { line, fields };
    if (this.#openLists === 1) return row;
    // A list in a list may be a page of rows, or a part of one row.
    const names = Object.keys(fields);
    return names.some(isTextField) && names.some(isTimeField) ? row : null;
  }
}

/** `aws logs get-query-results` writes a row as a list of `{ field, value }`. */
function fieldsOfPairs(pairs: readonly unknown[]): RowFields | null {
  if (!pairs.every(hasFields)) return null;
  return Object.fromEntries(pairs.map(({ field, value }) => [field, value]));
}

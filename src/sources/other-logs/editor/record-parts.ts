import type { ColumnSpan } from "../../file-text/index.ts";

/** A line of a structured logger in JSON. */
export interface RecordParts {
  /** The text of its message. Undefined for another field of an indented record. */
  readonly message: ColumnSpan | undefined;
  /** All but the message, the time, the level and an error. */
  readonly muted: readonly ColumnSpan[];
}

/** Reads an object with a message, or a field of an indented one. The line may be cut off, or have a prefix. */
export function findRecordParts(text: string): RecordParts | undefined {
  const isField = /^ {1,16}"[\w@$.-]{1,40}" ?: /.test(text);
  const open = isField ? 0 : text.search(/\{ ?"/);
  if (open === -1) return undefined;
  const muted: ColumnSpan[] = [];
  let message: ColumnSpan | undefined;
  let start = open;
  for (const { 0: key, 1: name = "", index } of text.matchAll(shownKeys)) {
    const from = index + key.length;
    const isMessage = messageNames.test(name);
    // MongoDB has further times and messages among its attributes.
    if (index < start || (message !== undefined && !/^err|^level|^time/i.test(name))) continue;
    const end = endOfString(text, from);
    if (isMessage) message = { start: from, end };
    muted.push({ start, end: from });
    start = end;
  }
  if (message === undefined && !isField) return undefined;
  return { message, muted: [...muted, { start, end: text.length }] };
}

/** raft-output.tmLanguage.json has the same names of messages, levels and times. */
const shownKeys =
  /"[@$]?(msg|message|event|log|output|level|levelname|lvl|severity|s|t|ts|time|timestamp|asctime|date|datetime|err|error|errmsg)" ?: ?"/gi;
const messageNames = /^(?:msg|message|event|log|output)$/i;

function endOfString(text: string, from: number): number {
  let at = from;
  while (at < text.length && text[at] !== '"') at += text[at] === "\\" ? 2 : 1;
  return Math.min(at, text.length);
}

/** The fields that follow the message in a line of text. */
export function findTrailingFields(text: string): readonly ColumnSpan[] {
  return [...fieldsOfHashicorp(text), ...fieldsOfKafka(text)];
}

/** Kafka prints a state as `Name(key=value, …)`, and ends a line with the logger's class. */
function fieldsOfKafka(text: string): readonly ColumnSpan[] {
  if (!text.includes("kafka.")) return [];
  const fields: ColumnSpan[] = [];
  for (const { index: start } of text.matchAll(
    /\((?:(?<=[a-z]\()\w{1,40}=|(?:org\.apache\.)?kafka\.)/g,
  )) {
    if (start < (fields.at(-1)?.end ?? 0)) continue;
    let end = start + 1;
    for (let depth = 1; depth > 0 && end < text.length; end++)
      depth += text[end] === "(" ? 1 : text[end] === ")" ? -1 : 0;
    fields.push({ start, end });
  }
  return fields;
}

/** `[INFO]  raft: message: key=value …`. An error is left out. */
function fieldsOfHashicorp(text: string): readonly ColumnSpan[] {
  const colon = /\[(?:INFO\] |WARN\] |ERROR\]|DEBUG\]|TRACE\]) [a-z]/.test(text)
    ? text.search(/: [\w-]{1,40}=/)
    : -1;
  if (colon === -1) return [];
  const error = /\berr(?:or)?="/.exec(text.slice(colon));
  if (error === null) return [{ start: colon + 1, end: text.length }];
  const from = colon + error.index + error[0].length;
  return [
    { start: colon + 1, end: from },
    { start: endOfString(text, from), end: text.length },
  ];
}

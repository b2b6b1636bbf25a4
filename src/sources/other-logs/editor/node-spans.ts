import { parsePrintedLine } from "../lines/printed-line.ts";
import {
  mayNameNode,
  nodeInName,
  iconStyleCount,
  type ColumnSpan,
  type HighlightSpan,
} from "../../file-text/index.ts";

/** The name of a node. Its icon is drawn before `column`. */
export function nodeSpan(text: string, at: ColumnSpan, column = at.start): HighlightSpan {
  const name = text.slice(at.start, at.end);
  const number = numberOfNode(name);
  if (number === undefined) return { kind: "node", ...at };
  const icon = { style: number.value % iconStyleCount, label: number.label, column };
  return { kind: "node", ...at, icon };
}

/** The nodes of a cluster differ in their hosts or in their ports. The lab's node 1 is 127.0.0.1:8000. */
export function numberOfNode(name: string): { value: number; label: string } | undefined {
  const address = /(?:\.(\d{1,3})|localhost)[:_]\d{1,4}(\d)(?!\d)/.exec(name);
  if (address !== null) return { value: Number(address[1] ?? 1) + Number(address[2]), label: "@" };
  // Docker Compose adds a number to each service, as in `raft-a-1`.
  const words = nodeInName.exec(name)?.[0] ?? name.replace(/(?<=[_-][a-z])[_-]1$/i, "");
  // The digits within a word, as in `k8s` or a hash, are no number.
  const digits = /(?<![a-z\d])[a-z]*(\d{1,9})(?![a-z\d])/i.exec(words)?.[1];
  if (digits?.length === 4) return { value: Number(digits.at(-1)) + 1, label: "@" };
  if (digits !== undefined)
    return { value: Number(digits), label: digits.length === 1 ? digits : "#" };
  const letter = /[ _-]([a-z])$/i.exec(words)?.[1];
  return letter === undefined ? undefined : { value: parseInt(letter, 36) - 9, label: letter };
}

/** The name of the node that printed a line: its container, or the name with which its message begins. `record` is the message of a line in JSON. */
export function findWriter(
  text: string,
  record: ColumnSpan | undefined,
): HighlightSpan | undefined {
  const at =
    record !== undefined && text.startsWith("{")
      ? writerOfRecord(text, record)
      : writerOfText(text);
  return at && nodeSpan(text, at, 0);
}

function writerOfRecord(text: string, { start, end }: ColumnSpan): ColumnSpan | undefined {
  const field = findField(text);
  if (field !== undefined) return field;
  const message = text.slice(start, end);
  const name = nameAtStart.exec(message)?.slice(1).find(Boolean);
  const at = name === undefined ? undefined : findName(message, name);
  return at && { start: start + at.start, end: start + at.end };
}

function writerOfText(text: string): ColumnSpan | undefined {
  const { source, message } = parsePrintedLine(text);
  const container = source.split(/[ /]/).find(mayNameNode);
  const name = container ?? nameAtStart.exec(message)?.slice(1).find(Boolean);
  if (name === undefined) return undefined;
  // A logger's field `node=2` is `node 2` in the message.
  return findName(text, name) ?? findField(text);
}

const nameAtStart =
  /^(?:\[[A-Za-z ]{1,20}\] ){0,2}(?:[[(<]?((?:node|server|peer|replica|raft)(?:[ _#:=-]{0,2}\d{1,5}|[ _-][a-z])|[snp]\d{1,3}|(?:\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3}|localhost):\d{4,5})\b(?![./]\w)|(\[\d{1,2}\])|\[[a-z]{1,20} (id=\d{1,3})\])/i;

function findName(text: string, name: string): ColumnSpan | undefined {
  for (let start = text.indexOf(name); start !== -1; start = text.indexOf(name, start + 1)) {
    const end = start + name.length;
    const isPart = /\d/.test(text[end] ?? "") || /[a-z]{2}/i.test(text.slice(start - 1, start + 1));
    if (!isPart) return { start, end };
  }
  return undefined;
}

function findField(text: string): ColumnSpan | undefined {
  const field = writerField.exec(text);
  if (field === null) return undefined;
  const end = field.index + field[0].length;
  return { start: end - (field[1] ?? "").length, end };
}

const writerField =
  /[{, ]"?(?:(?:node|server|replica|raft|my|self)(?:[_-]?[iI][dD])?|me|id)(?:": ?"?|=)((?:node-?|[nsS])?\d{1,3})(?=[",} ]|$)/;

import * as v from "valibot";
import type { Operation } from "../../src/rules/linearizability/index.ts";
import { issueText } from "../../src/sources/saved/codec/codec.ts";
import { readJson } from "../../src/trace/index.ts";

/** The operation as one line of JSON, without its newline. A history is JSON Lines. */
export function encodeOperation(operation: Operation): string {
  const { client, op, key, value, call, ret, result } = operation;
  return JSON.stringify({ client, op, key, value, call, ret, result });
}

/**
 * The operations that could be read from a history. The history is complete if `problems` is empty.
 */
export interface DecodedHistory {
  readonly operations: readonly Operation[];
  readonly problems: readonly HistoryProblem[];
}

/** A mistake in a history, and its line, counted from 1. */
export interface HistoryProblem {
  readonly line: number;
  readonly text: string;
}

/** The longest line that is read, in characters. */
const lineLimit = 4 * 1024 * 1024;

/**
 * The most problems that are reported for one history. The last one then says that there are more.
 */
const problemLimit = 1000;

/** Reads a history that somebody else may have written. Never throws. */
export function decodeHistory(text: string): DecodedHistory {
  const operations: Operation[] = [];
  const problems: HistoryProblem[] = [];
  for (const [index, line] of text.split("\n").entries()) {
    if (line.trim() === "") continue;
    const decoded = decodeOperation(line);
    if (typeof decoded !== "string") {
      operations.push(decoded);
    } else if (problems.length === problemLimit - 1) {
      problems.push({ line: index + 1, text: "there are more problems" });
      break;
    } else {
      problems.push({ line: index + 1, text: decoded });
    }
  }
  return { operations, problems };
}

/** Returns the operation in the line, or a text that says what is wrong with the line. */
function decodeOperation(line: string): Operation | string {
  const json = readJson(line, lineLimit);
  if (json.kind === "bad") return json.reason;
  const decoded = v.safeParse(operationSchema, json.value, { abortEarly: true });
  if (!decoded.success) return issueText(decoded.issues[0]);
  const operation = decoded.output;
  const { op, call, ret, result } = operation;
  if (ret === null && result !== null) return "result: nobody can know it without a ret";
  if (ret !== null && ret < call) return "ret: the answer comes before the call";
  if (op === "cas" && ret !== null && result === null) return "result: a cas has one";
  return operation;
}

const momentSchema = v.pipe(v.number(), v.finite());

const request = {
  client: v.string(),
  key: v.string(),
  call: momentSchema,
  ret: v.nullable(momentSchema),
};

const operationSchema = v.variant("op", [
  v.strictObject({
    ...request,
    op: v.literal("get"),
    value: v.null(),
    result: v.nullable(v.string()),
  }),
  v.strictObject({ ...request, op: v.literal("put"), value: v.string(), result: v.null() }),
  v.strictObject({ ...request, op: v.literal("append"), value: v.string(), result: v.null() }),
  v.strictObject({
    ...request,
    op: v.literal("cas"),
    value: v.strictObject({ from: v.nullable(v.string()), to: v.string() }),
    result: v.nullable(v.boolean()),
  }),
]);

import type { TraceEvent } from "../../trace/index.ts";
import type { Operation } from "./operation.ts";

/** What a client asks a student's node. */
export type ClientQuestion =
  | { readonly kind: "write"; readonly key: string; readonly value: string }
  | { readonly kind: "read"; readonly key: string };

export interface OperationOutcome {
  readonly kind: "ok" | "refused" | "unknown";
  /** What a read has returned; null if the key has no value. */
  readonly value?: string | null;
}

/** A question and its answer. `call` and `ret` count all questions and answers in their order. */
export interface Exchange {
  readonly node: number;
  readonly question: ClientQuestion;
  readonly call: number;
  /** Missing unless the node has confirmed the operation. */
  answer?: { readonly value: string | null; readonly ret: number; readonly at: TraceEvent };
}

/** The value that the question may set; null for a read. */
export function valueWritten({ question }: Exchange): string | null {
  return question.kind === "write" ? question.value : null;
}

/**
 * The operations on one key that are safe to judge. Each doubt is decided in favour of the program:
 *
 * - The key may have a value from an earlier run, so reads count only after the first confirmed write.
 * - A refused write may still happen: a deposed leader often refuses a command that is in its log. So it has
 *   an unknown outcome, as a write without an answer has.
 * - A value that nobody wrote may be the program's way to say "no value", so its read is left out.
 */
export function keyHistoryOf(exchanges: readonly Exchange[]): {
  readonly operations: ReadonlyMap<Operation, Exchange>;
  readonly hasForeignValue: boolean;
} {
  const written = new Set(exchanges.map(valueWritten));
  const read = new Set(exchanges.map(({ answer }) => answer?.value));
  const firstWrite = Math.min(...exchanges.map((each) => confirmedAt(each) ?? Infinity));
  const operations = new Map<Operation, Exchange>();
  let hasForeignValue = false;
  for (const exchange of exchanges) {
    const { question, call, answer } = exchange;
    const request = { client: "", key: question.key, call };
    const [value, ret] = [valueWritten(exchange), confirmedAt(exchange)];
    if (value !== null) {
      // If nobody has seen a write of unknown outcome, it may as well never happen.
      if (ret === null && !read.has(value)) continue;
      operations.set({ ...request, op: "put", value, ret, result: null }, exchange);
    } else if (answer !== undefined && call > firstWrite) {
      const get = { ...request, op: "get", value, ret: answer.ret, result: answer.value } as const;
      if (written.has(answer.value)) operations.set(get, exchange);
      else hasForeignValue = true;
    }
  }
  return { operations, hasForeignValue };
}

function confirmedAt({ question, answer }: Exchange): number | null {
  return question.kind === "write" ? (answer?.ret ?? null) : null;
}

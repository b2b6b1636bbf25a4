import type { TraceEvent } from "../../trace/index.ts";
import type { Assumption } from "../index.ts";
import type { Operation } from "./operation.ts";

/** What a client asks a student's node. */
export type KeyValueRequest =
  /** With `from`, it is a cas: the write happens only if the key has that value. */
  | { readonly kind: "write"; readonly key: string; readonly value: string; readonly from?: string }
  | { readonly kind: "read"; readonly key: string };

export interface OperationOutcome {
  /** `differs`: a cas has found another value. */
  readonly kind: "ok" | "differs" | "refused" | "unknown";
  /** What a read has returned; null if the key has no value. */
  readonly value?: string | null;
  /** Given if we only guess that the reply says "done". */
  readonly guess?: Assumption;
  /** Describes a reply that is not `ok`, as it follows the name of the node: "answered with error 11." */
  readonly reply?: string;
}

/** A request and its response. `call` and `ret` count all requests and responses in their order. */
export interface ClientExchange {
  readonly node: number;
  readonly request: KeyValueRequest;
  readonly call: number;
  /** Missing unless the node has confirmed the operation. */
  response?: {
    readonly value: string | null;
    readonly ret: number;
    readonly at: TraceEvent;
    /** The operation was a cas, and has found another value. */
    readonly differs?: boolean;
  };
  /** The guess on which the response rests. */
  guess?: Assumption | undefined;
}

/** The value that a cas needs; undefined for any other request. */
export function expectedCasValue({ request }: ClientExchange): string | undefined {
  return request.kind === "write" ? request.from : undefined;
}

/** The value that the request may set; null for a read. */
export function valueWritten({ request }: ClientExchange): string | null {
  return request.kind === "write" ? request.value : null;
}

/**
 * The operations on one key that are safe to check. Each doubt is decided in favour of the program:
 *
 * - The key may have a value from an earlier run, so reads count only after the first confirmed write.
 * - A refused write may still happen: a deposed leader often refuses a command that is in its log. So it has
 *   an unknown outcome, as a write without a response has.
 * - A value that nobody wrote may be the program's way to say "no value", so its read is left out.
 * - A cas may have found another value because of a write that nobody has seen. After such a write, a failed cas
 *   has an unknown outcome.
 */
export function keyHistoryOf(
  exchanges: readonly ClientExchange[],
  firstWrite = Math.min(...exchanges.map((each) => confirmedAt(each) ?? Infinity)),
): {
  readonly operations: ReadonlyMap<Operation, ClientExchange>;
  readonly hasForeignValue: boolean;
} {
  const written = new Set(exchanges.map(valueWritten));
  const read = new Set(exchanges.map((each) => expectedCasValue(each) ?? each.response?.value));
  const operations = new Map<Operation, ClientExchange>();
  let hasForeignValue = false;
  const isUnseen = (each: ClientExchange) => {
    const value = valueWritten(each);
    return value !== null && each.response === undefined && !read.has(value);
  };
  const firstUnseen = exchanges.find(isUnseen)?.call ?? Infinity;
  for (const exchange of exchanges) {
    const { request, call, response } = exchange;
    const operationBase = { client: "", key: request.key, call };
    const [value, ret] = [valueWritten(exchange), confirmedAt(exchange)];
    const from = call > firstWrite ? expectedCasValue(exchange) : undefined;
    if (value !== null && from !== undefined) {
      const cas = { ...operationBase, op: "cas", value: { from, to: value } } as const;
      if (response?.differs === true && response.ret < firstUnseen)
        operations.set({ ...cas, ret: response.ret, result: false }, exchange);
      else if (ret !== null || read.has(value))
        operations.set({ ...cas, ret, result: ret === null ? null : true }, exchange);
    } else if (value !== null) {
      // If nobody has seen a write of unknown outcome, it may as well never happen.
      if (ret === null && !read.has(value)) continue;
      operations.set({ ...operationBase, op: "put", value, ret, result: null }, exchange);
    } else if (response !== undefined && call > firstWrite) {
      const get = {
        ...operationBase,
        op: "get",
        value,
        ret: response.ret,
        result: response.value,
      } as const;
      if (written.has(response.value)) operations.set(get, exchange);
      else hasForeignValue = true;
    }
  }
  return { operations, hasForeignValue };
}

/** The history without the responses that rest on a guess. There, a write is known to be done once it is read. */
export function historyWithoutGuesses(
  exchanges: readonly ClientExchange[],
): ReturnType<typeof keyHistoryOf> {
  const firm = exchanges.map((each): ClientExchange => {
    const { node, request, call, guess } = each;
    return guess === undefined ? each : { node, request, call };
  });
  const sent = new Map(firm.map((each) => [valueWritten(each), each.call]));
  const done = firm.map((each) => {
    const { value = null, ret = Infinity } = each.response ?? {};
    const showsWrite = value !== null && (sent.get(value) ?? Infinity) < ret;
    return confirmedAt(each) ?? (showsWrite ? ret : Infinity);
  });
  return keyHistoryOf(firm, Math.min(...done));
}

function confirmedAt({ request, response }: ClientExchange): number | null {
  return request.kind === "write" && response?.differs !== true ? (response?.ret ?? null) : null;
}

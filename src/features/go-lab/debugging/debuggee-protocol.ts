/** The requests to the debugged program, and its responses. `virtual/go/debugging/stops.go` explains the fields. */
import * as v from "valibot";

export interface StopRequest {
  readonly statement?: number;
  readonly follow?: { readonly serial: number; readonly depth: number };
  readonly afterStep?: number;
  readonly next?: StatementPattern;
  readonly call?: number;
  readonly breakpoints?: readonly number[];
  readonly conditional?: readonly number[];
  readonly after?: number;
  readonly stays?: true;
}

/** With such a request the program needs no Delve, and never stops. */
export type ScanRequest = { readonly end: number | null } & (
  | { readonly last: StatementPattern }
  | { readonly watch: { readonly life: number; readonly path: readonly string[] } }
);

/** The sites are in ascending order. */
export interface StatementPattern {
  readonly node: number | null;
  readonly group?: string;
  readonly sites?: readonly number[] | undefined;
  readonly entries?: readonly number[];
}

/** The depth of Step Into. */
export const stepIntoDepth = 2 ** 30;

const threadSchema = v.object({
  /** The same in each run of a seed, unlike Go's own number `goroutine`. */
  serial: v.number(),
  goroutine: v.number(),
  node: v.pipe(
    v.number(),
    v.transform((node) => (node < 0 ? null : node)),
  ),
  /** Empty unless the node is in another group than the one that the panel shows. */
  group: v.string(),
  life: v.number(),
  isLeftOver: v.boolean(),
  entry: v.number(),
  depth: v.number(),
  back: v.number(),
});

export const haltSchema = v.object({
  statement: v.number(),
  site: v.number(),
  /** False if only a breakpoint has stopped the program. */
  hasArrived: v.boolean(),
  /** The statement has run already, and its goroutine now leaves the student's code. */
  isLeaving: v.boolean(),
  thread: threadSchema,
  others: v.optional(v.array(threadSchema), []),
  hits: v.optional(v.array(v.number()), []),
});

export const handshakeSchema = v.object({ process: v.pipe(v.number(), v.minValue(2)) });

export const foundStatementSchema = v.object({ statement: v.number(), step: v.number() });

/** A text is empty while the node has no such value. */
export const foundWriteSchema = v.object({
  statement: v.number(),
  isFirst: v.boolean(),
  before: v.string(),
  after: v.string(),
});

export type Halt = v.InferOutput<typeof haltSchema>;
export type StudentThread = Halt["thread"];

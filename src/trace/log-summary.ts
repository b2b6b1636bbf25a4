import * as v from "valibot";
import { readJson } from "./json.ts";
import { millisSchema } from "./schema-values.ts";

const unknownSpanSchema = v.object({ from: millisSchema, to: millisSchema, text: v.string() });

const uncertainEndSchema = v.object({
  node: v.string(),
  term: v.number(),
  from: millisSchema,
  to: millisSchema,
});

const logClockSchema = v.object({
  from: millisSchema,
  first: v.pipe(v.number(), v.finite()),
  at: millisSchema,
  length: millisSchema,
  /** Set if the lines are played without times. Then each takes one millisecond of the run. */
  countsLines: v.exactOptional(v.literal(true)),
});

const logSummarySchema = v.object({
  /** The lines that sum up who led. */
  answer: v.pipe(v.array(v.string()), v.readonly()),
  /** In order. */
  gaps: v.pipe(v.array(unknownSpanSchema), v.readonly()),
  /** Both are in order. A run that an older release has saved has neither. */
  ends: v.exactOptional(v.pipe(v.array(uncertainEndSchema), v.readonly())),
  clocks: v.exactOptional(v.pipe(v.array(logClockSchema), v.readonly())),
});

/** What played logs say as a whole. The events alone do not tell it. */
export type LogSummary = Readonly<v.InferOutput<typeof logSummarySchema>>;

/** A time of the run in which a leadership may be missing. `text` says what shows that. */
export type UnknownLeaderSpan = Readonly<v.InferOutput<typeof unknownSpanSchema>>;

/** The leadership of this node ended between two times of the run. Its term is 0 if it is unknown. */
export type UncertainLeadershipEnd = Readonly<v.InferOutput<typeof uncertainEndSchema>>;

/**
 * The clock of the lines from a time of the run on. It shows `first` at the run's time `at`, and the last line
 * comes `length` later.
 */
export type LogClock = Readonly<v.InferOutput<typeof logClockSchema>>;

/** The summary in the JSON of a saved run; undefined if it is damaged. */
export function parseLogSummary(text: string): LogSummary | undefined {
  const json = readJson(text, Infinity);
  const read = v.safeParse(logSummarySchema, json.kind === "json" ? json.value : undefined);
  return read.success ? read.output : undefined;
}

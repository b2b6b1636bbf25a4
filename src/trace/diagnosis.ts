import * as v from "valibot";
import { parseLegacyCause } from "./parse-legacy-cause.ts";
import { countSchema } from "./schema-values.ts";

// These objects are not strict, so that a later version can add fields to a saved diagnosis.

const list = <Item extends v.GenericSchema>(item: Item) => v.pipe(v.array(item), v.readonly());

const sourceLine = { file: v.string(), line: countSchema, function: v.string(), code: v.string() };
const roleSchema = v.picklist(["condition", "else", "write", "caller", "unreached"]);

const sourceLocationSchema = v.object({
  ...sourceLine,
  precision: v.picklist(["exact", "probable", "function"]),
  did: v.exactOptional(
    v.variant("kind", [
      v.object({ kind: v.literal("wrote"), name: v.string(), value: v.string() }),
      v.object({ kind: v.literal("leftUnset"), name: v.string() }),
      v.object({
        kind: v.picklist([
          "returned",
          "applied",
          "sent",
          "saved",
          "builtRequest",
          "readReply",
          "readState",
          "setLog",
          "reached",
        ]),
      }),
    ]),
  ),
  related: v.exactOptional(list(v.object({ ...sourceLine, role: roleSchema }))),
});

const partsSchema = v.object({
  fact: v.nullable(v.string()),
  details: v.optional(list(v.string())),
  cause: v.optional(v.string()),
  reason: v.optional(v.string()),
  mayRestOnWrongState: v.optional(v.boolean()),
  possibleCauses: v.optional(list(v.string())),
  advice: v.optional(v.string()),
  guess: v.optional(v.string()),
  remarks: v.optional(list(v.string())),
});

const causeSchema = v.object({
  check: v.string(),
  text: v.string(),
  fact: v.optional(v.string()),
  parts: v.optional(partsSchema),
  isHint: v.boolean(),
  section: v.string(),
  method: v.nullable(v.string()),
  node: v.nullable(countSchema),
  seconds: v.number(),
  repeats: countSchema,
  places: list(sourceLocationSchema),
});

const earlierSchema = v.object({
  ...causeSchema.entries,
  seq: countSchema,
  isOrigin: v.optional(v.boolean()),
});

function migrateCause<Saved extends v.InferOutput<typeof causeSchema>>(cause: Saved): Saved {
  return { ...cause, parts: cause.parts ?? parseLegacyCause(cause.text, cause.fact) };
}

const stepSchema = v.object({ text: v.string(), seq: v.optional(countSchema) });

const serviceSchema = v.object({
  raft: v.picklist(["held", "partlyJudged", "suspect", "broken", "brokenToo"]),
  symptom: v.optional(v.string()),
  requests: list(v.object({ text: v.string(), steps: list(stepSchema) })),
  notes: list(v.string()),
  answer: v.optional(v.object({ statement: countSchema, place: sourceLocationSchema })),
});

export const violationKinds = [
  "twoCommands",
  "outOfOrder",
  "twoLeaders",
  "wrongSnapshot",
  "panic",
  "hang",
  "wrongIndex",
] as const;

const nodeLogSchema = v.object({
  node: countSchema,
  isUnknown: v.optional(v.boolean()),
  snapshotIndex: countSchema,
  entries: list(
    v.object({ index: countSchema, term: v.number(), command: v.nullable(v.string()) }),
  ),
});

const violationSchema = v.object({
  kind: v.picklist(violationKinds),
  steps: list(v.string()),
  mistake: v.optional(
    v.object({ step: countSchema, check: v.string(), place: v.optional(sourceLocationSchema) }),
  ),
  logs: v.optional(
    v.object({ source: v.picklist(["saves", "messages"]), nodes: list(nodeLogSchema) }),
  ),
});

/** A `Diagnosis`, as a saved run stores it. */
export const diagnosisSchema = v.object({
  test: v.string(),
  cause: v.nullable(v.pipe(causeSchema, v.transform(migrateCause))),
  earlier: v.optional(v.pipe(earlierSchema, v.transform(migrateCause))),
  seq: countSchema,
  complaint: v.string(),
  lastEvents: list(v.string()),
  evidence: v.optional(
    list(v.object({ text: v.string(), place: v.optional(sourceLocationSchema) })),
  ),
  harm: v.optional(violationSchema),
  service: v.optional(serviceSchema),
  library: v.optional(v.string()),
});

/** Reads a diagnosis from JSON; undefined if the text is none. */
export function parseDiagnosis(json: string): v.InferOutput<typeof diagnosisSchema> | undefined {
  try {
    return v.parse(diagnosisSchema, JSON.parse(json));
  } catch {
    return undefined;
  }
}

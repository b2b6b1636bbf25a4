import * as v from "valibot";
import { rules } from "../../../raft/index.ts";
import {
  configurationSchema,
  countSchema,
  dropReasonSchema,
  entriesSchema,
  extensionsSchema,
  failureSchema,
  indexSchema,
  limitsSchema,
  linkFaultFields,
  messageIdSchema,
  messageSchema,
  millisSchema,
  nodeIdSchema,
  nodeIdsSchema,
  originalMessageSchema,
  snapshotSchema,
  termSchema,
  timingSchema,
  runOriginSchema,
} from "../../../trace/index.ts";

// The records of a trace that are no events: what the trace is about, and the moment at which it begins.
// A record that needs a log has only the number of that log: see `LogWriter`.

const nullableNodeSchema = v.nullable(nodeIdSchema);
const nodeSetSchema = v.pipe(
  nodeIdsSchema,
  v.transform((nodes): ReadonlySet<string> => new Set(nodes)),
);
const list = <Item extends v.GenericSchema>(item: Item) => v.pipe(v.array(item), v.readonly());

const memberSchema = v.strictObject({ id: nodeIdSchema, name: v.string(), address: v.string() });

const installingSchema = v.strictObject({ snapshot: snapshotSchema, offset: countSchema });

const progressSchema = v.strictObject({
  peer: nodeIdSchema,
  nextIndex: indexSchema,
  matchIndex: indexSchema,
  isProbing: v.boolean(),
  underWay: countSchema,
  installing: v.nullable(installingSchema),
  heard: millisSchema,
  refusals: v.exactOptional(countSchema),
  refusedSince: v.exactOptional(millisSchema),
});

const changeSchema = v.strictObject({
  voters: nodeIdsSchema,
  learners: nodeIdsSchema,
  catchUp: v.exactOptional(
    v.strictObject({
      round: countSchema,
      index: indexSchema,
      entries: countSchema,
      began: millisSchema,
    }),
  ),
  isAwaited: v.boolean(),
});

const readStateSchema = v.strictObject({
  pending: list(
    v.strictObject({
      from: nodeIdSchema,
      id: v.string(),
      index: v.nullable(indexSchema),
      round: v.nullable(countSchema),
      deadline: millisSchema,
    }),
  ),
  round: countSchema,
  acknowledged: v.pipe(
    v.array(v.strictTuple([nodeIdSchema, countSchema])),
    v.transform((rounds): ReadonlyMap<string, number> => new Map(rounds)),
  ),
  sent: list(v.strictObject({ round: countSchema, time: millisSchema })),
  isLeaseGivenUp: v.boolean(),
});

const roleSchema = v.variant("kind", [
  v.strictObject({
    kind: v.literal("follower"),
    leaderId: nullableNodeSchema,
    preVotes: v.exactOptional(nodeSetSchema),
    receiving: v.exactOptional(
      v.strictObject({ index: indexSchema, term: termSchema, data: v.string() }),
    ),
  }),
  v.strictObject({ kind: v.literal("candidate"), votes: nodeSetSchema }),
  v.strictObject({
    kind: v.literal("leader"),
    progress: list(progressSchema),
    uncommitted: countSchema,
    heartbeatDeadline: millisSchema,
    transfer: v.nullable(v.strictObject({ to: nodeIdSchema, deadline: millisSchema })),
    change: v.nullable(changeSchema),
    reading: readStateSchema,
  }),
]);

/** A RaftState. `log` is the number of its log. */
const stateSchema = v.strictObject({
  id: nodeIdSchema,
  configurations: list(v.strictObject({ index: indexSchema, configuration: configurationSchema })),
  timing: timingSchema,
  extensions: extensionsSchema,
  limits: limitsSchema,
  ignoring: list(v.picklist(rules.map(({ id }) => id))),
  currentTerm: termSchema,
  votedFor: nullableNodeSchema,
  log: countSchema,
  snapshot: v.nullable(snapshotSchema),
  role: roleSchema,
  commitIndex: indexSchema,
  savedIndex: indexSchema,
  electionDeadline: millisSchema,
  leaderHeard: v.nullable(millisSchema),
  forwarded: list(v.strictObject({ id: v.string(), deadline: millisSchema })),
  random: v.pipe(v.number(), v.safeInteger()),
});

const lifeSchema = v.variant("kind", [
  v.strictObject({
    kind: v.literal("running"),
    crashPlanned: v.exactOptional(v.literal(true)),
  }),
  v.strictObject({ kind: v.literal("crashed") }),
  v.strictObject({ kind: v.literal("failed"), failure: failureSchema }),
]);

/** A NodeView. `log` is the number of its log. */
const nodeViewSchema = v.strictObject({
  id: nodeIdSchema,
  life: lifeSchema,
  currentTerm: termSchema,
  votedFor: nullableNodeSchema,
  role: v.picklist(["follower", "candidate", "leader"]),
  leaderId: nullableNodeSchema,
  log: countSchema,
  logStart: indexSchema,
  savedIndex: indexSchema,
  commitIndex: indexSchema,
  lastApplied: indexSchema,
  configuration: configurationSchema,
  variables: v.exactOptional(list(v.strictTuple([v.string(), v.string()]))),
  indexShift: v.exactOptional(v.pipe(v.number(), v.safeInteger())),
  logged: v.exactOptional(
    v.strictObject({
      isHearsay: v.boolean(),
      hasRole: v.boolean(),
      logEnd: v.nullable(v.strictObject({ index: indexSchema, term: v.nullable(termSchema) })),
      commitIndex: v.nullable(indexSchema),
      lastApplied: v.nullable(indexSchema),
    }),
  ),
});

const lossSchema = v.strictObject({
  time: millisSchema,
  reason: dropReasonSchema,
});

const refusalsSchema = v.strictObject({
  term: termSchema,
  by: nodeSetSchema,
  granted: v.exactOptional(nodeSetSchema),
});

export const recordSchema = v.variant("record", [
  /**
   * What the trace is about, and when the run took place. `date` and `run` are null if the trace was made
   * from another trace that does not have them.
   */
  v.strictObject({
    record: v.literal("about"),
    members: list(memberSchema),
    date: v.nullable(countSchema),
    run: v.nullable(runOriginSchema),
  }),
  /**
   * A remark about the moment before this line. `by` is `scenario`, `diagnosis`, `logs`, or `user` for a bookmark.
   * A reader skips the remarks of an author that it does not know.
   */
  v.strictObject({
    record: v.literal("remark"),
    by: v.string(),
    text: v.string(),
    details: v.string(),
  }),
  /**
   * A finding about the moment before this line, made while a student's program was recorded. The trace
   * alone is not enough to find it again. `because` has the numbers of the events that prove it.
   */
  v.strictObject({
    record: v.literal("finding"),
    check: v.string(),
    text: v.string(),
    section: v.string(),
    isHint: v.boolean(),
    method: v.nullable(v.string()),
    because: list(countSchema),
  }),
  /**
   * A new log. `like` names an earlier log that has the same entries up to `until`. `entries` are the
   * next ones.
   */
  v.strictObject({
    record: v.literal("log"),
    start: indexSchema,
    startTerm: termSchema,
    like: v.nullable(v.strictObject({ log: countSchema, until: indexSchema })),
    entries: entriesSchema,
  }),
  /** More entries of the newest log. */
  v.strictObject({ record: v.literal("entries"), entries: entriesSchema }),
  /**
   * A `started` event of a node with a long log. `log` is the number of that log; the event itself has no
   * entries.
   */
  v.strictObject({ record: v.literal("start"), log: countSchema, event: v.unknown() }),
  /**
   * A node at the moment at which the trace begins. `state` is null if the node is down, and `snapshot` is
   * then its snapshot, if it has one.
   */
  v.strictObject({
    record: v.literal("node"),
    view: nodeViewSchema,
    state: v.nullable(stateSchema),
    snapshot: v.exactOptional(snapshotSchema),
  }),
  /** A message that is under way when the trace begins, or that was lost shortly before. */
  v.strictObject({
    record: v.literal("flight"),
    id: messageIdSchema,
    message: messageSchema,
    sent: millisSchema,
    arrival: v.nullable(millisSchema),
    original: v.exactOptional(originalMessageSchema),
    lost: v.nullable(lossSchema),
  }),
  /** A message that had ended when the trace begins, but which the network copied later. */
  v.strictObject({ record: v.literal("landed"), id: messageIdSchema, message: messageSchema }),
  /** The moment at which the trace begins. Its nodes and messages are in the lines before. */
  v.strictObject({
    record: v.literal("moment"),
    seq: countSchema,
    time: millisSchema,
    timing: v.nullable(timingSchema),
    view: v.strictObject({
      paused: v.boolean(),
      speed: v.pipe(v.number(), v.finite(), v.minValue(0)),
      cutLinks: v.pipe(
        v.array(v.string()),
        v.transform((links): ReadonlySet<string> => new Set(links)),
      ),
      disturbances: list(v.strictObject(linkFaultFields)),
    }),
    refusals: v.pipe(
      v.array(v.strictTuple([nodeIdSchema, refusalsSchema])),
      v.transform((refusals) => new Map(refusals)),
    ),
  }),
]);

/** A record after it was read. */
export type StoredRecord = v.InferOutput<typeof recordSchema>;
/** A record before it is written. */
export type RecordToStore = DeepReadonly<v.InferInput<typeof recordSchema>>;
export type RecordOf<Kind extends StoredRecord["record"]> = Extract<
  StoredRecord,
  { readonly record: Kind }
>;

/** The same type with everything in it readonly. */
type DeepReadonly<Value> = Value extends object
  ? { readonly [Key in keyof Value]: DeepReadonly<Value[Key]> }
  : Value;

import * as v from "valibot";
import { clusterSizes, maxSeed } from "../../../../commands/index.ts";
import {
  serializeTimedAction,
  timedActionFieldSchema,
} from "../../../../hosts/web/link/link-fields.ts";
import { wholeNumberSchema } from "../../../../sources/settings/index.ts";
import { requirementIds } from "../../marking/index.ts";

const version = 1;

/** docs/formats.md states these. A running cluster keeps that many events, so its report lacks none. */
export const labLimits = {
  events: 140_000,
  millis: 24 * 60 * 60 * 1000,
  flights: 2000,
  answerLength: 20_000,
};

const count = wholeNumberSchema(0, Number.MAX_SAFE_INTEGER);

/** The same seed and the same actions give the same run. */
const clusterSchema = v.object({
  seed: wholeNumberSchema(0, maxSeed),
  nodes: v.pipe(v.number(), v.values(clusterSizes)),
  /** When the cluster began, in milliseconds since 1970. */
  date: wholeNumberSchema(0, 2 ** 45),
  actions: v.array(timedActionFieldSchema),
  events: count,
  hasSeenLogs: v.boolean(),
});

const labSchema = v.object({
  version: v.literal(version),
  writer: v.optional(v.string()),
  cluster: clusterSchema,
  studentNumber: v.string(),
  answers: v.array(
    v.object({ question: v.string(), answer: v.string(), cluster: v.optional(v.string()) }),
  ),
  /** What the last download holds. */
  report: v.nullable(
    v.object({
      cluster: v.string(),
      /** The task by which `points` and `met` were counted. */
      task: v.string(),
      points: count,
      met: v.array(v.picklist([...requirementIds, "practice"])),
      lacksCatchUp: v.boolean(),
      /** The name, the student number and the answers, as one text. */
      typed: v.string(),
    }),
  ),
});

/** A student's lab in the web page. Their name is stored with their exercises. */
export type StoredLab = Readonly<v.InferOutput<typeof labSchema>>;
export type StoredCluster = StoredLab["cluster"];

export function newLab(nodes: number): StoredLab {
  return { version, cluster: newCluster(nodes), studentNumber: "", answers: [], report: null };
}

/** The seed is random, so that no two students have the same run. */
export function newCluster(nodes: number): StoredCluster {
  const [seed = 0] = crypto.getRandomValues(new Uint32Array(1));
  return { seed, nodes, date: Date.now(), actions: [], events: 0, hasSeenLogs: false };
}

export function clusterIdOf({ seed, date }: StoredCluster): string {
  return `${seed}-${date}`;
}

/** Whether all that the student has done with `other` was done with `one`, too. Pauses do not count. */
export function containsMovesOf(one: StoredCluster, other: StoredCluster): boolean {
  const movesOf = ({ seed, actions }: StoredCluster) =>
    actions
      .filter(({ action }) => action.kind !== "pause" && action.kind !== "resume")
      .map((each) => `${seed} ${serializeTimedAction(each)}`);
  const moves = movesOf(one);
  return movesOf(other).every((move, at) => move === moves[at]);
}

export function serializeLab(lab: StoredLab): string {
  const actions = lab.cluster.actions.map(serializeTimedAction);
  return JSON.stringify({ ...lab, cluster: { ...lab.cluster, actions } });
}

/** Undefined if the text is damaged, or of a newer version. */
export function parseLab(text: string): StoredLab | undefined {
  const read = v.safeParse(v.pipe(v.string(), v.parseJson(), labSchema), text);
  return read.success ? read.output : undefined;
}

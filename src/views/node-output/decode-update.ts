import * as v from "valibot";
import type { FollowUpdate } from "./protocol.ts";

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const role = v.picklist(["follower", "candidate", "leader"]);
const strings = v.record(v.string(), v.string());

const line = v.object({
  at: count,
  seq: count,
  time: v.number(),
  node: v.string(),
  term: count,
  role,
  text: v.string(),
  sign: v.nullable(
    v.picklist(["leads", "leader", "leaderless", "election", "done", "lost", "started", "down"]),
  ),
});

const surroundings = v.object({
  nodes: v.array(
    v.object({
      id: v.string(),
      name: v.string(),
      address: v.string(),
      what: v.picklist(["follower", "candidate", "leader", "down"]),
      term: count,
    }),
  ),
  moment: v.nullable(count),
  closeMillis: v.number(),
  hasEarlier: v.boolean(),
  hasLater: v.boolean(),
  hasFiles: v.boolean(),
});

const update = v.variant("kind", [
  v.object({
    kind: v.literal("closed"),
    why: v.picklist(["noCluster", "starting", "stopping", "untrusted"]),
    strings,
  }),
  v.object({
    kind: v.literal("opened"),
    surroundings,
    lines: v.array(line),
    before: v.array(line),
    strings,
  }),
  v.object({ kind: v.literal("changed"), surroundings, lines: v.array(line) }),
]);

/** Reads an update from the extension host; undefined if it is not one that we know. */
export function decodeFollowUpdate(raw: unknown): FollowUpdate | undefined {
  const { success, output } = v.safeParse(update, raw);
  return success ? output : undefined;
}

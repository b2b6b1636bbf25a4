import { paperOnly, paperTiming, usualLimits } from "../../../src/raft/index.ts";
import type { WorldSettings } from "./schedule.ts";

/**
 * Changes that make a world plainer: each removes an unusual setting. The ones that remove the most
 * come first.
 */
export const worldSimplifications: readonly ((world: WorldSettings) => WorldSettings)[] = [
  ({ sessionMillis: _sessionMillis, ...others }) => others,
  ({ limits: _limits, ...others }) => others,
  withMessagesOnly,
  (world) => ({ ...world, extensions: paperOnly }),
  ({ extensions: { preVote, checkQuorum }, ...others }) => {
    return { ...others, extensions: { preVote, checkQuorum } };
  },
  (world) => ({ ...world, timing: paperTiming }),
  (world) => ({ ...world, seed: 1 }),
];

/** Keeps only the limit on the entries of one message. Scenarios can express no other limit. */
function withMessagesOnly(world: WorldSettings): WorldSettings {
  if (world.limits === undefined) return world;
  const { entries } = world.limits.message;
  const message = { ...usualLimits.message, entries };
  return { ...world, limits: { ...usualLimits, message } };
}

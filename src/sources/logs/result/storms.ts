import type { Millis } from "../../../raft/index.ts";
import { claimsIn } from "../leaders/claims.ts";
import type { LeaderClaim } from "../leaders/leader-claim.ts";
import type { LoggedCluster } from "../runs/clusters.ts";

/** A series of leaderships of which each lasts only a second or two. */
export interface LeaderStorm {
  readonly claims: readonly LeaderClaim[];
  /** The time from the first leader to the last one. */
  readonly millis: Millis;
  /** False if the series is short, or if somebody may have crashed or cut off the leaders on purpose. */
  readonly isFault: boolean;
}

/** A leader whose heartbeats arrive leads for longer than this. */
const shortLeadership: Millis = 2_500;
const [minInStorm, minInFault] = [6, 10];

/** These tests of MIT's lab neither crash a node nor cut the network. */
const calmTests =
  /initial ?election|basic ?agree|RPC ?bytes?|RPC counts|TestCount|concurrent ?start/i;

export function* stormsIn(cluster: LoggedCluster): Generator<void, readonly LeaderStorm[]> {
  const claims = yield* claimsIn(cluster.statements);
  const storms: LeaderStorm[] = [];
  let start = 0;
  let teller: Teller | undefined;
  for (let at = 1; at <= claims.length; at++) {
    const pause = startOf(claims[at]) - startOf(claims[at - 1]);
    if (pause >= 0 && pause < shortLeadership) continue;
    const millis = startOf(claims[at - 1]) - startOf(claims[start]);
    if (at - start >= minInStorm && millis > 0) {
      const series = claims.slice(start, at);
      teller ??= tellerOf(cluster);
      const isFault = series.length >= minInFault && !mayBeOnPurpose(series, teller);
      storms.push({ claims: series, millis, isFault });
    }
    start = at;
  }
  return storms;
}

/** `every 600 ms`. */
export function formatStormRate({ claims, millis }: LeaderStorm): string {
  return `every ${Math.round(millis / (claims.length - 1))} ms`;
}

function startOf(claim: LeaderClaim | undefined): Millis {
  return claim?.first.at.time ?? NaN;
}

/** A leader that was not cut off learns of its successor within this time. */
const maxLearningDelayMillis: Millis = 100;

/** What has made the lines. */
type Teller = "program" | "student" | "calmTest" | "test";

function tellerOf({ test, statements: [first] }: LoggedCluster): Teller {
  if (test !== null) return calmTests.test(test.name) ? "calmTest" : "test";
  const lines = first?.log.statements ?? [];
  // A student's log may begin after the name of its test.
  if (lines.some(({ statement }) => statement.said.kind === "testEnds")) return "test";
  return lines.some(({ statement }) => statement.isOfStudent) ? "student" : "program";
}

function mayBeOnPurpose(claims: readonly LeaderClaim[], teller: Teller): boolean {
  if (teller !== "student") return teller === "test";
  const forced = claims.filter(({ end, last }, at) => {
    const hasCrashed = end?.how === "stopped" || end?.how === "restarted";
    const ledUntil = (end?.how === "steppedDown" ? end : last).at.time ?? NaN;
    return hasCrashed || ledUntil - startOf(claims[at + 1]) > maxLearningDelayMillis;
  });
  return 3 * forced.length >= claims.length;
}

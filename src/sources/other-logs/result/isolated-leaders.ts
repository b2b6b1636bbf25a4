import type { Millis } from "../../../raft/index.ts";
import { sanitizeForDisplay } from "../../file-text/index.ts";
import type { LeaderHistory } from "../leaders/leader-history.ts";
import { formatLogDuration, logTimeText } from "../lines/format-time.ts";
import { formatLogLocation } from "../lines/log-location.ts";
import { isRabbitGroup } from "../programs/rabbitmq.ts";
import type { LoggedCluster } from "../runs/clusters.ts";
import type { LeaderChangeClueFinder } from "./leader-change-clues.ts";
import { nodeNamesText, notableLeaderlessMillis } from "./leaderless.ts";
import type { LeadershipEnding } from "./leadership-endings.ts";

/** A time in which the leader in this row has no contact with half of the known members, or more. */
export interface IsolatedLeader {
  readonly row: number;
  /** How long it has lasted at least. */
  readonly millis: Millis;
  /** A sentence without its full stop. */
  readonly text: string;
}

/**
 * A leader of RabbitMQ does not step down without a majority. So no line of its group shows such an outage.
 *
 * We report when it has no contact with half of the known members for 10 s or more. This relies on the following
 * line, which is not logged after `rabbitmqctl stop_app` or for a short pause:
 *
 *     node rabbit@n2 down: connection_closed
 */
export function findIsolatedLeaders(
  { raftGroup = "", statements, mayBeSeveralRuns }: LoggedCluster,
  { leaderships, offset }: LeaderHistory,
  endings: readonly (LeadershipEnding | null)[],
  finder: LeaderChangeClueFinder,
  pathOf: (file: string) => string,
): readonly IsolatedLeader[] {
  if (!isRabbitGroup(raftGroup) || mayBeSeveralRuns) return [];
  const members = new Set(statements.map(({ node }) => node));
  return [...lossesOfMajority(finder, members)].flatMap(({ at, peers, to }) => {
    const row = leaderships.findLastIndex(({ from }) => (from ?? Infinity) <= at.time);
    const leadership = leaderships[row];
    if (leadership?.leader !== at.node) return [];
    const leadsOn = endings[row] === null && leadership.end.kind === "leadsOn";
    const ledUntil = leadsOn ? Infinity : (endings[row]?.earliest ?? at.time);
    const millis = Math.min(to, ledUntil) - at.time;
    if (millis < notableLeaderlessMillis) return [];
    const from = `from ${logTimeText(at.time, offset)}`;
    const period =
      millis === Infinity
        ? `${from} to the end of its log`
        : `for ${ledUntil < to ? "at least " : ""}${formatLogDuration(millis)}, ${from}`;
    const text = `${sanitizeForDisplay(at.node)} leads without contact with ${nodeNamesText(peers)} ${period} (${formatLogLocation(pathOf(at.log.file), at.line)})`;
    return { row, millis: millis === Infinity ? 0 : millis, text };
  });
}

/** Each line from which a node misses too many peers, and the time at which one of them is back. */
function* lossesOfMajority(finder: LeaderChangeClueFinder, members: ReadonlySet<string>) {
  const tooMany = Math.max(3, members.size) / 2;
  for (const lines of Map.groupBy(finder.contactChanges(), ({ node }) => node).values()) {
    const lost = new Set<string>();
    let open;
    for (const at of lines) {
      const peer = "peer" in at.said ? at.said.peer : null;
      // With fewer than three logs, any peer may be a member.
      if (peer === null || (members.size >= 3 && !members.has(peer))) continue;
      if (at.said.kind === "reconnects") lost.delete(peer);
      else lost.add(peer);
      if (open?.peers.some((each) => !lost.has(each))) {
        yield { ...open, to: at.time };
        open = undefined;
      }
      if (lost.size >= tooMany) open ??= { at, peers: [...lost].toSorted() };
    }
    if (open !== undefined) yield { ...open, to: Infinity };
  }
}

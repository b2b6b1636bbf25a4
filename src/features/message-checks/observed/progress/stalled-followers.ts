import { counted } from "../../../../cluster/index.ts";
import type { LogIndex, Millis } from "../../../../raft/index.ts";
import type { MistakeDescription } from "../model/mistake-description.ts";
import { callerClue, handlerClue, possibleCause } from "../model/clues.ts";
import type { NodeNumber } from "../model/facts.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import { sentFieldText, sentValue } from "../model/sent-value-text.ts";
import { progressTimeoutMillis, type CalmPeriod } from "../model/recent-calls.ts";
import { hasAcceptedEntries, refusalsIn, type RefusedAppend } from "./refusals.ts";
import {
  callsByTerm,
  durationText,
  endOfTerm,
  nodesMissingLastCommand,
  stallDetector,
} from "./stall.ts";

/** The time in which a follower refused all entries of one leader. */
interface Lag {
  readonly leader: NodeNumber;
  readonly follower: NodeNumber;
  readonly duration: Millis;
  readonly refusals: readonly RefusedAppend[];
  /** The prevLogIndex of the request that the follower accepted in the end, if it did. */
  readonly match: LogIndex | undefined;
  /** Whether the leader still led at the end, so that the logs are still as they were. */
  readonly isLast: boolean;
}

/** A leader may need a few tries to find where the logs match, and may repeat a request meanwhile. */
const minTries = 5;

/** The lags that took much of the time, of followers that lack the last command. The longest comes first. */
function lagsIn(calm: CalmPeriod, cluster: ObservedCluster): readonly Lag[] {
  const lags = callsByTerm(calm.exchanges, "AppendEntries").flatMap((leadership) => {
    const { node: leader, term } = leadership;
    const end = Math.min(endOfTerm(leader, term, cluster), calm.until);
    return nodesMissingLastCommand(calm, cluster).flatMap((follower) => {
      const sent = leadership.exchanges.filter(({ call }) => call.to === follower);
      const refusals = refusalsIn(sent, cluster);
      const [first, last] = [refusals[0], refusals.at(-1)];
      if (first === undefined || last === undefined || refusals.length < minTries) return [];
      const done = sent.find((each) => hasAcceptedEntries(each) && each.sent > last.sent);
      const duration =
        (done?.sent ?? Math.min(end, last.sent + progressTimeoutMillis / 2)) - first.sent;
      const match = done?.call.request.prevLogIndex;
      return [{ leader, follower, duration, refusals, match, isLast: end === calm.until }];
    });
  });
  const minDuration = Math.max(progressTimeoutMillis, (calm.until - calm.from) / 5);
  return lags
    .filter(
      ({ duration, match }) => duration >= (match === undefined ? minDuration : 2.5 * minDuration),
    )
    .toSorted((one, other) => other.duration - one.duration);
}

/** A follower refuses AppendEntries again and again, and the leader does not find where the logs match. */
export const nextIndexFindsMatch = stallDetector(
  "next-index-finds-match",
  ["success", "entries"],
  ["noAgreement"],
  (calm, cluster) => {
    const [lag] = lagsIn(calm, cluster);
    const [first, last] = [lag?.refusals[0], lag?.refusals.at(-1)];
    if (lag === undefined || first === undefined || last === undefined) return undefined;
    const { leader, follower, refusals, duration } = lag;
    const { call } = last;
    const { method } = call;
    const indexes = refusals.map(({ index }) => index);
    const lowest = Math.min(...indexes);
    const match = lag.match ?? (lag.isLast ? lastMatch(leader, follower, cluster) : undefined);
    const refuses = `node ${follower} refuses ${method} of node ${leader} ${counted(refusals.length, "time")}`;
    const blame = { call, at: first.call.replyEvent, because: [call.replyEvent] };
    const late = indexes.slice(-minTries);
    const hasNeverAccepted = lag.match === undefined;
    const refusesWhatMatches = late.every((index) => index <= (match ?? 0));
    if (hasNeverAccepted && refusesWhatMatches) {
      const why = whyItMatches(last.index, follower, cluster);
      const text = `${refuses}, in the end with ${sentFieldText(call, "prevLogIndex")}, although ${why}`;
      const checks = handlerClue(call);
      const term = last.index === 0 ? 0 : cluster.logOf(leader)?.entryAt(last.index)?.term;
      const { prevLogTerm = term } = call.request;
      if (term !== undefined && prevLogTerm === term)
        return { ...blame, text, node: follower, clues: [checks] };
      const sends = callerClue(call);
      if (term !== undefined) {
        const cause = `the leader sends ${sentFieldText(call, "prevLogTerm")}, but that entry is of term ${term}`;
        return {
          ...blame,
          text,
          reason: "wrong-previous-term",
          cause,
          node: leader,
          clues: [sends],
        };
      }
      const possibleCauses = [
        possibleCause("it checks the previous entry wrongly", checks),
        possibleCause("the leader sends a wrong PrevLogTerm", sends),
      ];
      return { ...blame, text, possibleCauses, node: follower };
    }
    // The sentence counts as the program does.
    const shift = (sentValue(call, "prevLogIndex") ?? last.index) - last.index;
    const goal = match === undefined || match >= lowest ? "" : `, and must reach ${match + shift}`;
    const { text: course, ...why } = courseOf(
      indexes.map((index) => index + shift),
      method,
    );
    const text = `${refuses}, and in ${durationText(duration)} PrevLogIndex ${course}${goal}`;
    return { ...blame, text, ...why, node: leader };
  },
);

function whyItMatches(
  index: LogIndex,
  follower: NodeNumber,
  { services }: ObservedCluster,
): string {
  if (index <= 0) return "every log matches before its first entry";
  const isInSnapshot = index <= services.of(follower).snapshotIndex;
  // A bug may have cut the log since.
  return `${isInSnapshot ? "its snapshot holds" : "it has stored"} that entry of the leader`;
}

/** How the prevLogIndex of the refused requests has moved, and what is wrong with that. */
function courseOf(indexes: readonly LogIndex[], method: string): MistakeDescription {
  const replies = { kind: "reply", method, variables: ["nextIndex"] } as const;
  const tells = handlerClue({ method });
  const possibleCauses = [
    possibleCause("the leader does not lower nextIndex after a refusal", replies),
    possibleCause("the follower's reply reports the wrong index to continue from", tells),
  ];
  const [first = 0, last = 0] = [indexes[0], indexes.at(-1)];
  const steps = indexes.slice(1).map((index, at) => index - (indexes[at] ?? index));
  const late = indexes.slice(Math.floor(indexes.length / 2));
  if (late.every((index) => index === last)) {
    const course =
      first === last ? `stays at ${last}` : `goes from ${first} to ${last} and stays there`;
    return { text: course, possibleCauses };
  }
  const [ups, downs] = [steps.filter((step) => step > 0), steps.filter((step) => step < 0)];
  if (downs.length === 0) {
    return { text: `goes up from ${first} to ${last}`, possibleCauses };
  }
  // Goroutines send out of order, so a falling index may rise now and then.
  const risesOften = ups.length > downs.length / 3;
  const returnsToStart = last >= first || late.includes(first);
  if (risesOften || returnsToStart) {
    const text = `goes back and forth between ${Math.max(...indexes)} and ${Math.min(...indexes)}`;
    return {
      text,
      possibleCauses: [
        possibleCause("the leader raises nextIndex again before the logs match", replies),
        possibleCause(
          "the follower refuses an index that matches, as after a restart from a snapshot",
          tells,
        ),
      ],
    };
  }
  const step = Math.max(1, Math.round((first - last) / downs.length));
  return {
    text: `goes from ${first} to ${last}, by about ${step} for each reply`,
    advice:
      "The follower must tell the leader where the conflicting term begins, or where its log ends, and the leader must continue from there",
    clues: [replies, tells],
  };
}

/** The last index at which two logs have the same term; undefined if we do not know them well enough. */
function lastMatch(
  one: NodeNumber,
  other: NodeNumber,
  cluster: ObservedCluster,
): LogIndex | undefined {
  const [rebuilt, theirRebuilt] = [cluster.logs.of(one), cluster.logs.of(other)];
  const sure = rebuilt.matchWith(theirRebuilt);
  const next = rebuilt.termAt(sure + 1);
  const differsNext = next !== undefined && theirRebuilt.lacks(sure + 1, next);
  if (differsNext && cluster.audit.isSound) return sure;
  const [own, theirs] = [cluster.logOf(one), cluster.logOf(other)];
  if (!cluster.hasSaved || own === undefined || theirs === undefined) return undefined;
  for (let index = Math.min(own.lastIndex, theirs.lastIndex); index > 0; index--) {
    const [term, theirTerm] = [own.entryAt(index)?.term, theirs.entryAt(index)?.term];
    if (term === undefined || theirTerm === undefined) return undefined;
    if (term === theirTerm) return index;
  }
  return 0;
}

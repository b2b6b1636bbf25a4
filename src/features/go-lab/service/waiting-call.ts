import type { Millis } from "../../../raft/index.ts";
import type { ServiceExplanation } from "./explanation.ts";
import { appliedTimeOf, committedEntriesOf, entryOutcomeOf, stepDownOf } from "./entry-outcome.ts";
import type { RequestAttempt, ServiceHistory, ServiceRequest } from "./history.ts";
import { hasReturned, requestText, serverText, testTimeText } from "./request-history.ts";

/** A right service may take this long to notice what has become of its entry. The tester allows a second. */
const timeoutMillis: Millis = 500;

/** Up to this rank, the node of the call knows that it can end. */
const lastAbandoned = 3;

/** A network that only loses calls does not lose so many in a row. */
const lastAttempts = 10;

type Reason = Pick<ServiceExplanation, "fact" | "perhaps" | "advice" | "waitsForRaft"> & {
  /** Of all calls that wait, one with the lowest rank says most. */
  readonly rank: number;
};

/**
 * The tester has waited in vain. `awaitsShutdown` is true if it waits for the calls on nodes that it has shut down.
 * Undefined if no call waits.
 */
export function explainWaitingCall(
  history: ServiceHistory,
  awaitsShutdown: boolean,
): ServiceExplanation | undefined {
  const { end } = history;
  const open = history.requests.filter(
    (each) => each.time <= end - timeoutMillis && !hasReturned(each, history),
  );
  const found = open.flatMap((request) => {
    const waiting = request.attempts.filter(({ life, time, reply, returned }) => {
      const isHeard = (life?.until ?? Infinity) > end || awaitsShutdown;
      const isOpen = Math.min(reply?.time ?? Infinity, returned?.time ?? Infinity) > end;
      return life !== undefined && isHeard && isOpen && time <= end - timeoutMillis;
    });
    const [attempt] = waiting;
    const reason = attempt ? reasonOfHandler(attempt, end) : reasonOfClerk(request, end);
    if (reason === undefined) return [];
    const goroutine = attempt?.goroutine ?? request.goroutine;
    return [{ ...reason, request, attempt: attempt ?? request.attempts.at(-1), goroutine }];
  });
  const [first] = found.toSorted((one, other) => one.rank - other.rank);
  if (first === undefined) return undefined;
  const { rank, request, fact, ...rest } = first;
  const whole = `${requestText(request)} ${fact}`;
  return {
    ...rest,
    rule: "calls-return",
    fact: whole,
    isAbandoned: rank <= lastAbandoned,
    requests: [request],
  };
}

function reasonOfHandler(attempt: RequestAttempt, end: Millis): Reason {
  const waits = `still waits at ${serverText(attempt)}`;
  const { until = Infinity } = attempt.life ?? {};
  if (until <= end) {
    const advice =
      "After Kill, Raft closes applyCh, and the service must then end all calls that wait";
    return { rank: 3, fact: `${waits}, which was shut down at ${testTimeText(until)}`, advice };
  }
  const entry = attempt.entries.at(-1);
  if (entry === undefined) return { rank: 4, fact: `${waits}, and no entry is known for it` };
  const its = `its ${entry.isSure ? "" : "probable "}entry ${entry.index}`;
  const [outcome, applied = Infinity] = [
    entryOutcomeOf(entry, attempt.group),
    appliedTimeOf(attempt, entry.index),
  ];
  if (applied <= end - timeoutMillis && attempt.life?.applied.has(entry.index) !== true) {
    const advice = "A call must also end if a snapshot takes the place of its entry";
    return {
      rank: 1,
      fact: `${waits}, although a snapshot covered ${its} at ${testTimeText(applied)}`,
      advice,
    };
  }
  if (applied <= end - timeoutMillis && outcome === "committed") {
    const fact = `${waits}, although the service there got ${its} from applyCh at ${testTimeText(applied)}`;
    return { rank: 0, fact, perhaps: appliedCausesOf(attempt, entry.index) };
  }
  const advice = "A call must end when its node is no longer the leader of that term";
  if (applied <= end - timeoutMillis && outcome === "replaced") {
    return {
      rank: 1,
      fact: `${waits}, although another leader's entry replaced ${its} at ${testTimeText(applied)}`,
      advice,
    };
  }
  const { time = Infinity } = stepDownOf(attempt, entry) ?? {};
  if (time <= end - timeoutMillis && outcome !== "committed") {
    const fact = `${waits}, which lost its leadership at ${testTimeText(time)}, before ${its} was committed`;
    return { rank: 2, fact, advice };
  }
  const state = {
    committed: "is committed, but Raft has not passed it to the service there",
    open: "is not committed",
    replaced: "was replaced on other nodes",
    unknown: "was not seen on applyCh",
  };
  return { rank: 6, fact: `${waits}: ${its} ${state[outcome]}`, waitsForRaft: true };
}

function appliedCausesOf({ life }: RequestAttempt, index: number): readonly string[] {
  const late = "the call began to listen only after Start, when its entry had already been applied";
  const missed = "the service does not wake this call";
  return life?.applied.has(index + 1) === true
    ? [late, missed]
    : [late, missed, "the goroutine that reads applyCh is blocked"];
}

/** No handler keeps the request, so the clerk itself goes on and on. */
function reasonOfClerk(request: ServiceRequest, end: Millis): Reason | undefined {
  const { clerk, attempts, omitted } = request;
  const last = attempts.at(-1);
  if (clerk === 0) return undefined;
  if (last === undefined)
    return { rank: 7, fact: "has not returned, and has called no node of Raft" };
  const count = attempts.length + omitted;
  const fact = `has not returned after ${count === 1 ? "1 try" : `${count} tries`}`;
  if (
    count >= lastAttempts &&
    attempts.slice(-lastAttempts).every(({ life }) => life === undefined)
  ) {
    const group = last.group.name === "" ? "" : ` of group ${last.group.name}`;
    return { rank: 5, fact: `${fact}, and its last ones have reached no node${group}` };
  }
  if (committedEntriesOf(request).length > 0) {
    return { rank: 5, fact: `${fact}, although it has become a committed entry` };
  }
  const turns = last.group.turns.filter(({ time }) => time <= end);
  const leader = turns.findLast(({ isLeader }) => isLeader);
  const isDeposed = turns.some((turn) => turn.node === leader?.node && turn.term > leader.term);
  if (leader === undefined || isDeposed) {
    return { rank: 8, fact: `${fact}, and no node is known to lead`, waitsForRaft: true };
  }
  const leads = `${serverText({ ...last, node: leader.node })} has led since ${testTimeText(leader.time)}`;
  if (attempts.some(({ entries }) => entries.length > 0)) {
    return {
      rank: 8,
      fact: `${fact}: ${leads}, but has committed none of them`,
      waitsForRaft: true,
    };
  }
  return { rank: 7, fact: `${fact}, and none has become an entry, although ${leads}` };
}

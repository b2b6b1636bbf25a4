import { counted } from "../../../../cluster/index.ts";
import { getOrInsert } from "../../../../platform/index.ts";
import type { Millis } from "../../../../raft/index.ts";
import type { Cause } from "../../../../rules/index.ts";
import { indexedAppendIn, isHeartbeat } from "../model/calls.ts";
import type { ObservedDetector } from "../model/detector.ts";
import type { Call, ClusterFact, NodeNumber } from "../model/facts.ts";
import { MaxByKey } from "../model/max-by-key.ts";
import { endsWithComplaint, needsWithoutMessages } from "../model/detector-needs.ts";
import { lastIndexOfSlice } from "../model/rebuilt-log.ts";
import { hasTesterComplaint } from "../model/test-end.ts";

/** The calls of one method that one node has made. */
interface Traffic {
  readonly call: Call;
  readonly receivers: Set<NodeNumber>;
  readonly from: Millis;
  until: Millis;
  count: number;
  heartbeats: number;
}

const selfCalls = "the tester also counts a node's calls to itself, which are not recorded";
const waitLonger = "The lab allows ten, so the leader must wait longer between them";

/**
 * If the tester complains about too many RPCs or bytes, says which node sent the most, and which calls. A flood of
 * heartbeats is also named in a test that passes.
 */
export const messagesAreFew: ObservedDetector = {
  id: "messages-are-few",
  needs: needsWithoutMessages({
    assumptions: ["message"],
    occasions: ["requests"],
    ending: endsWithComplaint("tooManyMessages", "tooManyBytes"),
  }),
  watch() {
    const sent = new Map<string, Traffic>();
    /** For each leader, follower and term: the last index for which the leader has got a success. */
    const matched = new MaxByKey<string>();
    const entries = { sent: 0, needless: 0 };
    const idle = new IdleHeartbeats();
    return (fact, found) => {
      idle.take(fact);
      if (fact.kind === "testEnded" && !fact.hasFailed && idle.flood !== undefined) {
        const { call, rate } = idle.flood;
        const text = `node ${call.from} sends about ${rate} heartbeats a second to node ${call.to}, while it has nothing to replicate`;
        found({
          about: "",
          call,
          at: call.requestEvent,
          certainty: "likely",
          node: call.from,
          text,
          advice: waitLonger,
        });
      }
      if (fact.kind === "called") note(sent, fact.call, fact.time);
      const append = indexedAppendIn(fact, "called") ?? indexedAppendIn(fact, "returned");
      if (append !== undefined) {
        const { from, to, request, reply, returned } = append;
        const link = `${from} ${to} ${request.term}`;
        const [match, { length }] = [matched.of(link), request.entries];
        if (fact.kind === "called") {
          entries.sent += length;
          entries.needless += Math.min(length, Math.max(match - request.prevLogIndex, 0));
        } else if (returned?.isOk === true && reply?.isGranted === true) {
          matched.raise(link, lastIndexOfSlice(request));
        }
      }
      if (!hasTesterComplaint(fact, "tooManyMessages", "tooManyBytes")) return;
      const [busiest] = [...sent.values()].toSorted((one, other) => other.count - one.count);
      if (busiest === undefined) return;
      const { call, count, heartbeats } = busiest;
      const rate = excessiveRateOf(busiest);
      // A leader that repeats what its followers have needs too many bytes at any rate of heartbeats.
      const explainsBytes = rate !== undefined && entries.needless <= entries.sent / 2;
      if (hasTesterComplaint(fact, "tooManyBytes") && !explainsBytes) return;
      const empty = heartbeats === 0 ? "" : `, ${heartbeats} of them without entries`;
      const text = `node ${call.from} sent the most messages: ${counted(count, "call")} of ${call.method}${empty}`;
      const blame = { about: "", call, certainty: "likely", node: call.from } as const;
      if (rate === undefined) return found({ ...blame, text, details: [selfCalls] });
      found({
        ...blame,
        text,
        details: [`each follower gets about ${rate} heartbeats a second`],
        advice: waitLonger,
      });
    };
  },
};

function note(sent: Map<string, Traffic>, call: Call, time: Millis): void {
  const about = `${call.from} ${call.method}`;
  let traffic = sent.get(about);
  if (traffic === undefined) {
    traffic = { call, receivers: new Set(), from: time, until: time, count: 0, heartbeats: 0 };
    sent.set(about, traffic);
  }
  traffic.receivers.add(call.to);
  traffic.until = time;
  traffic.count++;
  if (isHeartbeat(call)) traffic.heartbeats++;
}

/** Fewer heartbeats may be a short burst, and are too small to exceed the tester's limits. */
const minHeartbeats = 100;

/** Many solutions pass with two or three times the ten heartbeats a second that the lab allows. */
const highestRate = 40;

/** The heartbeats a second to each follower; undefined unless they come far too often. */
function excessiveRateOf({ receivers, from, until, heartbeats }: Traffic): number | undefined {
  const rate = Math.round((1000 * heartbeats) / receivers.size / Math.max(until - from, 1));
  return heartbeats < minHeartbeats || rate <= highestRate ? undefined : rate;
}

/** No test that counts messages passes at this many heartbeats a second. */
const floodRate = 400;

/** A shorter flood may come from goroutines that were held up, and now all send at once. */
const minFloodMillis: Millis = 100;

/** Measures the heartbeats while no client, entry or refusal gives the leader a reason to send. */
class IdleHeartbeats {
  flood: { readonly call: Call; readonly rate: number } | undefined;
  readonly #links = new Map<string, { readonly since: Millis; count: number }>();

  take(fact: ClusterFact): void {
    const isRefusal = fact.kind === "answered" && fact.call.reply?.isGranted === false;
    const isWork = fact.kind === "called" && !isHeartbeat(fact.call);
    const isAsked = fact.kind === "started" || fact.kind === "clientCalled";
    if (isRefusal || isWork || isAsked) return this.#links.clear();
    if (fact.kind !== "returned" || fact.call.returned?.isOk !== true) return;
    const { call, time } = fact;
    const link = getOrInsert(this.#links, `${call.from} ${call.to}`, () => ({
      since: time,
      count: 0,
    }));
    const [count, millis] = [link.count++, time - link.since];
    if (count < minHeartbeats || millis < minFloodMillis) return;
    const rate = Math.round((1000 * count) / millis);
    if (rate >= floodRate) this.flood ??= { call, rate };
  }
}

/** Whether a cause has measured too many heartbeats, which the delays of a seed cannot bring about. */
export function isHeartbeatExcess(cause: Cause | null): boolean {
  return cause?.check === "messages-are-few" && cause.parts?.advice !== undefined;
}

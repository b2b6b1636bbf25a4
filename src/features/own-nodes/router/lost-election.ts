import type { Millis, NodeId } from "../../../raft/index.ts";
import { citeRule, type Finding } from "../../../rules/index.ts";
import type { EventOf, TraceEvent } from "../../../trace/index.ts";
import { displayNameOfNodeId } from "../wire.ts";

/** Twice the longest election timeout that we have seen a course prescribe. */
const longSilenceMillis: Millis = 20_000;

const maxRefusals = 4;

/** Finds a majority that stays without a leader, because no election follows one that failed, or all fail (§5.2). */
export class LostElectionDetector {
  readonly #nodes: readonly NodeId[];
  /** The last request for a vote that could arrive. */
  #lastRequest: EventOf<"sent"> | undefined;
  /** The last refused vote between each two nodes, the newest last. */
  readonly #refusals = new Map<string, EventOf<"sent">>();
  #finding: Finding | undefined;

  constructor(nodes: readonly NodeId[]) {
    this.#nodes = nodes;
  }

  /** It is only a hint, because a timeout may be very long. */
  get finding(): Finding | undefined {
    return this.#finding;
  }

  take(event: TraceEvent): void {
    if (event.kind !== "sent" || event.arrival === null) return;
    const { kind } = event.message;
    if (kind === "RequestVote" || kind === "PreVote") this.#lastRequest = event;
    if (!("voteGranted" in event.message) || event.message.voteGranted) return;
    const pair = JSON.stringify([event.message.from, event.message.to]);
    this.#refusals.delete(pair);
    this.#refusals.set(pair, event);
  }

  /** `leaderlessSince` is undefined unless a majority is running and connected, and has no leader. */
  look(time: Millis, leaderlessSince: Millis | undefined): void {
    const request = this.#lastRequest;
    if (request === undefined || leaderlessSince === undefined || request.time < leaderlessSince)
      return;
    if (time - request.time >= longSilenceMillis) this.#finding ??= this.#silenceAfter(request);
    else if (request.time - leaderlessSince >= longSilenceMillis)
      this.#finding ??= this.#refusalsSince(leaderlessSince);
  }

  #refusalsSince(start: Millis): Finding | undefined {
    const refusals = [...this.#refusals.values()]
      .filter(({ time }) => time >= start)
      .slice(-maxRefusals);
    const last = refusals.at(-1);
    if (last === undefined) return undefined;
    const texts = refusals.map(
      ({ message: { from, to, term } }) =>
        `${displayNameOfNodeId(from)} refused ${displayNameOfNodeId(to)} in term ${term}`,
    );
    return {
      ...citeRule("observed", "refusal-has-reason"),
      certainty: "likely",
      text: `a connected majority held elections for ${longSilenceMillis / 1000} s, and no node was seen to lead. Most recently, ${texts.join("; ")}`,
      at: last,
      because: refusals.slice(0, -1),
      node: this.#nodes.indexOf(last.message.from),
    };
  }

  #silenceAfter(request: EventOf<"sent">): Finding {
    const { from, term } = request.message;
    return {
      ...citeRule("observed", "timeout-starts-election"),
      certainty: "likely",
      text: `${displayNameOfNodeId(from)} asked for votes in term ${term}, and was not seen to lead. No node of the connected majority asked again in the next ${longSilenceMillis / 1000} s. A candidate that has not won must start a new election when its timeout passes again`,
      at: request,
      because: [],
      node: this.#nodes.indexOf(from),
    };
  }
}

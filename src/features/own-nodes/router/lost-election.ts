import type { Millis, NodeId } from "../../../raft/index.ts";
import { citeRule, type Finding } from "../../../rules/index.ts";
import type { EventOf, TraceEvent } from "../../../trace/index.ts";
import { displayNameOfNodeId } from "../wire.ts";

/** Twice the longest election timeout that we have seen a course prescribe. */
const longSilenceMillis: Millis = 20_000;

/** Finds a majority that stays without a leader, because no election follows one that failed (§5.2). */
export class LostElectionDetector {
  readonly #nodes: readonly NodeId[];
  /** The last request for a vote that could arrive. */
  #lastRequest: EventOf<"sent"> | undefined;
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
  }

  /** `leaderlessSince` is undefined unless a majority is running and connected, and has no leader. */
  look(time: Millis, leaderlessSince: Millis | undefined): void {
    const request = this.#lastRequest;
    if (request === undefined || request.time < (leaderlessSince ?? Infinity)) return;
    if (time - request.time < longSilenceMillis) return;
    const { from, term } = request.message;
    this.#finding ??= {
      ...citeRule("observed", "timeout-starts-election"),
      certainty: "likely",
      text: `${displayNameOfNodeId(from)} asked for votes in term ${term}, and was not seen to lead. No node of the connected majority asked again in the next ${longSilenceMillis / 1000} s. A candidate that has not won must start a new election when its timeout passes again`,
      at: request,
      because: [],
      node: this.#nodes.indexOf(from),
    };
  }
}

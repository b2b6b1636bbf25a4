import type { FindingParts, RuleFoundIn } from "../../../rules/index.ts";
import type { RequestAttempt, ReturnLocation, ServiceRequest } from "./history.ts";

/** Why the tester has rejected a service, in terms of its requests. */
export interface ServiceExplanation extends Pick<
  FindingParts,
  "fact" | "cause" | "reason" | "advice"
> {
  readonly rule: RuleFoundIn<"clients">;
  /** The usual causes that the evidence leaves open, the likeliest first. */
  readonly perhaps?: readonly string[];
  /** True if the requests show only that Raft has made no progress. */
  readonly waitsForRaft?: true;
  /** True if a call goes on waiting, although its node knows what has become of it. */
  readonly isAbandoned?: boolean;
  /** The requests whose histories show it. */
  readonly requests: readonly ServiceRequest[];
  /** The attempt that has given the wrong response, or that waits. */
  readonly attempt: RequestAttempt | undefined;
  /** Where the wrong response was given. */
  readonly exit?: ReturnLocation | undefined;
  /** True if the servers have answered rightly, and the clerk has made the mistake. */
  readonly isOfClerk?: true;
  /** The goroutine that waits. */
  readonly goroutine?: number | undefined;
  /** The job in the service at which to look first. */
  readonly job?: "apply" | "snapshot";
}

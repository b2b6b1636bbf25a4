// Explains why the tester has rejected a service on top of Raft. The tester's verdict decides: nothing here
// checks a test that has passed.

export type { ServiceExplanation } from "./explanation.ts";
export { entryOutcomeOf } from "./entry-outcome.ts";
export type {
  ProposedEntry,
  RequestAttempt,
  ReturnLocation,
  ServerLife,
  ServiceGroup,
  ServiceHistory,
  ServiceRequest,
} from "./history.ts";
export { servingGroupsText } from "./serving-groups.ts";
export { hasReturned, requestHistoryOf } from "./request-history.ts";
export { explainWaitingCall } from "./waiting-call.ts";
export { explainMinorityResponse, explainWrongResponse } from "./wrong-response.ts";

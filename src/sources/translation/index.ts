export type { ObservedCall, TracedCall } from "./calls.ts";
export { Conventions, type ClassifiedRequest } from "./conventions.ts";
export {
  correctionsIn,
  findCorrections,
  noCorrections,
  type Corrections,
  type MethodCorrection,
} from "./corrections.ts";
export { studentCommandText } from "./entries.ts";
export { ReplyPredictor } from "./reply-predictor.ts";
export type { ObservedFact, ObservedHappened, ObservedState } from "./facts.ts";
export type { FieldValue } from "./field-value.ts";
export { idOf, replyMessage, requestMessage, shortFields } from "./figure-messages.ts";
export { isFields } from "./field-lookup.ts";
export type { IndexCounting } from "./index-counting.ts";
export type { Insight } from "./insight.ts";
export { NodeStates } from "./node-states.ts";
export { TraceWriter } from "./trace-writer.ts";
export {
  borrowedAmong,
  meaningsAlone,
  numberMeanings,
  type NumberMeaning,
  type ReplyFlagMeaning,
} from "./vocabulary.ts";

export type { ObservedCall, TracedCall } from "./calls.ts";
export { Conventions, type ClassifiedRequest } from "./conventions.ts";
export {
  correctionsIn,
  findCorrections,
  noCorrections,
  type Corrections,
  type MethodCorrection,
} from "./corrections.ts";
export { studentCommandText } from "./entry-interner.ts";
export { ReplyPredictor } from "./reply-predictor.ts";
export type { ObservedFact, ObservedState, UntimedObservedFact } from "./facts.ts";
export type { FieldValue } from "./field-value.ts";
export { abbreviateFields, idOf, replyMessage, requestMessage } from "./paper-messages.ts";
export { isFields } from "./field-lookup.ts";
export type { IndexNormalizer } from "./index-normalizer.ts";
export type { Insight } from "./insight.ts";
export { NodeStates } from "./node-states.ts";
export { TraceWriter } from "./trace-writer.ts";
export {
  findFallbackIndexName,
  meaningsOfName,
  numberMeanings,
  type NumberMeaning,
  type ReplyFlagMeaning,
} from "./vocabulary.ts";

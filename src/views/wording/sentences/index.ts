export { clientResponseText, membershipText, transferText } from "./response-text.ts";
export { commandText, configurationText, entryText, shortEntryText } from "./entry-text.ts";
export { entryProblemText, objectEntryExample } from "./entry-problem-text.ts";
export {
  eventLevelOf,
  eventLineText,
  eventLookOf,
  eventText,
  isInternalEvent,
  isMinorEvent,
  isSuccessResponse,
  isUserAction,
  type EventLevel,
} from "./event-text.ts";
export { failureText, ownerText } from "./failure-text.ts";
export { dropText, messageFields, messageLabel } from "./message-text.ts";
export { forecastTexts } from "./forecast-texts.ts";
export { refusalText } from "./refusal-text.ts";
export { overwrittenCommandsText } from "./replacement-text.ts";
export { explainCommitStatus } from "./explain-commit-status.ts";
export {
  byMemberOrder,
  createNameLookup,
  replaceIdsWithNames,
  type FormatContext,
} from "./format-context.ts";
export { electabilityText, electableText } from "./electability-text.ts";
export { receiptEffects } from "./receipt-effects.ts";

export { bareTimeText, minutesText, timeText } from "./time-text.ts";
export { roleText } from "./role-text.ts";
export { asSentence, withFullStop } from "./full-stop.ts";
export { logLengthText } from "./log-length-text.ts";
export { joinWithAnd, namesOrCount } from "./join-with-and.ts";
export { escapeMarkdown, fenceAround } from "./markdown.ts";
export { unobservedStateNote } from "./programs/unobserved-state-note.ts";
export type { CitedSentence, ForecastSentence } from "./cited-sentence.ts";
export {
  causeHeading,
  causeText,
  causeTexts,
  complaintBelowHeadline,
  diagnosisHeadline,
  diagnosisText,
  diagnosisTexts,
  earlierCauseLabel,
  evidenceHeading,
  evidenceTexts,
  formatSourceLocation,
  formatSupportingLine,
  hasObservedFact,
  reasonsTexts,
  repeatCountText,
  serviceFailureHeading,
  serviceFailureTexts,
  symptomTexts,
  testerComplaintText,
} from "./programs/format-diagnosis.ts";
export { alignColumns } from "./align-columns.ts";
export {
  counterexampleLines,
  formatCounterexample,
  isCauseInCounterexample,
  violationTexts,
  violationTitle,
  type FormattedCounterexample,
  type FormattedStep,
} from "./programs/format-counterexample.ts";
export {
  formatCauseLocation,
  locationLine,
  type FormattedLocation,
} from "./programs/format-cause-location.ts";
export type { FormattedLogs } from "./programs/format-logs.ts";
export { rowStatusText } from "./programs/row-status-text.ts";
export { exportPrivacyNotice } from "./privacy-notice.ts";
export { attemptText } from "./attempt-text.ts";
export type { EventIcon } from "./event-icon.ts";

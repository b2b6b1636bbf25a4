export {
  hasAllPoints,
  showsRuleViolation,
  type MarkedClass,
  type MarkedRequirement,
  type MarkedSubmission,
} from "./marked-submission.ts";
export { lineOfPuzzle, readTask, withPractice, type TaskProblem } from "./read-task.ts";
export {
  checkSubmission,
  collectEvidence,
  markEvidence,
  type CollectedEvidence,
  type SubmissionEvidence,
} from "./check-submission.ts";
export { markPracticeEvidence } from "./evidence/practice.ts";
export { RunEvidence, type RunInFile } from "./evidence/run.ts";
export {
  defaultTask,
  exampleTask,
  isPracticeOnly,
  requirementIds,
  type RequirementId,
  type Task,
} from "./task.ts";
export { classroom50Text, gradescopeText, missingForClassroom50 } from "./results/autograders.ts";
export { answerSheetOf } from "./results/answer-sheet.ts";
export { answersCsvText, csvText } from "./results/csv.ts";
export { jsonText } from "./results/json.ts";
export { markdownText } from "./results/markdown.ts";
export { formatMarksTable, formatSubmissionMarks } from "./results/table.ts";

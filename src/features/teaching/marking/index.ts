export {
  hasAllPoints,
  showsRuleViolation,
  type MarkedClass,
  type MarkedRequirement,
  type MarkedSubmission,
} from "./marked-submission.ts";
export { markSubmissionsJob } from "./node/mark-in-worker.ts";
export { markClass, markSubmission } from "./node/mark-class.ts";
export { lineOfPuzzle, readTask, type TaskProblem } from "./read-task.ts";
export { listSubmissionPaths, pathOnDisk, readSubmissionFile } from "./reading/browse.ts";
export type { StoredSubmission } from "./reading/listing.ts";
export { UnreadableSubmission } from "./reading/submission-file.ts";
export { markReport } from "./mark-one-submission.ts";
export { checkPracticeAnswers } from "./mark-practice.ts";
export { checkSubmission } from "./check-submission.ts";
export { defaultTask, exampleTask, isPracticeOnly, type RequirementId, type Task } from "./task.ts";
export { classroom50Text, gradescopeText, missingForClassroom50 } from "./results/autograders.ts";
export { answerSheetOf } from "./results/answer-sheet.ts";
export { answersCsvText, csvText } from "./results/csv.ts";
export { jsonText } from "./results/json.ts";
export { markdownText } from "./results/markdown.ts";
export { formatMarksTable, formatSubmissionMarks } from "./results/table.ts";
export { findTask, isTaskFile } from "./node/find-task.ts";
export { peopleInZip } from "./node/people-in-zip.ts";
export { openTask } from "./node/open-task.ts";
export { writeResults } from "./node/write-results.ts";

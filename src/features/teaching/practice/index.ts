export {
  AnswerStorage,
  type AnswerStorageBackend,
  type FallbackStorageBackend,
} from "./answer-storage.ts";
export type { CourseItem, CourseExercise } from "./course.ts";
export { isLessonId, type LessonId } from "./lessons.ts";
export { areFromDifferentStudents, mergeLoadedAnswers } from "./merge-loaded-answers.ts";
export { courseOutlineOf, rowOfItem, type OutlineRow } from "./outline.ts";
export { packTask, unpackTask, type PackedTask } from "./packed-task.ts";
export {
  PracticeSession,
  type PracticeOptions,
  type SavedPracticeState,
} from "./practice-session.ts";
export type { CourseStatus } from "./course-status.ts";
export { mergedAnswers } from "./merged-answers.ts";

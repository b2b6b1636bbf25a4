export { AnswerKeeper, type SparePlace } from "./answer-keeper.ts";
export type { CourseItem, CourseExercise } from "./course.ts";
export { isLessonId, type LessonId } from "./lessons.ts";
export { courseOutlineOf, rowOfItem, type OutlineRow } from "./outline.ts";
export { PracticeSession, type PracticePlace } from "./practice-session.ts";
export type { CourseStanding } from "./standing.ts";

export { AnswerKeeper, type SparePlace } from "./answer-keeper.ts";
export type { CourseItem, Exercise } from "./course.ts";
export { isLessonId, type LessonId } from "./lessons.ts";
export { outlineOf, rowOfItem, type OutlineRow } from "./outline.ts";
export { PracticeSession, type PracticePlace } from "./practice-session.ts";
export type { Standing } from "./standing.ts";

import type { PuzzleId } from "../puzzles/index.ts";
import type { QuestionKind } from "../questions/index.ts";
import type { LessonId } from "./lessons.ts";

/** Something that the practice page shows. The id of a puzzle may also be that of a teacher's own. */
export type CourseExercise =
  | { readonly kind: "puzzle"; readonly id: string }
  | { readonly kind: "questions"; readonly id: QuestionKind };

export type CourseItem = CourseExercise | { readonly kind: "lesson"; readonly id: LessonId };

export interface CourseChapter {
  readonly id: string;
  readonly title: () => string;
  /** `lesson` explains an exercise. */
  readonly items: readonly (CourseItem & { readonly lesson?: LessonId })[];
}

/** Each exercise comes after the lesson that explains it. The puzzles go from the easiest to the hardest. */
export const courseChapters: readonly CourseChapter[] = [
  {
    id: "elections",
    title: () => "Elections",
    items: [
      lesson("tour"),
      lesson("leader-election"),
      puzzle("second-vote", "leader-election"),
      lesson("terms"),
      lesson("split-vote"),
      puzzle("two-leaders", "leader-election"),
      lesson("crash-and-restart"),
      puzzle("forgotten-vote", "crash-and-restart"),
    ],
  },
  {
    id: "replication",
    title: () => "Replication",
    items: [
      lesson("heartbeats"),
      lesson("log-replication"),
      lesson("commit"),
      lesson("majority"),
      puzzle("hasty-leader", "commit"),
      puzzle("seat-sold-twice", "leader-election"),
      lesson("client-retries"),
    ],
  },
  {
    id: "new-leader",
    title: () => "A New Leader",
    items: [
      questions("election", "leader-election"),
      puzzle("empty-handed-leader", "leader-election"),
      lesson("network-partition"),
      puzzle("old-leader", "network-partition"),
      lesson("leader-hands-over"),
      lesson("membership-change"),
    ],
  },
  {
    id: "repair",
    title: () => "Repairing Logs",
    items: [
      lesson("conflicting-logs"),
      questions("reply", "conflicting-logs"),
      questions("repair", "conflicting-logs"),
      puzzle("wrong-history", "conflicting-logs"),
      questions("together", "conflicting-logs"),
      puzzle("late-request", "log-replication"),
      lesson("snapshot"),
    ],
  },
  {
    id: "safety",
    title: () => "What Is Safe",
    items: [
      lesson("reads"),
      puzzle("stale-read", "reads"),
      lesson("figure-8"),
      puzzle("majority-is-not-enough", "figure-8"),
      lesson("figure-8-committed"),
      questions("safe", "figure-8-committed"),
      questions("lost", "figure-8"),
      puzzle("figure-8", "figure-8"),
    ],
  },
];

export const courseExercises: readonly CourseExercise[] = courseChapters
  .flatMap(({ items }) => items)
  .flatMap((item) => (item.kind === "lesson" ? [] : [item]));

export function isSameItem(one: CourseItem, other: CourseItem): boolean {
  return one.kind === other.kind && one.id === other.id;
}

/** Undefined for a teacher's own puzzle. */
export function chapterOf(item: CourseItem): CourseChapter | undefined {
  return courseChapters.find(({ items }) => items.some((each) => isSameItem(each, item)));
}

export function lessonFor(exercise: CourseExercise): LessonId | undefined {
  return chapterOf(exercise)?.items.find((each) => isSameItem(each, exercise))?.lesson;
}

function lesson(id: LessonId) {
  return { kind: "lesson", id } as const;
}

function puzzle(id: PuzzleId, explainedBy: LessonId) {
  return { kind: "puzzle", id, lesson: explainedBy } as const;
}

function questions(id: QuestionKind, explainedBy: LessonId) {
  return { kind: "questions", id, lesson: explainedBy } as const;
}

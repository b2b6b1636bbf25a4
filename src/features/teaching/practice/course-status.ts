import { invariant, unreachable } from "../../../raft/index.ts";
import type { PracticeAnswers, PracticeTask } from "../answers/index.ts";
import { builtInLevel, isPuzzleId, type Level } from "../puzzles/index.ts";
import type { QuestionKind } from "../questions/index.ts";
import { courseExercises, isSameItem, type CourseItem, type CourseExercise } from "./course.ts";

/** What the workspace and the editor say, apart from the answers. */
export interface PracticeEnvironment {
  /** The teacher's own puzzles come with their texts. */
  readonly task: PracticeTask | null;
  /** What is wrong with the task, with its file and line. */
  readonly mistake: string | null;
  readonly hasTakenTour: boolean;
}

/** What the answers score. */
export interface PracticeScore {
  /** The teacher's own puzzles, by their ids. */
  readonly customLevels: ReadonlyMap<string, Level>;
  /** The puzzles whose stored moves win. */
  readonly won: ReadonlySet<string>;
  /** The right answers of each kind, up to the number that is needed. */
  readonly right: ReadonlyMap<QuestionKind, number>;
}

/** How many right answers finish a kind of question. */
export function rightAnswersNeeded(kind: QuestionKind, task: PracticeTask | null): number {
  return task?.questions.find((each) => each.kind === kind)?.count ?? 3;
}

/** How far a student is at one moment. */
export class CourseStatus {
  readonly environment: PracticeEnvironment;
  readonly answers: PracticeAnswers;
  /** What the task asks for, in its order. */
  readonly asked: readonly CourseExercise[];
  readonly #score: PracticeScore;

  constructor(environment: PracticeEnvironment, answers: PracticeAnswers, score: PracticeScore) {
    const { puzzles = [], questions = [] } = environment.task ?? {};
    this.environment = environment;
    this.answers = answers;
    this.asked = [
      ...puzzles.map(({ id }) => ({ kind: "puzzle", id }) as const),
      ...questions.map(({ kind: id }) => ({ kind: "questions", id }) as const),
    ];
    this.#score = score;
  }

  /** All exercises, each once: those of the task, and then the rest of the course. */
  get exercises(): readonly CourseExercise[] {
    return [...this.asked, ...courseExercises.filter((each) => !this.isAsked(each))];
  }

  /** The first exercise that is not done, or else the very first one. */
  get firstOpen(): CourseExercise {
    const { exercises } = this;
    const first = exercises.find((each) => !this.isDone(each)) ?? exercises[0];
    invariant(first !== undefined, "the course has an exercise");
    return first;
  }

  /**
   * Where Next leads: to the following exercise that is not done, and from the end back to one that was
   * skipped. The task is finished before the rest of the course.
   */
  after(exercise: CourseExercise): CourseExercise | undefined {
    const lists = this.isAsked(exercise) ? [this.asked, this.exercises] : [this.exercises];
    const open = lists.flatMap((list) => {
      const at = list.findIndex((each) => isSameItem(each, exercise));
      return [...list.slice(at + 1), ...list.slice(0, at)].filter((each) => !this.isDone(each));
    });
    const { exercises } = this;
    return open[0] ?? exercises[exercises.findIndex((each) => isSameItem(each, exercise)) + 1];
  }

  /** True if there is a task, and the answers get all its points. */
  get isTaskDone(): boolean {
    return this.asked.length > 0 && this.asked.every((each) => this.isDone(each));
  }

  isAsked(item: CourseItem): boolean {
    return this.asked.some((each) => isSameItem(each, item));
  }

  isDone(item: CourseItem): boolean {
    switch (item.kind) {
      case "lesson":
        if (item.id === "tour" && this.environment.hasTakenTour) return true;
        return this.answers.lessons.includes(item.id);
      case "puzzle":
        return this.#score.won.has(item.id);
      case "questions":
        return this.#rightOf(item.id) >= rightAnswersNeeded(item.id, this.environment.task);
      default:
        return unreachable(item);
    }
  }

  /** Undefined if neither we nor the task have such a puzzle. */
  level(id: string): Level | undefined {
    return isPuzzleId(id) ? builtInLevel(id) : this.#score.customLevels.get(id);
  }

  progressIn(kind: QuestionKind): { readonly earned: number; readonly needed: number } {
    return { earned: this.#rightOf(kind), needed: rightAnswersNeeded(kind, this.environment.task) };
  }

  tally(kind: QuestionKind): string {
    const { earned, needed } = this.progressIn(kind);
    return `${earned} of ${needed} right`;
  }

  /** The points that the task gives for an item which it asks for. */
  maxPointsFor(item: CourseItem): number {
    const { task } = this.environment;
    if (item.kind === "questions") return rightAnswersNeeded(item.id, task);
    return task?.puzzles.find(({ id }) => id === item.id)?.points ?? 0;
  }

  pointsFor(item: CourseItem): number {
    if (item.kind === "questions") return this.#rightOf(item.id);
    return this.isDone(item) ? this.maxPointsFor(item) : 0;
  }

  #rightOf(kind: QuestionKind): number {
    return this.#score.right.get(kind) ?? 0;
  }
}

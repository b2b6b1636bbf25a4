import { runInTimeSlices } from "../../../platform/index.ts";
import { invariant, unreachable } from "../../../raft/index.ts";
import type { Film, PracticeScreen, PracticeAction } from "../pages/practice/index.ts";
import { noAnswers, withSolution } from "../answers/index.ts";
import { isPuzzleId, PuzzleAttempt, puzzleIds, type Level } from "../puzzles/index.ts";
import type { QuestionKind } from "../questions/index.ts";
import type { AnswersChange, AnswerStorage } from "./answer-storage.ts";
import { chapterOf, lessonFor, type CourseItem, type CourseExercise } from "./course.ts";
import { PracticeChecker } from "./practice-checker.ts";
import { lessonTitle } from "./lessons.ts";
import { mergedAnswers } from "./merged-answers.ts";
import { itemTitle } from "./outline.ts";
import { CurrentQuestion } from "./current-question.ts";
import type { CourseStatus, PracticeEnvironment } from "./course-status.ts";

export interface PracticeOptions {
  /** The answers of a user who follows no course. */
  readonly ownStorage: AnswerStorage;
  /** True if students hand in a download. A finished task then leads to that, and not on through the course. */
  readonly hasDownload?: () => boolean;
  /** Looks at the workspace. `storage` is null unless the answers belong there. */
  readonly look: () => Promise<PracticeEnvironment & { readonly storage: AnswerStorage | null }>;
  /** Called after each step. The screen is the same object as before unless the page needs it. */
  readonly changed: (status: CourseStatus, screen: PracticeScreen | null) => void;
}

/** What the page shows, in a form that outlasts a reload of the window. */
export interface SavedPracticeState {
  readonly exercise: CourseExercise;
  readonly moves: readonly string[];
}

interface OpenPuzzle {
  readonly level: Level;
  readonly attempt: PuzzleAttempt;
}

type OpenExercise =
  | ({ readonly kind: "puzzle"; readonly id: string } & OpenPuzzle)
  /** A puzzle that no task names, such as one that a teacher is writing. Its wins are not stored. */
  | ({ readonly kind: "file"; readonly name: string } & OpenPuzzle)
  | { readonly kind: "questions"; readonly asked: CurrentQuestion };

/** Takes the actions of the practice page, stores what they achieve, and makes its screens. One step runs at a time. */
export class PracticeSession {
  readonly #options: PracticeOptions;
  readonly #checker = new PracticeChecker();
  /** The attempts in progress, by the id of the puzzle. */
  readonly #plays = new Map<string, OpenPuzzle>();
  /** The question that was last shown of each kind. It stays until the user asks for another one. */
  readonly #asked = new Map<QuestionKind, CurrentQuestion>();
  #storage: AnswerStorage;
  #latest: CourseStatus | undefined;
  #shown: OpenExercise | undefined;
  /** The exercise that the user has left for its lesson. */
  #left: CourseExercise | undefined;
  #film: Film | null = null;
  #screen: PracticeScreen | null = null;
  #turn = 0;
  #steps: Promise<unknown> = Promise.resolve();

  constructor(options: PracticeOptions) {
    this.#options = options;
    this.#storage = options.ownStorage;
  }

  /** Null while nothing is shown, or only a file that no task names. */
  get savedState(): SavedPracticeState | null {
    const shown = this.#shown;
    if (shown === undefined || shown.kind === "file") return null;
    const moves = shown.kind === "puzzle" ? shown.attempt.lines : [];
    return { exercise: exerciseOf(shown), moves };
  }

  /**
   * The first exercise that is not done, or the first of a task that waits for its download. But from a lesson,
   * the user returns to the exercise that led there.
   */
  get upNext(): CourseExercise {
    const left = this.#left;
    if (left !== undefined && !this.#status.isDone(left)) return left;
    return this.#status.asked.find((each) => this.#leadsToDownload(each)) ?? this.#status.firstOpen;
  }

  /** Reads the task and the answers again. Looking writes no new file. */
  refresh(): Promise<CourseStatus> {
    return this.#inTurn(async () => {
      await this.#look();
      return await this.#notify();
    });
  }

  /** As `refresh`, for a user who sets out to practise: earlier wins now go into the file of a course. */
  begin(): Promise<CourseStatus> {
    return this.#inTurn(async () => {
      await this.#look();
      await this.#carryOver();
      return await this.#notify();
    });
  }

  /** As `refresh`, for the next student at this computer: the moves of the last one are gone. */
  startAnew(): Promise<CourseStatus> {
    return this.#inTurn(async () => {
      await this.#look();
      this.#plays.clear();
      this.#film = null;
      const { savedState } = this;
      if (savedState !== null) this.#shown = this.#shownFor(savedState.exercise);
      return await this.#notify();
    });
  }

  /** Stores something that did not happen on the page, such as a name or a lesson that was watched. */
  store(change: AnswersChange): Promise<CourseStatus> {
    return this.#inTurn(async () => {
      await this.#look();
      await this.#carryOver();
      await this.#storage.change(change);
      return await this.#notify();
    });
  }

  /** Shows an exercise, after these moves or as the user left it. Returns false if there is no such puzzle. */
  open(exercise: CourseExercise, moves?: readonly string[]): Promise<boolean> {
    return this.#inTurn(async () => {
      if (this.#latest === undefined) await this.#look();
      const shown = this.#shownFor(exercise);
      if (shown === undefined) return false;
      if (shown.kind === "puzzle" && moves !== undefined) await shown.attempt.replay(moves);
      await this.#show(shown);
      return true;
    });
  }

  /** Shows the puzzle of a file. If the task asks for exactly this text, a win counts. */
  openFile(name: string, text: string, level: Level): Promise<void> {
    return this.#inTurn(async () => {
      await this.#look();
      const asked = this.#status.environment.task?.puzzles.find((each) => each.text === text);
      const shown = asked && this.#shownFor({ kind: "puzzle", id: asked.id });
      await this.#show(shown ?? { kind: "file", name, ...this.#newPlay(level) });
    });
  }

  /** Does what the user asks for on the screen of this turn. Returns the item to which they want to go, if any. */
  perform(action: PracticeAction, turn: number): Promise<CourseItem | undefined> {
    return this.#inTurn(async () => {
      const shown = this.#shown;
      if (shown === undefined || turn !== this.#turn) return undefined;
      const onward = this.#onward(action, shown);
      this.#left = onward?.kind === "lesson" ? this.savedState?.exercise : undefined;
      if (action.kind === "another" && onward?.kind === "questions") this.#asked.delete(onward.id);
      if (onward !== undefined) return onward;
      if (action.kind === "closeFilm") this.#film = null;
      else if (shown.kind === "questions") await this.#answer(action, shown.asked);
      else await this.#move(action, shown);
      await this.#notify();
      return undefined;
    });
  }

  /** Settles when every action so far is stored. */
  async settled(): Promise<void> {
    await this.#steps;
  }

  get #status(): CourseStatus {
    invariant(this.#latest !== undefined, "each first step looks at the workspace");
    return this.#latest;
  }

  #leadsToDownload(exercise: CourseExercise): boolean {
    const status = this.#status;
    return this.#options.hasDownload?.() === true && status.isTaskDone && status.isAsked(exercise);
  }

  #inTurn<Result>(step: () => Promise<Result>): Promise<Result> {
    const done = this.#steps.then(step);
    this.#steps = done.catch(() => {});
    return done;
  }

  async #look(): Promise<void> {
    const { look, ownStorage } = this.#options;
    const { storage, ...environment } = await look();
    const hasMoved = this.#storage !== (storage ?? ownStorage);
    this.#storage = storage ?? ownStorage;
    await this.#storage.refresh();
    await this.#check(environment);
    // A task has arrived while the user was practising.
    if (hasMoved && this.#shown !== undefined) await this.#carryOver();
  }

  /**
   * A new file begins with the puzzles and lessons that were done before the course. An existing one gets
   * nothing: it may be a student's, which a teacher has opened. Questions count only under a name.
   */
  async #carryOver(): Promise<void> {
    const { ownStorage } = this.#options;
    if (this.#storage === ownStorage || !this.#storage.isNew) return;
    await ownStorage.refresh();
    const { puzzles, lessons } = ownStorage.answers;
    if (puzzles.size + lessons.length === 0) return;
    await this.#storage.change((answers) =>
      mergedAnswers({ ...noAnswers, puzzles, lessons }, answers),
    );
  }

  #shownFor(exercise: CourseExercise): OpenExercise | undefined {
    if (exercise.kind === "questions") {
      const { answers } = this.#storage;
      const last = this.#asked.get(exercise.id);
      const asked = last?.fits(answers) ? last : CurrentQuestion.of(exercise.id, answers);
      this.#asked.set(exercise.id, asked);
      return { kind: "questions", asked };
    }
    const { id } = exercise;
    const level = this.#status.level(id);
    if (level === undefined) return undefined;
    const known = this.#plays.get(id);
    const play = known?.level === level ? known : this.#newPlay(level);
    this.#plays.set(id, play);
    return { kind: "puzzle", id, ...play };
  }

  #newPlay(level: Level): OpenPuzzle {
    return { level, attempt: new PuzzleAttempt(level) };
  }

  async #show(shown: OpenExercise): Promise<void> {
    this.#shown = shown;
    this.#left = undefined;
    this.#film = null;
    await this.#notify();
  }

  #onward({ kind }: PracticeAction, shown: OpenExercise): CourseItem | undefined {
    if (shown.kind === "file") return undefined;
    const exercise = exerciseOf(shown);
    if (kind === "next") return this.#status.after(exercise);
    if (kind === "another") return exercise;
    const id = lessonFor(exercise);
    return kind === "lesson" && id !== undefined ? { kind, id } : undefined;
  }

  async #answer(action: PracticeAction, asked: CurrentQuestion): Promise<void> {
    const shown = this.#status.answers;
    if (action.kind === "answer") {
      await this.#storage.change((answers) => asked.withPicked(answers, shown, action.picked));
    } else if (action.kind === "play" && action.film === "proof" && asked.isAnsweredIn(shown)) {
      this.#film = await runInTimeSlices(asked.question.proof());
    }
  }

  async #move(
    action: PracticeAction,
    shown: Exclude<OpenExercise, { kind: "questions" }>,
  ): Promise<void> {
    const { attempt } = shown;
    switch (action.kind) {
      case "move":
        if (attempt.move(action.line) && attempt.isWon && shown.kind === "puzzle") {
          await this.#storeWin(shown.id, attempt.lines);
        }
        return;
      case "undo":
        return await attempt.undo();
      case "startOver":
        return attempt.startOver();
      case "hint":
        return attempt.hint();
      case "play":
        if (action.film === "ruleBack") this.#film = await attempt.ruleRestoredFilm();
        if (action.film === "solution" && attempt.isWon) this.#film = await attempt.solutionFilm();
        return;
      case "answer":
      case "another":
      case "closeFilm":
      case "next":
      case "download":
      case "lesson":
        return;
      default:
        return unreachable(action);
    }
  }

  /** Stored moves stay only if they still win, and are no longer than the new ones. */
  async #storeWin(id: string, moves: readonly string[]): Promise<void> {
    await this.#carryOver();
    await this.#storage.refresh();
    const status = await this.#check();
    const stored = status.isDone({ kind: "puzzle", id })
      ? status.answers.puzzles.get(id)
      : undefined;
    if (stored !== undefined && stored.length <= moves.length) return;
    await this.#storage.change((answers) => withSolution(answers, id, moves));
  }

  async #check(environment = this.#status.environment): Promise<CourseStatus> {
    this.#latest = await this.#checker.check(environment, this.#storage.answers);
    return this.#latest;
  }

  async #notify(): Promise<CourseStatus> {
    const status = await this.#check();
    this.#followFiles();
    const screen = this.#shown && this.#screenOf(this.#shown);
    if (screen !== undefined && !isSameScreen(screen, this.#screen)) {
      this.#screen = { ...screen, turn: ++this.#turn };
    }
    this.#options.changed(status, this.#screen);
    return status;
  }

  /** The teacher may have changed the puzzle, and the answers may now lead to another question. */
  #followFiles(): void {
    const shown = this.#shown;
    if (shown === undefined || shown.kind === "file") return;
    const { answers } = this.#status;
    if (shown.kind === "questions" && shown.asked.fits(answers)) return;
    if (shown.kind === "puzzle" && shown.level === this.#status.level(shown.id)) return;
    // A puzzle that is gone can still be played. It may come back when its file is corrected.
    const renewed = this.#shownFor(exerciseOf(shown));
    if (renewed === undefined) return;
    this.#shown = renewed;
    this.#film = null;
  }

  #screenOf(shown: OpenExercise): PracticeScreen {
    const status = this.#status;
    const exercise = shown.kind === "file" ? undefined : exerciseOf(shown);
    const lesson = exercise && lessonFor(exercise);
    const offersDownload = exercise !== undefined && this.#leadsToDownload(exercise);
    const next = exercise && !offersDownload ? status.after(exercise) : undefined;
    return {
      turn: this.#turn,
      coursePosition: shown.kind === "file" ? shown.name : coursePositionText(exerciseOf(shown)),
      lesson: lesson === undefined ? null : lessonTitle(lesson),
      next: next === undefined ? null : itemTitle(next, status),
      offersDownload,
      warning: this.#storage.warning ?? status.environment.mistake,
      exercise: shown.kind === "questions" ? shown.asked.screen(status) : shown.attempt.screen,
      film: this.#film,
    };
  }
}

function exerciseOf(shown: Exclude<OpenExercise, { kind: "file" }>): CourseExercise {
  return shown.kind === "puzzle"
    ? { kind: "puzzle", id: shown.id }
    : { kind: "questions", id: shown.asked.kind };
}

/** A film can be long, and never changes. */
function isSameScreen(one: PracticeScreen, other: PracticeScreen | null): boolean {
  const textOf = (screen: PracticeScreen) => JSON.stringify({ ...screen, film: null });
  return other !== null && one.film === other.film && textOf(one) === textOf(other);
}

function coursePositionText(exercise: CourseExercise): string {
  const chapter = chapterOf(exercise)?.title() ?? "Your Task";
  if (exercise.kind === "questions") return `${chapter} · Questions`;
  if (!isPuzzleId(exercise.id)) return `${chapter} · Puzzle`;
  return `${chapter} · Puzzle ${puzzleIds.indexOf(exercise.id) + 1} of ${puzzleIds.length}`;
}

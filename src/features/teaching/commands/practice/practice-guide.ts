import { invariant } from "../../../../raft/index.ts";
import { withLesson, withStudentName, type PracticeAnswers } from "../../answers/index.ts";
import {
  courseOutlineOf,
  isLessonId,
  PracticeSession,
  rowOfItem,
  type CourseExercise,
  type CourseItem,
  type CourseStatus,
  type LessonId,
  type OutlineRow,
  type PracticeOptions,
} from "../../practice/index.ts";
import { readLevel } from "../../puzzles/index.ts";
import type { PracticeAction, PracticeScreen } from "../../pages/practice/index.ts";
import type { Practised, Refused, Host, OpenPuzzle } from "../../../../commands/index.ts";
import { askStudentName } from "./ask-student-name.ts";
import { exerciseNamed, practiseArgument } from "./practise-argument.ts";

/** What a host provides for practice: the page, the course's outline, and a place for the answers. */
export interface PracticeHost extends Pick<PracticeOptions, "ownStorage" | "look"> {
  /** Called after each step. The screen is null until an exercise is opened. */
  show(outline: readonly OutlineRow[], screen: PracticeScreen | null): void;
  /** Brings the page to the front. */
  reveal(): void;
  /** Marks the row of the exercise that the page shows. `opens` also brings the outline to the front. */
  select(row: OutlineRow, opens: boolean): void;
  /** The student's name, if the host knows it without asking. */
  knownName?(): Promise<string | undefined>;
  /** Hands the student the file with their answers, if the host keeps it in no folder. */
  download?(): Promise<void>;
  /** True if that file is what the student hands in. */
  isDownloadHandedIn?(): boolean;
  /** Opens the task at its mistake. */
  showMistake?(): Promise<void>;
  /** The moves of a puzzle from before a reload. Undefined leaves the puzzle as the session has it. */
  savedMoves?(puzzleId: string): readonly string[] | undefined;
}

/** Leads a student through the lessons, puzzles and questions of the course. */
export class PracticeGuide {
  readonly #host: Host;
  readonly #practiceHost: PracticeHost;
  /** How often the user has gone to an exercise. */
  #visits = 0;

  readonly session: PracticeSession;

  constructor(host: Host, practiceHost: PracticeHost) {
    this.#host = host;
    this.#practiceHost = practiceHost;
    this.session = new PracticeSession({
      ownStorage: practiceHost.ownStorage,
      hasDownload: () => practiceHost.isDownloadHandedIn?.() ?? false,
      look: practiceHost.look,
      changed: (status, screen) => practiceHost.show(courseOutlineOf(status), screen),
    });
  }

  /** The command Practise. */
  async practise(raw: unknown): Promise<Practised | Refused | undefined> {
    const host = this.#host;
    const wanted = practiseArgument(raw);
    const status = await this.session.begin();
    if (wanted.kind === "first")
      return await this.#go(this.session.upNext, status, { opensOutline: true });
    if (wanted.kind === "exercise") return await this.#go(exerciseNamed(wanted.id), status);
    if (wanted.kind === "lesson") {
      if (isLessonId(wanted.id)) return await this.#playLesson(wanted.id);
      return host.refuse(`There is no lesson “${wanted.id}”.`);
    }
    if (wanted.kind === "name")
      await this.#storeName(await askStudentName(status.answers.name, host));
    else await this.#practiceHost.showMistake?.();
    return undefined;
  }

  readonly openPuzzle: OpenPuzzle = async (name, text) => {
    const read = readLevel(text);
    invariant(read.kind !== "noGoal", "only a scenario with a goal is opened as a puzzle");
    if (read.kind === "problems") return read.problems;
    await this.session.openFile(name, text, read.level);
    this.#practiceHost.reveal();
    return [];
  };

  /** Does what the user asks for on the page. */
  async perform(action: PracticeAction, turn: number): Promise<void> {
    if (action.kind === "download") return await this.#practiceHost.download?.();
    const onward = await this.session.perform(action, turn);
    if (onward !== undefined) await this.#go(onward, await this.session.refresh());
  }

  /** The answers for a file. Those to a task need a name; undefined if the student does not give it. */
  async answersToSubmit(): Promise<PracticeAnswers | undefined> {
    const { answers, asked } = await this.session.refresh();
    if (asked.length === 0 || answers.name !== "") return answers;
    const why =
      "Your name goes into the file that you hand in. Use the same name as on your other work.";
    if (!(await this.#storeName(await askStudentName("", this.#host, why)))) return undefined;
    return (await this.session.refresh()).answers;
  }

  /** Counts the tour, or a scenario that comes with Raft Lab if it is a lesson, however the user came to play it. */
  async playedToEnd(name: string): Promise<void> {
    if (isLessonId(name)) await this.session.store((answers) => withLesson(answers, name));
  }

  async #go(
    item: CourseItem,
    status: CourseStatus,
    { opensOutline = false } = {},
  ): Promise<Practised | Refused | undefined> {
    if (item.kind === "lesson") return await this.#playLesson(item.id);
    const [host, practiceHost] = [this.#host, this.#practiceHost];
    const row = rowOfItem(courseOutlineOf(status), item);
    if (row !== undefined) practiceHost.select(row, opensOutline);
    const visit = ++this.#visits;
    if (!(await this.#hasName(item, status))) {
      // After a double click, the second prompt for the name has closed the first one.
      if (visit !== this.#visits) return undefined;
      const text = "These questions count for your task, so they need your name.";
      const again = { label: "Enter My Name", command: "raftLab.practise" } as const;
      return host.refuse(text, { ...again, argument: item.id });
    }
    const made = item.kind === "puzzle" ? practiceHost.savedMoves?.(item.id) : undefined;
    if (!(await this.session.open(item, made))) {
      return host.refuse(`There is no puzzle and no kind of question “${item.id}”.`);
    }
    practiceHost.reveal();
    return item;
  }

  /** Only the questions of a task need a name. Returns false if the student does not give it. */
  async #hasName(exercise: CourseExercise, status: CourseStatus): Promise<boolean> {
    const isNeeded = exercise.kind === "questions" && status.isAsked(exercise);
    if (!isNeeded || status.answers.name !== "") return true;
    return await this.#storeName(
      (await this.#practiceHost.knownName?.()) ?? (await askStudentName("", this.#host)),
    );
  }

  async #storeName(name: string | undefined): Promise<boolean> {
    if (name !== undefined) await this.session.store((answers) => withStudentName(answers, name));
    return name !== undefined;
  }

  async #playLesson(id: LessonId): Promise<Practised> {
    await (id === "tour" ? this.#host.execute("raftLab.startTour") : this.#host.playScenario(id));
    return { kind: "lesson", id };
  }
}

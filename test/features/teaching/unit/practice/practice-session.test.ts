import assert from "node:assert/strict";
import { test } from "node:test";
import {
  noAnswers,
  questionSeed,
  serializeAnswers,
  withLesson,
  withSolution,
  withStudentName,
  type PracticeTask,
} from "../../../../../src/features/teaching/answers/index.ts";
import {
  courseOutlineOf,
  PracticeSession,
  type CourseExercise,
} from "../../../../../src/features/teaching/practice/index.ts";
import { readLevel } from "../../../../../src/features/teaching/puzzles/index.ts";
import { generateQuestion } from "../../../../../src/features/teaching/questions/index.ts";
import type {
  PracticeScreen,
  PracticeAction,
} from "../../../../../src/features/teaching/pages/practice/index.ts";
import { FakeAnswerBackend } from "./fake-answer-backend.ts";

const first: CourseExercise = { kind: "puzzle", id: "second-vote" };
const second: CourseExercise = { kind: "puzzle", id: "two-leaders" };
const elections: CourseExercise = { kind: "questions", id: "election" };
const shortWin = ["wake n3", "deliver n3 to n2", "deliver n2 to n3"];
const longWin = ["wake n3", "deliver n3 to n1", ...shortWin.slice(1)];

const ownText = `title Elect n1
story Nobody leads.
goal Make n1 the leader.
nodes 3
allow wake deliver
win when role leader on n1
`;
const ownWin = ["wake n1", "deliver n1 to n2", "deliver n2 to n1"];

function taskWith(text = ownText): PracticeTask {
  const puzzles = [
    { id: "./own.raft", points: 3, text },
    { id: "second-vote", points: 1 },
  ];
  return { puzzles, questions: [{ kind: "election", count: 2 }] };
}

/** A student at a window. The answers are in `file` while there is a task, and otherwise in `own`. */
class Student {
  readonly own: FakeAnswerBackend;
  readonly file: FakeAnswerBackend;
  readonly session: PracticeSession;
  task: PracticeTask | null;
  mistake: string | null = null;
  /** What the file held when each screen was made. */
  readonly textsAtScreens: (string | null)[] = [];
  #screen: PracticeScreen | null = null;

  constructor(
    task: PracticeTask | null = null,
    own = new FakeAnswerBackend(),
    file = new FakeAnswerBackend(),
  ) {
    [this.task, this.own, this.file] = [task, own, file];
    const storage = file.storage();
    this.session = new PracticeSession({
      ownStorage: own.storage(),
      look: () => {
        const { task: now, mistake } = this;
        return Promise.resolve({
          task: now,
          mistake,
          hasTakenTour: false,
          storage: now && storage,
        });
      },
      changed: (_status, screen) => {
        this.#screen = screen;
        this.textsAtScreens.push(file.text);
      },
    });
  }

  get screen(): PracticeScreen {
    assert(this.#screen !== null);
    return this.#screen;
  }

  get puzzle() {
    assert(this.screen.exercise.kind === "puzzle");
    return this.screen.exercise;
  }

  get question() {
    assert(this.screen.exercise.kind === "question");
    return this.screen.exercise;
  }

  reloaded(): Student {
    return new Student(this.task, this.own, this.file);
  }

  action(action: PracticeAction) {
    return this.session.perform(action, this.screen.turn);
  }

  async play(exercise: CourseExercise, lines: readonly string[]): Promise<void> {
    assert(await this.session.open(exercise));
    await this.action({ kind: "startOver" });
    for (const line of lines) await this.action({ kind: "move", line });
  }

  async another(): Promise<void> {
    assert.deepEqual(await this.action({ kind: "another" }), elections);
    await this.session.open(elections);
  }

  /** Answers the open parts of the election with this number, or only some of them. */
  async answer(name: string, number: number, how: "right" | "wrong", count = Infinity) {
    const { parts } = generateQuestion("election", questionSeed(name, "election", number));
    const from = this.question.parts.length - 1;
    for (const { right, options } of parts.slice(from, from + count)) {
      const wrong = options.filter(({ id }) => !right.includes(id)).map(({ id }) => id);
      await this.action({ kind: "answer", picked: how === "right" ? right : wrong.slice(0, 1) });
    }
  }

  /** The rows of the tree whose first row has this label, each as a line. */
  async rows(label: string): Promise<readonly string[]> {
    const group = courseOutlineOf(await this.session.refresh()).find((row) => row.label === label);
    assert(group !== undefined, label);
    return [group, ...group.children].map(
      (row) => `${row.icon?.id === "pass-filled" ? "✓ " : ""}${row.label}: ${row.description}`,
    );
  }
}

test("a win is stored, ticks its row, and leads to the film with the rule back in and to the next puzzle", async () => {
  const student = new Student();
  await student.session.begin();
  assert.deepEqual(student.session.upNext.id, first.id);
  await student.play(first, shortWin);
  assert.equal(student.screen.coursePosition, "Elections · Puzzle 1 of 12");
  assert.equal(student.own.answers.puzzles.get(first.id)?.length, 3);
  assert.equal(student.file.text, null);
  const rows = await student.rows("Elections");
  assert.deepEqual([rows[0], rows[3]], ["Elections: 1 of 8", `✓ ${student.puzzle.title}: puzzle`]);
  // The side bar cuts off the end of a long row.
  assert((await student.rows("Repairing Logs")).includes("0/3 · What does the node reply?: "));
  await student.action({ kind: "play", film: "ruleBack" });
  assert.notEqual(student.screen.film, null);
  await student.action({ kind: "closeFilm" });
  assert.equal(student.screen.film, null);
  assert.equal((await student.action({ kind: "next" }))?.id, second.id);
});

test("a shorter win replaces a longer one, and a longer one replaces only moves that do not win", async () => {
  const student = new Student();
  student.own.text = serializeAnswers(withSolution(noAnswers, first.id, ["wake n3"]));
  assert.equal((await student.session.refresh()).isDone(first), false);
  const lengths = [];
  for (const lines of [longWin, shortWin, longWin]) {
    await student.play(first, lines);
    lengths.push(student.own.answers.puzzles.get(first.id)?.length);
  }
  assert.deepEqual(lengths, [4, 3, 3]);
});

test("moves that go on after the win count as in marking", async () => {
  const student = new Student();
  student.own.text = serializeAnswers(withSolution(noAnswers, first.id, [...shortWin, "wake n1"]));
  assert((await student.session.refresh()).isDone(first));
});

test("an attempt outlasts another exercise, a lesson and a reload", async () => {
  const student = new Student();
  await student.play(second, ["wake n1"]);
  await student.action({ kind: "hint" });
  await student.session.open(first);
  await student.session.open(second);
  assert.deepEqual([student.puzzle.made.length, student.puzzle.hints.length], [1, 1]);
  const lesson = await student.action({ kind: "lesson" });
  assert.deepEqual(lesson, { kind: "lesson", id: "leader-election" });
  assert.deepEqual(student.session.upNext, second);
  const [later, { savedState }] = [student.reloaded(), student.session];
  assert(savedState !== null);
  await later.session.open(savedState.exercise, savedState.moves);
  assert.deepEqual(later.puzzle.frame, student.puzzle.frame);
});

test("a double click moves once, and a look at unchanged files makes no new screen", async () => {
  const student = new Student();
  await student.session.open(second);
  const wake = { kind: "move", line: "wake n1" } as const;
  await Promise.all([student.action(wake), student.action(wake)]);
  const { screen } = student;
  assert.equal(student.puzzle.made.length, 1);
  await student.session.refresh();
  assert.equal(student.screen, screen);
});

test("before a win or an answer, no film and no field of the screen gives the solution away", async () => {
  const student = new Student();
  await student.session.open(first);
  await student.action({ kind: "play", film: "solution" });
  assert.equal(student.screen.film, null);
  await student.session.open(elections);
  await student.action({ kind: "play", film: "proof" });
  await student.action({ kind: "answer", picked: ["no such option"] });
  assert.equal(student.screen.film, null);
  assert.equal(student.question.parts.length, 1);
  assert.doesNotMatch(JSON.stringify(student.screen), /"(right|why|mistakes)"/);
});

test("a part is stored before it is explained, so a reload gives no second try", async () => {
  const student = new Student(taskWith());
  await student.session.open(elections);
  await student.answer("", 1, "wrong", 1);
  assert.match(student.textsAtScreens.at(-1) ?? "", /"number": 1, "picks": \[\["[^\]]+\]\]/);
  const later = student.reloaded();
  await later.session.open(elections);
  assert.deepEqual(later.question, student.question);
  await later.answer("", 1, "right");
  assert.deepEqual(
    [later.question.isRight, later.question.progress],
    [false, { earned: 0, needed: 2 }],
  );
  await later.action({ kind: "play", film: "proof" });
  assert.notEqual(later.screen.film, null);
  assert.deepEqual(await later.action({ kind: "another" }), elections);
  await later.session.open(elections);
  await later.answer("", 2, "right");
  assert.deepEqual(
    [later.question.isRight, later.question.progress],
    [true, { earned: 1, needed: 2 }],
  );
});

test("a finished question is still there after another exercise, until another one is asked for", async () => {
  const student = new Student();
  await student.session.open(elections);
  assert.equal(student.question.partCount, null);
  await student.answer("", 1, "right");
  const finished = student.question;
  assert.equal(finished.partCount, 2);
  await student.session.open(first);
  await student.session.open(elections);
  assert.deepEqual(student.question, finished);
  await student.another();
  assert.equal(student.question.isRight, null);
});

test("three right answers finish a kind, or as many as the task asks for", async () => {
  for (const [task, expected] of [
    [null, [false, false, true]],
    [taskWith(), [false, true, true]],
  ] as const) {
    const student = new Student(task);
    const done = [];
    await student.session.open(elections);
    for (const number of [1, 2, 3]) {
      await student.answer("", number, "right");
      const { earned, needed } = student.question.progress;
      done.push(earned === needed);
      await student.another();
    }
    assert.deepEqual(done, expected);
  }
});

test("a corrected name keeps the right answers, and changes the question that is not begun", async () => {
  const student = new Student(taskWith());
  await student.session.store((answers) => withStudentName(answers, "Ann Exmaple"));
  await student.session.open(elections);
  await student.answer("Ann Exmaple", 1, "right");
  await student.another();
  await student.session.store((answers) => withStudentName(answers, "Ann Example"));
  await student.answer("Ann Example", 2, "right");
  assert.deepEqual(student.question.progress, { earned: 2, needed: 2 });
});

test("the task stands first, with its points, the teacher's own puzzle and the name", async () => {
  const student = new Student(taskWith());
  await student.session.store((answers) => withStudentName(answers, "Ann"));
  await student.play(student.session.upNext, ownWin);
  assert.equal(student.screen.coursePosition, "Your Task · Puzzle");
  assert.equal(courseOutlineOf(await student.session.refresh())[0]?.label, "Your Task");
  assert.deepEqual(await student.rows("Your Task"), [
    "Your Task: 3 of 6 points",
    "✓ 3/3 · Elect n1: puzzle",
    "0/1 · The second vote: ",
    "0/2 · Who can be elected?: ",
    "Ann: Change…",
  ]);
});

test("Next finishes the task before the rest of the course, also what was skipped", async () => {
  const student = new Student(taskWith());
  await student.session.open(elections);
  assert.deepEqual(await student.action({ kind: "next" }), { kind: "puzzle", id: "./own.raft" });
});

test("wins and lessons from before a course begin its file, but enter no file that exists", async () => {
  const student = new Student();
  await student.play(first, shortWin);
  await student.session.store((answers) => withLesson(answers, "commit"));
  student.task = taskWith();
  const later = student.reloaded();
  await later.session.refresh();
  assert.equal(later.file.text, null);
  assert((await later.session.begin()).isDone(first));
  assert.deepEqual(later.file.answers, student.own.answers);
  later.file.text = serializeAnswers(noAnswers);
  assert.equal((await later.session.begin()).isDone(first), false);
});

test("when the teacher changes a puzzle, the page shows the new one, and the old win is checked again", async () => {
  const student = new Student(taskWith());
  const own: CourseExercise = { kind: "puzzle", id: "./own.raft" };
  await student.play(own, ownWin);
  student.task = taskWith(ownText.replaceAll("n1", "n2"));
  assert.equal((await student.session.refresh()).isDone(own), false);
  assert.deepEqual([student.puzzle.title, student.puzzle.made], ["Elect n2", []]);
});

test("a win in a file counts only if the task asks for exactly that text", async () => {
  const stored = [];
  for (const text of [`${ownText}# changed\n`, ownText]) {
    const student = new Student(taskWith());
    const read = readLevel(text);
    assert(read.kind === "level");
    await student.session.openFile("own.raft", text, read.level);
    for (const line of ownWin) await student.action({ kind: "move", line });
    assert.notEqual(student.puzzle.win, null);
    stored.push(student.file.text !== null);
  }
  assert.deepEqual(stored, [false, true]);
});

test("the page warns of answers that cannot be saved, and of a mistake in the task", async () => {
  const student = new Student(taskWith());
  student.mistake = "lab.jsonc, line 2: A comma is missing.";
  await student.session.open(first);
  assert.equal(student.screen.warning, student.mistake);
  assert.deepEqual(await student.rows("The task has a mistake"), [
    `The task has a mistake: ${student.mistake}`,
  ]);
  student.file.isReadOnly = true;
  await student.play(first, shortWin);
  assert.match(student.screen.warning ?? "", /cannot be written/);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  noAnswers,
  serializeAnswers,
  withAnswer,
  withLesson,
  withSolution,
  type PracticeAnswers,
} from "../../../../../src/features/teaching/answers/index.ts";
import { mergedAnswers } from "../../../../../src/features/teaching/practice/merged-answers.ts";
import { FakeAnswerBackend } from "./fake-answer-backend.ts";

const watching = (lesson: string) => (answers: PracticeAnswers) => withLesson(answers, lesson);

function shelfWith(text: string): FakeAnswerBackend {
  return Object.assign(new FakeAnswerBackend(), { text });
}

test("looking at the answers writes no file", async () => {
  const backend = new FakeAnswerBackend();
  await backend.storage().refresh();
  assert.equal(backend.text, null);
});

test("a file that was saved as Windows-1252 is not rewritten, and gets the new answer once it is UTF-8", async () => {
  const name = "Jörg Weiß";
  const text = serializeAnswers({ ...noAnswers, name });
  const backend = shelfWith(text);
  backend.encode = (each) => Buffer.from(each, "latin1");
  const storage = backend.storage();
  await storage.change(watching("reads"));
  assert.equal(backend.text, text);
  assert.match(storage.warning ?? "", /Save it as UTF-8/);
  backend.encode = (each) => Buffer.from(each);
  await storage.refresh();
  assert.deepEqual(
    [backend.answers.name, backend.answers.lessons, backend.copies],
    [name, ["reads"], []],
  );
});

test("a change keeps what another window has written meanwhile", async () => {
  const backend = new FakeAnswerBackend();
  const [one, other] = [backend.storage(), backend.storage()];
  await one.change(watching("commit"));
  await other.change(watching("reads"));
  await one.change(watching("terms"));
  assert.deepEqual(backend.answers.lessons, ["commit", "reads", "terms"]);
});

test("answers that cannot be written outlast a reload, and go into the file when they can", async () => {
  const backend = shelfWith(serializeAnswers(withLesson(noAnswers, "commit")));
  backend.isReadOnly = true;
  await backend.storage().change(watching("reads"));
  const storage = backend.storage();
  await storage.refresh();
  assert.deepEqual(storage.answers.lessons, ["commit", "reads"]);
  assert.match(storage.warning ?? "", /^raft-practice\.json cannot be written: it is read-only\. /);
  backend.isReadOnly = false;
  await storage.refresh();
  assert.deepEqual(backend.answers.lessons, ["commit", "reads"]);
  assert.deepEqual([storage.warning, backend.unsaved], [null, undefined]);
});

test("the file of a newer version is left alone, and new answers wait until it is gone", async () => {
  const newer = '{ "version": 2 }';
  const backend = shelfWith(newer);
  const storage = backend.storage();
  await storage.change(watching("reads"));
  assert.equal(backend.text, newer);
  assert.match(storage.warning ?? "", /only a newer Raft Lab can read\. .* move it away\.$/);
  backend.text = null;
  await backend.storage().refresh();
  assert.deepEqual(backend.answers.lessons, ["reads"]);
});

test("a damaged file is copied before it is written anew, and what could be read stays", async () => {
  const whole = serializeAnswers(withSolution(noAnswers, "two-leaders", ["wake n1"]));
  const torn = whole.slice(0, whole.indexOf('"questions"'));
  const backend = shelfWith(torn);
  const storage = backend.storage();
  await storage.refresh();
  assert.equal(backend.text, torn);
  assert.match(storage.warning ?? "", /is cut off .* keeps a copy/);
  await storage.change(watching("reads"));
  assert.deepEqual(backend.copies, [torn]);
  assert.deepEqual([...backend.answers.puzzles], [["two-leaders", ["wake n1"]]]);
  assert.match(storage.warning ?? "", /The old file is kept as copy 1\.$/);
  await storage.change(watching("terms"));
  assert.deepEqual([storage.warning, backend.copies.length], [null, 1]);
});

test("while a damaged file cannot be written, each of its texts is copied once", async () => {
  const torn = ['{ "version": 1, "name": "Ann", "puz', '{ "version": 1, "name": "Ann", "ques'];
  const backend = Object.assign(new FakeAnswerBackend(), { text: torn[0], isFileLocked: true });
  const storage = backend.storage();
  for (const lesson of ["reads", "terms", "commit"]) await storage.change(watching(lesson));
  Object.assign(backend, { text: torn[1], isFileLocked: false });
  await storage.refresh();
  assert.deepEqual(backend.copies, torn);
  assert.deepEqual(backend.answers.lessons, ["commit", "reads", "terms"]);
  assert.match(storage.warning ?? "", /The old file is kept as copy 2\.$/);
});

test("newer picks may continue stored ones, but never replace them", () => {
  const given = (...picks: readonly string[]) =>
    withAnswer(noAnswers, "safe", { number: 1, name: "", picks: picks.map((id) => [id]) });
  assert.deepEqual(mergedAnswers(given("a"), given("a", "b")), given("a", "b"));
  assert.deepEqual(mergedAnswers(given("a"), given("c", "b")), given("a"));
  assert.deepEqual(mergedAnswers(given("a", "b"), given("a")), given("a", "b"));
});

test("merged answers stay within the limit, so that reading them again does not lose the newest", () => {
  const from = (first: number): PracticeAnswers => {
    const given = Array.from({ length: 200 }, (_, at) => ({
      number: first + at,
      name: "",
      picks: [["wrong"]],
    }));
    return { ...noAnswers, questions: new Map([["lost", given]]) };
  };
  const merged = mergedAnswers(from(1), from(4)).questions.get("lost");
  assert.deepEqual([merged?.length, merged?.at(-1)?.number], [200, 203]);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  PracticeGuide,
  type PracticeHost,
} from "../../../../../../src/features/teaching/commands/practice/practice-guide.ts";
import type { PracticeTask } from "../../../../../../src/features/teaching/answers/index.ts";
import type { PracticeScreen } from "../../../../../../src/features/teaching/pages/practice/index.ts";
import { FakeAnswerBackend } from "../../practice/fake-answer-backend.ts";
import { ScriptedHost } from "../../../../../unit/commands/scripted-host.ts";

const onePuzzle: PracticeTask = { puzzles: [{ id: "second-vote", points: 2 }], questions: [] };

function studentWith(task: PracticeTask | null, more: Partial<PracticeHost> = {}) {
  const host = new ScriptedHost();
  let shown: PracticeScreen | null = null;
  const guide = new PracticeGuide(host, {
    ownStorage: new FakeAnswerBackend().storage(),
    look: () => Promise.resolve({ task, mistake: null, hasTakenTour: false, storage: null }),
    show: (_outline, screen) => (shown = screen),
    reveal: () => {},
    select: () => {},
    ...more,
  });
  return { host, guide, screen: (): PracticeScreen => shown ?? assert.fail("no screen") };
}

test("the answers to a task are submitted only with a name, which is asked for until it is given", async () => {
  const { host, guide } = studentWith(onePuzzle);
  assert.equal(await guide.answersToSubmit(), undefined);
  host.type("Ann Example");
  assert.equal((await guide.answersToSubmit())?.name, "Ann Example");
  assert.equal((await guide.answersToSubmit())?.name, "Ann Example");
  assert.equal(host.shown.length, 2);
});

test("without a task, the answers need no name", async () => {
  const { host, guide } = studentWith(null);
  assert.deepEqual([(await guide.answersToSubmit())?.name, host.shown], ["", []]);
});

async function winTask({ guide, screen }: ReturnType<typeof studentWith>): Promise<void> {
  await guide.practise(undefined);
  for (const line of ["wake n3", "deliver n3 to n2", "deliver n2 to n3"]) {
    assert.equal(screen().offersDownload, false);
    await guide.perform({ kind: "move", line }, screen().turn);
  }
}

test("at full points, a task leads only to its download, and other exercises lead on", async () => {
  let downloads = 0;
  const student = studentWith(onePuzzle, {
    isDownloadHandedIn: () => true,
    download: () => Promise.resolve(void downloads++),
  });
  const { guide, screen } = student;
  await winTask(student);
  assert.deepEqual([screen().offersDownload, screen().next], [true, null]);
  await guide.perform({ kind: "download" }, screen().turn);
  assert.equal(downloads, 1);
  await guide.practise("two-leaders");
  assert.deepEqual([screen().offersDownload, typeof screen().next], [false, "string"]);
  assert.deepEqual(await guide.practise(undefined), { kind: "puzzle", id: "second-vote" });
});

test("in a host without a download, a finished task leads on through the course", async () => {
  const student = studentWith(onePuzzle);
  await winTask(student);
  const { offersDownload, next } = student.screen();
  assert.deepEqual([offersDownload, typeof next], [false, "string"]);
});

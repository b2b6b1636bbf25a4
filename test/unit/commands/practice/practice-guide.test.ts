import assert from "node:assert/strict";
import { test } from "node:test";
import { PracticeGuide, type PracticeSurface } from "../../../../src/commands/index.ts";
import type { PracticeTask } from "../../../../src/teaching/answers/index.ts";
import type { PracticeScreen } from "../../../../src/views/practice/index.ts";
import { Shelf } from "../../teaching/practice/shelf.ts";
import { ScriptedHost } from "../scripted-host.ts";

const onePuzzle: PracticeTask = { puzzles: [{ id: "second-vote", points: 2 }], questions: [] };

function studentWith(task: PracticeTask | null, more: Partial<PracticeSurface> = {}) {
  const host = new ScriptedHost();
  let shown: PracticeScreen | null = null;
  const guide = new PracticeGuide(host, {
    ownKeeper: new Shelf().keeper(),
    look: () => Promise.resolve({ task, mistake: null, hasTakenTour: false, keeper: null }),
    show: (_outline, screen) => (shown = screen),
    reveal: () => {},
    select: () => {},
    ...more,
  });
  return { host, guide, screen: (): PracticeScreen => shown ?? assert.fail("no screen") };
}

test("the answers to a task are handed in only with a name, which is asked for until it is given", async () => {
  const { host, guide } = studentWith(onePuzzle);
  assert.equal(await guide.answersToHandIn(), undefined);
  host.type("Ann Example");
  assert.equal((await guide.answersToHandIn())?.name, "Ann Example");
  assert.equal((await guide.answersToHandIn())?.name, "Ann Example");
  assert.equal(host.shown.length, 2);
});

test("without a task, the answers need no name", async () => {
  const { host, guide } = studentWith(null);
  assert.deepEqual([(await guide.answersToHandIn())?.name, host.shown], ["", []]);
});

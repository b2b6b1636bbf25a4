import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { longTest } from "../../../../../support/long-test.ts";
import { contextWithTour } from "./context-with-tour.ts";

// No test here depends on the tour's sentences, its seeds or the number of its beats.

const [next, back, space] = ["raftLab.tourNext", "raftLab.tourBack", "raftLab.playOrPause"];

/** The tour at its first beat. `press` calls a command, lets the run arrive, and returns the beat there. */
async function started(context: TestContext) {
  const commandContext = contextWithTour(context);
  const { panel, run, beat } = commandContext;
  await run("raftLab.startTour");
  const session = () => panel.session ?? assert.fail();
  const arrive = () => {
    while (session().isPlaying) session().tick(100);
    assert(beat().isThere, `the run stands still after beat ${beat().at}`);
    return beat().at;
  };
  const press = (command: string) => run(command).then(arrive);
  const visit = (at: number) => panel.onMessage({ kind: "visit", beat: at });
  const all = Array.from({ length: beat().count }, (_, at) => at);
  return { ...commandContext, session, arrive, press, visit, all, last: all.length - 1 };
}

for (const [name, command] of [
  ["Next", next],
  ["the space bar", space],
] as const) {
  test(`${name} leads through every beat of all runs, and the end is told when its page is reached`, async (context) => {
    const { panel, beat, press, all, last, tourEnds, chapterEnds } = await started(context);
    const runs = new Set([panel.run]);
    for (const at of all.slice(1)) {
      assert.deepEqual([beat().end, tourEnds], [null, []]);
      assert.equal(await press(command), at);
      runs.add(panel.run);
    }
    assert(runs.size > 1);
    assert.notEqual(beat().end, null);
    assert.equal(await press(command), last);
    assert.deepEqual(tourEnds, ["ended"]);
    assert.deepEqual(chapterEnds, [...beat().chapters.keys()]);
  });
}

test("Back leads from the end through every beat of all runs, and from the first beat nowhere", async (context) => {
  const { press, visit, all, last } = await started(context);
  await visit(last);
  for (const at of all.toReversed()) assert.equal(await press(back), Math.max(0, at - 1));
});

test("a chapter's button jumps to its first beat, and a beat that does not exist changes nothing", async (context) => {
  const { beat, session, arrive, visit, last } = await started(context);
  const { chapters } = beat();
  assert(chapters.length > 1);
  for (const { title, first } of chapters) {
    await visit(first);
    assert.equal(arrive(), first);
    assert(
      session()
        .beats.picture()
        ?.chapters.some((own) => own.title === title && own.first === session().beats.at),
    );
  }
  await visit(last + 1);
  assert.equal(arrive(), chapters.at(-1)?.first);
});

test("a reader who begins at the last chapter finishes only that one", async (context) => {
  const { beat, arrive, press, visit, last, chapterEnds } = await started(context);
  const { chapters } = beat();
  await visit(chapters.at(-1)?.first ?? assert.fail());
  for (let at = arrive(); at < last;) at = await press(next);
  assert.deepEqual(chapterEnds, [chapters.length - 1]);
});

test("a jump to the end page does not complete the tour, and each Next to it does", async (context) => {
  const { session, beat, press, visit, last, tourEnds } = await started(context);
  await visit(last);
  session().nextUpdate();
  assert.notEqual(beat().end, null);
  for (const ends of [0, 1]) {
    await press(back);
    assert.equal(tourEnds.length, ends);
    await press(next);
    session().nextUpdate();
  }
  assert.equal(tourEnds.length, 2);
});

test("the end has the newest guess on each question that was not skipped, also after Back through all runs", async (context) => {
  const { panel, session, beat, arrive, press, visit, all, last, tourEnds } =
    await started(context);
  const guesses = [];
  let hasSkipped = false;
  for (const at of all) {
    await visit(at);
    if (!session().isAsking) continue;
    const { text: question, choices } = beat();
    for (const choice of hasSkipped ? [0, 1] : [null]) {
      await visit(at);
      await panel.onMessage({ kind: "predict", choice });
      assert.equal(arrive(), at + 1);
    }
    while (beat().at < last && beat().guess?.answer == null) await press(next);
    if (hasSkipped)
      guesses.push({ question, chosen: choices[1]?.text, answer: beat().guess?.answer });
    hasSkipped = true;
  }
  assert(guesses.length > 0);
  for (const _ of all) await press(back);
  for (const _ of all) await press(next);
  assert.deepEqual([tourEnds, beat().end?.guesses], [["ended"], guesses]);
});

longTest(
  "at every beat, Try it yourself gives a paused branch with the same nodes, and its origin is that beat",
  async (context) => {
    const { host, lab, panel, run, session, beat, visit, all } = await started(context);
    const nodes = () => {
      const { view } = panel.run?.history.moment(session().seq) ?? assert.fail();
      return [...view.nodes.values()].map(({ id, life, role, currentTerm, log, commitIndex }) => {
        return [id, life.kind, role, currentTerm, log.length, commitIndex];
      });
    };
    for (const at of all) {
      await visit(at);
      const before = { beat: beat(), nodes: nodes() };
      await run("raftLab.goOnFromHere");
      const branch = lab.runs.of(panel.run) ?? assert.fail();
      assert.equal(branch.running?.watch.view.paused, true, `beat ${at}`);
      assert.deepEqual(nodes(), before.nodes, `beat ${at}`);
      const origin = branch.origin?.of ?? assert.fail();
      assert.equal(origin.isOfTour, true);
      await panel.onMessage({ kind: "showRun", id: origin.id });
      assert.deepEqual(beat(), before.beat);
      // Only so many branches may be open.
      panel.showRun(branch);
      await run("raftLab.closeSimulation");
      assert.deepEqual(beat(), before.beat);
    }
    assert.deepEqual(host.shown, []);
  },
);

test("after the tour has ended, Next and Back do nothing", async (context) => {
  const { panel, run, tourEnds } = await started(context);
  await run("raftLab.endTour");
  assert.deepEqual([await run(next), await run(back)], [undefined, undefined]);
  assert.deepEqual([panel.run, tourEnds], [undefined, []]);
});

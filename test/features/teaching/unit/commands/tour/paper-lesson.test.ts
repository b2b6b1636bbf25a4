import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { tourRun } from "../../../../../support/tour-run.ts";
import { contextWithTour } from "./context-with-tour.ts";

const { stops } = await tourRun();

/** The lesson in the paper's words at its first stop. */
async function started(context: TestContext) {
  const commandContext = contextWithTour(context);
  const { panel, guide, run, beat } = commandContext;
  await run("raftLab.startTour", { inPapersWords: true });
  const [session, tour] = [panel.session ?? assert.fail(), guide.tour ?? assert.fail()];
  /** Plays until the session stops by itself. Returns how long that took, in real milliseconds. */
  const arrive = (): number => {
    let millis = 0;
    for (; session.isPlaying && millis < 30_000; millis += 33) session.tick(33);
    assert.equal(session.isPlaying, false);
    return millis;
  };
  /** Checks that the lesson stands at a stop, and shows its title and its whole text. */
  const assertAt = (at: number): void => {
    const { seq, title, text } = stops[at] ?? assert.fail();
    const { text: large, paragraphs, choices, guess } = beat();
    assert.deepEqual([session.seq, session.isPlaying, beat().at], [seq, false, at]);
    // A question takes the place of the title, and the reason for an answer follows the text.
    const told = choices.length === 0 ? [`${large}.`, ...paragraphs] : paragraphs;
    assert.equal((guess ? told.slice(0, -1) : told).join(" "), [`${title}.`, ...text].join(" "));
  };
  return {
    ...commandContext,
    session,
    tour,
    arrive,
    assertAt,
    space: () => run("raftLab.playOrPause"),
  };
}

test("the lesson begins at its first stop, which stands still in the past", async (context) => {
  const { session, assertAt } = await started(context);
  assert.equal(session.isPast, true);
  assertAt(0);
});

test("Next plays to each stop, in three to six seconds, and stands still there until the end", async (context) => {
  const { session, tour, arrive, assertAt, run, tourEnds } = await started(context);
  for (let at = 1; at < stops.length; at++) {
    tour.next();
    assert.equal(session.isPlaying, true);
    const millis = arrive();
    assert(millis >= 2900 && millis <= 6200, `${stops[at]?.id} took ${millis} ms`);
    assertAt(at);
  }
  const last = { stop: 13, count: 14, title: stops.at(-1)?.title, isEnd: true };
  assert.deepEqual(await run("raftLab.tourNext"), last);
  assertAt(13);
  assert.deepEqual(tourEnds, [], "only the tour itself counts as taken");
});

test("on the way to a stop the lesson says what to watch, and nothing of what is not so yet", async (context) => {
  const { session, run, beat } = await started(context);
  const coming = { stop: 1, count: 14, title: stops[1]?.watch, isEnd: false };
  assert.deepEqual(await run("raftLab.tourNext"), coming);
  session.tick(500);
  const { text, paragraphs, focus } = beat();
  assert.deepEqual([text, paragraphs, focus], [stops[1]?.watch, [], stops[1]?.focus]);
});

test("Next on the way to a stop jumps there", async (context) => {
  const { session, tour, assertAt } = await started(context);
  tour.next();
  session.tick(500);
  tour.next();
  assertAt(1);
});

test("Back jumps, also on the way to a stop, and from the first stop nowhere", async (context) => {
  const { session, tour, arrive, assertAt } = await started(context);
  tour.next();
  arrive();
  tour.next();
  session.tick(500);
  tour.back();
  assertAt(1);
  tour.back();
  tour.back();
  assertAt(0);
});

test("after a pause on the way, Next goes on to the stop", async (context) => {
  const { session, tour, arrive, assertAt } = await started(context);
  tour.next();
  session.tick(500);
  session.playOrPause();
  assert.equal(session.isPlaying, false);
  tour.next();
  assert.equal(session.isPlaying, true);
  arrive();
  assertAt(1);
});

test("the space bar pauses on the way to a stop, and then plays to that stop", async (context) => {
  const { session, tour, arrive, assertAt, space } = await started(context);
  tour.next();
  session.tick(500);
  await space();
  assert.equal(session.isPlaying, false);
  await space();
  arrive();
  assertAt(1);
});

test("after a step on the way, the space bar still plays to the next stop only", async (context) => {
  const { session, tour, arrive, assertAt, space } = await started(context);
  tour.next();
  session.tick(500);
  await space();
  session.step(1);
  await space();
  arrive();
  assertAt(1);
});

test("at a stop the space bar plays to the next one, and its text is told there", async (context) => {
  const { arrive, assertAt, space } = await started(context);
  await space();
  arrive();
  assertAt(1);
});

test("after a jump on the timeline, Next plays from there to the next stop", async (context) => {
  const { session, tour, arrive, assertAt } = await started(context);
  session.seek(400);
  tour.next();
  assert.deepEqual([session.isPlaying, session.seq], [true, 400]);
  arrive();
  assertAt(stops.findIndex(({ seq }) => seq > 400));
});

test("the panel is told of each stop", async (context) => {
  const { session, tour, beat } = await started(context);
  const toldNow = () => {
    const update = session.nextUpdate() ?? assert.fail();
    if (update.kind === "changed") return update.change.beat;
    return "picture" in update ? update.picture.beat : undefined;
  };
  session.reset();
  assert.deepEqual(toldNow(), { ...beat(), of: "paper", at: 0 });
  tour.next();
  tour.next();
  assert.equal(toldNow()?.text, stops[1]?.title);
});

test("three stops ask, and Next skips each question without a call of its own", async (context) => {
  const { session, tour, arrive, assertAt } = await started(context);
  const asking = stops.filter(() => {
    const { isAsking } = session;
    tour.next();
    arrive();
    return isAsking;
  });
  assert.deepEqual(
    asking.map(({ id }) => id),
    ["start", "copies", "goesOn"],
  );
  assertAt(stops.length - 1);
});

test("a guess plays to the next stop, which alone tells the verdict; after Back one can guess again", async (context) => {
  const { panel, tour, arrive, assertAt, beat } = await started(context);
  const verdictOn = async (choice: number) => {
    await panel.onMessage({ kind: "predict", choice });
    arrive();
    assertAt(1);
    return [beat().guess?.chosen, beat().guess?.answer];
  };
  assert.deepEqual(await verdictOn(0), ["node1", "node3"]);
  tour.back();
  assert.deepEqual(await verdictOn(2), ["node3", "node3"]);
  tour.next();
  arrive();
  assert.equal(beat().guess, null);
});

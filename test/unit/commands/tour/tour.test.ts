import assert from "node:assert/strict";
import { test } from "node:test";
import { playOrPause } from "../../../../src/commands/timeline/panel-commands.ts";
import { Tour } from "../../../../src/commands/tour/tour.ts";
import { PanelSession, sessionOptionsOf } from "../../../../src/views/presenter/index.ts";
import { tourRun } from "../../../support/tour-run.ts";

const { run, stops, predictions } = await tourRun();
const { history } = run;

/** A tour at its first stop, with its own session. */
function started() {
  let ends = 0;
  const session: PanelSession = new PanelSession({
    ...sessionOptionsOf(run, () => tour.picture()),
    predictions,
  });
  const tour = new Tour({
    stops,
    predictions,
    timeAt: (seq) => history.timeAt(seq),
    session: () => session,
    ended: () => ends++,
  });
  tour.start();
  /** Plays until the session stops by itself. Answers how long that took, in real milliseconds. */
  const arrive = (): number => {
    let millis = 0;
    for (; session.isPlaying && millis < 30_000; millis += 33) session.tick(33);
    assert.equal(session.isPlaying, false);
    return millis;
  };
  /** Presses the space bar. The stand-ins have only what its command uses. */
  const space = () => {
    const panel = { session, guide: tour, refresh: () => undefined };
    Reflect.apply(playOrPause, undefined, [undefined, { panel }]);
  };
  return { session, tour, arrive, space, ends: () => ends };
}

/** What the panel now shows of the tour. */
function told(running: ReturnType<typeof started>) {
  return pictureOf(running).tour;
}

function pictureOf({ session }: ReturnType<typeof started>) {
  session.reset();
  const update = session.nextUpdate();
  assert(update?.kind === "opened");
  return update.picture;
}

test("a tour begins at its first stop, which stands still in the past", () => {
  const { session, tour } = started();
  assert.equal(session.seq, stops[0]?.seq);
  assert.equal(session.isPast, true);
  assert.equal(session.isPlaying, false);
  assert.equal(tour.picture()?.title, stops[0]?.title);
});

test("Next plays to each stop, in three to six seconds, and stands still there until the end", () => {
  const { session, tour, arrive, ends } = started();
  for (const stop of stops.slice(1)) {
    assert.equal(ends(), 0);
    tour.next();
    assert.equal(session.isPlaying, true);
    const millis = arrive();
    assert(millis >= 2900 && millis <= 6200, `${stop.id} took ${millis} ms`);
    assert.equal(session.seq, stop.seq);
    const picture = tour.picture();
    assert.deepEqual([picture?.title, picture?.text], [stop.title, stop.text]);
  }
  assert.equal(tour.picture()?.isEnd, true);
  tour.next();
  assert.equal(session.seq, stops.at(-1)?.seq);
  assert.equal(ends(), 1);
});

test("on the way to a stop the card says what to watch, and nothing of what is not so yet", () => {
  const { session, tour } = started();
  tour.next();
  session.tick(500);
  const picture = tour.picture();
  assert.deepEqual([picture?.stop, picture?.title, picture?.text], [1, stops[1]?.watch, []]);
  assert.equal(picture?.focus, stops[1]?.focus);
});

test("Next on the way to a stop jumps there", () => {
  const { session, tour } = started();
  tour.next();
  session.tick(500);
  tour.next();
  assert.equal(session.seq, stops[1]?.seq);
  assert.equal(session.isPlaying, false);
});

test("Back jumps, also on the way to a stop, and from the first stop nowhere", () => {
  const { session, tour, arrive } = started();
  tour.next();
  arrive();
  tour.next();
  session.tick(500);
  tour.back();
  assert.equal(session.seq, stops[1]?.seq);
  assert.equal(session.isPlaying, false);
  tour.back();
  tour.back();
  assert.equal(session.seq, stops[0]?.seq);
});

test("after a pause on the way, Next goes on to the stop", () => {
  const { session, tour, arrive } = started();
  tour.next();
  session.tick(500);
  session.playOrPause();
  assert.equal(session.isPlaying, false);
  tour.next();
  assert.equal(session.isPlaying, true);
  arrive();
  assert.equal(session.seq, stops[1]?.seq);
});

test("the space bar pauses on the way to a stop, and then plays to that stop", () => {
  const { session, tour, arrive, space } = started();
  tour.next();
  session.tick(500);
  space();
  assert.equal(session.isPlaying, false);
  space();
  arrive();
  assert.equal(session.seq, stops[1]?.seq);
});

test("after a step on the way, the space bar still plays to the next stop only", () => {
  const { session, tour, arrive, space } = started();
  tour.next();
  session.tick(500);
  space();
  session.step(1);
  space();
  arrive();
  assert.equal(session.seq, stops[1]?.seq);
});

test("at a stop the space bar plays to the next one, and its text is told there", () => {
  const { session, tour, arrive, space } = started();
  space();
  arrive();
  assert.equal(session.seq, stops[1]?.seq);
  assert.equal(tour.picture()?.title, stops[1]?.title);
});

test("who went elsewhere by the timeline is played from the stop where the tour stands", () => {
  const { session, tour, arrive } = started();
  session.seek(400);
  tour.next();
  assert.equal(session.isPlaying, true);
  assert(session.seq < (stops[1]?.seq ?? 0));
  arrive();
  assert.equal(session.seq, stops[1]?.seq);
});

test("the end is told once, when its page is shown", () => {
  const { session, tour, arrive, ends } = started();
  for (let stop = 1; stop < stops.length; stop++) {
    tour.next();
    if (stop < stops.length - 1) tour.next();
    session.nextUpdate();
  }
  assert.equal(ends(), 0);
  arrive();
  session.nextUpdate();
  assert.equal(ends(), 1);
  tour.back();
  tour.next();
  arrive();
  session.nextUpdate();
  assert.equal(ends(), 1);
});

test("the panel is told of the tour, and that the run is simulated", () => {
  const running = started();
  assert.equal(told(running)?.title, stops[0]?.title);
  running.tour.next();
  running.tour.next();
  const update = running.session.nextUpdate();
  const change = update?.kind === "changed" ? update.change : undefined;
  const picture = update !== undefined && "picture" in update ? update.picture : undefined;
  assert.equal((change?.tour ?? picture?.tour)?.title, stops[1]?.title);
});

test("three stops ask, and Next skips each question without a call of its own", () => {
  const running = started();
  const asking = stops.filter(() => {
    const { isAsking } = running.session;
    running.tour.next();
    running.arrive();
    return isAsking;
  });
  assert.deepEqual(
    asking.map(({ id }) => id),
    ["start", "copies", "goesOn"],
  );
  assert.equal(told(running)?.isEnd, true);
});

test("a guess plays to the next stop, which alone tells the verdict; after Back one can guess again", () => {
  const running = started();
  const { session, tour, arrive, space } = running;
  const verdictOn = (choice: number) => {
    const answer = session.request({ kind: "predict", choice });
    assert.deepEqual(answer, { kind: "run", command: "playOrPause", target: {} });
    space();
    arrive();
    assert.equal(session.seq, stops[1]?.seq);
    const { prediction } = pictureOf(running);
    return prediction?.kind === "shown" && [prediction.guess, prediction.isRight];
  };
  assert.deepEqual(verdictOn(0), ["node1", false]);
  tour.back();
  assert.deepEqual(verdictOn(2), ["node3", true]);
  tour.next();
  arrive();
  assert.equal(pictureOf(running).prediction?.kind, "coming");
});

test("a tour whose panel is gone does nothing", () => {
  const tour = new Tour({
    stops,
    predictions,
    timeAt: (seq) => history.timeAt(seq),
    session: () => undefined,
    ended: () => assert.fail(),
  });
  tour.start();
  tour.next();
  tour.back();
  assert.equal(tour.picture(), null);
});

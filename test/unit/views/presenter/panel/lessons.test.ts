import assert from "node:assert/strict";
import { test } from "node:test";
import { messagePosition } from "../../../../../src/views/panel/ring/message-position.ts";
import { applyPanelUpdate, loadingPanelModel } from "../../../../../src/views/panel/model.ts";
import { createHeadline, headlineText } from "../../../../../src/views/panel/cluster/headline.ts";
import { lostMessageFadeMillis } from "../../../../../src/views/panel/protocol/source-info.ts";
import { lessonRun, lessonText } from "../../../../support/lesson-run.ts";
import { longTest } from "../../../../support/long-test.ts";

const scenario = (lines: string) => `title A test\nshows It works.\nnodes 3\n${lines}`;

/** What the page knows at each moment of a scenario, from the first to the last. */
async function picturesOf(text: string) {
  const { run, session } = await lessonRun(text);
  let model = loadingPanelModel;
  return Array.from({ length: run.history.count + 1 }, (_, seq) => {
    session.seek(seq);
    const update = session.nextUpdate();
    if (update !== undefined) model = applyPanelUpdate(model, update);
    return model.picture ?? assert.fail();
  });
}

/** The texts at which a lesson stops, from the first to the last. */
async function captionsIn(text: string) {
  const { run, session, arrive } = await lessonRun(text);
  return (run.description.beats ?? []).map(() => {
    arrive();
    const picture = session.beats.picture();
    session.nextBeat();
    return picture?.isThere === true && picture.text;
  });
}

test("at a question, the timeline does not show a change of the leader in the same instant", async () => {
  const steps = `by hand
elect n1 by n2
ask "Who leads next?" "Nobody" n1
crash n1
expect no leader
answer "Nobody" because "It has crashed."`;
  const { session, arrive } = await lessonRun(scenario(steps));
  arrive();
  session.reset();
  const { picture } = applyPanelUpdate(loadingPanelModel, session.nextUpdate() ?? assert.fail());
  assert.equal(picture?.timeline.leaders.at(-1)?.leader, "node1");
});

test("a lesson stops at each caption, question and answer and at its end, and names the nodes", async () => {
  const steps = `by hand
caption "n1 times out."
wake n1
caption "n2 too."
ask "Who leads?" "Nobody" n1
wake n2
expect no leader
answer "Nobody" because "No request has arrived."
wake n3
caption "Again."
wake n1`;
  assert.deepEqual(await captionsIn(scenario(steps)), [
    "node1 times out.",
    "node2 too.",
    "Who leads?",
    "No request has arrived.",
    "Again.",
    "It works.",
  ]);
  assert.deepEqual(await captionsIn(scenario('run 1 ms\ncaption "Last."')), ["Last.", "It works."]);
  assert.deepEqual(
    (await picturesOf(scenario("run 1 ms"))).filter(({ beat }) => beat),
    [],
  );
});

test("a pause before a caption belongs to the caption before it", async () => {
  const steps = 'by hand\ncaption "One."\nrun 20 ms\ncaption "Two."\nrun 5 ms\nwake n1';
  const { session } = await lessonRun(scenario(steps));
  const captionAt = (time: number) => {
    session.request({ kind: "seekTime", time });
    return session.beats.picture()?.text;
  };
  assert.deepEqual([captionAt(19), captionAt(21)], ["One.", "Two."]);
});

longTest("by hand, the panel shows no timer, and says nothing that rests on one", async () => {
  const timersIn = async (lines: string) => {
    const pictures = await picturesOf(scenario(lines));
    const nodes = pictures.flatMap((picture) => picture.nodes);
    return [
      nodes.some(({ electionDeadline }) => electionDeadline !== null),
      nodes.some(({ heartbeatDeadline }) => heartbeatDeadline !== null),
      pictures.some(({ forecast }) => forecast.lines.some(({ at }) => at !== null)),
      pictures.some((each) => /time out/.test(headlineText(createHeadline(each)))),
    ];
  };
  assert.deepEqual(await timersIn("expect leader within 1 s"), [true, true, true, true]);
  assert.deepEqual(await timersIn("by hand\nelect n1 by n2"), [false, false, false, false]);
});

test("a lost message of a scenario fades within the time between two heartbeats", async () => {
  const pictures = await picturesOf(scenario("by hand\nwake n1\nsync n1\nlose n1 to n2"));
  const { flights, source, timing, clock } = pictures.at(-1) ?? assert.fail();
  const lost = flights.find(({ end }) => end !== null) ?? assert.fail();
  const positionAfter = (millis: number) =>
    messagePosition(lost, clock.time + millis, lostMessageFadeMillis(source, timing));
  assert.equal(positionAfter(10)?.isLost, true);
  assert.equal(positionAfter(timing.heartbeatMillis + 1), null);
});

longTest(
  "an entry that a node starts with shows only its term, and each event is a sentence",
  async () => {
    const steps = "node n1 log 1\nby hand\nelect n1 by n2\nlose n1 to n3\ntalk n1 n2";
    const pictures = await picturesOf(scenario(`messages of 1 entry\n${steps}`));
    assert.deepEqual(pictures.at(-1)?.logTable.commands, ["", "no-op"]);
    const told = pictures.map(({ event }) => event?.text).join("\n");
    assert.doesNotMatch(told, /entry=/);
    assert.match(told, /^node2 appends entry 1, from term 1$/m);
    assert.match(told, /^node1 receives RequestVoteReply from node2: vote granted$/m);
    assert.match(
      told,
      /^RequestVote from node1 to node3 \(.{1,30}\) is lost: the network dropped it$/m,
    );
  },
);

longTest("the Figure 8 lessons name (a) to (e)", async () => {
  const parts = new Set<string>();
  for (const name of ["figure-8", "figure-8-committed"]) {
    const { beats = [] } = (await lessonRun(lessonText(name))).run.description;
    for (const { text } of beats) if (text.startsWith("(")) parts.add(text.charAt(1));
  }
  assert.equal([...parts].join(""), "abcde");
});

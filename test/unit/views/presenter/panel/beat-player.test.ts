import assert from "node:assert/strict";
import { test } from "node:test";
import { lessonRun } from "../../../../support/lesson-run.ts";

/**
 * A lesson of three nodes at its first beat. `after` makes moves, and returns the text that is then shown,
 * with "…" after it between two beats.
 */
async function begun(steps: string) {
  const lesson = await lessonRun(`title A test\nshows The end.\nnodes 3\n${steps}`);
  const { session, arrive } = lesson;
  const moves = {
    next: () => session.nextBeat(),
    back: () => session.beats.back(),
    space: () => session.playOrPause(),
    tick: () => session.tick(1),
    arrive,
  };
  const picture = () => session.beats.picture() ?? assert.fail();
  const after = (...made: readonly (keyof typeof moves)[]) => {
    for (const move of made) moves[move]();
    return picture().isThere ? picture().text : `${picture().text}…`;
  };
  arrive();
  return { ...lesson, picture, after };
}

const three = `by hand
caption "A"
run 20 ms
caption "B"
run 20 ms
wake n1
caption "C"
run 20 ms
wake n2`;

test("a lesson stops at a beat that lies between two events", async () => {
  const { session, after } = await begun(three);
  const { seq } = session;
  assert.deepEqual([after("next", "tick"), after("arrive")], ["A…", "B"]);
  assert.deepEqual([session.seq, session.time], [seq, 20]);
});

test("Next and Back go one by one through the beats of one moment", async () => {
  const { after } = await begun(
    three.replace('caption "B"', 'caption "B1"\ninvite "B2"\ncaption "B3"'),
  );
  assert.deepEqual(
    [
      after("next", "arrive"),
      after("next"),
      after("space"),
      after("back"),
      after("back"),
      after("back"),
    ],
    ["B1", "B2", "B3", "B2", "B1", "A"],
  );
});

test("Next jumps to the first beat of a chapter, and plays to the others", async () => {
  const { picture, after } = await begun(
    three.replace('caption "B"', 'chapter "Two"\ncaption "B"'),
  );
  assert.deepEqual([after("next"), after("next")], ["B", "B…"]);
  assert.deepEqual(picture().chapters, [{ title: "Two", first: 1 }]);
});

test("on the way, Next jumps to the coming beat, and Back to the last one", async () => {
  const { after } = await begun(three);
  assert.deepEqual([after("next", "tick", "next"), after("next", "tick", "back")], ["B", "B"]);
  assert.deepEqual([after("back"), after("back")], ["A", "A"]);
});

test("at the end of a lesson Next does nothing, and the space bar starts it again", async () => {
  const { session, after } = await begun(three);
  session.beats.visit(3);
  assert.deepEqual([after("next"), after("space", "arrive")], ["The end.", "A"]);
});

test("a finding stops a lesson between two captions", async () => {
  const { run, session, after } = await begun(`without majority-commits
breaks quorum-holds-committed
caption "Before."
expect leader within 1 s
run 30 ms
caption "After."
run 60 ms`);
  assert.equal(after("next", "arrive"), "Before.…");
  assert.equal(session.seq, (run.history.findings[0]?.at.seq ?? assert.fail()) + 1);
  assert.equal(after("next", "arrive"), "After.");
});

test("an invitation and marks hold for one beat, and a drawing until the next one", async () => {
  const { run } = await begun(`by hand
caption "A"
draw roles logs
mark n1 n2
mark n3 "Alone"
invite "B"
wake n1
caption "C"
draw terms`);
  assert.deepEqual(
    run.description.beats?.map(({ drawn, marks, isInvitation }) => [drawn, marks, isInvitation]),
    [
      [undefined, undefined, undefined],
      [
        ["roles", "logs"],
        [
          { nodes: ["n1", "n2"], label: "" },
          { nodes: ["n3"], label: "Alone" },
        ],
        true,
      ],
      [["roles", "logs"], undefined, undefined],
      [["terms"], undefined, undefined],
    ],
  );
});

test("a detail is shown from the way to its beat until the next detail", async () => {
  const { picture, after } = await begun(
    three.replace('caption "B"', 'detail votes logs\ncaption "B"'),
  );
  assert.equal(picture().details, undefined);
  assert.deepEqual([after("next", "tick"), picture().details], ["A…", ["votes", "logs"]]);
  assert.deepEqual(
    [after("arrive", "next", "arrive"), picture().details],
    ["C", ["votes", "logs"]],
  );
});

const twoQuestions = `by hand
caption "A"
wake n1
ask "First?" "Nobody" n1
wake n2
expect no leader
answer "Nobody" because "One."
wake n3
ask "Second?" "Nobody" n1
elect n1 by n2 n3
expect role leader on n1
answer n1 because "Two."
run 5 ms
wake n2`;

test("each of several questions has its own guess and its own answer", async () => {
  const { session, picture, after } = await begun(twoQuestions);
  const guesses = [
    { question: "First?", chosen: "node1", answer: "Nobody" },
    { question: "Second?", chosen: "Nobody", answer: "node1" },
  ];
  for (const [at, choice] of [1, 0].entries()) {
    assert.equal(after("next", "arrive"), guesses[at]?.question);
    assert.equal(picture().guess, null);
    session.request({ kind: "predict", choice });
    after("space", "arrive");
    assert.deepEqual(picture().guess, guesses[at]);
  }
  assert.deepEqual(session.beats.guesses, guesses);
});

test("the future is hidden from the next question on, and again after Back", async () => {
  const { run, session, after } = await begun(twoQuestions);
  const [, first, , second] = run.description.beats?.map(({ seq }) => seq) ?? [];
  const horizons = (["next", "next", "next", "next", "back", "back", "back"] as const).map(
    (move) => {
      return [after(move, "arrive"), session.horizon];
    },
  );
  assert.deepEqual(horizons, [
    ["First?", first],
    ["One.", second],
    ["Second?", second],
    ["Two.", undefined],
    ["Second?", second],
    ["One.", second],
    ["First?", first],
  ]);
});

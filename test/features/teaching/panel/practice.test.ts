/**
 * Tests the page of puzzles and questions, in Chromium: everybody can read it, nothing is cut off, and it
 * works by keyboard.
 */
import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { builtInLevel, puzzleIds } from "../../../../src/features/teaching/puzzles/index.ts";
import {
  decodePracticeRequest,
  type PracticeScreen,
} from "../../../../src/features/teaching/pages/practice/index.ts";
import { runsFewerCases } from "../../../support/case-count.ts";
import { screensOfSolution } from "../support/puzzle-screens.ts";
import {
  sampleBoard,
  sampleFilm,
  samplePuzzle,
  sampleQuestion,
  sampleScreen,
  sampleWin,
} from "../support/sample-practice.ts";
import { findAxeViolations } from "../../../panel/axe.ts";
import { measureContrast } from "../../../panel/contrast.ts";
import { serverOfPage } from "../../../panel/server-of-page.ts";

/**
 * The minimum contrast of a text. WCAG 2.2 asks for 4.5; the high-contrast themes are for users who need 7
 * (§1.4.6).
 */
const minContrast = { dark: 4.5, light: 4.5, "hc-dark": 7, "hc-light": 7 };
const themes = ["light", "hc-dark", "hc-light", "dark"] as const;

/** The page in a window of 1024×768 and of 1440×900, beside the side bar. */
const small = { width: 670, height: 680 };
const large = { width: 1090, height: 810 };

/** In a window of 1024×700. */
const laptop = { width: 668, height: 598 };

/** In a window of 1366×768, between the side bar and Chat. */
const besideChat = { width: 710, height: 666 };

/** Below the two bars of the web page, on a phone of 390×844 and on its side. */
const phones = [
  { width: 390, height: 754 },
  { width: 844, height: 300 },
];

const crowded = sampleScreen(samplePuzzle(sampleBoard(5, 12)));
const won = sampleScreen(samplePuzzle(sampleBoard(3, 2), { win: sampleWin }));
const film = { ...won, film: sampleFilm() };
const filmAtEnd = { ...won, film: { ...sampleFilm(), frames: sampleFilm().frames.slice(-1) } };
const mistake = { picked: ["n1", "n2"], right: ["n1", "n4"] };

const server = await serverOfPage("practice");
// This page can stay open, because it draws only when something changes.
const preview = await server.open({ theme: "dark", ...small });

/** Shows a screen. The page has drawn it when this returns. */
function show(screen: PracticeScreen): Promise<unknown> {
  return preview.post({ screen });
}

/** Shows a screen as a new exercise, and forgets the requests so far. */
async function begin(screen: PracticeScreen, size = small): Promise<void> {
  await preview.page.setViewportSize(size);
  await show(sampleScreen(samplePuzzle(sampleBoard(1, 0), { title: "Another one" })));
  await show(screen);
  await actions();
}

/** The requests since the last call, as the host reads them. */
async function actions(): Promise<readonly unknown[]> {
  const raw: unknown[] = await preview.page.evaluate(() =>
    Reflect.get(globalThis, "raftLabRequests").splice(0),
  );
  return raw.map(decodePracticeRequest);
}

async function press(...keys: readonly string[]): Promise<void> {
  for (const key of keys) await preview.page.keyboard.press(key);
}

/** Until the end of this test, time passes in the page only when the test lets it. */
async function stopClock(context: TestContext): Promise<void> {
  const { page } = preview;
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 60_000);
  context.after(() => page.clock.resume());
}

const focused = () =>
  preview.page.evaluate(() => document.activeElement?.getAttribute("data-name"));
const textOf = async (selector: string) =>
  (await preview.page.locator(selector).allTextContents()).join(" ").replaceAll(/\s+/g, " ").trim();
/** Messages are numbered in the order in which they were sent. */
const rowNumbers = (selector: string) =>
  preview.page
    .locator(selector)
    .evaluateAll((rows) =>
      rows.map((row) => row.dataset["name"]?.replace("letter ", "")).join(" "),
    );
const move = (line: string) => ({ kind: "move", line, turn: 7 });

/** Runs in the page: whatever is cut off, needs scrolling, or lies on something else. */
function flawsOfLayout(mayScroll: boolean): readonly string[] {
  const all = (selector: string) => [...document.querySelectorAll(selector)];
  const nameOf = (element: Element) =>
    `${element.getAttribute("class")} “${element.textContent.trim().slice(0, 30)}”`;
  const cut = [
    ...all(
      "main, .log-room, .route [aria-hidden], .button span, .letter-words, .owner-words > span",
    ).filter((each) => each.scrollWidth > each.clientWidth),
    ...(mayScroll ? [] : all(".place span").filter((each) => each.scrollWidth > each.clientWidth)),
    ...all(mayScroll ? ".last-move" : "main, .last-move, .clients, .ending-words, .parts").filter(
      (each) => each.scrollHeight > each.clientHeight,
    ),
  ];
  const boxes = all(
    "button:not(.letter *, .slot *), h1, .task, .node-name, .node-term, .token > :last-child, .term-row span, .beside p, .log-head .slot",
  ).map((element) => ({ element, box: element.getBoundingClientRect() }));
  const isOnTop = (one: DOMRect, other: DOMRect) =>
    Math.min(one.right, other.right) - Math.max(one.left, other.left) > one.width / 3 &&
    Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > one.height / 3;
  const covered = boxes.filter((one) =>
    boxes.some((other) => one !== other && isOnTop(one.box, other.box)),
  );
  return [
    ...cut.map((each) => `cut: ${nameOf(each)}`),
    ...covered.map(({ element }) => `covered: ${nameOf(element)}`),
  ];
}

test("each kind of screen fits both windows, and needs no scrolling sideways at 400 px", async () => {
  const screens = [
    crowded,
    sampleScreen(samplePuzzle(sampleBoard(3, 4))),
    won,
    filmAtEnd,
    sampleScreen(sampleQuestion()),
    sampleScreen(sampleQuestion(mistake)),
  ];
  for (const size of [small, large, { width: 400, height: 680 }]) {
    await preview.page.setViewportSize(size);
    for (const [at, screen] of screens.entries()) {
      await show(screen);
      assert.deepEqual(
        await preview.page.evaluate(flawsOfLayout, size.width < 600),
        [],
        `screen ${at} at ${size.width} px`,
      );
    }
  }
});

/** Runs in the page: what overlaps in or beside the ring, and whether the ring or the list is too small. */
function flawsOfBoard(): readonly string[] {
  const boxesOf = (selector: string) =>
    [...document.querySelectorAll(selector)].map((element) => ({
      name: `${element.getAttribute("class")} “${element.textContent.trim().slice(0, 20)}”`,
      box: element.getBoundingClientRect(),
    }));
  const meet = (one: DOMRect, other: DOMRect) =>
    Math.min(one.right, other.right) - Math.max(one.left, other.left) > 1 &&
    Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > 1;
  const overlaps = [
    boxesOf(
      ".beside :is(.move, p), .ring-room .node-outline, .logs, .log-key, .side, .brief, .ending",
    ),
    boxesOf(".ring-room :is(.node-name, .token > :last-child), .beside :is(.move, p)"),
  ].flatMap((all) =>
    all.filter((one) => all.some((other) => one !== other && meet(one.box, other.box))),
  );
  const [minRows, minArrow] = boxesOf(".log-row").length > 4 ? [9, 20] : [4, 70];
  const list = document.querySelector(".letters")?.getBoundingClientRect() ?? new DOMRect();
  const rows = boxesOf(".letter").filter(
    ({ box }) => box.top > list.top - 2 && box.bottom < list.bottom + 2,
  ).length;
  const waiting = boxesOf(".letter:not(.is-copy)").length;
  const arrow = Math.min(
    ...[...document.querySelectorAll<SVGPathElement>(".flight-way")].map((way) =>
      way.getTotalLength(),
    ),
  );
  return [
    ...overlaps.map(({ name }) => `overlaps: ${name}`),
    ...(rows < Math.min(waiting, minRows) ? [`shows ${rows} of ${waiting} messages`] : []),
    ...(arrow < minArrow ? [`has an arrow of ${Math.round(arrow)} px`] : []),
  ];
}

/** Runs in the page: whether the logs or the caption are out of sight, while a node or the button of a message is in sight. */
function flawsOfSight(): readonly string[] {
  const main = document.querySelector("main") ?? document.body;
  const isInSight = (element: Element) => {
    const { top, bottom } = element.getBoundingClientRect();
    return top > -1 && bottom < innerHeight + 1;
  };
  const flaws = new Set<string>();
  if ((main.querySelector(".ring-room")?.clientHeight ?? 0) < 190) flaws.add("the ring is too low");
  if (main.querySelector(".move") === null) return [...flaws];
  for (let top = 0; top < main.scrollHeight; top += 20) {
    main.scrollTop = top;
    if (![...main.querySelectorAll(".letter .move, .ring-room .node-outline")].some(isInSight))
      continue;
    for (const part of main.querySelectorAll(".logs, .last-move"))
      if (!isInSight(part)) flaws.add(`out of sight: ${part.className}`);
  }
  // The goal's bar covers whatever has scrolled behind it.
  main.scrollTop = 0;
  return [...flaws];
}

function captionLength({
  frame: { move: made, effects },
}: ReturnType<typeof samplePuzzle>): number {
  return [made, ...effects.map(({ text }) => text)].join("").length;
}

test("each puzzle fits a laptop, a large window and a narrow one at every move of its solution, and also a phone", async (context) => {
  const titles = puzzleIds.map((id) => builtInLevel(id).title);
  const next = titles.reduce((one, other) => (other.length > one.length ? other : one));
  const screens = puzzleIds.flatMap((id) => {
    const puzzles = screensOfSolution(id);
    // Hints take more room than the story alone.
    const hinted = puzzles
      .slice(-2, -1)
      .map((each) => ({ ...each, hints: builtInLevel(id).puzzle.hints }));
    return [...puzzles, ...hinted].map((puzzle) => ({ ...sampleScreen(puzzle), next }));
  });
  // A phone gets each puzzle at its two longest captions.
  const wordiest = puzzleIds.flatMap((id) =>
    screensOfSolution(id)
      .toSorted((one, other) => captionLength(other) - captionLength(one))
      .slice(0, 2)
      .map((puzzle) => sampleScreen(puzzle)),
  );
  const wrong: unknown[] = [];
  const device = await preview.page.context().newCDPSession(preview.page);
  const setTouch = (enabled: boolean) =>
    device.send("Emulation.setTouchEmulationEnabled", { enabled });
  context.after(() => setTouch(false));
  const sizes = [laptop, besideChat, large, { width: 400, height: 680 }, ...phones];
  for (const size of runsFewerCases ? [laptop, ...phones.slice(0, 1)] : sizes) {
    const isPhone = phones.includes(size);
    await setTouch(isPhone);
    await preview.page.setViewportSize(size);
    // One call for all screens, so that the browser paints none of them.
    const flaws: readonly string[] = await preview.page
      .evaluate(`${JSON.stringify(isPhone ? [...wordiest, filmAtEnd] : screens)}.flatMap((screen) => {
      raftLabPost({ screen, strings: {} });
      const { title, made } = screen.exercise;
      return [...(${String(flawsOfLayout)})(${size.width < 600 || isPhone}), ...(${String(isPhone ? flawsOfSight : flawsOfBoard)})()].map(
        (flaw) => title + ", move " + made.length + ", ${size.width} px: " + flaw,
      );
    })`);
    wrong.push(...flaws);
  }
  assert.deepEqual(wrong, []);
});

test("the key calls a marked entry just changed, but not after a win, which marks the entry at stake", async () => {
  const puzzle = samplePuzzle(sampleBoard(3, 2));
  const frame = { ...puzzle.frame, marked: [{ kind: "entry", node: "n1", index: 1 } as const] };
  await begin(sampleScreen({ ...puzzle, frame }));
  assert.match(await textOf(".log-key"), /just changed/);
  await begin(sampleScreen({ ...puzzle, frame, win: sampleWin }));
  assert.match(await textOf(".log-key"), /look here/);
});

test("puzzles, films and questions can be read by all, in every theme", async () => {
  const { page, wear } = preview;
  const wrong: string[] = [];
  await begin(crowded, large);
  for (const theme of themes) {
    await wear(theme);
    for (const screen of [crowded, won, sampleScreen(sampleQuestion(mistake))]) {
      await show(screen);
      const { measured, faint } = await measureContrast(page, minContrast[theme]);
      assert(measured > 20, `only ${measured} texts`);
      wrong.push(
        ...faint.map(({ text, ratio }) => `${theme}: “${text.trim()}” has ${ratio.toFixed(2)}`),
      );
      if (theme === "dark") wrong.push(...(await findAxeViolations(page, theme)));
    }
  }
  const hinted = sampleScreen(samplePuzzle(sampleBoard(3, 2), { hints: ["Wake two nodes."] }));
  for (const screen of [hinted, filmAtEnd, sampleScreen(sampleQuestion())]) {
    await begin(screen);
    wrong.push(...(await findAxeViolations(page, "dark")));
  }
  assert.deepEqual(wrong, []);
});

test("a puzzle is played by keys alone, and a second Enter makes no second move", async () => {
  const board = sampleBoard(3, 3);
  for (const size of [small, large]) {
    await begin(sampleScreen(samplePuzzle(board)), size);
    assert.equal(await focused(), "title");
    // Tab stops at Undo, Start Over and Hint, and then once for the nodes and once for the messages.
    // Among the nodes it stops at Time Out, although Crash stands first.
    await press("Tab", "Tab", "Tab", "Tab", "ArrowDown", "Enter", "Tab", "ArrowDown", "Enter");
    assert.deepEqual(await actions(), [move("wake n2"), move("deliver m1")]);
  }
  const messages = board.messages.map((each) =>
    each.key === "m1" ? { ...each, key: "reply" } : each,
  );
  await show(sampleScreen(samplePuzzle({ ...board, messages }, { made: ["one", "two"] })));
  assert.match(
    await textOf("[role=status]"),
    /^The timer of node2 runs out\. node2 is a candidate .* Waiting messages: 3\.$/,
  );
  assert.equal(await focused(), "letter 4");
  assert(await preview.page.locator(".keys").isVisible());
  await press("Enter");
  assert.deepEqual([await focused(), await actions()], ["deliver deliver reply", []]);
  await press("ArrowRight", "Enter", "Control+z");
  assert.deepEqual(await actions(), [move("lose reply"), { kind: "undo", turn: 7 }]);
  await show(sampleScreen(samplePuzzle(board, { made: ["one", "two", "three"], win: sampleWin })));
  await press("Enter");
  assert.deepEqual([await focused(), await actions()], ["win", []]);
  assert.match(await textOf("[role=status]"), /Goal reached node1 and node2 are both leaders/);
  assert.match(await textOf(".ending"), /Your moves: 3\. Our shortest: 6\./);
});

test("the only first move is the main button, and Tab skips the buttons that are off", async () => {
  const puzzle = samplePuzzle(sampleBoard(3, 0), { made: [] });
  const frame = { ...puzzle.frame, move: "", effects: [] };
  await begin(sampleScreen({ ...puzzle, frame, offers: puzzle.offers.slice(0, 1) }));
  await press("Tab");
  assert.deepEqual([await focused(), await textOf(".primary")], ["hint", "Time Out"]);
  assert.match(await textOf(".last-move"), /Click Time Out to begin/);
  assert.equal(await preview.page.locator(".is-stale").count(), 0);
});

test("the list shows what the last move has sent, counts its hidden rows, and has copies last", async () => {
  const board = sampleBoard(3, 14);
  const messages = board.messages.map((each, at) => ({ ...each, isDelivered: at < 2 }));
  await begin(sampleScreen(samplePuzzle({ ...board, messages: messages.slice(0, -1) })));
  assert.match(await textOf(".more"), /^\d+ more below$/);
  await preview.page.locator(".letter .move").first().hover();
  await show(sampleScreen(samplePuzzle({ ...board, messages }, { made: ["one", "two"] })));
  assert.equal(await rowNumbers(".letter"), "3 4 5 6 7 8 9 10 11 12 13 14 1 2");
  assert.match(await textOf(".more"), /^\d+ more 2 more below$/);
  const isInSight = await preview.page.locator(".letter.is-new").evaluate((row) => {
    const { left, top, bottom } = row.getBoundingClientRect();
    return [top + 3, bottom - 3].every((y) => row.contains(document.elementFromPoint(left + 9, y)));
  });
  assert(isInSight);
  assert.equal(
    (await textOf(".token:has(.pile) title")).match(/\d(?= more)/g)?.join(" "),
    "1 1 1 1 2 2",
  );
});

test("a term stands in its node and in each entry", async () => {
  await begin(sampleScreen(screensOfSolution("wrong-history")[0] ?? assert.fail()));
  assert.equal(await textOf(".node-term"), "term 2 term 2 term 2");
  assert.equal(
    await textOf(".logs .cell text"),
    "term 1 no-op term 1 alice=100 term 1 no-op term 2 no-op term 1 no-op term 2 no-op",
  );
});

test("a dead end is shown and spoken, with Undo beside it", async () => {
  const board = sampleBoard(3, 1);
  await begin(sampleScreen(samplePuzzle(board)));
  await show(sampleScreen(samplePuzzle(board, { made: ["one", "two"], deadEnd: "No way on." })));
  assert.match(await textOf("[role=status]"), /No way on\.$/);
  await preview.page
    .locator(".dead-end", { hasText: "No way on." })
    .getByRole("button")
    .press("Enter");
  assert.deepEqual(await actions(), [{ kind: "undo", turn: 7 }]);
});

test("the buttons stay put when messages, a client and a longer caption come", async () => {
  const positions = () =>
    preview.page
      .locator(".move")
      .evaluateAll((buttons) =>
        buttons.map(
          (button) => `${button.dataset["name"]} ${JSON.stringify(button.getBoundingClientRect())}`,
        ),
      );
  for (const [nodes, size] of [
    [3, small],
    [5, small],
    [5, large],
  ] as const) {
    await begin(sampleScreen(samplePuzzle({ ...sampleBoard(nodes, 1), requests: [] })), size);
    const earlier = await positions();
    const puzzle = samplePuzzle(sampleBoard(nodes, 2), { made: ["one", "two"] });
    await show(
      sampleScreen({ ...puzzle, frame: { ...puzzle.frame, move: "A long move. ".repeat(40) } }),
    );
    assert.deepEqual((await positions()).slice(0, -2), earlier);
  }
});

test("each of 20 messages is delivered by one click in the picture, and a double click moves once", async () => {
  const board = sampleBoard(5, 20);
  await begin(sampleScreen(samplePuzzle(board)), large);
  const boxes = await preview.page
    .locator(".token .halo")
    .evaluateAll((halos) => halos.map((halo) => halo.getBoundingClientRect()));
  for (const { x, y, width, height } of boxes)
    await preview.page.mouse.click(x + width / 2, y + height / 2);
  assert.deepEqual(
    await actions(),
    board.messages.map(({ key }) => move(`deliver ${key}`)),
  );
  assert.equal(await rowNumbers(".letter[data-pointed]"), "20");
  await preview.page.locator(".letter[data-pointed] .is-lose").dblclick();
  assert.deepEqual(await actions(), [move("lose m19")]);
});

test("a film plays by itself, can be stepped, stops at its conclusion, and Escape leaves it", async (context) => {
  const { page } = preview;
  await stopClock(context);
  await begin(won);
  await page.locator("[data-name=ruleBack]").press("Enter");
  await show(film);
  await page.clock.runFor(2_000);
  assert.equal(await textOf(".player .tally"), "Move 1 of 2");
  await press("ArrowLeft");
  await page.clock.runFor(20_000);
  assert.deepEqual([await textOf(".player .tally"), await textOf(".ending")], ["The start", ""]);
  await press("Enter");
  await page.clock.runFor(20_000);
  assert.match(await textOf(".ending"), /node3 has voted already/);
  assert.match(await textOf("[role=status]"), /^Move 2 of 2 .* node3 has voted already/);
  assert.equal(await page.locator(".is-marked .halo, .slot.is-marked").count(), 3);
  assert.equal(await page.locator(".letter").count(), 3);
  await press("Escape");
  await show(won);
  assert.deepEqual(
    [await focused(), await actions()],
    [
      "ruleBack",
      [
        { kind: "play", film: "ruleBack", turn: 7 },
        { kind: "closeFilm", turn: 7 },
      ],
    ],
  );
});

test("a film waits at its stop until it is played on, and one button skips to each stop", async (context) => {
  const { page } = preview;
  await stopClock(context);
  const stop = { at: 1, why: [{ text: "The rule acts here.", section: "" }] };
  await begin({ ...won, film: { ...sampleFilm(), stop } });
  await page.clock.runFor(30_000);
  assert.match(await textOf(".player .tally, .ending-words"), /^Move 1 of 2 The rule acts here/);
  await page.locator("[data-name=playOn]").press("Enter");
  assert.equal(await textOf(".primary"), "Next: A Stale Log");
  await press("ArrowLeft", "ArrowLeft");
  for (const position of ["Move 1 of 2", "Move 2 of 2"]) {
    await page.locator("[data-name=skip]").press("Enter");
    assert.equal(await textOf(".player .tally"), position);
  }
  await begin(sampleScreen(sampleQuestion(mistake), filmAtEnd.film));
  assert.equal(await textOf(".primary"), "Another Question");
});

test("a question is answered by keys: nodes, an entry and columns, and None is picked alone", async () => {
  const answer = (...picked: readonly string[]) => [{ kind: "answer", picked, turn: 7 }];
  await begin(sampleScreen(sampleQuestion()));
  await press("Tab", "Space", "Tab", "Space");
  assert.equal(await textOf("[aria-pressed=true]"), "None");
  await press("Shift+Tab", "ArrowDown", "Space", "ArrowUp", "Space", "Tab", "Tab", "Enter");
  assert.deepEqual(await actions(), answer("n1", "n2"));
  await show(sampleScreen(sampleQuestion(mistake)));
  assert.equal(await focused(), "verdict");
  assert.equal(
    await textOf(".outcome"),
    "Not right You picked: node1 node2 Right answer: node1 node4",
  );
  assert.equal(
    await textOf(".step, .progress, .primary"),
    "2 right answers to go Part 1 of 3 Continue to Part 2",
  );
  assert.match(await textOf("[role=status]"), /^Not right A node votes only/);
  assert.equal(await preview.page.locator(".logs .option .codicon").count(), 3);
  await press("Tab", "Enter");
  assert.match(
    await textOf("summary"),
    /^Part 1 was not right\. .* You picked: node1, node2\. Right answer: node1, node4\.$/,
  );
  await preview.page.locator("[data-name=check]").press("Enter");
  assert.deepEqual(await actions(), [], "an empty answer is not sent");
  await preview.page.locator("[data-name='option n1:1']").press("Space");
  await press("ArrowRight", "Space");
  await preview.page.locator("[data-name=check]").press("Enter");
  assert.deepEqual(await actions(), answer("n1:2"));
  await show(sampleScreen(sampleQuestion(mistake, { picked: ["n1:2"], right: ["n1:2"] })));
  await press("Tab", "Enter");
  await preview.page.locator(".in-column").nth(1).click();
  await preview.page.locator("[data-name='option 1']").press("Space");
  await preview.page.locator("[data-name=check]").press("Enter");
  assert.deepEqual(await actions(), answer("1", "2"));
});

test("outside text stays text", async () => {
  const hostile = `"]><img src=x onerror=alert(1)>${"W".repeat(200)}`;
  const texts = new Set([
    "title",
    "story",
    "goal",
    "text",
    "name",
    "says",
    "asked",
    "response",
    "label",
    "description",
    "move",
    "coursePosition",
    "lesson",
    "prompt",
    "situation",
    "note",
  ]);
  for (const screen of [crowded, film, sampleScreen(sampleQuestion())]) {
    await begin({
      ...JSON.parse(JSON.stringify(screen, (key, value) => (texts.has(key) ? hostile : value))),
      warning: hostile,
    });
    assert.equal(await textOf("h1"), hostile);
    const found = await preview.page.evaluate(() => {
      const main = document.querySelector("main");
      return [document.images.length, (main?.scrollWidth ?? 1) - (main?.clientWidth ?? 0)];
    });
    assert.deepEqual(found, [0, 0]);
  }
  assert.deepEqual(preview.errors, []);
});

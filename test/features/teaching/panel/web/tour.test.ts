/** Tests the guided tour on the page. No test knows a sentence of the tour, or the number of a beat. */
import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { runsFewerCases } from "../../../../support/case-count.ts";
import { sampleTour } from "../../../../support/sample-tour.ts";
import { waitUntilDrawn } from "../../../../panel/preview.ts";
import { beatLook, type BeatLook } from "./beat-look.ts";
import {
  atBeat,
  leavingBeat,
  pressUntil,
  releaseTime,
  skipToNextBeat,
  stopTime,
  waitForBeatStatus,
} from "../../../../panel/web/beat-navigation.ts";
import { addressOf, visitor, type Tab } from "../../../../panel/web/site.ts";

const beats = (await sampleTour("tour")).map(({ beat }) => beat);
const last = beats.length - 1;
const question = beats.findIndex(({ choices }) => choices.length > 0);

const laptop = { width: 1366, height: 768 };
/** A phone, a phone held sideways, and the laptop at 200 %. */
const otherSizes = [
  { width: 390, height: 844 },
  { width: 844, height: 390 },
  { width: 683, height: 384 },
];

async function openAt(at: number, context: TestContext): Promise<Tab> {
  const open = await visitor(context, { viewport: laptop, reducedMotion: "reduce" });
  const tab = await open(`${addressOf("disk")}#beat=${at + 1}`);
  await waitForBeatStatus(tab, atBeat(at));
  await stopTime(tab);
  await waitUntilDrawn(tab.page);
  return tab;
}

/** Clicks where the pointer points, or guesses wrong, which gives the longer texts. Else presses a key. */
async function act({ page, panel }: Tab, at: number, { pointers }: BeatLook): Promise<string> {
  const { choices, sketch } = beats[at] ?? assert.fail();
  const answer = beats.slice(at + 1).find(({ guess }) => guess?.answer != null)?.guess?.answer;
  const wrong = choices.find(({ text }) => text !== answer);
  if (wrong?.node != null) {
    await panel.locator(`.sketch [data-node="${wrong.node}"] [role=button]`).click();
    return "guessed node";
  }
  if (wrong !== undefined) {
    await panel.getByRole("button", { name: wrong.text, exact: true }).click();
    return "choice";
  }
  if (pointers === 0) return page.keyboard.press("ArrowRight").then(() => "key");
  const { x, y } = (await panel.locator(".sketch-pointer").boundingBox()) ?? assert.fail();
  await page.mouse.click(x - 1, y - 1);
  return sketch?.invited?.kind ?? "nothing";
}

test("a reader walks through the whole tour, on a laptop and on a phone", async (context) => {
  const tab = await openAt(0, context);
  const { page, panel } = tab;
  const walk: BeatLook[] = [];
  const acts = new Set<string>();
  for (let at = 0; at <= last; at++) {
    const look = await beatLook(tab);
    walk.push(look);
    if (at < last)
      await skipToNextBeat(tab, at, async () => void acts.add(await act(tab, at, look)));
  }
  const guesses = await panel.locator(".end-guesses s").count();

  // The way back takes one key for each beat, and the page still knows the guesses.
  const walks = new Map([["1366 × 768", new Map(walk.entries())]]);
  for (const size of otherSizes) {
    await page.setViewportSize(size);
    await pressUntil(tab, "ArrowRight", ".beat-end:not([hidden]) .end-page");
    const looks = new Map<number, BeatLook>();
    for (let at = last; at >= 0; at--) {
      if (at < last) await page.keyboard.press("ArrowLeft");
      if (runsFewerCases && ![0, question, last].includes(at)) continue;
      await waitForBeatStatus(tab, atBeat(at));
      // The picture learns its new size only when it is shown.
      if (looks.size <= 1) await waitUntilDrawn(page);
      looks.set(at, await beatLook(tab));
    }
    walks.set(`${size.width} × ${size.height}`, looks);
  }
  const everywhere = (faultsOf: (look: BeatLook, first?: BeatLook) => readonly string[]) =>
    [...walks].flatMap(([size, looks]) =>
      [...looks].flatMap(([at, look]) =>
        faultsOf(look, looks.get(0)).map((fault) => `${size}, beat ${at + 1}: ${fault}`),
      ),
    );

  await context.test("Back and Next never move", () => {
    const moved = everywhere(({ buttons }, first) => (buttons === first?.buttons ? [] : [buttons]));
    assert.deepEqual(moved, []);
  });
  await context.test("the buttons and the whole sentence are in sight", () => {
    assert.deepEqual(
      everywhere(({ cutOff }) => cutOff),
      [],
    );
  });
  await context.test("no two parts of the picture overlap", () => {
    assert.deepEqual(
      everywhere(({ crowded }) => crowded),
      [],
    );
  });
  await context.test("no text in the picture is shortened", () => {
    assert.deepEqual(new Set(walk.flatMap(({ shortened }) => shortened)), new Set());
  });
  await context.test("a beat has a pointer if it asks for a click, and only then", () => {
    const wrong = beats.filter(
      ({ sketch }, at) => walk[at]?.pointers !== (sketch?.invited ? 1 : 0),
    );
    assert.deepEqual(
      wrong.map(({ text }) => text),
      [],
    );
  });
  await context.test(
    "a click on a node, a client or the cut goes on, and the end lists each guess",
    () => {
      assert.deepEqual(acts, new Set(["key", "node", "client", "cut", "guessed node", "choice"]));
      assert.equal(guesses, beats.filter(({ choices }) => choices.length > 0).length);
    },
  );
  await context.test(
    "a screen reader hears the sentence, the choices, and each node that has changed",
    () => {
      for (const [at, { sentence, spoken, nodes }] of walk.entries()) {
        const changed = nodes.filter((node) => walk[at - 1]?.nodes.includes(node) !== true);
        const choices = beats[at]?.choices.map(({ text }) => text) ?? [];
        assert.notEqual(sentence, "");
        for (const text of [sentence, ...choices, ...changed]) {
          assert(spoken.includes(text), `beat ${at + 1}: “${spoken}” lacks “${text}”`);
        }
      }
    },
  );
});

test("keys, chapters and Try it yourself lead through the tour", async (context) => {
  // The run always plays from a question to its answer.
  const tab = await openAt(question, context);
  const { page, panel } = tab;
  const press = (key: string) => () => page.keyboard.press(key);
  for (const [on, back] of [
    ["ArrowRight", "ArrowLeft"],
    ["PageDown", "PageUp"],
    ["Space", "ArrowUp"],
  ] as const) {
    await skipToNextBeat(tab, question, press(on));
    await page.keyboard.press(back);
    await waitForBeatStatus(tab, atBeat(question));
  }

  // Space pauses, although Next has the focus. The first arrow then plays on, and only the second one skips.
  await panel.locator(".beat-next").click();
  await waitForBeatStatus(tab, leavingBeat(question));
  for (const key of ["Space", "ArrowRight"]) await page.keyboard.press(key);
  await waitUntilDrawn(page);
  await waitForBeatStatus(tab, leavingBeat(question));
  await page.keyboard.press("ArrowRight");
  await waitForBeatStatus(tab, atBeat(question + 1));
  await panel.locator(".beat-back").click();
  await waitForBeatStatus(tab, atBeat(question));
  await skipToNextBeat(tab, question, press("Space"));

  const { title, first } = beats[0]?.chapters.at(-1) ?? assert.fail("no chapters");
  await panel
    .getByRole("navigation", { name: "Chapters" })
    .getByRole("button", { name: title })
    .click();
  await waitForBeatStatus(tab, atBeat(first));
  assert.equal(await panel.locator(".beat-head [aria-current=step]").innerText(), title);
  await skipToNextBeat(tab, first, press("Space"));

  const before = await beatLook(tab);
  await releaseTime(tab);
  await panel.getByRole("button", { name: "Try it yourself" }).click();
  await panel.locator(".ring [data-node]").first().click();
  await panel.locator(".target-tools").getByRole("button", { name: "Crash" }).click();
  await panel.locator(".ring .is-down").first().waitFor();
  assert(await panel.locator(".beat-foot").isHidden());
  await panel.getByRole("button", { name: "Back to the Tour" }).click();
  await panel.locator(".sketch").waitFor();
  await waitForBeatStatus(tab, atBeat(first + 1));
  const { sentence, nodes } = await beatLook(tab);
  assert.deepEqual([sentence, nodes], [before.sentence, before.nodes]);
});

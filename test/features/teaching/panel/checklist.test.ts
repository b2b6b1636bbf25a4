/** Tests the page of the lab's list, in Chromium: everybody can read it, and it works by keys alone. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type {
  Checklist,
  ChecklistItem,
} from "../../../../src/features/teaching/pages/checklist/index.ts";
import { findAxeViolations } from "../../../panel/axe.ts";
import { measureContrast } from "../../../panel/contrast.ts";
import { waitUntilDrawn } from "../../../panel/preview.ts";
import { serverOfPage } from "../../../panel/server-of-page.ts";

const minContrast = { dark: 4.5, light: 4.5, "hc-dark": 7, "hc-light": 7 };

function item(
  id: string,
  state: ChecklistItem["state"],
  text = "",
  isPrimary?: boolean,
): ChecklistItem {
  const button = isPrimary === undefined ? null : { key: id, label: `Do ${id}`, isPrimary };
  const question = id === "crash" ? { text: "Who leads now?", answer: "" } : null;
  return {
    id,
    title: `Step ${id}`,
    state,
    stateText: state,
    hint: "Watch.",
    question,
    text,
    button,
  };
}

const hostile = '<img src=x onerror="alert(1)">127.0.0.1_8001.state_machine';
const sample: Checklist = {
  note: { text: "lab.jsonc, line 2: a comma is missing.", isProblem: true, button: null },
  items: [
    item("leader", "done"),
    item("crash", "open", "node1 was the only leader.", true),
    item("entries", "open", "You have not submitted an entry yet.", false),
    item("agree", "broken", hostile, false),
  ],
  current: "crash",
  labels: {
    next: "Next",
    answer: "Your answer",
    noAnswer: "no answer",
    unconfirmed: "of an earlier cluster",
    keep: "Keep",
  },
};

const server = await serverOfPage("checklist");

test("the list can be read by all in every theme in the narrowest side bar, and a text stays text", async () => {
  const { page, post, wear, errors } = await server.open({
    theme: "dark",
    width: 170,
    height: 700,
  });
  const buttons = [
    { key: "find", label: "Find a Failure", isPrimary: true },
    { key: "record", label: "Record a Test", isPrimary: false },
  ];
  const projects = [{ title: "Your Raft in Go", text: "Run your tests.", buttons }];
  const items = sample.items.with(1, item("crash", "done", "node2 leads."));
  await post({ ...sample, items, current: "entries", lead: { projects, heading: "The lab" } });
  await page.getByText(hostile).waitFor();
  assert(await page.locator("main").evaluate((main) => main.scrollWidth <= main.clientWidth));
  for (const theme of ["dark", "light", "hc-dark", "hc-light"] as const) {
    await wear(theme);
    const { measured, faint } = await measureContrast(page, minContrast[theme]);
    assert(measured > 8, `only ${measured} texts`);
    assert.deepEqual([...faint, ...(await findAxeViolations(page, theme))], [], theme);
  }
  assert.deepEqual(errors, []);
  await server.release(page);
});

test("a step asks its question when it is done, and the focus goes there from its button", async () => {
  const { page, post, requests } = await server.open({ theme: "dark", width: 300, height: 500 });
  await post(sample);
  await waitUntilDrawn(page);
  // Only the current step and a broken one have more than their line.
  assert.deepEqual(await page.locator("button:not(.title)").allInnerTexts(), [
    "Do crash",
    "Do agree",
  ]);
  // VS Code listens at the window, and would take a letter of the answer for a key of the cluster panel.
  await page.evaluate(() => {
    addEventListener("keydown", ({ key }) => (document.body.dataset["keys"] += ` ${key}`));
    document.body.dataset["keys"] = "";
  });
  assert.equal(await page.getByLabel("Who leads now?").count(), 0);
  for (const key of ["Tab", "Tab", "Tab", "Enter"]) await page.keyboard.press(key);
  const items = [item("crash", "done"), item("entries", "open", "", true)];
  await post({ ...sample, items, current: "entries" });
  await waitUntilDrawn(page);
  for (const key of ["a", "Tab"]) await page.keyboard.press(key);
  assert.match(
    (await page.locator("body").getAttribute("data-keys")) ?? "",
    /^( Tab){3}( Enter)? Tab$/,
  );
  assert.equal(await page.getByLabel("Who leads now?").inputValue(), "a");
  for (const key of ["Enter", "Enter"]) await page.keyboard.press(key);
  assert.deepEqual((await requests()).slice(1), [
    { kind: "press", key: "crash" },
    { kind: "typed", question: "Who leads now?", answer: "a" },
    { kind: "press", key: "entries" },
  ]);
  await server.release(page);
});

test("a ticked step shows that its answer is missing, until it has one", async () => {
  const { page, post } = await server.open({ theme: "dark", width: 300, height: 500 });
  await post({ ...sample, items: sample.items.with(1, item("crash", "done")), current: "entries" });
  const [title, next] = [page.locator('[data-item="crash"] .title'), page.getByText("Next")];
  await next.click();
  assert(await title.getByTitle("no answer").isVisible());
  await title.click();
  await page.getByRole("textbox").fill("node2");
  await next.click();
  assert.equal(await page.getByTitle("no answer").count(), 0);
  await server.release(page);
});

test("an answer about an earlier cluster is kept with one click", async () => {
  const { page, post, requests } = await server.open({ theme: "dark", width: 300, height: 500 });
  const question = { text: "Who leads now?", answer: "node2", isUnconfirmed: true };
  const items = sample.items.with(1, { ...item("crash", "done"), question });
  await post({ ...sample, items, current: "entries" });
  await page.getByRole("button", { name: "Keep" }).click();
  assert.deepEqual((await requests()).at(-1), {
    kind: "typed",
    question: question.text,
    answer: "node2",
  });
  assert.equal(await page.getByText("of an earlier cluster").count(), 0);
  await server.release(page);
});

test("in a low side bar, Next comes into sight with its question, and the student's scrolling stays", async () => {
  const { page, post } = await server.open({ theme: "dark", width: 300, height: 170 });
  const done = {
    ...sample,
    items: sample.items.with(1, item("crash", "done")),
    current: "entries",
  };
  const isNextInSight = async () => {
    await waitUntilDrawn(page);
    return page
      .getByText("Next")
      .evaluate((next) => next.getBoundingClientRect().bottom <= innerHeight);
  };
  await post(sample);
  await waitUntilDrawn(page);
  await post(done);
  assert(await isNextInSight());
  await page.locator("main").evaluate((main) => main.scrollTo(0, 0));
  await post(done);
  assert(!(await isNextInSight()));
  await server.release(page);
});

test("Next stays in sight when the side bar gets lower", async () => {
  const { page, post } = await server.open({ theme: "dark", width: 300, height: 500 });
  await post({ ...sample, items: sample.items.with(1, item("crash", "done")), current: "entries" });
  await waitUntilDrawn(page);
  await page.setViewportSize({ width: 300, height: 170 });
  await waitUntilDrawn(page);
  const next = (await page.getByText("Next").boundingBox()) ?? assert.fail();
  assert(next.y + next.height <= 171);
  await server.release(page);
});

test("a double click on Next selects no text, but one on a text does", async () => {
  const { page, post } = await server.open({ theme: "dark", width: 300, height: 500 });
  const items = [item("crash", "done"), item("entries", "open", "Unsubmitted ".repeat(40), true)];
  await post({ ...sample, items, current: "entries" });
  const selected = () => page.evaluate(() => getSelection()?.toString().trim());
  await page.getByText("Next").dblclick();
  assert.equal(await selected(), "");
  await page.getByText("Unsubmitted").dblclick({ position: { x: 9, y: 9 } });
  assert.equal(await selected(), "Unsubmitted");
  await server.release(page);
});

test("Next stays in sight while an answer grows, and leads to the title of an earlier step", async () => {
  const { page, post } = await server.open({ theme: "dark", width: 300, height: 220 });
  const later = ["a", "b", "c", "d", "e", "f", "g", "h"].map((id) => item(id, "open"));
  const items = [
    item("leader", "open", "No node leads yet. ".repeat(8), true),
    item("crash", "done"),
    ...later,
  ];
  await post({ ...sample, items, current: "leader", opens: "crash" });
  await page.getByRole("textbox").pressSequentially("line\n".repeat(7));
  const next = page.getByText("Next");
  const isNextInSight = () =>
    next.evaluate((button) => button.getBoundingClientRect().bottom <= innerHeight);
  assert(await isNextInSight());
  await page.locator("main").evaluate((list) => list.scrollBy(0, -20));
  await page.keyboard.type("a");
  assert(!(await isNextInSight()), "a key that adds no line does not scroll");
  await next.press("Enter");
  const step = await page.locator('.is-opened[data-item="leader"]').boundingBox();
  assert((step?.y ?? NaN) >= -1);
  await server.release(page);
});

test("a new line in a long answer does not scroll its question out of sight", async () => {
  const { page, post } = await server.open({ theme: "dark", width: 300, height: 220 });
  await post({ ...sample, note: null, items: [item("crash", "done")] });
  await page.getByRole("textbox").fill("line\n".repeat(9));
  await page.keyboard.press("ControlOrMeta+Home");
  await page.locator("main").evaluate((list) => list.scrollTo(0, 0));
  await page.keyboard.type("new\n");
  assert(((await page.locator("label").boundingBox())?.y ?? NaN) >= 0);
  await server.release(page);
});

test("Next does not scroll to a step that is in sight, and shows the button of one that is too high", async () => {
  const later = Array.from({ length: 20 }, (_, at) => item(`later${at}`, "open"));
  const afterNext = async (items: Checklist["items"], current: string) => {
    const { page, post } = await server.open({ theme: "dark", width: 300, height: 220 });
    await post({ ...sample, note: null, items: [...items, ...later], current, opens: "crash" });
    await page.getByText("Next").press("Enter");
    const button = await page.locator(`.is-opened[data-item="${current}"] .primary`).boundingBox();
    const scrolled = await page.locator("main").evaluate((list) => list.scrollTop);
    await server.release(page);
    return {
      scrolled,
      isButtonInSight: button !== null && button.y >= 0 && button.y + button.height <= 220,
    };
  };
  const crash = item("crash", "done");
  assert.deepEqual(await afterNext([crash, item("entries", "open", "", true)], "entries"), {
    scrolled: 0,
    isButtonInSight: true,
  });
  const high = item("leader", "open", "No node leads yet. ".repeat(40), true);
  assert((await afterNext([high, crash], "leader")).isButtonInSight);
});

test("in a very low side bar, a new question is in sight from its start", async () => {
  const { page, post } = await server.open({ theme: "dark", width: 300, height: 90 });
  await post(sample);
  await waitUntilDrawn(page);
  await post({ ...sample, items: sample.items.with(1, item("crash", "done")), current: "entries" });
  await waitUntilDrawn(page);
  assert.equal(Math.floor((await page.locator("label").boundingBox())?.y ?? NaN), 0);
  await server.release(page);
});

test("the list is not scrolled for a button that comes back, or for a step that is in sight", async () => {
  const { page, post } = await server.open({ theme: "dark", width: 300, height: 100 });
  const main = page.locator("main");
  const topAfter = async (top: number, ...lists: Checklist[]) => {
    await main.evaluate((element, to) => element.scrollTo(0, to), top);
    for (const list of lists) await post(list).then(() => waitUntilDrawn(page));
    return main.evaluate(({ scrollTop }) => scrollTop);
  };
  assert((await topAfter(0, sample)) > 0);
  const busy = { ...sample, items: sample.items.with(1, item("crash", "open")) };
  assert.equal(await topAfter(0, busy, sample), 0);
  await topAfter(0, { ...sample, current: "entries" });
  // The browser adds the height that the step above has gained.
  assert((await topAfter(100, sample)) >= 100);
  await server.release(page);
});

test("the host can open a step", async () => {
  const { page, post, requests } = await server.open({ theme: "dark", width: 300, height: 500 });
  await post({ ...sample, opens: "entries" });
  await page.locator('.is-opened[data-item="entries"]').waitFor();
  assert.deepEqual((await requests()).at(-1), { kind: "opened" });
  await server.release(page);
});

test("Undo and Redo work in an answer without the browser's help, which a Mac lacks", async () => {
  const { page, post, requests } = await server.open({ theme: "dark", width: 300, height: 500 });
  await post({ ...sample, items: sample.items.with(1, item("crash", "done")) });
  const box = page.getByRole("textbox");
  await box.pressSequentially("node2");
  await box.selectText();
  await box.press("x");
  // A synthetic event has no default action.
  const after = async (key: KeyboardEventInit) => {
    await box.dispatchEvent("keydown", key);
    return await box.inputValue();
  };
  assert.equal(await after({ key: "z", metaKey: true }), "node2");
  assert.match(JSON.stringify((await requests()).at(-1)), /"node2"/);
  assert.equal(await after({ key: "z", metaKey: true, shiftKey: true }), "x");
  assert.equal(await after({ key: "ż", code: "KeyZ", ctrlKey: true, altKey: true }), "x");
  assert.equal(await after({ key: "я", code: "KeyZ", ctrlKey: true }), "node2");
  assert.equal(await after({ key: "y", ctrlKey: true }), "x");
  await box.press("ControlOrMeta+z");
  assert.equal(await box.inputValue(), "node2", "a real key undoes one step, not two");
  await server.release(page);
});

test("a pressed button is disabled at once, and until the host enables it", async () => {
  const { page, post } = await server.open({ theme: "dark", width: 300, height: 700 });
  await post(sample);
  const button = page.getByRole("button", { name: "Do crash" });
  await button.dblclick();
  const requests = await page.evaluate(() =>
    JSON.stringify(Reflect.get(globalThis, "raftLabRequests")),
  );
  assert.equal(requests.match(/"press"/g)?.length, 1);
  assert(await button.isDisabled());
  await post({ ...sample, pressed: ["crash"] });
  assert(await button.isDisabled());
  await post(sample);
  assert(await button.isEnabled());
  await server.release(page);
});

test("a later step stays open when its button ticks the current one", async () => {
  const { page, post } = await server.open({ theme: "dark", width: 300, height: 500 });
  await post(sample);
  await page.getByText("Step entries").click();
  await page.getByText("Do entries").click();
  await post({ ...sample, items: sample.items.with(1, item("crash", "done")), current: "entries" });
  await page.locator("[data-item=crash].is-done").waitFor();
  assert.equal(await page.locator(".is-opened").getAttribute("data-item"), "entries");
  await server.release(page);
});

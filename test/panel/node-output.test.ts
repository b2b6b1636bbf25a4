/**
 * Tests the page that shows the node output, in Chromium: everybody can read it, and it works with mouse and
 * keyboard.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import { repeatedTestOptions } from "../support/case-count.ts";
import { sampleNodeOutput } from "../support/sample-node-output.ts";
import { findAxeViolations } from "./axe.ts";
import { measureContrast } from "./contrast.ts";
import { waitUntilDrawn, type Preview } from "./preview.ts";
import { serverOfPage } from "./server-of-page.ts";

const themes = ["dark", "light", "hc-dark", "hc-light"] as const;
/** The number of nodes, whether the panel shows the past, and the width of the page. */
const looks = [
  [3, false, 400],
  [3, false, 800],
  [3, true, 1440],
  [9, false, 1440],
] as const;

/**
 * The minimum contrast of a text. WCAG 2.2 asks for 4.5; the high-contrast themes are for users who need 7
 * (§1.4.6).
 */
const minContrast = { dark: 4.5, light: 4.5, "hc-dark": 7, "hc-light": 7 };

const server = await serverOfPage("node-output");

for (const [nodes, isPast, width] of looks) {
  const shown = `${nodes} nodes${isPast ? " in the past" : ""}, ${width} px wide`;
  test(
    `the output of ${shown} can be read by all in every theme`,
    repeatedTestOptions(!isPast),
    async () => {
      const { page, post, wear, errors } = await server.open({ theme: "dark", width, height: 400 });
      const wrong: string[] = [];
      try {
        const update = sampleNodeOutput(nodes, isPast);
        assert.equal(update.kind, "opened");
        const notice = "This is Branch 1 (simulated), not your cluster.";
        await post({ ...update, metadata: { ...update.metadata, ...(isPast && { notice }) } });
        await page.locator(".line").first().waitFor();
        assert.equal(await page.getByText(notice).isVisible(), isPast);
        for (const theme of themes) {
          await wear(theme);
          const { measured, faint } = await measureContrast(page, minContrast[theme]);
          assert(measured > 10, `only ${measured} texts`);
          wrong.push(
            ...faint.map(({ text, ratio }) => `${theme}: “${text}” has ${ratio.toFixed(2)}`),
          );
        }
        // axe-core comes last, because it scrolls the page.
        for (const theme of themes) {
          await wear(theme);
          wrong.push(
            ...(await findAxeViolations(page, theme)).map((fault) => `${theme}: ${fault}`),
          );
        }
        wrong.push(...errors);
      } finally {
        await server.release(page);
      }
      assert.deepEqual(wrong, []);
    },
  );
}

async function requestsOf(preview: Preview): Promise<readonly unknown[]> {
  await waitUntilDrawn(preview.page);
  return (await preview.requests()).slice(1);
}

test("the newest lines are in sight, until one reads older ones", async () => {
  const preview = await server.open({ theme: "dark", width: 1000, height: 300 });
  const { page, post } = preview;
  const update = sampleNodeOutput(3);
  assert.equal(update.kind, "opened");
  const half = Math.floor(update.lines.length / 2);
  await post({ ...update, lines: update.lines.slice(0, half) });
  await post({
    kind: "changed",
    metadata: update.metadata,
    lines: update.lines.slice(half),
  });
  const newest = page.locator(`.line[data-at="${update.lines.at(-1)?.at}"]`);
  const isInSight = () =>
    newest.evaluate((line) => line.getBoundingClientRect().bottom <= innerHeight);
  await newest.waitFor();
  await page.waitForFunction(() => document.querySelector(".newest")?.hasAttribute("hidden"));
  assert(await isInSight());
  await page.mouse.move(500, 150);
  await page.mouse.wheel(0, -400);
  await page.locator(".newest .button").waitFor();
  await post({ kind: "changed", metadata: update.metadata, lines: [] });
  await waitUntilDrawn(page);
  assert(!(await isInSight()));
  await page.locator(".newest .button").click();
  assert(await isInSight());
  await server.release(page);
});

test("in a theme whose secondary buttons have no colour, the button has a border and hides the lines below it", async () => {
  const { page, post } = await server.open({ theme: "dark", width: 1000, height: 300 });
  await post(sampleNodeOutput(3));
  const transparent = "rgba(0, 0, 0, 0)";
  await page.evaluate((colour) => {
    document.body.style.setProperty("--vscode-button-secondaryBackground", colour);
    // VS Code defines this colour only in high contrast.
    document.body.style.setProperty("--vscode-contrastBorder", "initial");
  }, transparent);
  const [background, border] = await page.locator(".newest").evaluate((box) => {
    const button = box.querySelector(".button") ?? box;
    return [getComputedStyle(box).backgroundColor, getComputedStyle(button).borderColor];
  });
  assert.notEqual(background, transparent);
  assert.notEqual(border, transparent);
  await server.release(page);
});

test("a line is reached and chosen by keys, and asks for its moment", async () => {
  const preview = await server.open({ theme: "dark", width: 1000, height: 300 });
  const { page, post } = preview;
  const update = sampleNodeOutput(3);
  assert.equal(update.kind, "opened");
  await post(update);
  await page.locator(".line").first().waitFor();
  // Tab stops at the switch, then at the button of each node, then at the line.
  for (let stop = 0; stop < 5; stop++) await page.keyboard.press("Tab");
  const focused = () =>
    page.evaluate(() => document.activeElement?.getAttribute("data-at") ?? null);
  const last = await focused();
  assert.notEqual(last, null);
  await page.keyboard.press("Home");
  const first = await focused();
  assert(Number(first) < Number(last));
  await page.keyboard.press("ArrowDown");
  const second = await focused();
  assert(Number(second) > Number(first));
  await page.keyboard.press("ArrowLeft");
  assert.notEqual(await focused(), second);
  await page.keyboard.press("Enter");
  const seq = await page.evaluate(() => Number(document.activeElement?.getAttribute("data-seq")));
  assert.deepEqual((await requestsOf(preview)).at(-1), { kind: "travel", seq });
  // The focus stays on the line, and the panel's keys for going through time work here, too.
  await post({ kind: "changed", metadata: { ...update.metadata, moment: seq }, lines: [] });
  await page.locator(".newest .button", { hasText: "Back to live" }).waitFor();
  for (const key of [",", ".", "e", "Shift+E"]) await page.keyboard.press(key);
  assert.deepEqual(
    (await requestsOf(preview)).slice(-4),
    ["stepBack", "stepForward", "nextEvent", "previousEvent"].map((command) => ({
      kind: "run",
      command,
    })),
  );
  const other = update.lines.find((line) => line.seq > seq) ?? assert.fail();
  const moved = { ...update.metadata, moment: other.seq + 1 };
  await post({ kind: "changed", metadata: moved, lines: [] });
  await page.locator(".line.is-now:focus").waitFor();
  await page.keyboard.press("l");
  assert.deepEqual((await requestsOf(preview)).at(-1), { kind: "newest" });
  await server.release(page);
});

test("what is drawn over in a column holds the lines of that node alone", async () => {
  const preview = await server.open({ theme: "dark", width: 1440, height: 500 });
  const { page, post } = preview;
  await post(sampleNodeOutput(3));
  const lines = page.locator(".cell:nth-child(2) > .line");
  await lines.first().waitFor();
  const positions = await lines.evaluateAll((all) =>
    all
      .map((line) => line.getBoundingClientRect())
      .filter(({ top, bottom }) => top > 40 && bottom < innerHeight)
      .map(({ left, top, bottom }) => ({ x: left + 30, y: (top + bottom) / 2 })),
  );
  const [from, to] = [positions[0], positions.at(-1)];
  assert(from && to);
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x + 60, to.y, { steps: 5 });
  await page.mouse.up();
  const copied = await page.evaluate(() => {
    const data = new DataTransfer();
    const event = new ClipboardEvent("copy", { clipboardData: data, bubbles: true });
    document.querySelector("[role=grid]")?.dispatchEvent(event);
    return data.getData("text/plain");
  });
  const names = new Set(copied.split("\n").map((line) => line.split(" | ")[1]));
  assert.deepEqual([...names], ["node1"]);
  assert(copied.split("\n").length >= positions.length - 1);
  // Selecting text over several lines must not move the panel to another moment.
  assert(!JSON.stringify(await requestsOf(preview)).includes("travel"));
  await server.release(page);
});

test("text from outside stays text", async () => {
  const preview = await server.open({ theme: "dark", width: 1000, height: 300 });
  const { page, post, errors } = preview;
  const update = sampleNodeOutput(3);
  assert.equal(update.kind, "opened");
  const [line] = update.lines;
  assert(line);
  const text = `is asked to write <img src=x onerror="document.title='x'">`;
  await post({ ...update, lines: [{ ...line, text }] });
  await page.locator(".line").waitFor();
  assert.equal(await page.locator(".line .text").textContent(), text);
  assert.equal(await page.locator("img").count(), 0);
  assert.deepEqual(errors, []);
  await server.release(page);
});

test("a crash is drawn as an error, and the planned end of a script is not", async () => {
  const { page, post } = await server.open({ theme: "light", width: 800, height: 300 });
  const update = sampleNodeOutput(3);
  assert.equal(update.kind, "opened");
  const first = update.lines[0] ?? assert.fail();
  const lines = [
    { ...first, at: 0, text: "waits", sign: null },
    { ...first, at: 1, text: "crashed", sign: "down" },
    { ...first, at: 2, text: "script ended", sign: "down", isScriptEnd: true },
  ] as const;
  await post({ ...update, lines });
  const backgroundOf = (at: number) =>
    page
      .locator(`.line[data-at="${at}"]`)
      .evaluate((line) => getComputedStyle(line).backgroundColor);
  const colourOf = (at: number) =>
    page.locator(`.line[data-at="${at}"] .text`).evaluate((text) => getComputedStyle(text).color);
  assert.notEqual(await backgroundOf(1), await backgroundOf(0));
  assert.equal(await backgroundOf(2), await backgroundOf(0));
  assert.notEqual(await colourOf(2), await colourOf(1));
  await server.release(page);
});

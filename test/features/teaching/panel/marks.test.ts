/**
 * Tests the page with the marks of a class, in Chromium: everybody can read it, and it works with mouse and
 * keyboard.
 */
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { marksColumnIds } from "../../../../src/features/teaching/pages/marks/index.ts";
import { repeatedTestOptions } from "../../../support/case-count.ts";
import { sampleMarks } from "../support/sample-marks.ts";
import { findAxeViolations } from "../../../panel/axe.ts";
import { measureContrast } from "../../../panel/contrast.ts";
import { waitUntilDrawn } from "../../../panel/preview.ts";
import { serverOfPage } from "../../../panel/server-of-page.ts";

/**
 * The minimum contrast of a text. WCAG 2.2 asks for 4.5; the high-contrast themes are for users who need 7
 * (§1.4.6).
 */
const minContrast = { dark: 4.5, light: 4.5, "hc-dark": 7, "hc-light": 7 };
const themes = ["dark", "light", "hc-dark", "hc-light"] as const;

const picture = join(import.meta.dirname, "../../../../out/pictures/newest/marks.png");

const sample = await sampleMarks();
const server = await serverOfPage("marks");

for (const width of [400, 1600]) {
  test(
    `the marks can be read by all in every theme, ${width} px wide`,
    repeatedTestOptions(width !== 400),
    async () => {
      const { page, post, wear, errors } = await server.open({ theme: "dark", width, height: 900 });
      const wrong: string[] = [];
      try {
        await post(sample);
        await page.locator(".submission").first().waitFor();
        const isWide = await page.evaluate(() => {
          const main = document.querySelector("main");
          return main === null || main.scrollWidth > main.clientWidth;
        });
        if (isWide) wrong.push("the page must be scrolled sideways");
        for (const theme of themes) {
          await wear(theme);
          const { measured, faint } = await measureContrast(page, minContrast[theme]);
          assert(measured > 20, `only ${measured} texts`);
          wrong.push(
            ...faint.map(({ text, ratio }) => `${theme}: “${text}” has ${ratio.toFixed(2)}`),
          );
        }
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

test("one filters by what failed, and goes to the file that shows it, by keys alone", async () => {
  const preview = await server.open({ theme: "dark", width: 1280, height: 640 });
  const { page, post, requests } = preview;
  await post(sample);
  const rows = page.locator(".submission");
  await rows.first().waitFor();
  assert.equal(await rows.count(), 30);
  const press = async (...keys: readonly string[]) => {
    for (const key of keys) await page.keyboard.press(key);
    await waitUntilDrawn(page);
  };
  await press("Tab", "Tab", "Enter");
  assert.equal(await rows.count(), 9);
  // `npm run pictures` uses this picture for docs/marking.md.
  await page.screenshot({ path: picture });
  const names = () => rows.locator(".name").allInnerTexts();
  await press("Tab", "Enter");
  // One has handed in a PDF, and three an archive that cannot be opened.
  assert((await names()).includes("Ada Blum"));
  assert.deepEqual(await rows.locator(".points").allInnerTexts(), Array(4).fill("by hand"));
  // Tab stops at three buttons first, and then at the heads of the columns.
  await press("Tab", "Tab", "Tab", "Tab", "Tab", "Enter");
  assert.deepEqual(await names(), ["Quinn Ray", "Rosa Stein", "Xenia Yilmaz"]);
  await press("Tab", "Tab", "Tab", "Tab", "ArrowDown", "Enter", "Tab", "Enter");
  const asked = (await requests()).slice(1);
  const folder = sample.marks.submissions.find(({ name }) => name === "Rosa Stein")?.folder;
  assert.deepEqual(asked, [
    { kind: "look", folder },
    { kind: "open", folder, id: "crash" },
  ]);
  await server.release(page);
});

test("the signs and points of a row stay on one line with all requirements", async () => {
  const { page, post } = await server.open({ theme: "dark", width: 1280, height: 640 });
  const requirements = marksColumnIds.map((id) => ({ id, most: 2 }));
  await post({ ...sample, marks: { ...sample.marks, requirements } });
  await page.locator(".submission").first().waitFor();
  const tops = await page
    .locator(".head > *")
    .evaluateAll((cells) => cells.map((cell) => cell.getBoundingClientRect().top));
  assert.deepEqual([tops.length, new Set(tops).size], [marksColumnIds.length + 3, 1]);
  await server.release(page);
});

test("each missing part of the practice has its own line, and equal reasons stand once", async () => {
  const { page, post } = await server.open({ theme: "light", width: 1280, height: 320 });
  const none = {
    verdict: "notJudged",
    points: 0,
    most: 2,
    reason: "No files.",
    place: null,
  } as const;
  const missing = ["figure-8: No moves were handed in.", "safe: No question is answered."];
  const cells = [
    { ...none, id: "leader" },
    { ...none, id: "rules" },
    { ...none, id: "practice", verdict: "missed", practice: { missing } },
  ] as const;
  const submissions = sample.marks.submissions
    .filter(({ problem }) => problem === null)
    .slice(0, 1)
    .map((row) => ({ ...row, requirements: cells, remarks: [], uncounted: [] }));
  await post({ ...sample, marks: { ...sample.marks, requirements: cells, submissions } });
  await page.locator(".submission").waitFor();
  assert.deepEqual(await page.locator(".submission .reasons p").allInnerTexts(), [
    "No files.",
    ...missing,
  ]);
  await server.release(page);
});

test("all answers to one question are on one page, as text, and can be exported", async () => {
  const { page, post, wear, requests } = await server.open({
    theme: "dark",
    width: 400,
    height: 640,
  });
  const hostile = `<img src=x onerror="alert(1)">\n${"x".repeat(200)}`;
  const row = (person: string, file: string, ...answers: readonly string[]) => {
    const summary = person === "blue" ? "node2 wins." : "";
    return { person, folder: person, file, studentNumber: "007", answers, summary, sameRunAs: [] };
  };
  const rows = [
    row("blue", "a.html", "Its timer.", hostile),
    row("red", "b.html", "", "Two."),
    row("green", "", "", ""),
  ];
  await post({
    ...sample,
    marks: { ...sample.marks, answers: { questions: ["Why?", "How?"], rows } },
  });
  const press = (name: string) => page.getByRole("button", { name, exact: true }).press("Enter");
  const shown = () => page.locator("h2, dd").allInnerTexts();
  await press("Answers");
  assert.deepEqual(await shown(), [
    "Why?",
    "Its timer.",
    "The run: node2 wins.",
    "No answer",
    "No HTML report",
  ]);
  await press("2");
  assert.deepEqual(await shown(), [
    "How?",
    hostile,
    "The run: node2 wins.",
    "Two.",
    "No HTML report",
  ]);
  assert(await page.locator("main").evaluate((main) => main.scrollWidth <= main.clientWidth));
  for (const theme of themes) {
    await wear(theme);
    const { faint } = await measureContrast(page, minContrast[theme]);
    assert.deepEqual([...faint, ...(await findAxeViolations(page, theme))], [], theme);
  }
  await press("Export Answers…");
  assert.deepEqual((await requests()).slice(1), [{ kind: "exportAnswers" }]);
  await press("All 30");
  assert.equal(await page.locator(".row.submission").count(), 30);
  await server.release(page);
});

test("answers are counted in their own column, and a miss that costs no points is not red", async () => {
  const { page, post } = await server.open({ theme: "dark", width: 1000, height: 640 });
  const [first = assert.fail()] = sample.marks.submissions;
  const miss = { verdict: "missed", points: 0, reason: "A reason.", place: null } as const;
  const requirements = [
    { ...miss, id: "crash", most: 2 },
    { ...miss, id: "agree", most: 0 },
  ] as const;
  const reports = [{ file: "a.html", name: "Ann", asked: 5, answered: 3 }];
  const submissions = [{ ...first, requirements, reports }];
  const answers = { questions: ["Why?"], rows: [] };
  await post({ ...sample, marks: { ...sample.marks, requirements, submissions, answers } });
  await page.getByText("In the report: Ann").waitFor();
  assert.deepEqual(await page.locator(".answer-count").allInnerTexts(), ["Answered", "3 of 5"]);
  const [costly, free, muted] = await Promise.all(
    ['[title$="not met"]', '[title$="costs no points"]', ".typed-name"].map((selector) =>
      page.locator(selector).evaluate((element) => getComputedStyle(element).color),
    ),
  );
  assert.deepEqual([costly === muted, free === muted], [false, true]);
  assert.deepEqual(await findAxeViolations(page, "dark"), []);
  await server.release(page);
});

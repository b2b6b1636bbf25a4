import assert from "node:assert/strict";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { test } from "node:test";
import type { FrameLocator, Page } from "playwright-core";
import { answersFileText, customPuzzle } from "../../support/practice-class.ts";
import { findAxeViolations } from "../../../../panel/axe.ts";
import { repeatedTestOptions } from "../../../../support/case-count.ts";
import { pressUntil } from "../../../../panel/web/beat-navigation.ts";
import { addressOf, origins, siteFolder, visitor, type Tab } from "../../../../panel/web/site.ts";
import { asksBeforeLeaving, chooseInMenu, drop, raftLab } from "./page-actions.ts";

/** Writes `NAME.html`, with a task of 8 points. Returns the path of the task. */
async function publish(name: string, puzzle: string): Promise<string> {
  const task = join(siteFolder, name, "lab.jsonc");
  const puzzles = { "./puzzles/own.raft": 3, "two-leaders": 2 };
  await mkdir(join(dirname(task), "puzzles"), { recursive: true });
  await writeFile(task, JSON.stringify({ practice: { puzzles, questions: { election: 3 } } }));
  await writeFile(join(dirname(task), "puzzles/own.raft"), puzzle);
  const out = join(siteFolder, `${name}.html`);
  assert.match(await raftLab("page", "--task", task, "--out", out, "--force"), /is written/);
  return task;
}

const task = await publish("lab", customPuzzle);

/** A page with a task opens on it by itself. */
async function practising(opening: Tab | Promise<Tab>): Promise<Tab> {
  const tab = await opening;
  await tab.practice.locator("h1").waitFor();
  return tab;
}

/** Wins the teacher's puzzle. */
async function win({ practice }: Tab, press: "click" | "tap" = "click"): Promise<void> {
  for (const move of ["wake n1", "deliver n1 to n2", "deliver n2 to n1"]) {
    await practice.locator(`button.move[data-name*="${move}"]`)[press]();
  }
  await practice.getByText("Goal reached").first().waitFor();
}

function hasPoints({ page }: Tab, points: number): Promise<void> {
  return page
    .getByRole("button", { name: `Your Task ${points} of 8 points` })
    .first()
    .waitFor();
}

async function giveName(page: Page | FrameLocator): Promise<void> {
  const field = page.getByRole("dialog").getByRole("textbox");
  await field.fill("Anna Berg");
  await field.press("Enter");
}

/** Downloads the answers of a student who has given no name yet. */
async function downloaded({ page }: Tab, folder: string): Promise<string> {
  await chooseInMenu(page, "Download My Answers");
  const [file] = await Promise.all([page.waitForEvent("download"), giveName(page)]);
  const path = join(siteFolder, folder, "Anna Berg", file.suggestedFilename());
  await file.saveAs(path);
  return path;
}

const phone = { viewport: { width: 390, height: 740 }, hasTouch: true, isMobile: true };

for (const origin of origins) {
  test(
    `from a ${origin}, a won puzzle outlasts a reload, gets its points from mark, and loads in another browser`,
    repeatedTestOptions(origin === "disk"),
    async (context) => {
      const address = addressOf(origin, "lab.html");
      const isPhone = origin === "server";
      const tab = await practising((await visitor(context, isPhone ? phone : {}))(address));
      await win(tab, isPhone ? "tap" : "click");
      assert.equal(await asksBeforeLeaving(tab), false);
      await tab.page.reload();
      await hasPoints(await practising(tab), 3);
      const file = await downloaded(tab, origin);
      assert.match(await readFile(file, "utf8"), /"name": "Anna Berg"/);
      assert.match(
        await raftLab("mark", join(siteFolder, origin), "--task", task),
        /Anna Berg .* 3\/8/,
      );

      const fresh = await (await visitor(context))(address);
      const [chooser] = await Promise.all([
        fresh.page.waitForEvent("filechooser"),
        chooseInMenu(fresh.page, "Load My Answers…"),
      ]);
      await chooser.setFiles(file);
      await hasPoints(fresh, 3);
      if (!isPhone) return;

      // At full points, the outline comes to the front with the download, and a won puzzle offers that too.
      await drop(tab, "all.json", answersFileText("Anna Berg"));
      await tab.page.getByText("Hand in that file.").waitFor();
      await tab.page.getByRole("button", { name: /A first leader/ }).tap();
      await tab.practice.getByText("Goal reached").first().waitFor();
      assert.equal(await tab.practice.getByRole("button", { name: "Next" }).count(), 0);
      await Promise.all([
        tab.page.waitForEvent("download"),
        tab.practice.getByRole("button", { name: "Download My Answers" }).tap(),
      ]);
    },
  );
}

test("two tabs add to each other's answers, a loaded file adds to both, and a wrong file changes nothing", async (context) => {
  const open = await visitor(context);
  const one = await practising(open(addressOf("disk", "lab.html")));
  const other = await practising(open(addressOf("disk", "lab.html")));
  await other.page
    .getByRole("button", { name: /elected.*questions/ })
    .first()
    .click();
  await giveName(other.page);
  await other.practice.getByText("3 right answers to go").waitFor();
  await win(one);
  await hasPoints(other, 3);
  assert.deepEqual(await findAxeViolations(other.page, "dark"), []);

  await drop(one, "raft-practice.json", answersFileText("Ben Ode"));
  await one.page
    .getByText("has the answers of Ben Ode, and this browser has those of Anna Berg")
    .waitFor();
  await drop(one, "raft-practice.json", "<html>");
  await one.page
    .getByText("Nothing was loaded. raft-practice.json was not written by Raft Lab.")
    .waitFor();
  await hasPoints(one, 3);
  await drop(one, "mine.json", answersFileText("Anna Berg", { own: ["wake n2"], results: "+" }));
  await hasPoints(other, 6);

  await chooseInMenu(one.page, "Remove My Answers…");
  await one.page.getByRole("dialog").getByRole("button", { name: "Remove" }).click();
  await hasPoints(other, 0);
});

test("another course has its own answers, a corrected task keeps them, and damaged ones are not written over", async (context) => {
  const open = await visitor(context);
  const opened = (name: string) => practising(open(addressOf("disk", `${name}.html`)));
  await publish("second", `story It has a typpo.\n${customPuzzle}`);
  await win(await opened("second"));
  const tab = await opened("lab");
  await hasPoints(tab, 0);
  await publish("second", `story It has no typo.\n${customPuzzle}`);
  await hasPoints(await opened("second"), 3);

  const key = await tab.page.evaluate(() => {
    const own = `raftLab.practice.answers ${localStorage.getItem(`raftLab.practice.at ${location.pathname}`)}`;
    localStorage.setItem(own, "damaged");
    return own;
  });
  await win(tab);
  await tab.practice.getByRole("alert").getByText("cannot be read").waitFor();
  // The warning may be older than the answer.
  await hasPoints(tab, 3);
  await tab.page.reload();
  await hasPoints(await practising(tab), 3);
  assert.equal(await tab.page.evaluate((own) => localStorage.getItem(own), key), "damaged");
});

test("each puzzle of a task keeps its moves, whatever another tab does, until the answers are removed", async (context) => {
  const open = await visitor(context);
  const opened = (id: string, file = "lab.html") =>
    practising(open(`${addressOf("server", file)}#puzzle=${id}`));
  const hasMoves = ({ practice }: Tab, text: string) =>
    practice.getByText(text, { exact: true }).waitFor();
  const [one, other] = [await opened("two-leaders"), await opened("forgotten-vote")];
  const idle = await opened("two-leaders");
  for (const tab of [one, other]) {
    await tab.practice.locator("button.move").first().click();
    await hasMoves(tab, "1 move");
  }
  await idle.practice.getByRole("button", { name: "Hint" }).click();
  await idle.practice.getByRole("button", { name: "Hint 1" }).waitFor();
  for (const { page } of [one, other, idle]) await page.close();

  await hasMoves(await opened("two-leaders", "raft-lab.html"), "0 moves");
  await hasMoves(await opened("forgotten-vote&slide"), "0 moves");
  const later = await opened("forgotten-vote");
  await hasMoves(later, "1 move");
  const title = await later.practice.locator("h1").innerText();
  await later.page.goto(`${addressOf("server", "lab.html")}#puzzle=two-leaders`);
  await later.practice.locator("h1", { hasNotText: title }).waitFor();
  await hasMoves(later, "1 move");

  await chooseInMenu(later.page, "Remove My Answers…");
  await later.page.getByRole("dialog").getByRole("button", { name: "Remove" }).click();
  await hasMoves(later, "0 moves");
  await hasMoves(await opened("forgotten-vote"), "0 moves");
});

test("a reload keeps the moves of a puzzle, and a page that has just opened removes only its own answers", async (context) => {
  const open = await visitor(context);
  const tab = await practising(open(addressOf("disk", "lab.html")));
  await tab.practice.locator('button.move[data-name*="wake n1"]').click();
  await tab.practice.getByText("1 move", { exact: true }).waitFor();
  await tab.page.reload();
  await tab.practice.getByText("1 move", { exact: true }).waitFor();
  await tab.practice.getByRole("button", { name: "Start Over" }).click();
  await win(tab);
  await hasPoints(tab, 3);

  const { page } = await open(`${addressOf("disk", "lab.html")}#seed=7`);
  const plainKey = "raftLab.practice.answers";
  await page.evaluate((key) => localStorage.setItem(key, "of the plain page"), plainKey);
  await chooseInMenu(page, "Remove My Answers…");
  await page.getByRole("dialog").getByRole("button", { name: "Remove" }).click();
  await hasPoints(tab, 0);
  assert.equal(
    await page.evaluate((key) => localStorage.getItem(key), plainKey),
    "of the plain page",
  );
});

test("on a phone, the first puzzle shows its first button without scrolling", async (context) => {
  const open = await visitor(context, phone);
  const { practice } = await practising(open(`${addressOf("server")}#puzzle=second-vote`));
  const box = await practice.getByRole("button", { name: "Time Out" }).boundingBox();
  assert(box !== null && box.y + box.height <= phone.viewport.height, JSON.stringify(box));
});

test("on a phone, the goal, a dead end and Undo stay in sight at the end of the board", async (context) => {
  const open = await visitor(context, phone);
  const { practice } = await practising(open(`${addressOf("server")}#puzzle=forgotten-vote`));
  const [undo, deadEnd] = [
    practice.getByRole("button", { name: "Undo" }),
    practice.getByRole("main").getByText("Dead end"),
  ];
  for (let made = 1; (await deadEnd.count()) === 0; made++) {
    // A second tap at the same spot could count as a double click.
    await practice.locator("button.move").last().dispatchEvent("click");
    await practice.locator(".tally", { hasText: `${made} move` }).waitFor();
  }
  await practice.getByRole("main").evaluate((main) => (main.scrollTop = main.scrollHeight));
  for (const part of [practice.getByRole("main").getByText("Goal: "), deadEnd, undo]) {
    const isInSight = await part.evaluate((element) => {
      const { left, top } = element.getBoundingClientRect();
      return element.contains(document.elementFromPoint(left + 5, top + 5));
    });
    assert(isInSight, await part.innerText());
  }
  await undo.tap();
  await deadEnd.waitFor({ state: "detached" });
});

const refusals = {
  blocked: () => {
    Object.defineProperty(window, "localStorage", {
      get() {
        throw new DOMException("blocked", "SecurityError");
      },
    });
  },
  full: () => {
    for (let length = 2 ** 22; length >= 1; length /= 2) {
      try {
        localStorage.setItem(`filler ${length}`, " ".repeat(length));
      } catch {
        // A shorter text may still fit.
      }
    }
  },
};

for (const [origin, how] of [
  ["disk", "blocked"],
  ["server", "full"],
] as const) {
  test(`from a ${origin} with ${how} storage, the page warns at once, and asks until the answers are downloaded`, async (context) => {
    const tab = await (await visitor(context))(`${addressOf(origin, "lab.html")}#seed=7`);
    await tab.page.evaluate(refusals[how]);
    await tab.page.getByRole("button", { name: "Practice", exact: true }).click();
    await tab.page.getByText("This browser cannot store your answers").waitFor();
    assert.equal(await asksBeforeLeaving(tab), false);
    await win(tab);
    await hasPoints(tab, 3);
    assert.equal(await asksBeforeLeaving(tab), true);
    assert.match(await readFile(await downloaded(tab, how), "utf8"), /"wake n1"/);
    assert.equal(await asksBeforeLeaving(tab), false);
  });
}

test("in a sandbox, the page says before any work that it cannot run, or later that it cannot download", async (context) => {
  const inner = await readFile(join(siteFolder, "lab.html"), "utf8");
  const srcdoc = inner.replaceAll("&", "&amp;").replaceAll('"', "&quot;");
  const outer = `<meta charset="utf-8"><link rel="icon" href="data:,"><iframe sandbox="allow-scripts" srcdoc="${srcdoc}"></iframe>`;
  await writeFile(join(siteFolder, "sandbox.html"), outer);
  const open = await visitor(context, { permissions: ["clipboard-read", "clipboard-write"] });
  await (await open(addressOf("server", "lab.html"))).page.close();
  const { page } = await open(addressOf("server", "sandbox.html"));
  const sandboxed = page.frameLocator("iframe");
  // The sentence also stands there before the script has run.
  await sandboxed.locator("iframe").first().waitFor({ state: "attached" });
  await sandboxed.getByText("open it in its own tab").waitFor();

  const frameWith = (flags: string) =>
    page.setContent(
      `<iframe src="lab.html" width="1100" height="700" sandbox="allow-scripts allow-same-origin ${flags}"></iframe>`,
    );
  const download = () =>
    sandboxed.getByRole("navigation", { name: "Course" }).getByText("Download My Answers").click();
  await frameWith("");
  await download();
  await giveName(sandboxed);
  await sandboxed.getByText("raft-practice.json was not downloaded, because").waitFor();
  await sandboxed.getByRole("button", { name: "Copy My Answers" }).click();
  await sandboxed.getByText("Copied.").waitFor();
  assert.match(await page.evaluate(() => navigator.clipboard.readText()), /"name": "Anna Berg"/);

  await frameWith("allow-downloads");
  await Promise.all([page.waitForEvent("download"), download()]);
  // A download that Firefox has forbidden looks the same to the page as this one.
  await sandboxed.getByText("If raft-practice.json was not downloaded").waitFor();
  await sandboxed.getByRole("button", { name: "Copy My Answers" }).click();
  await sandboxed.locator("body").evaluate(() => Reflect.deleteProperty(window, "navigation"));
  await download();
  await sandboxed.getByText("If raft-practice.json was not downloaded").waitFor();
});

test("a lesson and the tour count at their ends, and a dropped scenario plays, opens as a puzzle, or gets a sentence", async (context) => {
  const tab = await (await visitor(context))(addressOf("disk"));
  const { page, panel, practice } = tab;
  await page.getByRole("button", { name: "Lessons" }).click();
  await page.getByRole("dialog").getByText("While followers hear from the leader").click();
  await panel.getByRole("heading", { name: "Heartbeats" }).waitFor();
  await pressUntil(tab, "ArrowRight", '.beat-next[aria-disabled="true"]');
  await panel.getByRole("button", { name: "Practise with Questions and Puzzles" }).click();
  await page.getByRole("button", { name: "Replication 1 of 7" }).waitFor();
  await page.getByRole("button", { name: "The guided tour, lesson, not watched" }).click();
  await panel.locator(".sketch").waitFor();
  await pressUntil(tab, "ArrowRight", ".end-page");
  await page.getByRole("button", { name: "Practice", exact: true }).click();
  await page.getByRole("button", { name: "The guided tour, lesson, watched" }).waitFor();

  await drop(
    tab,
    "long.raft",
    "title Long\nshows It takes long.\nnodes 9\ntiming election 100..200 ms heartbeat 10 ms\nrepeat 59\nrun 10 s\nend\n",
  );
  await page.getByText("Running long.raft").waitFor();
  await drop(tab, "short.raft", "title Short\nshows It is short.\nnodes 3\nrun 1 s\n");
  await panel.getByRole("heading", { name: "Short" }).waitFor();
  await page.getByText("Running long.raft").waitFor({ state: "hidden" });
  await drop(tab, "bad.raft", `${customPuzzle}dance\n`);
  await page.getByText("bad.raft cannot be played. Line 6").waitFor();
  await drop(tab, "own.raft", customPuzzle);
  await practice.getByRole("heading", { name: "A first leader" }).waitFor();
});

/**
 * A student does a puzzle and a question in a real VS Code, and hands in the file with the
 * answers.
 */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { copyFile, mkdir } from "node:fs/promises";
import { join } from "node:path";
import { after, before, suite, test } from "node:test";
import { promisify } from "node:util";
import type { Frame } from "playwright-core";
import { questionSeed } from "../../../../src/features/teaching/answers/index.ts";
import { builtInLevel, puzzleIds } from "../../../../src/features/teaching/puzzles/index.ts";
import {
  generateQuestion,
  questionKinds,
  questionTitleOf,
} from "../../../../src/features/teaching/questions/index.ts";
import { openWindow, version } from "../../../support/open-window.ts";
import type { Workbench } from "../../../support/workbench.ts";
import { moveButtonsOf, PracticeMouse, pressByKeys } from "./practice-page.ts";

const root = join(import.meta.dirname, "../../../..");

const name = "Ann Example";
const [kind] = questionKinds;
const practice = { puzzles: { [puzzleIds[0]]: 2 }, questions: { [kind]: 1 } };

suite(`puzzles and questions in VS Code ${version}`, () => {
  let workbench: Workbench;
  let page: Frame;
  const shows = (title: string) => page.locator("h1", { hasText: title }).waitFor();
  const isWon = () => page.getByText("Goal reached", { exact: true }).waitFor();
  const section = (title: string) => workbench.page.locator(".pane-header", { hasText: title });
  const row = (label: string) =>
    workbench.page.locator(`.sidebar .monaco-list-row[aria-label^="${label}"]`).first();

  before(async () => {
    const files = { "lab.jsonc": JSON.stringify({ practice }) };
    // Without a graphics card, each frame of a gliding message delays the next click.
    const settings = { "workbench.reduceMotion": "on" };
    workbench = await openWindow({ settings, files, width: 1440, height: 900 });
  });
  after(() => workbench.close());

  test("a newcomer sees the closed section below the nodes", async () => {
    await workbench.palette("View: Show Raft Lab");
    await section("Nodes").waitFor();
    assert.equal(await section("Practice").getAttribute("aria-expanded"), "false");
  });

  test("Practise opens the tree and the first puzzle, which the keyboard alone solves", async () => {
    await workbench.palette("Raft Lab: Practise");
    page = await workbench.practice();
    await row("Your Task: 0 of 3 points").waitFor();
    await section("Nodes").waitFor({ state: "detached" });
    const buttons = moveButtonsOf(puzzleIds[0]);
    for (const button of buttons.slice(0, -1)) await pressByKeys(page, button);
    await page.locator(".step", { hasText: `Move ${buttons.length - 1}` }).waitFor();
    await workbench.picture("practice");
    for (const button of buttons.slice(-1)) await pressByKeys(page, button);
    await isWon();
    await row(`${builtInLevel(puzzleIds[0]).title}, puzzle, solved`)
      .locator(".codicon-pass-filled")
      .waitFor();
  });

  test("the name is asked for, and a question is answered by clicks", async () => {
    const mouse = await PracticeMouse.on(page);
    await mouse.click({ label: "Next" });
    await workbench.answer(name);
    await shows(questionTitleOf(kind));
    await mouse.answer(generateQuestion(kind, questionSeed(name, kind, 1)).parts);
    await page.getByText("Done", { exact: true }).waitFor();
  });

  test("the tree has every point, and so has the file when it is marked", async () => {
    await workbench.page.locator(".sidebar .monaco-list").last().press("Home");
    await row("Your Task: 3 of 3 points").locator(".codicon-pass-filled").waitFor();
    const folder = join(workbench.workspace, "..", "class");
    await mkdir(join(folder, "ann"), { recursive: true });
    for (const [file, to] of [
      ["lab.jsonc", "."],
      ["raft-practice.json", "ann"],
    ] as const) {
      await copyFile(join(workbench.workspace, file), join(folder, to, file));
    }
    const command = [join(root, "dist/raft-lab.cjs"), "mark", folder];
    const { stdout } = await promisify(execFile)(process.execPath, command);
    assert.match(stdout, /^ann .* 3\/3$/m);
  });
});

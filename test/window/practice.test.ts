/**
 * A student does all puzzles and one question of each kind in a real VS Code, and hands in the file with the
 * answers. RAFT_LAB_VSCODE_VERSION chooses the version of VS Code: newest or 1.100.
 */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { copyFile, mkdir } from "node:fs/promises";
import { join } from "node:path";
import { after, before, suite, test } from "node:test";
import { promisify } from "node:util";
import type { Frame } from "playwright-core";
import { questionSeed } from "../../src/features/teaching/answers/index.ts";
import {
  builtInLevel,
  puzzleIds,
  type PuzzleId,
} from "../../src/features/teaching/puzzles/index.ts";
import {
  generateQuestion,
  questionKinds,
  questionTitleOf,
} from "../../src/features/teaching/questions/index.ts";
import { createTranslator } from "../../src/views/wording/index.ts";
import { versionNamed } from "../../tools/vscode-server.mjs";
import { Workbench } from "../support/workbench.ts";
import { moveButtonsOf, PracticeMouse, pressByKeys } from "./practice-page.ts";

const version = versionNamed(process.env["RAFT_LAB_VSCODE_VERSION"] ?? "newest");
const root = join(import.meta.dirname, "..", "..");
const t = createTranslator({});

const name = "Ann Example";
/** The moment that the README shows. */
const pictured = { id: "hasty-leader", moves: 4 };
const practice = {
  puzzles: Object.fromEntries(puzzleIds.map((id) => [id, 2])),
  questions: Object.fromEntries(questionKinds.map((kind) => [kind, 1])),
};

suite(`puzzles and questions in VS Code ${version}`, () => {
  let workbench: Workbench;
  let page: Frame;
  let mouse: PracticeMouse;
  const click = (label: string) => mouse.click({ label });
  const shows = (title: string) => page.locator("h1", { hasText: title }).waitFor();
  const isWon = () => page.getByText("Goal reached", { exact: true }).waitFor();
  const section = (title: string) => workbench.page.locator(".pane-header", { hasText: title });
  const row = (label: string) =>
    workbench.page.locator(`.sidebar .monaco-list-row[aria-label^="${label}"]`).first();

  async function solve(id: PuzzleId): Promise<void> {
    await shows(builtInLevel(id).title);
    for (const [made, button] of moveButtonsOf(id).entries()) {
      if (id === pictured.id && made === pictured.moves) {
        await page.locator(".step", { hasText: `Move ${made}` }).waitFor();
        await workbench.picture("practice");
      }
      await mouse.click(button);
    }
    await isWon();
  }

  before(async () => {
    const files = { "lab.jsonc": JSON.stringify({ practice }) };
    // Without a graphics card, each frame of a gliding message delays the next click.
    const settings = { "workbench.reduceMotion": "on" };
    workbench = await Workbench.open({ version, settings, files, width: 1440, height: 900 });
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
    await row("Your Task: 0 of 30 points").waitFor();
    await section("Nodes").waitFor({ state: "detached" });
    for (const button of moveButtonsOf(puzzleIds[0])) await pressByKeys(page, button);
    await isWon();
    await row(`${builtInLevel(puzzleIds[0]).title}, puzzle, solved`)
      .locator(".codicon-pass-filled")
      .waitFor();
  });

  test("after a win, the main button plays the same moves with the rule back in", async () => {
    // The lab's list would start a thread for each answer, and the test would wait for the CPU.
    await section("Your Lab").click();
    mouse = await PracticeMouse.on(page);
    await page.locator("button.primary", { hasText: "Replay with the Rule Back In" }).click();
    await page.getByRole("slider").press("End");
    await page.getByText("What this shows").waitFor();
    await click("Next");
  });

  test("a move can be undone, and a hint is shown on request", async () => {
    const { title, puzzle } = builtInLevel(puzzleIds[1]);
    await shows(title);
    await page.locator("button.move").last().click();
    await mouse.click({ label: "Undo", tally: "1 move" });
    await mouse.click({ label: "Hint", tally: "0 moves" });
    await page
      .locator("p", { hasText: puzzle.hints[0] ?? "no hint" })
      .first()
      .waitFor();
    await solve(puzzleIds[1]);
  });

  test("each other puzzle is solved by clicks", async () => {
    for (const id of puzzleIds.slice(2)) {
      await click("Next");
      await solve(id);
    }
  });

  test("the name is asked for once, and a question of each kind is answered", async () => {
    for (const kind of questionKinds) {
      await click("Next");
      if (kind === questionKinds[0]) await workbench.answer(name);
      await shows(questionTitleOf(kind, t));
      await mouse.answer(generateQuestion(kind, questionSeed(name, kind, 1), t).parts);
      await page.getByText("Done", { exact: true }).waitFor();
    }
  });

  test("the tree has every point, and so has the file when it is marked", async () => {
    await workbench.page.locator(".sidebar .monaco-list").last().press("Home");
    await row("Your Task: 30 of 30 points").locator(".codicon-pass-filled").waitFor();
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
    assert.match(stdout, /^ann .* 30\/30$/m);
  });
});

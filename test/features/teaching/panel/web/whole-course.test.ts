/** A student does all puzzles and one question of each kind by clicks, and hands in the file with the answers. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { runCommandLine } from "../../../../../src/entries/cli/command-line.ts";
import { questionSeed } from "../../../../../src/features/teaching/answers/index.ts";
import {
  builtInLevel,
  puzzleIds,
  type PuzzleId,
} from "../../../../../src/features/teaching/puzzles/index.ts";
import {
  generateQuestion,
  questionKinds,
  questionTitleOf,
} from "../../../../../src/features/teaching/questions/index.ts";
import { PracticeMouse } from "../../window/practice-page.ts";
import { addressOf, siteFolder, visitor } from "../../../../panel/web/site.ts";

const name = "Ann Example";
const practice = {
  puzzles: Object.fromEntries(puzzleIds.map((id) => [id, 2])),
  questions: Object.fromEntries(questionKinds.map((kind) => [kind, 1])),
};

async function raftLab(...args: readonly string[]): Promise<string> {
  let printed = "";
  const print = (text: string) => void (printed += text);
  const version = () => Promise.reject(new Error("not asked for"));
  await runCommandLine(args, { out: print, err: print, version, programFolder: siteFolder });
  return printed;
}

test("every puzzle and a question of each kind are solved by clicks, and get every point", async (context) => {
  const task = join(siteFolder, "whole.jsonc");
  await writeFile(task, JSON.stringify({ practice }));
  await raftLab("page", "--task", task, "--out", join(siteFolder, "whole.html"));
  const open = await visitor(context, {
    reducedMotion: "reduce",
    viewport: { width: 1440, height: 900 },
  });
  const { page, practice: shown } = await open(addressOf("disk", "whole.html"));
  const shows = (hasText: string) => shown.locator("h1", { hasText }).waitFor();
  const frame = await (await shown.locator("h1").elementHandle())?.ownerFrame();
  const mouse = await PracticeMouse.on(frame ?? assert.fail("no page"));
  const solve = async (id: PuzzleId) => {
    await shows(builtInLevel(id).title);
    await mouse.makeMoves(id);
    await shown.getByText("Goal reached", { exact: true }).waitFor();
  };

  // After a win, the main button plays the same moves with the rule back in.
  await solve(puzzleIds[0]);
  await shown.locator("button.primary", { hasText: "Replay with the Rule Back In" }).click();
  await shown.getByRole("slider").press("End");
  await shown.getByText("What this shows").waitFor();
  await mouse.click({ label: "Next" });

  // A move can be undone, and a hint is shown on request.
  const { title, puzzle } = builtInLevel(puzzleIds[1]);
  await shows(title);
  await shown.locator("button.move").last().click();
  await mouse.click({ label: "Undo", tally: "1 move" });
  await mouse.click({ label: "Hint", tally: "0 moves" });
  await shown
    .locator("p", { hasText: puzzle.hints[0] ?? "no hint" })
    .first()
    .waitFor();

  for (const id of puzzleIds.slice(1)) {
    await solve(id);
    await mouse.click({ label: "Next" });
  }
  // The name is asked for only once.
  await page.getByRole("dialog").getByRole("textbox").fill(name);
  await page.keyboard.press("Enter");
  for (const kind of questionKinds) {
    if (kind !== questionKinds[0]) await mouse.click({ label: "Next" });
    await shows(questionTitleOf(kind));
    await mouse.answer(generateQuestion(kind, questionSeed(name, kind, 1)).parts);
    await shown.getByText("Done", { exact: true }).waitFor();
  }

  const downloading = page.waitForEvent("download");
  await page.getByRole("button", { name: "More" }).click();
  await page.getByRole("banner").getByRole("button", { name: "Download My Answers" }).click();
  await (await downloading).saveAs(join(siteFolder, "whole/ann/raft-practice.json"));
  assert.match(
    await raftLab("mark", join(siteFolder, "whole"), "--task", task),
    /^ann .* 30\/30$/m,
  );
});

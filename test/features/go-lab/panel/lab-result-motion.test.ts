import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { launchChromium } from "../../../../tools/chromium.mjs";
import { root } from "../../../../tools/npm.mjs";

test("the spinner of Check My Lab stands still for a user who wants less motion", async (context) => {
  const browser = await launchChromium();
  context.after(() => browser.close());
  const page = await browser.newPage();
  const sheets = ["media/lab-answer.css", "node_modules/@vscode/codicons/dist/codicon.css"];
  const rules = await Promise.all(sheets.map((sheet) => readFile(join(root, sheet), "utf8")));
  await page.setContent(
    `<style>${rules.join("")}</style><i class="codicon codicon-loading codicon-modifier-spin"></i>`,
  );
  const animations = () => page.evaluate(() => document.getAnimations().length);
  assert.equal(await animations(), 1);
  await page.emulateMedia({ reducedMotion: "reduce" });
  assert.equal(await animations(), 0);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { PressedButtons } from "../../../../../../src/features/teaching/vscode/checklist/pressed-buttons.ts";

test("a button does nothing until a check that began after its action is over", async (context) => {
  const buttons = new PressedButtons();
  const restart = context.mock.fn(async () => {});
  const doubleClick = [buttons.press("restart", restart), buttons.press("restart", restart)];
  const endEarlyCheck = buttons.beginCheck();
  await Promise.all(doubleClick);
  endEarlyCheck();
  await buttons.press("restart", restart);
  assert.deepEqual([restart.mock.callCount(), buttons.keys], [1, ["restart"]]);
  buttons.beginCheck()();
  assert.deepEqual(buttons.keys, []);
});

test("a button whose action has failed can be pressed again", async () => {
  const buttons = new PressedButtons();
  await assert.rejects(buttons.press("start", () => Promise.reject(new Error("no port"))));
  buttons.beginCheck()();
  assert.deepEqual(buttons.keys, []);
});

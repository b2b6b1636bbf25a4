import assert from "node:assert/strict";
import { test } from "node:test";
import { PanelFocus } from "../../../../../src/hosts/vscode/window/panel-focus.ts";

/** Tells whether a promise has resolved by now. */
async function isDone(promise: Promise<void>): Promise<boolean> {
  let done = false;
  void promise.then(() => (done = true));
  await new Promise((resolve) => setImmediate(resolve));
  return done;
}

test("a command of the palette begins once the panel has its focus back", async () => {
  const focus = new PanelFocus();
  focus.update(true, true);
  focus.update(false, true);
  const returned = focus.waitForReturn();
  assert.equal(await isDone(returned), false);
  focus.update(true, true);
  assert(await isDone(returned));
});

test("a command does not wait while the panel has the focus, or has never had it, or is left", async () => {
  const focus = new PanelFocus();
  assert(await isDone(focus.waitForReturn()));
  focus.update(true, true);
  assert(await isDone(focus.waitForReturn()));
  focus.update(false, true);
  focus.update(false, false);
  assert(await isDone(focus.waitForReturn()));
});

test("a command waits only once for a focus that does not return", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const focus = new PanelFocus();
  focus.update(true, true);
  focus.update(false, true);
  const first = focus.waitForReturn();
  assert.equal(await isDone(first), false);
  t.mock.timers.tick(1000);
  assert(await isDone(first));
  assert(await isDone(focus.waitForReturn()));
});

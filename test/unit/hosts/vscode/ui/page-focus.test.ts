import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { setImmediate } from "node:timers/promises";
import { PageFocus } from "../../../../../src/hosts/vscode/ui/page-focus.ts";

/** A window with a page that has had the focus. The page replies only when the test says so. */
function windowWithPage(t: TestContext, isVisible = true) {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const focus = new PageFocus();
  const received: unknown[] = [];
  let send: (message: unknown) => void = () => assert.fail("nobody listens");
  focus.follow({
    postMessage: (message) => Promise.resolve(isVisible && received.push(message) > 0),
    onDidReceiveMessage: (listener) => (send = listener),
  });
  send({ kind: "focus", hasFocus: true });
  /** Begins a command. The result says whether it may go on after a further time. */
  const command = (roundTrip = () => Promise.resolve()) => {
    let isDone = false;
    void focus.settled(roundTrip).then(() => (isDone = true));
    return async (millis = 0) => {
      await setImmediate();
      t.mock.timers.tick(millis);
      await setImmediate();
      return isDone;
    };
  };
  return { command, send, received, blur: () => send({ kind: "focus", hasFocus: false }) };
}

test("a command does not wait while a page has the focus", async (t) => {
  assert(await windowWithPage(t).command()());
});

test("a command of the palette begins once a page has the focus back, however late", async (t) => {
  const { command, send, blur } = windowWithPage(t);
  blur();
  const mayGoOn = command();
  assert.equal(await mayGoOn(1_000), false);
  send({ kind: "focus", hasFocus: true });
  assert(await mayGoOn());
});

test("a command waits only once for a focus that does not return, until the page has replied", async (t) => {
  const { command, send, blur, received } = windowWithPage(t);
  blur();
  const mayGoOn = command();
  assert.equal(await mayGoOn(50), false);
  assert.deepEqual(received, [], "VS Code's own message must come first");
  assert.equal(await mayGoOn(10), false);
  assert.equal(received.length, 1);
  send({ kind: "focus", hasFocus: false, isReply: true });
  assert(await mayGoOn());
  assert(await command()());
});

test("in a busy window, the wait for VS Code's message begins when the list has closed", async (t) => {
  const { command, blur, received } = windowWithPage(t);
  const busy = new Promise<void>((resolve) => setTimeout(resolve, 200));
  blur();
  const mayGoOn = command(() => busy);
  await mayGoOn(200);
  await mayGoOn(50);
  assert.deepEqual(received, [], "VS Code's own message must come first");
  await mayGoOn(10);
  assert.equal(received.length, 1);
});

test("a page that takes the focus before the window has responded gets no ping", async (t) => {
  const { command, send, blur, received } = windowWithPage(t);
  const busy = new Promise<void>((resolve) => setTimeout(resolve, 200));
  blur();
  const mayGoOn = command(() => busy);
  send({ kind: "focus", hasFocus: true });
  assert(await mayGoOn(200));
  await mayGoOn(60);
  assert.deepEqual(received, []);
});

test("a hidden page need not reply", async (t) => {
  const { command, blur } = windowWithPage(t, false);
  blur();
  assert(await command()(60));
});

test("a page that hangs holds a command back for two seconds", async (t) => {
  const { command, blur } = windowWithPage(t);
  blur();
  assert(await command()(2_000));
});

test("a question is guarded against the walkthrough only after a command of the palette", async () => {
  const focus = new PageFocus();
  const isGuarded = () => {
    const onHide: (() => void)[] = [];
    const question = {
      ignoreFocusOut: false,
      onDidHide: (listener: () => void) => onHide.push(listener),
    };
    focus.guardAgainstWalkthrough(question, () => {});
    for (const listener of onHide) listener();
    return question.ignoreFocusOut;
  };
  assert.equal(isGuarded(), false);
  await focus.settled(() => Promise.resolve());
  assert.equal(isGuarded(), true);
});

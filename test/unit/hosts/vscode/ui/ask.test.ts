import assert from "node:assert/strict";
import { mock, test } from "node:test";
import { standInForVscode } from "../vscode-stand-in.ts";

standInForVscode();
const vscode = await import("vscode");
const { askText, pickOne } = await import("../../../../../src/hosts/vscode/ui/ask.ts");

function mockQuickPick() {
  let accept = (): void => {};
  let close = (): void => {};
  const pick = {
    items: [],
    selectedItems: [] as readonly unknown[],
    onDidAccept: (listener: () => void) => void (accept = listener),
    onDidHide: (listener: () => void) => void (close = listener),
    hide: mock.fn(() => close()),
    show() {},
    dispose() {},
  };
  Object.assign(vscode.window, { createQuickPick: () => pick });
  return { pick, accept: () => accept() };
}

test("an answered list stays open until its caller can ask the next question", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const { pick, accept } = mockQuickPick();
  const question = new AbortController();
  const options = { title: "", placeholder: "", items: [{ label: "Now" }], active: undefined };
  const chosen = pickOne({ ...options, closeSignal: question.signal });
  pick.selectedItems = pick.items;
  accept();
  await chosen;
  t.mock.timers.runAll();
  question.abort();
  assert.equal(pick.hide.mock.callCount(), 0);
  t.mock.timers.runAll();
  assert.equal(pick.hide.mock.callCount(), 1);
});

test("Enter leaves a list open while no item matches the typed text", async () => {
  const { pick, accept } = mockQuickPick();
  const item = { label: "node1" };
  const chosen = pickOne({ title: "", placeholder: "", items: [item], active: undefined });
  accept();
  pick.selectedItems = pick.items;
  accept();
  assert.equal(await chosen, item);
});

test("who presses Enter on an empty text learns what is missing, and can go on typing", async () => {
  const listeners: Record<string, () => void> = {};
  const on = (name: string) => (listener: () => void) => void (listeners[name] = listener);
  const box = {
    value: "",
    validationMessage: undefined as unknown,
    onDidChangeValue: on("change"),
    onDidTriggerButton: on("button"),
    onDidAccept: on("accept"),
    onDidHide: on("hide"),
    show() {},
    hide: () => listeners["hide"]?.(),
    dispose() {},
  };
  Object.assign(vscode.window, { createInputBox: () => box });
  const answer = askText({
    title: "Submit",
    prompt: "An entry",
    placeholder: "x=1",
    value: "",
    validate: (text) => ({
      isAcceptable: text !== "",
      message: undefined,
      refusal: "Type a text.",
    }),
    button: null,
  });
  assert.equal(box.validationMessage, undefined);
  listeners["accept"]?.();
  assert.equal(box.validationMessage, "Type a text.");
  box.value = "x=1";
  listeners["change"]?.();
  assert.equal(box.validationMessage, undefined);
  listeners["accept"]?.();
  assert.deepEqual(await answer, { kind: "text", text: "x=1" });
});

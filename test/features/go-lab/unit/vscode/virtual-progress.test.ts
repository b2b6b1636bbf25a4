import assert from "node:assert/strict";
import { test } from "node:test";
import type { VirtualRunMessage } from "../../../../../src/features/go-lab/index.ts";
import { recordVscodeCalls } from "../../../../unit/hosts/vscode/vscode-calls.ts";
import { standInForVscode } from "../../../../unit/hosts/vscode/vscode-stand-in.ts";
import { countOf, noticesOf, seed } from "./virtual-runs.ts";

standInForVscode();
const vscode = await import("vscode");
const { VirtualProgress } =
  await import("../../../../../src/features/go-lab/vscode/virtual-progress.ts");

function heard(...updates: readonly VirtualRunMessage[]) {
  const calls = recordVscodeCalls(vscode);
  const messages: string[] = [];
  const progress = new VirtualProgress((message) => messages.push(message));
  for (const each of updates) progress.onMessage(each);
  const buttons = calls.shown.map(({ choices }) => choices[0]);
  return { messages, progress, buttons, notifications: calls.shown.map(({ text }) => text) };
}

test("the progress shows the first build, then the count and the rate, then the seed", () => {
  const { messages, progress } = heard(
    { kind: "building", step: "building", fraction: 0.426 },
    { kind: "searching", count: countOf(0), perSecond: 0 },
    { kind: "searching", count: countOf(1), perSecond: 0.0526 },
    { kind: "searching", count: countOf(340), perSecond: 127.4 },
    { kind: "seed", seed },
  );
  assert.deepEqual(messages, [
    "preparing virtual time, 42%. This is needed only once for each Go installation.",
    "the first seeds are running",
    "1 seed, 0.053 per second",
    "340 seeds, 127 per second",
    "recording seed 4711h",
  ]);
  assert.deepEqual([progress.count?.seeds, progress.seed], [340, seed]);
});

test("another Go is offered only if virtual time does not fit this one", () => {
  const updates = { kind: "notice", notice: { about: "realTime", text: "No." } } as const;
  const { buttons } = heard({ ...updates, needsOtherGo: true }, updates);
  assert.deepEqual(
    buttons.map((label) => label === "Choose Go's Folder"),
    [true, false],
  );
});

test("real time and shared variables are told at once; other notices wait for the result", () => {
  const notices = noticesOf("realTime", "harsh", "packageVariables", "sameRun");
  const { notifications } = heard(
    ...notices.map((notice) => ({ kind: "notice", notice }) as const),
  );
  assert.deepEqual(notifications, ["<realTime>", "<packageVariables>"]);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { computeContextKeys } from "../../../../../src/commands/lab/context-keys.ts";
import {
  findKeybinding,
  listKeybindings,
  menuGroups,
  type PressedKey,
} from "../../../../../src/hosts/web/menus/contributions.ts";
import { contributedToPanel } from "../../../../../tools/build/web-menus.ts";
import { viewOf } from "../../../commands/cluster/three-nodes.ts";

const contributed = contributedToPanel();
const live = {
  ...computeContextKeys("running", viewOf()),
  "raftLab.panel.focused": true,
  "raftLab.panel.hasRun": true,
  webviewId: "raftLab.panel",
  activeWebviewPanelId: "raftLab.panel",
};

function menuOf(about: object) {
  return menuGroups(contributed, { ...live, ...about }).map((items) =>
    items.map(({ title, isEnabled }) => (isEnabled ? title : `(${title})`)),
  );
}

function commandOf(pressed: Partial<PressedKey>, contexts: object = {}) {
  const alone = {
    key: "",
    code: "",
    shiftKey: false,
    ctrlKey: false,
    altKey: false,
    metaKey: false,
  };
  const bound = findKeybinding({ ...alone, ...pressed }, contributed, { ...live, ...contexts });
  return bound?.command.replace("raftLab.", "");
}

test("a menu has the items whose clause holds, in their groups and their order", () => {
  assert.deepEqual(menuOf({ webviewSection: "node", nodeState: "crashed" }), [
    ["Restart Node", "Remove Node…"],
    ["Isolate Node"],
    ["(Show Node Output)"],
    ["Copy Node State"],
  ]);
  assert.deepEqual(menuOf({ webviewSection: "link", linkState: "whole" }), [
    ["Cut Link", "Delay or Lose Messages…"],
  ]);
  assert.deepEqual(menuOf({}), []);
});

test("a key runs the command whose clause holds", () => {
  assert.equal(commandOf({ key: " " }), "playOrPause");
  assert.equal(commandOf({ key: "x" }), "crashNode");
  const down = { "raftLab.hasCrashed": true, "raftLab.panel.nodeIsDown": true };
  assert.equal(commandOf({ key: "x" }, down), "restartNode");
  assert.equal(commandOf({ key: "e" }), undefined);
  assert.equal(commandOf({ key: "E", shiftKey: true }), "previousEvent");
});

test("the arrow keys and a presenter's page keys go from beat to beat, but only in a run with beats", () => {
  for (const [command, keys] of [
    ["tourNext", ["ArrowRight", "ArrowDown", "PageDown", "n"]],
    ["tourBack", ["ArrowLeft", "ArrowUp", "PageUp", "b"]],
  ] as const) {
    for (const key of keys) {
      assert.equal(commandOf({ key }, { "raftLab.panel.hasBeats": true }), command, key);
      assert.notEqual(commandOf({ key }), command, key);
    }
  }
});

test("keys work with Caps Lock, and on a German or a Russian keyboard", () => {
  assert.equal(commandOf({ key: "X", code: "KeyX" }), "crashNode");
  assert.equal(commandOf({ key: "ч", code: "KeyX" }), "crashNode");
  const past = { "raftLab.panel.past": true };
  assert.equal(commandOf({ key: ";", code: "Comma", shiftKey: true }, past), "nextEvent");
  assert.equal(commandOf({ key: ":", code: "Period", shiftKey: true }), "previousEvent");
});

test("a key with Ctrl, Alt or the command key stays the browser's", () => {
  for (const held of ["ctrlKey", "altKey", "metaKey"]) {
    assert.equal(commandOf({ key: "p", [held]: true }), undefined);
  }
});

test("the list names each command once, with all its keys", () => {
  const previous = listKeybindings(contributed).filter(({ title }) =>
    title.includes("Previous Major"),
  );
  assert.deepEqual(
    previous.map(({ keys }) => keys),
    [[":", "Shift+E"]],
  );
});

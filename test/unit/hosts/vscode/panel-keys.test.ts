import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import * as v from "valibot";
import { isSelectedArgument } from "../../../../src/commands/host/arguments.ts";
import { nodeStates } from "../../../../src/hosts/vscode/ui/manifest.ts";
import { timeTravelKeys } from "../../../../src/views/node-output/index.ts";
import { panelCommands } from "../../../../src/views/panel/index.ts";

// The page shows keys and opens menus that are defined in package.json, so the two must agree.

const root = join(import.meta.dirname, "../../../..");
const menuItem = v.object({ command: v.string(), when: v.string(), group: v.string() });
const { menus, keybindings } = v.parse(
  v.object({
    contributes: v.object({
      keybindings: v.array(
        v.object({
          command: v.string(),
          key: v.string(),
          when: v.string(),
          args: v.optional(v.unknown()),
        }),
      ),
      menus: v.object({
        "webview/context": v.array(menuItem),
        "editor/title": v.array(menuItem),
      }),
    }),
  }),
  JSON.parse(readFileSync(join(root, "package.json"), "utf8")),
).contributes;
/**
 * Few keyboards have a key of their own for `;`. It still works, but no tooltip shows it any more.
 */
const formerKeys = new Set([";", "shift+;"]);
const allPanelKeys = keybindings.filter(({ when }) => when.includes("raftLab.panel.focused"));
const panelKeys = allPanelKeys.filter(({ key }) => !formerKeys.has(key));

const folder = join(root, "src/views/panel");
const page = readdirSync(folder, { recursive: true, encoding: "utf8" })
  .filter((file) => file.endsWith(".ts"))
  .map((file) => readFileSync(join(folder, file), "utf8"))
  .join("\n");

const withKey = /\b(?:command: |tool\(\s*)"(\w+)"(?:(?!tool\()[^}])*?\bkey: "([^"]*)"/g;
/** Each button of the page, with the key that its tooltip shows. */
const buttons = [...page.matchAll(withKey)].map(([, command = "", key = ""]) => ({
  command: `raftLab.${command}`,
  key: key.toLowerCase(),
}));

test("the tooltips tell the keys that package.json binds", () => {
  assert(buttons.length > 10, `only ${buttons.length} buttons`);
  for (const { command, key } of buttons.filter((button) => button.key !== "")) {
    const keys = panelKeys.filter((binding) => binding.command === command).map((each) => each.key);
    assert.deepEqual(keys, [key], command);
  }
});

test("every key of the panel but those of the tour is told by a tooltip", () => {
  for (const { command, key } of panelKeys.filter((each) => !/\.tour\w+$/.test(each.command))) {
    assert(
      buttons.some((button) => button.command === command && button.key === key),
      `${key}: ${command}`,
    );
  }
});

test("a key that also works in the node output does the same there", () => {
  for (const [key, command] of Object.entries(timeTravelKeys)) {
    const bound = panelKeys.find((binding) => binding.key === key);
    assert.equal(bound?.command, `raftLab.${command}`, key);
  }
});

test("every keyboard has the keys that are told", () => {
  // A presenter's remote sends the page keys. Next and Back also have a letter each.
  for (const { command, key } of panelKeys) {
    if (/\.tour\w+$/.test(command))
      assert.match(key, /^(?:[a-z]|left|right|(?:page)?(?:up|down))$/);
    else assert.match(key, /^(?:shift\+)?(?:[a-z]|space|[.,])$/);
  }
});

test("a former key does what the new one does, in the same place", () => {
  const former = allPanelKeys.filter(({ key }) => formerKeys.has(key));
  assert.equal(former.length, formerKeys.size);
  for (const { command, when } of former) {
    assert(
      panelKeys.some((each) => each.command === command && each.when === when),
      command,
    );
  }
});

test("a key that is meant for one node means the one that is selected", () => {
  const about = new Set([
    "crashNode",
    "restartNode",
    "openNodeAccount",
    "openReplicatedLog",
    "isolateNode",
    "timeOutNode",
  ]);
  for (const { command, args } of panelKeys) {
    assert.equal(isSelectedArgument(args), about.has(command.replace("raftLab.", "")), command);
  }
});

test("what a key of the panel does, the page may ask for as well", () => {
  const known = new Set<string>(panelCommands.map((name) => `raftLab.${name}`));
  for (const { command } of panelKeys) assert(known.has(command), command);
});

test("menus open on parts of the page that are there, in states that nodes can be in", () => {
  const sections = new Set([...page.matchAll(/webviewSection: "(\w+)"/g)].map(([, name]) => name));
  assert.deepEqual(sections, new Set(["node", "entry", "link", "message", "bookmark", "picture"]));
  const used = new Set<string>();
  for (const { command, when } of menus["webview/context"]) {
    assert(when.startsWith("webviewId == 'raftLab.panel' && webviewSection == "), command);
    const section = /webviewSection == '(\w+)'/.exec(when)?.[1];
    assert(section !== undefined && sections.has(section), when);
    used.add(section);
    const state = /nodeState [!=]= '(\w+)'/.exec(when)?.[1];
    assert(state === undefined || nodeStates.some((each) => each === state), when);
  }
  assert.deepEqual(used, sections);
});

test("above a log about Raft there is one icon, which plays it", () => {
  const items = menus["editor/title"].filter(({ when }) => when.includes("raft-output"));
  assert.deepEqual(
    items.map(({ command, group }) => [command, group]),
    [["raftLab.playLogs", "navigation@1"]],
  );
});

test("above the panel there are at most two icons at a time", () => {
  // The other groups are in the menu behind the icons.
  const items = menus["editor/title"].filter(({ group, when }) => {
    return group.startsWith("navigation") && !when.startsWith("resourceLangId == raft-");
  });
  for (const isRunning of [false, true]) {
    const shown = items.filter(({ when }) => {
      assert(when.startsWith("activeWebviewPanelId == 'raftLab.panel'"), when);
      return !when.includes(isRunning ? "!raftLab.running" : "&& raftLab.running");
    });
    assert(shown.length > 0 && shown.length <= 2, `${shown.length}`);
  }
});

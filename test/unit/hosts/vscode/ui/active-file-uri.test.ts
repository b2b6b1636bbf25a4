import assert from "node:assert/strict";
import { test } from "node:test";
import { standInForVscode } from "../vscode-stand-in.ts";

standInForVscode();
const { TabInputText, window } = await import("vscode");
const { activeFileUri } = await import("../../../../../src/hosts/vscode/ui/active-file-uri.ts");

test("the log in front is known by its tab, before VS Code gives its editor, or if it gives none", () => {
  const log = Object.assign(Object.create(null), { path: "/node1.log" });
  const show = (input: unknown) =>
    Object.assign(window, { tabGroups: { activeTabGroup: { activeTab: { input } } } });
  show(new TabInputText(log));
  assert.equal(activeFileUri(), log);
  show({});
  assert.equal(activeFileUri(), undefined);
});

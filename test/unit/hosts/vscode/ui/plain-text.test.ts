import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { escapeUiText } from "../../../../../src/hosts/vscode/ui/plain-text.ts";
import { paperTiming } from "../../../../../src/raft/index.ts";
import { fairWeather, Simulator } from "../../../../../src/sources/simulator/index.ts";
import { emptyView, leaderIn, viewAfter } from "../../../../../src/trace/index.ts";
import { withFeatureFolders } from "../../../../support/source-folders.ts";
import { recordVscodeCalls } from "../vscode-calls.ts";
import { standInForVscode } from "../vscode-stand-in.ts";

standInForVscode();
const vscode = await import("vscode");
const { notifyWithButtons, notify, refuse, showDoneStatus } =
  await import("../../../../../src/hosts/vscode/ui/notifications.ts");
const { askText, askToConfirm, pickOne, pickOrType } =
  await import("../../../../../src/hosts/vscode/ui/ask.ts");
const { withProgress } = await import("../../../../../src/hosts/vscode/ui/progress.ts");
const { statusBarContent } = await import("../../../../../src/hosts/vscode/window/status.ts");

/**
 * The patterns by which VS Code 1.100 and 1.139 find links and icons in a text, copied from their
 * built code.
 */
const link = /\[([^\]]+)\]\(((?:https?:\/\/|command:|file:)[^)\s]+)(?: (["'])(.+?)(\3))?\)/gi;
const icon = /(\\)?\$\(([A-Za-z0-9-]+(?:~[A-Za-z]+)?)\)/g;

const hostile = [
  "[Open](command:raftLab.stopCluster)",
  '[x](command:workbench.action.quit "Harmless")',
  "[[a]](https://example.org)",
  "[a](b)[c](file:///etc/passwd)",
  "$(zap)",
  "\\$(sync~spin)",
  "$$(error)]($(x)",
];

/** A text as a person reads it, without characters that take no room. */
function read(text: string): string {
  return text.replaceAll("\u2060", "");
}

function assertPlain(shown: string, text: string): void {
  assert(read(shown).includes(text), `${shown} does not say ${text}`);
  // Leaves out the icon that we put in front of a text in the status bar.
  const rest = shown.replace(/^\$\([\w~-]+\) /, "");
  assert.deepEqual(rest.match(link) ?? rest.match(icon), null, shown);
}

test("what looks like a link or an icon is text, and reads as it was written", () => {
  for (const text of hostile) assertPlain(escapeUiText(text), text);
  for (const text of ["x=1 (y) [1, 2] {}", "a$b (c)"]) assert.equal(escapeUiText(text), text);
});

test("what moves the cursor or turns the writing around is written out", () => {
  assert.equal(escapeUiText("\u001b[2Ja\u202egol.exe"), "\\u001b[2Ja\\u202egol.exe");
  assert.equal(escapeUiText("one\n\ttwo 👩‍🔬"), "one\n\ttwo 👩‍🔬");
});

test("whatever shows a text shows it as text", async () => {
  for (const text of hostile) {
    const calls = recordVscodeCalls(vscode);
    const button = { label: text };
    const yes = (answer: unknown) => assert.equal(answer, button);
    refuse(text, { ...button, command: "raftLab.showOutput" });
    notify("error", text, []);
    calls.press(0);
    yes(await notifyWithButtons("information", text, [button]));
    assert(await askToConfirm({ question: text, detail: text, yes: text }));
    showDoneStatus(text);
    await withProgress(text, () => Promise.resolve());
    const item = { label: text, description: text, detail: text };
    const asked = { title: "", placeholder: "" };
    assert.equal(await pickOne({ ...asked, items: [item], active: item }), item);
    assert.equal(await pickOrType({ ...asked, items: [item], typed: () => item }), item);
    const message = { message: text, severity: "information" } as const;
    const validate = () => ({ isAcceptable: true, message });
    const box = { title: "", prompt: text, placeholder: "", value: "", validate, button: null };
    await askText(box);
    assert.equal(calls.texts.length, 18, "something was not shown");
    for (const shown of calls.texts) assertPlain(shown, text);
  }
});

test("the status bar shows a name as text", () => {
  const cluster = new Simulator({ seed: 7, size: 1, timing: paperTiming, weather: fairWeather });
  let view = emptyView;
  cluster.subscribe((event) => void (view = viewAfter(view, event)));
  cluster.runUntil(1000);
  const { text } = statusBarContent({
    view,
    leader: leaderIn(view),
    format: { nameOf: () => "$(zap)" },
  });
  assertPlain(text, "$(zap)");
});

/**
 * The functions that show a text in which VS Code finds links or icons, and for each the only file
 * that may call it.
 */
const callers: Readonly<Record<string, string>> = {
  showInformationMessage: "ui/notifications.ts",
  showWarningMessage: "ui/notifications.ts",
  showErrorMessage: "ui/notifications.ts",
  setStatusBarMessage: "ui/notifications.ts",
  "window.withProgress": "ui/progress.ts",
  createQuickPick: "ui/ask.ts",
  createInputBox: "ui/ask.ts",
  showQuickPick: "ui/ask.ts",
  showInputBox: "ui/ask.ts",
  createStatusBarItem: "window/status-bar.ts",
};

test("no other file shows such a text by itself", () => {
  const root = join(import.meta.dirname, "../../../../..");
  const host = "src/hosts/vscode";
  const files = withFeatureFolders(host).flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: "utf8" }).map((name) =>
      join(folder, name),
    ),
  );
  const found = new Set<string>();
  for (const file of files.filter((name) => name.endsWith(".ts"))) {
    const source = readFileSync(join(root, file), "utf8");
    for (const [call, caller] of Object.entries(callers)) {
      if (!source.includes(`${call}(`) && !source.includes(`${call}<`)) continue;
      // The titles of these lenses are our own fixed texts.
      if (call === "createStatusBarItem" && file === join(host, "logs/lens-in-status-bar.ts"))
        continue;
      found.add(call);
      assert.equal(file, join(host, caller), `${file} calls ${call}: ${caller} does that`);
    }
  }
  assert(found.has("showWarningMessage") && found.has("createQuickPick"));
});

import assert from "node:assert/strict";
import { win32 } from "node:path";
import { test, type TestContext } from "node:test";
import type { Uri } from "vscode";
import { replaceSpawn } from "../../../support/replace-spawn.ts";
import { standInForVscode } from "../../../../../unit/hosts/vscode/vscode-stand-in.ts";

standInForVscode();
const vscode = await import("vscode");
const { openInBrowser } =
  await import("../../../../../../src/features/teaching/vscode/report/node/open-in-browser.ts");

/** Each program that is asked to open the file, with the words that it gets. */
async function openersOf(context: TestContext, platform: NodeJS.Platform, path: string) {
  const openers: string[] = [];
  Object.assign(vscode.Uri, { file: (fsPath: string) => ({ fsPath }) });
  Object.assign(vscode.env, {
    openExternal: (file: Uri) => openers.push(`VS Code ${file.fsPath}`),
  });
  replaceSpawn(context, (program, words) => {
    openers.push([win32.basename(program), ...words].join(" "));
    return ["--version"];
  });
  await openInBrowser(vscode.Uri.file(path), platform);
  return openers;
}

test("on Windows, Explorer opens a path with a letter outside ASCII", async (context) => {
  const path = String.raw`c:\Users\Übung,1\print.html`;
  assert.deepEqual(await openersOf(context, "win32", path), [`explorer.exe "${path}"`]);
});

for (const [platform, path] of [
  ["win32", String.raw`c:\Users\lab 1\print.html`],
  ["darwin", "/Users/Übung/print.html"],
] as const) {
  test(`on ${platform}, VS Code opens ${path}`, async (context) => {
    assert.deepEqual(await openersOf(context, platform, path), [`VS Code ${path}`]);
  });
}

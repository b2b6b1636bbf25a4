import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { setImmediate, setTimeout } from "node:timers/promises";
import type { ExtensionContext, TextDocument } from "vscode";
import { standInForVscode } from "../vscode-stand-in.ts";

standInForVscode();
const { languages, Uri, window, workspace } = await import("vscode");
const { LogDetection } = await import("../../../../../src/hosts/vscode/logs/log-detection.ts");
const { PlainLogHighlighter } =
  await import("../../../../../src/hosts/vscode/logs/plain-log-highlighter.ts");

const { UncheckedLogLens } =
  await import("../../../../../src/hosts/vscode/logs/unchecked-log-lens.ts");

const silent = () => ({ dispose() {} });

/** Adds members to a part of the stand-in until the test ends. */
function lend(t: TestContext, target: object, members: object): void {
  const before = Object.getOwnPropertyDescriptors(target);
  Object.defineProperties(target, Object.getOwnPropertyDescriptors(members));
  t.after(() => {
    for (const key of Object.keys(members)) Reflect.deleteProperty(target, key);
    Object.defineProperties(target, before);
  });
}

/** Shows a `.log` that another extension owns. */
async function shown(
  t: TestContext,
  text: string,
  { mode = "ask", answer = "", isGuess = false } = {},
) {
  const lines = text.split("\n");
  const document = {
    uri: { scheme: "file", path: "/a.log", toString: () => "a" },
    fileName: "/a.log",
    languageId: "Log",
    lineCount: lines.length,
    lineAt: (line: number) => ({ text: lines[line] }),
    getText: () => text,
  };
  let isColoured = false;
  const editor = {
    document,
    selection: { isEmpty: true },
    visibleRanges: [{ start: { line: 0 }, end: { line: 0 } }],
    setDecorations: () => (isColoured = true),
  };
  let answerWith: (label: string) => void;
  const question = new Promise<string>((resolve) => (answerWith = resolve));
  let lensesOf: ((document: object) => readonly unknown[]) | undefined;
  lend(t, Uri, { joinPath: () => "folder" });
  lend(t, languages, {
    setTextDocumentLanguage: (each: typeof document, id: string) => (each.languageId = id),
    registerCodeLensProvider(_: unknown, provider: { provideCodeLenses: typeof lensesOf }) {
      lensesOf = provider.provideCodeLenses;
      return silent();
    },
  });
  lend(t, window, {
    activeTextEditor: editor,
    showInformationMessage: () => question,
    visibleTextEditors: [editor],
    createTextEditorDecorationType: silent,
    createStatusBarItem: () => ({ show() {}, dispose() {} }),
    onDidChangeActiveTextEditor: silent,
    onDidChangeVisibleTextEditors: silent,
    onDidChangeTextEditorVisibleRanges: silent,
    onDidChangeTextEditorSelection: silent,
  });
  const textDocuments: object[] = [];
  lend(t, workspace, {
    textDocuments,
    asRelativePath: () => "a.log",
    getConfiguration: () => new Map([["detectLogs", mode]]),
    onDidChangeConfiguration: silent,
    onDidChangeTextDocument: silent,
    onDidCloseTextDocument: silent,
    onDidOpenTextDocument: silent,
  });
  const extension: ExtensionContext = Object({
    workspaceState: { get: () => ({ a: answer }), update() {} },
  });
  const readers = {
    PlainLogHighlighter,
    UncheckedLogLens,
    wordingOfLog: () => Promise.resolve(isGuess ? ("guessed" as const) : null),
  };
  const detection = new LogDetection(extension, () => Promise.resolve(readers));
  // The detection waits for this module, too. An older Node resolves it in another thread.
  await import("../../../../../src/hosts/vscode/logs/log-language.ts");
  // The first turn detects, and the second paints.
  await setTimeout();
  await setTimeout();
  // Each line may take a time slice of its own.
  for (let slice = 0; slice < lines.length; slice++) await setImmediate();
  t.after(() => detection.dispose());
  const opened: TextDocument = Object(document);
  return {
    state: { language: document.languageId, isColoured, isDetected: detection.isDetected(opened) },
    countLenses: (each: object = document) => lensesOf?.(each).length,
    /** Closes the file, opens it again, and only then answers the question. */
    async answerLate(label: string) {
      const reopened = { ...document };
      Object.assign(document, { isClosed: true });
      textDocuments.push(reopened);
      answerWith(label);
      await setTimeout();
      return reopened;
    },
  };
}

for (const [when, options, isColoured] of [
  ["is coloured without a question", {}, true],
  ["stays plain after Never", { mode: "never" }, false],
  ["stays plain after Not This File", { answer: "no" }, false],
] as const) {
  test(`a log with terms and roles keeps its language, and ${when}`, async (t) => {
    const result = await shown(
      t,
      "node1 is candidate in term 2\nnode1 is leader in term 2",
      options,
    );
    assert.deepEqual(result.state, { language: "Log", isColoured, isDetected: false });
  });
}

test("after Always, its path still decides with which logs a log is compared", async (t) => {
  const result = await shown(t, '{"term": 1, "command": {}}\n', { mode: "always" });
  assert.deepEqual(result.state, { language: "raft-log", isColoured: false, isDetected: true });
});

for (const [label, language] of [
  ["Yes", "raft-output"],
  ["Dismissed", "Log"],
] as const) {
  test(`a guessed log says that it is not checked, and after a late "${label}" it is ${language}`, async (t) => {
    const log = await shown(t, "node1 is candidate in term 2\nnode1 is leader in term 2", {
      isGuess: true,
    });
    assert.equal(log.countLenses(), 1);
    const reopened = await log.answerLate(label);
    assert.equal(reopened.languageId, language);
    assert.equal(log.countLenses(reopened), language === "Log" ? 1 : 0);
  });
}

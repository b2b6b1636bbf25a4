import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { setImmediate } from "node:timers/promises";
import { logOf } from "../../../../../src/raft/index.ts";
import { standInForVscode } from "../vscode-stand-in.ts";

// Tests how the open logs scroll, and how they are linked with the panel's grid.

standInForVscode();
const vscode = await import("vscode");
const { EntryHighlighter } =
  await import("../../../../../src/hosts/vscode/cluster/entry-highlighter.ts");
const { LogScrollSynchronizer } =
  await import("../../../../../src/hosts/vscode/cluster/log-scroll-synchronizer.ts");

const ids = ["n1", "n2", "n3"];
const emitter = () => new vscode.EventEmitter<unknown>();
const lineOf = (term: number) => `{"term": ${term}, "command": {}}`;

/** A cluster whose nodes have logs of these lengths, all of one term. */
function viewWith(term: number, ...lengths: readonly number[]) {
  const logs = lengths.map((length) =>
    logOf(Array.from({ length }, () => ({ kind: "noOp", term }))),
  );
  return { nodes: new Map(ids.map((id, at) => [id, { id, log: logs[at] }])) };
}

function editorOf(fsPath: string, entries: number, scrolled: ReturnType<typeof emitter>) {
  const editor = {
    top: 0,
    height: 5,
    highlighted: undefined as number | undefined,
    selection: { active: { line: 0 } },
    document: {
      uri: { scheme: "file", fsPath },
      lineCount: entries + 1,
      isDirty: false,
      lineAt: (line: number) => ({ text: line < entries ? lineOf(2) : "" }),
    },
    get visibleRanges() {
      return [{ start: { line: this.top }, end: { line: this.top + this.height - 1 } }];
    },
    scrollTo(top: number) {
      editor.top = Math.max(Math.min(top, editor.document.lineCount - editor.height), 0);
      queueMicrotask(() => scrolled.fire({ textEditor: editor }));
    },
    revealRange({ line }: { line: number }, how?: string) {
      if (how === "top" || line < editor.top) editor.scrollTo(line);
      else if (line >= editor.top + editor.height) editor.scrollTo(line - editor.height + 1);
    },
    setDecorations(_type: unknown, [range]: readonly { line: number }[]) {
      editor.highlighted = range?.line;
    },
  };
  return editor;
}

/** n1 has 30 entries. So has n2, whose file begins after a snapshot of 10. n3 has only 12. */
async function openLogs(context: TestContext) {
  context.mock.timers.enable({ apis: ["setTimeout"] });
  const [scrolled, changed, visible, selected, shown, pointed] = [
    emitter(),
    emitter(),
    emitter(),
    emitter(),
    emitter(),
    emitter(),
  ];
  const [one, two, three] = [
    editorOf("n1", 30, scrolled),
    editorOf("n2", 20, scrolled),
    editorOf("n3", 12, scrolled),
  ];
  const editors = [one, two, three];
  Object.assign(vscode.TextEditorRevealType, { AtTop: "top" });
  Object.assign(vscode.Uri, { file: (fsPath: string) => ({ fsPath }) });
  Object.assign(vscode.commands, { executeCommand() {} });
  Object.assign(vscode.workspace, { onDidChangeTextDocument: changed.event });
  Object.assign(vscode.window, {
    visibleTextEditors: editors,
    activeTextEditor: two,
    createTextEditorDecorationType: () => ({}),
    onDidChangeTextEditorVisibleRanges: scrolled.event,
    onDidChangeVisibleTextEditors: visible.event,
    onDidChangeActiveTextEditor: emitter().event,
    onDidChangeTextEditorSelection: selected.event,
  });
  context.after(() =>
    Object.assign(vscode.window, { visibleTextEditors: [], activeTextEditor: undefined }),
  );
  const watch = {
    view: viewWith(2, 30, 30, 12),
    logFileBeginsAfter: (id: string) => (id === "n2" ? 10 : 0),
  };
  // At moment 1, the logs had entries of term 1, which are overwritten by now.
  const run = {
    watch,
    history: { moment: (seq: number) => ({ view: viewWith(seq, 15, 12, 12) }) },
  };
  const files = { filesOf: (log: string) => ({ log }) };
  const labChanged = emitter();
  const lab = {
    onDidChange: labChanged.event,
    latestStarted: { run, watch, files, cluster: { known: ids.map((id) => ({ id })) } },
  };
  let cursor: unknown = null;
  const panel = {
    run,
    isVisible: true,
    session: { isPast: false, seq: 0 },
    onDidPoint: pointed.event,
    onDidChange: emitter().event,
    showCursor: (entry: unknown) => (cursor = entry),
  };
  const scrolling: unknown = Reflect.construct(LogScrollSynchronizer, [
    { logEditors: editors, onDidShowLogs: shown.event },
    lab,
  ]);
  Reflect.construct(EntryHighlighter, [{ lab, panel }, scrolling]);
  const tops = async () => {
    await setImmediate();
    context.mock.timers.tick(1000);
    await setImmediate();
    return editors.map(({ top }) => top);
  };
  shown.fire({ isAtEnd: true });
  await tops();
  return {
    one,
    two,
    panel,
    tops,
    startCluster: () => {
      lab.latestStarted = { ...lab.latestStarted };
      labChanged.fire(undefined);
    },
    append: () => {
      const range = { end: { line: one.document.lineCount++ - 1 } };
      changed.fire({ document: one.document, contentChanges: [{ range, text: lineOf(2) }] });
    },
    /** Without file events, a log is reloaded into a new editor, which then gets the old position. */
    reload: (at: number, entries: number) => {
      const [old] = editors.splice(at, 1, editorOf(`n${at + 1}`, entries, scrolled));
      visible.fire(editors);
      editors[at]?.scrollTo(old?.top ?? 0);
    },
    point: (index: number | null) => {
      pointed.fire(index);
      return editors.map(({ highlighted }) => highlighted ?? "-").join(" ");
    },
    cursorAt: (line: number) => {
      two.selection.active.line = line;
      selected.fire({});
      return cursor;
    },
  };
}

test("the logs follow their ends until the user scrolls, and then show the same entries", async (context) => {
  const { one, tops, append } = await openLogs(context);
  append();
  assert.deepEqual(await tops(), [27, 16, 8]);
  one.scrollTo(2);
  assert.deepEqual(await tops(), [2, 0, 2]);
  one.scrollTo(14);
  await tops();
  append();
  assert.deepEqual(await tops(), [14, 4, 8]);
  one.scrollTo(99);
  await tops();
  append();
  assert.deepEqual(await tops(), [29, 16, 8]);
});

test("a new cluster makes the logs follow again, wherever a reload of the window has left them", async (context) => {
  const { one, tops, append, startCluster } = await openLogs(context);
  one.scrollTo(2);
  await tops();
  startCluster();
  await tops();
  append();
  assert.deepEqual(await tops(), [27, 16, 8]);
});

test("logs that all get less room still show their ends", async (context) => {
  const { one, two, tops } = await openLogs(context);
  one.height = 4;
  one.scrollTo(one.top);
  assert.deepEqual(await tops(), [26, 16, 8], "the user may have begun to scroll");
  two.height = 4;
  two.scrollTo(two.top);
  assert.deepEqual(await tops(), [27, 17, 8]);
});

test("logs that all move up at once, because their lines wrap, go back to their ends", async (context) => {
  const { one, two, tops, append } = await openLogs(context);
  one.height = two.height = 3;
  one.scrollTo(13);
  two.scrollTo(8);
  assert.deepEqual(await tops(), [28, 18, 8]);
  append();
  assert.deepEqual(await tops(), [29, 18, 8]);
});

test("logs that the user scrolls together, with locked scrolling, stay there", async (context) => {
  const { one, two, tops, append } = await openLogs(context);
  one.height = two.height = 4;
  one.scrollTo(23);
  two.scrollTo(13);
  await tops();
  append();
  assert.deepEqual(await tops(), [23, 13, 8]);
});

test("locked scrolling may cost a low log one of its three lines", async (context) => {
  const { one, two, tops } = await openLogs(context);
  one.height = two.height = 3;
  one.scrollTo(28);
  two.scrollTo(18);
  await tops();
  one.height = two.height = 2;
  one.scrollTo(23);
  two.scrollTo(13);
  assert.deepEqual((await tops()).slice(0, 2), [23, 13]);
});

test("logs that move in opposite directions have not wrapped anew", async (context) => {
  const { one, two, tops } = await openLogs(context);
  one.height = two.height = 3;
  one.scrollTo(13);
  two.scrollTo(17);
  assert.notEqual((await tops())[0], 28);
});

test("a single log that loses several lines still shows its end", async (context) => {
  const { one, tops } = await openLogs(context);
  one.height = 2;
  one.scrollTo(one.top);
  assert.deepEqual(await tops(), [29, 16, 8]);
});

test("a log with room for one line follows its last entry, and not the footer", async (context) => {
  const { one, tops, append } = await openLogs(context);
  one.height = 1;
  append();
  assert.deepEqual(await tops(), [30, 16, 8]);
  append();
  assert.deepEqual(await tops(), [31, 16, 8]);
});

test("a reloaded log follows, too, and does not count as scrolled by the user", async (context) => {
  const { one, tops, reload } = await openLogs(context);
  reload(2, 14);
  assert.deepEqual(await tops(), [26, 16, 10]);
  one.scrollTo(14);
  await tops();
  reload(2, 14);
  assert.deepEqual(await tops(), [14, 4, 10]);
});

test("the user's scrolling counts right after pointing at a line that was in sight", async (context) => {
  const { one, tops, point } = await openLogs(context);
  point(30);
  point(null);
  one.scrollTo(0);
  assert.deepEqual(await tops(), [0, 0, 0]);
});

test("a log with unsaved edits does not follow", async (context) => {
  const { one, tops, append } = await openLogs(context);
  one.document.isDirty = true;
  append();
  assert.deepEqual(await tops(), [26, 16, 8]);
});

test("pointing shows an entry's line in each file that has it, and leaving returns to the ends", async (context) => {
  const { point, tops } = await openLogs(context);
  assert.deepEqual([5, 13, 11].map(point), ["4 - 4", "12 2 -", "10 0 10"]);
  assert.deepEqual(await tops(), [8, 0, 8]);
  assert.equal(point(null), "- - -");
  assert.deepEqual(await tops(), [26, 16, 8]);
});

test("the cursor names its entry, also after a snapshot, and none on the last blank line", async (context) => {
  const { cursorAt } = await openLogs(context);
  assert.deepEqual([3, 20].map(cursorAt), [{ node: "n2", index: 14 }, null]);
});

test("in the past, only entries that both the grid and the file have are linked", async (context) => {
  const { panel, point, cursorAt } = await openLogs(context);
  panel.session = { isPast: true, seq: 2 };
  assert.deepEqual([14, 16].map(point), ["13 3 -", "- - -"]);
  assert.deepEqual([1, 2].map(cursorAt), [{ node: "n2", index: 12 }, null]);
  panel.session = { isPast: true, seq: 1 };
  assert.deepEqual([point(12), cursorAt(1)], ["- - -", null]);
});

test("another run on the panel is not linked with the cluster's files", async (context) => {
  const { panel, point, cursorAt } = await openLogs(context);
  panel.run = { ...panel.run };
  assert.deepEqual([point(12), cursorAt(1)], ["- - -", null]);
});

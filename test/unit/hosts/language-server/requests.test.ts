import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import type {
  DocumentSymbol,
  FoldingRange,
  Hover,
  Location,
  MarkupContent,
  SemanticTokens,
} from "vscode-languageserver";
import { FileScanner } from "../../../../src/hosts/language-server/file-scanner.ts";
import { until } from "../../../support/until.ts";
import { folderFor } from "../../sources/live/folders.ts";
import { log, TestEditor, uriOf } from "./test-editor.ts";

// Most tests use a folder that is not on a disk: only the open documents exist.
const folder = "vscode-vfs://lab";
const uris = [1, 2, 3].map((node) => `${folder}/127.0.0.1_800${node}.log`);

async function opened(t: TestContext, ...logs: readonly string[]): Promise<TestEditor> {
  const editor = await TestEditor.open(t);
  for (const [i, text] of logs.entries()) await editor.show(uris[i] ?? "", text);
  return editor;
}

const uri = uris[0] ?? "";
const other = uris[1] ?? "";
const good = log("1: 1:x=1 2:x=2");
const at = (line: number, character = 12) => ({ position: { line, character } });

test("an entry that differs from that of the only other node is told in both, each naming the other", async (t) => {
  const editor = await opened(t, good, log("1: 1:x=1 2:x=9"));
  await editor.hasCodes(uri, "log-matching");
  await editor.hasCodes(other, "log-matching");
  const [reported] = editor.diagnostics(uri);
  assert(reported);
  assert.equal(reported.range.start.line, 2);
  assert.equal(reported.severity, 1);
  assert.equal(reported.source, "Raft Lab");
  assert.match(JSON.stringify(reported.message), /\(Raft §5\.3\)"$/);
  const related = reported.relatedInformation?.map(({ location }) => location) ?? [];
  const relatedLocation = related.find((each) => each.uri === other);
  assert.equal(relatedLocation?.range.start.line, 2);
});

test("an edit is checked, and takes a finding back", async (t) => {
  const editor = await opened(t, good, good, good);
  await editor.hasCodes(uri);
  const range = { start: { line: 2, character: 0 }, end: { line: 3, character: 0 } };
  await editor.change(uri, { range, text: log("2:x=7") });
  await editor.hasCodes(uri, "log-matching");
  await editor.change(uri, { range, text: log("2:x=2") });
  await editor.hasCodes(uri);
  await editor.hasCodes(other);
});

test("a hover tells about the entry, in Markdown that files cannot write", async (t) => {
  const link = "[x](command:y) <b>https://evil.example</b> `` ` ``";
  const text = `${log("1:")}{"term": 1, "command": {"x": ${JSON.stringify(link)}}}\n`;
  const editor = await opened(t, text, text);
  const { contents } = await editor.ask<Hover & { contents: MarkupContent }>(
    "textDocument/hover",
    uri,
    at(1),
  );
  assert.equal(contents.kind, "markdown");
  assert.match(contents.value, /2/);
  const outsideOfCode = contents.value.replaceAll(/(`+) .*? \1(?!`)/gs, "");
  assert.doesNotMatch(outsideOfCode, /(?<!\\)[<>[\]]|(?<!\\)\(command|(?<!\\):\/\//);
});

test("outline and folds follow the terms", async (t) => {
  const editor = await opened(t, log("1: 1:x=1 1:x=2 4:x=3 4:x=4"));
  const symbols = await editor.ask<DocumentSymbol[]>("textDocument/documentSymbol", uri);
  assert.equal(symbols.length, 2);
  for (const { name, range, selectionRange } of symbols) {
    assert.match(name, /[14]/);
    assert(selectionRange.start.line >= range.start.line);
    assert(selectionRange.end.line <= range.end.line);
  }
  const folds = await editor.ask<FoldingRange[]>("textDocument/foldingRange", uri);
  assert.deepEqual(
    folds.map(({ startLine, endLine }) => [startLine, endLine]),
    [
      [0, 2],
      [3, 4],
    ],
  );
});

test("the definition of an entry is the same entry at the next node, its references are all", async (t) => {
  const editor = await opened(t, good, good, log("1:"));
  const next = await editor.ask<Location>("textDocument/definition", uri, at(1));
  assert.equal(next.uri, other);
  assert.equal(next.range.start.line, 1);
  const all = await editor.ask<Location[]>("textDocument/references", uri, {
    ...at(1),
    context: { includeDeclaration: true },
  });
  assert.deepEqual(all.map((each) => each.uri).toSorted(), [uri, other].toSorted());
});

/** Lets each read of a folder wait, as a slow disk does. */
function holdReads(t: TestContext) {
  const disk = new EventEmitter();
  const released = once(disk, "release");
  const { mock } = t.mock.method(FileScanner.prototype, "scan", async () => void (await released));
  return { begun: () => until("a read", () => mock.calls[0]), release: () => disk.emit("release") };
}

for (const request of ["definition", "references"]) {
  /** Opens one of two logs. Returns a function that asks for the same entry. The other log takes long to check. */
  const openFirstOfTwo = async (t: TestContext) => {
    const [editor, path] = [await TestEditor.open(t), await folderFor(t)];
    const [first, second] = [join(path, "127.0.0.1_8001.log"), join(path, "127.0.0.1_8002.log")];
    const long = good + log("2:z=1").repeat(20_000);
    await Promise.all([writeFile(first, good), writeFile(second, long)]);
    await editor.show(uriOf(first), good);
    const ask = async () => {
      const found = await editor.ask<Location | Location[] | null>(
        `textDocument/${request}`,
        uriOf(first),
        { ...at(1), context: { includeDeclaration: true } },
      );
      return [found].flat().at(-1)?.uri;
    };
    return { editor, ask, first: uriOf(first), second: uriOf(second) };
  };

  test(`right after a log is opened, the request for ${request} finds the closed log beside it`, async (t) => {
    const { ask, second } = await openFirstOfTwo(t);
    assert.equal(await ask(), second);
  });

  test(`the request for ${request} waits for the first read of its folder`, async (t) => {
    const reads = holdReads(t);
    const { editor, ask, first, second } = await openFirstOfTwo(t);
    await reads.begun();
    const answer = ask();
    // The server takes the requests in their order.
    await editor.ask("textDocument/documentSymbol", first).finally(reads.release);
    assert.equal(await answer, second);
  });

  test(`the request for ${request} waits for no later read`, async (t) => {
    const { editor, ask, second } = await openFirstOfTwo(t);
    await ask();
    const reads = holdReads(t);
    await editor.changedOnDisk(second);
    await reads.begun();
    const answers: unknown[] = [];
    const answered = ask().then((found) => answers.push(found));
    await until("the answer", () => answers[0]).finally(reads.release);
    await answered;
    assert.deepEqual(answers, [second]);
  });
}

test("a line without an entry gets its empty answer before the folder has been read", async (t) => {
  const reads = holdReads(t);
  const [editor, path] = [await TestEditor.open(t), await folderFor(t)];
  const first = uriOf(join(path, "127.0.0.1_8001.log"));
  await editor.show(first, good);
  const answers: unknown[] = [];
  const answered = editor
    .ask("textDocument/definition", first, at(good.split("\n").length - 1))
    .then((found) => answers.push(found));
  await until("the answer", () => answers[0]).finally(reads.release);
  await answered;
  assert.deepEqual(answers, [null]);
});

test("the same entry in an open log is found before the folder has been read", async (t) => {
  const reads = holdReads(t);
  const [editor, path] = [await TestEditor.open(t), await folderFor(t)];
  const [first = "", second = ""] = [1, 2].map((node) =>
    uriOf(join(path, `127.0.0.1_800${node}.log`)),
  );
  for (const each of [first, second]) await editor.show(each, good);
  const answers: (Location | null)[] = [];
  const answered = editor
    .ask<Location | null>("textDocument/definition", first, at(1))
    .then((found) => answers.push(found));
  await until("the answer", () => answers[0]).finally(reads.release);
  await answered;
  assert.equal(answers[0]?.uri, second);
});

test("tokens of some lines are those of the whole file there", async (t) => {
  const text = good.repeat(1) + log("3:y=1 3:y=2 3:y=3");
  const editor = await opened(t, text, text, good);
  const whole = await editor.ask<SemanticTokens>("textDocument/semanticTokens/full", uri);
  const range = { start: { line: 1, character: 0 }, end: { line: 3, character: 5 } };
  const some = await editor.ask<SemanticTokens>("textDocument/semanticTokens/range", uri, {
    range,
  });
  const positions = positionsOf(whole.data);
  assert(positions.length > 0);
  assert.deepEqual(
    positionsOf(some.data),
    positions.filter(({ line }) => line >= 1 && line <= 3),
  );
});

test("nothing is said about a document that is not open, and none is an error", async (t) => {
  const editor = await opened(t);
  for (const method of ["hover", "definition", "documentSymbol", "foldingRange"]) {
    assert.equal(await editor.ask(`textDocument/${method}`, uri, at(0)), null);
  }
  const tokens = await editor.ask<SemanticTokens>("textDocument/semanticTokens/full", uri);
  assert.deepEqual(tokens.data, []);
  assert.deepEqual(editor.errors, []);
});

test("the language of a document says what it is where its name does not", async (t) => {
  const editor = await TestEditor.open(t);
  await editor.show(`${folder}/some.txt`, "{}\n", "plaintext");
  await editor.show(`${folder}/other.txt`, '{"term": 2, "command": {}}\n{"term": 1, "comm\n');
  await editor.hasCodes(`${folder}/other.txt`, "malformed-line");
  assert.deepEqual(editor.diagnostics(`${folder}/some.txt`), []);
});

test("what was never saved is compared with nothing", async (t) => {
  const editor = await TestEditor.open(t);
  await editor.show("untitled:Untitled-1", log("2:x=1"));
  await editor.show("untitled:Untitled-2", log("2:x=2 1:x=3"));
  await editor.hasCodes("untitled:Untitled-2", "term-decreases");
  assert.deepEqual(editor.codes("untitled:Untitled-1"), []);
});

interface TokenPosition {
  readonly line: number;
  readonly character: number;
  readonly rest: readonly number[];
}

function positionsOf(data: readonly number[]): readonly TokenPosition[] {
  const positions: TokenPosition[] = [];
  let line = 0;
  let character = 0;
  for (let i = 0; i < data.length; i += 5) {
    const [lines = 0, characters = 0, ...rest] = data.slice(i, i + 5);
    character = lines === 0 ? character + characters : characters;
    line += lines;
    positions.push({ line, character, rest });
  }
  return positions;
}

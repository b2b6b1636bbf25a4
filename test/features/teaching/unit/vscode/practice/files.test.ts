import assert from "node:assert/strict";
import { test } from "node:test";
import {
  noAnswers,
  readAnswers,
  serializeAnswers,
  withLesson,
} from "../../../../../../src/features/teaching/answers/index.ts";
import { fieldHtml } from "../../../../../../src/features/teaching/report/page/fields.ts";
import { standInForVscode } from "../../../../../unit/hosts/vscode/vscode-stand-in.ts";

// Tests the files of practice in a virtual workspace, which only VS Code can read and write.

standInForVscode();
const { FileType, Uri, workspace } = await import("vscode");
const { createFolderAnswerStorage, createGlobalAnswerStorage } =
  await import("../../../../../../src/features/teaching/vscode/practice/answer-storages.ts");
const { nameInReport } =
  await import("../../../../../../src/features/teaching/vscode/practice/student-name.ts");
const { readFolderTask } =
  await import("../../../../../../src/features/teaching/vscode/practice/task-in-folder.ts");

interface Named {
  readonly path: string;
}

const failure = (code: string) => Promise.reject(Object.assign(new Error(code), { code }));

/** Makes the folder hold these files. */
function folderWith(texts: Readonly<Record<string, string>>, isReadOnly = false) {
  const files = new Map(Object.entries(texts));
  const found = <Result>({ path }: Named, result: (text: string) => Result) => {
    const text = files.get(path);
    return text === undefined ? failure("FileNotFound") : Promise.resolve(result(text));
  };
  const put = ({ path }: Named, text: string) =>
    isReadOnly ? failure("NoPermissions") : Promise.resolve(files.set(path, text));
  const fs = {
    readDirectory: () => Promise.resolve([...files.keys()].map((name) => [name, 1])),
    createDirectory: () => Promise.resolve(),
    stat: (uri: Named) => found(uri, ({ length }) => ({ type: 1, size: length })),
    readFile: (uri: Named) => found(uri, (text) => new TextEncoder().encode(text)),
    writeFile: (uri: Named, bytes: Uint8Array) => put(uri, new TextDecoder().decode(bytes)),
    copy: (from: Named, to: Named) => put(to, files.get(from.path) ?? ""),
  };
  const joinPath = (_: unknown, name: string) => ({
    scheme: "memory",
    path: name.replace("./", ""),
  });
  Object.assign(workspace, { fs, workspaceFolders: undefined });
  Object.assign(FileType, { File: 1 });
  Object.assign(Uri, { joinPath, file: () => ({}) });
  const state = new Map<string, unknown>();
  const workspaceState = { get: state.get.bind(state), update: state.set.bind(state) };
  const extension = { workspaceState, globalStorageUri: {} };
  const folder = Uri.file("");
  const storage: ReturnType<typeof createFolderAnswerStorage> = Reflect.apply(
    createFolderAnswerStorage,
    undefined,
    [folder, extension],
  );
  return {
    files,
    storage,
    task: () => readFolderTask(folder),
    name: (): Promise<string | undefined> => Reflect.apply(nameInReport, undefined, [extension]),
  };
}

const puzzle =
  "title Elect\nstory Nobody leads.\ngoal Elect node1.\nnodes 3\nallow wake deliver\nwin when role leader on n1\n";

test("answers go into a folder only if its task asks for practice, or if their file is there", async () => {
  const cases = [
    [{}, false],
    [{ "lab.jsonc": '{ "nodes": 3 }' }, false],
    [{ "lab.jsonc": '{ "nodes": ' }, false],
    [{ "raft-practice.json": "" }, true],
    [{ "lab.jsonc": '{ "practice": { "questions": { "safe": 2 } } }' }, true],
    [{ "lab.jsonc": '{ "nodes": 3, "practice": { "questions": ' }, true],
    [{ "lab.jsonc": '{\n  // "practice": {}\n  "nodes": ' }, false],
  ] as const;
  for (const [files, expected] of cases) {
    assert.equal((await folderWith(files).task()).keepsAnswers, expected, JSON.stringify(files));
  }
});

test("a teacher's puzzle with a mistake is named with its line, and the rest of the task stays", async () => {
  const asked = '{ "practice": { "puzzles": {\n"./good.raft": 1,\n"./bad.raft": 1 } } }';
  const files = { "lab.jsonc": asked, "good.raft": puzzle };
  const wrong = await folderWith({ ...files, "bad.raft": `${puzzle}dance\n` }).task();
  assert.deepEqual(wrong.task?.puzzles, [{ id: "./good.raft", points: 1, text: puzzle }]);
  assert.match(wrong.mistake?.text ?? "", /^\.\/bad\.raft, line 7: /);
  const missing = await folderWith(files).task();
  assert.match(
    missing.mistake?.text ?? "",
    /^lab\.jsonc, line 3: The puzzle \.\/bad\.raft is missing/,
  );
});

test("a damaged file is kept under a name that is free", async () => {
  const torn = '{ "version": 1, "name": "Ann", "lessons": [';
  const { files, storage } = folderWith({
    "raft-practice.json": torn,
    "raft-practice.json.bak": "old",
  });
  await storage.change((answers) => withLesson(answers, "terms"));
  assert.deepEqual(
    [files.get("raft-practice.json.bak"), files.get("raft-practice.json.2.bak")],
    ["old", torn],
  );
  assert.match(files.get("raft-practice.json") ?? "", /"name": "Ann".*"terms"/s);
});

test("in a read-only folder the answers are kept, and the student is told why they are not in the file", async () => {
  const { storage } = folderWith({}, true);
  await storage.change((answers) => withLesson(answers, "terms"));
  await storage.refresh();
  assert.deepEqual(storage.answers.lessons, ["terms"]);
  assert.match(storage.warning ?? "", /cannot be written: you have no permission to write there\./);
});

test("without a task, the answers of each browser's memento go into one file, and the memento keeps a copy", async () => {
  const { files } = folderWith({});
  const open = async (lesson?: string) => {
    const stored = lesson && serializeAnswers(withLesson(noAnswers, lesson));
    const state = new Map([["raftLab.practice.answers", stored]]);
    const globalState = { get: state.get.bind(state), update: state.set.bind(state) };
    const storage: ReturnType<typeof createGlobalAnswerStorage> = Reflect.apply(
      createGlobalAnswerStorage,
      undefined,
      [{ globalState, globalStorageUri: {} }],
    );
    await storage.refresh();
    const copy = readAnswers(state.get("raftLab.practice.answers") ?? "");
    const copied = copy.kind === "answers" ? copy.answers.lessons.toSorted() : undefined;
    return [storage.answers.lessons.toSorted(), copied];
  };
  const both = ["logs", "terms"];
  assert.deepEqual([await open(), files.size], [[[], undefined], 0]);
  assert.deepEqual(await open("terms"), [["terms"], ["terms"]]);
  assert.deepEqual(await open("logs"), [both, both]);
  assert.deepEqual(await open(), [both, undefined]);
  // A copy that adds nothing causes no write.
  assert.deepEqual(await open("logs"), [both, ["logs"]]);
});

test("the name comes from the report, if the student has typed one", async () => {
  const report = (name: string) => ({
    "lab-report.html": `${fieldHtml("Name", name)}<ol class="questions"></ol>`,
  });
  assert.equal(await folderWith(report("Ann Example")).name(), "Ann Example");
  assert.equal(await folderWith(report(" ")).name(), undefined);
  assert.equal(await folderWith({}).name(), undefined);
});

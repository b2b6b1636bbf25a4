import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import type { CodeLens } from "vscode-languageserver";
import { checkFolder } from "../../../../src/hosts/cli/check/check-folder.ts";
import {
  detectedLogNotification,
  oneClusterFoldersNotification,
} from "../../../../src/sources/node-files/index.ts";
import { RandomGenerator } from "../../../../src/sources/simulator/index.ts";
import { prompts, readingCommand, terminalCopy } from "../../../logs/terminal-copy.ts";
import { caseCount } from "../../../support/case-count.ts";
import { folderWith, runCommandOnFiles } from "../../../support/vault-logs.ts";
import { log } from "../../sources/node-files/lab.ts";
import { TestEditor, testTiming, until, uriOf, waitUntilQuiet } from "./test-editor.ts";

const [right, forged] = [log("1:1 1:2 2:3"), log("1:1 1:9 2:3")];

/** Opens a file as the extension does when it has found entries in it. */
async function shown(
  t: TestContext,
  files: Readonly<Record<string, string>>,
  name: string,
  language?: string,
) {
  const folder = await folderWith(t, files);
  const editor = await TestEditor.open(t, { ...testTiming, settleMillis: 0 }, {}, [uriOf(folder)]);
  const uri = uriOf(join(folder, name));
  await editor.connection.sendNotification(detectedLogNotification, { uri });
  await editor.show(uri, files[name] ?? "", language);
  return { editor, folder, uri };
}

/** Waits until the problems of a file have these severities. */
function hasLevels(editor: TestEditor, uri: string, ...expected: readonly string[]) {
  const levels = () =>
    editor
      .diagnostics(uri)
      .map(({ severity = 0 }) => ["", "error", "warning", "information"][severity]);
  return until(
    () => levels().join() === expected.join(),
    () => `${expected.join()} in ${uri}; it has ${levels().join()}`,
  );
}

const entriesOf = (text: string) =>
  text
    .trimEnd()
    .split("\n")
    .map((line, at): object => ({ index: at + 1, ...JSON.parse(line) }));

/** Ways to store or print three logs, each with the language in which the editor has its files. */
const layouts: readonly ((
  logs: readonly string[],
  random: RandomGenerator,
) => [string, Record<string, string>])[] = [
  (logs) => ["jsonl", filesOf(logs, "node#.jsonl", (text) => text)],
  (logs) => ["raft-log", filesOf(logs, "node#/raft.wal", (text) => text)],
  (logs) => [
    "json",
    filesOf(logs, "data/n#/log.json", (text) => JSON.stringify(entriesOf(text), null, 2)),
  ],
  (logs) => [
    "json",
    filesOf(logs, "node#_state.json", (text) =>
      JSON.stringify({ votedFor: 1, log: entriesOf(text) }),
    ),
  ],
  (logs) => [
    "raft-log",
    filesOf(
      logs,
      "node#.log",
      (text, node) => `${text}Node ${node} is up\nNode ${node} is the leader of term 2\n`,
    ),
  ],
  (logs, random) => {
    const commands = logs.flatMap((text, at) => [
      readingCommand(random, "n1.log", right),
      readingCommand(random, "n1.log", right),
      [`cat n${at + 1}.log`, text] as const,
    ]);
    const language = random.pick(["raft-log", "raft-output", "raft-account"]) ?? "";
    return [language, { "terminal.log": terminalCopy(random.pick(prompts) ?? "", commands) }];
  },
];

function filesOf(
  logs: readonly string[],
  name: string,
  format: (text: string, node: number) => string,
) {
  return Object.fromEntries(
    logs.map((text, at) => [name.replace("#", `${at + 1}`), format(text, at + 1)]),
  );
}

test("the editor and check find the same in the same files", async (t) => {
  for (let seed = 1; seed <= caseCount(72); seed++) {
    const random = new RandomGenerator(seed);
    const logs = [right, right, right].with(
      random.below(3),
      random.pick([forged, log("1:1 2:2 1:3")]) ?? "",
    );
    const [language, files] = layouts[seed % layouts.length]?.(logs, random) ?? assert.fail();
    const { editor, folder } = await shown(
      t,
      files,
      random.pick(Object.keys(files)) ?? "",
      language,
    );
    const { causes, findings } = await checkFolder(folder);
    const ofEvents = findings.filter(({ code }) => code === "election-safety");
    const expected = (causes.length > 0 ? [...causes, ...ofEvents] : findings)
      .filter(({ severity }) => severity !== "information")
      .map(({ file, line, code, severity }) => `${file}:${line} ${code} ${severity}`)
      .toSorted();
    const found = () =>
      Object.keys(files)
        .flatMap((file) =>
          editor
            .diagnostics(uriOf(join(folder, file)))
            .map(
              ({ range, code, severity = 0 }) =>
                `${file}:${range.start.line + 1} ${code} ${["", "error", "warning", "information"][severity]}`,
            ),
        )
        .filter((each) => !each.endsWith("information"))
        .toSorted();
    assert.notDeepEqual(expected, [], `seed ${seed}`);
    await until(
      () => found().join() === expected.join(),
      () => `${expected.join()} in seed ${seed}; the editor has ${found().join()}`,
    );
  }
});

test("an edit that adds entries to a program's output has them checked", async (t) => {
  const { editor, uri } = await shown(
    t,
    { "terminal.log": "$ ls\n" },
    "terminal.log",
    "raft-output",
  );
  await editor.change(uri, {
    text: `$ cat n1.log\n${right}$ cat n2.log\n${right}$ cat n3.log\n${forged}`,
  });
  await editor.hasCodes(uri, "log-matching");
});

test("closing an unsaved tab clears its problems", async (t) => {
  const editor = await TestEditor.open(t);
  await editor.show("untitled:Untitled-1", log("2:1 1:1"));
  await editor.hasCodes("untitled:Untitled-1", "term-decreases");
  await editor.hide("untitled:Untitled-1");
  await editor.hasCodes("untitled:Untitled-1");
});

test("a log that may be of the same run gets a note, and the user can say that it is, and take that back", async (t) => {
  const files = { "leader.log": forged, "follower1.log": right, "follower2.log": right };
  const { editor, folder, uri } = await shown(t, files, "leader.log");
  const commands = async () =>
    (await editor.ask<CodeLens[]>("textDocument/codeLens", uri)).map(({ command }) => command);
  await hasLevels(editor, uri, "information");
  const title = "Compare with the Other Logs in This Folder";
  const compare = {
    title,
    command: "raftLab.compareLogsOfFolder",
    arguments: [uriOf(folder), true],
  };
  assert.deepEqual(await commands(), [
    { title: "may be of one run with follower1.log and follower2.log", command: "" },
    compare,
  ]);
  assert.deepEqual(
    (await editor.quickFixes(uri)).map(({ command }) => command),
    [compare],
  );

  await editor.connection.sendNotification(oneClusterFoldersNotification, {
    folders: [uriOf(folder)],
  });
  await hasLevels(editor, uri, "error");
  assert.deepEqual(editor.codes(uriOf(join(folder, "follower1.log"))), []);
  assert.deepEqual((await commands())[0]?.arguments, [uriOf(folder), false]);

  await editor.connection.sendNotification(oneClusterFoldersNotification, { folders: [] });
  await hasLevels(editor, uri, "information");
});

test("a folder with a number is a node's only if a folder like it has the same file", async (t) => {
  const ofCluster = { "try/b1/left.log": right, "try/b1/right.log": forged, "try/b2/x.log": right };
  const cluster = await shown(t, ofCluster, "try/b1/right.log");
  await hasLevels(cluster.editor, cluster.uri, "information");
  const ofNodes = { "b1/raft.log": forged, "b1/out.txt": "started\n", "b2/raft.log": right };
  const node = await shown(t, ofNodes, "b1/raft.log");
  await hasLevels(node.editor, node.uri, "warning");
});

test("a neighbour that gets its first entries later is compared, even without a file event", async (t) => {
  const stateOf = (text: string) =>
    JSON.stringify({ votedFor: 1, log: text ? entriesOf(text) : [] });
  const folder = await folderWith(t, {
    "n1/state.json": stateOf(right),
    "n2/state.json": stateOf(""),
  });
  const editor = await TestEditor.open(t, { ...testTiming, settleMillis: 0, poll: 20 });
  const uri = uriOf(join(folder, "n1/state.json"));
  await editor.show(uri, stateOf(right), "json");
  await waitUntilQuiet();
  await writeFile(join(folder, "n2/state.json"), stateOf(forged));
  await editor.hasCodes(uri, "log-matching");
});

test("an open log keeps its error, whichever neighbour is open", async (t) => {
  const falling = log("2:1 1:2");
  const files = { "data1/raft.log": right, "data2/raft.log": right, "disk1/raft.log": falling };
  const { editor, folder } = await shown(t, files, "data1/raft.log");
  await waitUntilQuiet();
  const uri = uriOf(join(folder, "disk1/raft.log"));
  await editor.connection.sendNotification(detectedLogNotification, { uri });
  await editor.show(uri, falling);
  await waitUntilQuiet();
  assert.ok(editor.codes(uri).includes("term-decreases"));
});

for (const [name, nodes] of [
  ["data/#/state.log", "data"],
  ["#/raft/#.log", ""],
] as const)
  test(`the user can have ${name} compared with the logs of neighbouring folders, and take that back`, async (t) => {
    const [alpha = "", beta = "", gamma = ""] = ["alpha", "beta", "gamma"].map((node) =>
      name.replaceAll("#", node),
    );
    const { editor, folder, uri } = await shown(
      t,
      { [alpha]: right, [beta]: right, [gamma]: forged },
      gamma,
    );
    const commands = async () =>
      (await editor.ask<CodeLens[]>("textDocument/codeLens", uri)).map(({ command }) => command);
    const above = uriOf(join(folder, nodes));
    await hasLevels(editor, uri, "information");
    const [note, link] = await commands();
    assert.match(note?.title ?? "", /^may be of one run with alpha\/\S+ and beta\/\S+$/);
    assert.deepEqual(link?.arguments, [above, true]);

    await editor.connection.sendNotification(oneClusterFoldersNotification, { folders: [above] });
    await hasLevels(editor, uri, "error");
    assert.deepEqual(
      (await commands()).map((each) => each?.arguments),
      [[above, false]],
    );

    await editor.connection.sendNotification(oneClusterFoldersNotification, { folders: [] });
    await hasLevels(editor, uri, "information");
    assert.deepEqual(await commands(), [note, link]);
  });

test("the editor and check join logs whose folders and names both have the node's number", async (t) => {
  const files = { "logs/data1/log1.json": right, "logs/data2/log2.json": forged };
  const { printed } = await runCommandOnFiles(t, files, "check", "logs");
  assert.match(printed, /warning log-matching/);
  const { editor, uri } = await shown(t, files, "logs/data1/log1.json", "json");
  await hasLevels(editor, uri, "warning");
});

test("the logs of a subfolder do not join a folder that has logs of its own", async (t) => {
  const files = { "left.log": right, "right.log": right, "old/left.log": log("2:1 1:1") };
  const { editor, folder, uri } = await shown(t, files, "old/left.log");
  await editor.connection.sendNotification(oneClusterFoldersNotification, {
    folders: [uriOf(folder)],
  });
  await editor.hasCodes(uri, "term-decreases");
  assert.deepEqual(await editor.ask<CodeLens[]>("textDocument/codeLens", uri), []);
});

test("the user can have the entries above the first prompt compared with those below", async (t) => {
  const text = `${forged}$ cat n2.log\n${right}$ cat n3.log\n${right}`;
  const { editor, folder, uri } = await shown(t, { "terminal.log": text }, "terminal.log");
  const titles = (await editor.ask<CodeLens[]>("textDocument/codeLens", uri)).map(
    ({ range, command }) => `${range.start.line}: ${command?.title}`,
  );
  assert.ok(titles.includes("0: may be of one run with n2 and n3"), titles.join("\n"));
  assert.ok(titles.includes("0: Compare with the Other Logs in This Folder"));
  await editor.connection.sendNotification(oneClusterFoldersNotification, {
    folders: [uriOf(folder)],
  });
  // Lines may be missing above, so it is only a warning.
  await hasLevels(editor, uri, "warning");
  assert.deepEqual(
    editor.diagnostics(uri).map(({ range, severity }) => [range.start.line, severity]),
    [[1, 2]],
  );
});

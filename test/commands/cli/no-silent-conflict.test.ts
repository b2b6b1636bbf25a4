import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import type { CodeLens, Diagnostic } from "vscode-languageserver";
import { runCommandLine } from "../../../src/entries/cli/command-line.ts";
import { checkFolder } from "../../../src/hosts/cli/check/check-folder.ts";
import {
  detectedLogNotification,
  oneClusterFoldersNotification,
} from "../../../src/sources/node-files/index.ts";
import { RandomGenerator } from "../../../src/sources/simulator/index.ts";
import { disguisedCluster } from "../../logs/disguised-cluster.ts";
import { caseCount } from "../../support/case-count.ts";
import { folderWith } from "../../support/vault-logs.ts";
import {
  TestEditor,
  testTiming,
  until,
  uriOf,
  waitUntilQuiet,
} from "../../unit/hosts/language-server/test-editor.ts";

const quickTiming = { ...testTiming, settleMillis: 0, poll: 50 };
/** By their numbers in the protocol. */
const severities = ["", "error", "warning", "information"];

async function check(...words: string[]) {
  let printed = "";
  const out = (text: string) => void (printed += text);
  const code = await runCommandLine(["check", ...words], {
    out,
    err: out,
    version: () => Promise.resolve(""),
  });
  return { code, printed };
}

test("a conflict is reported and never exits with 0, unless names or a deletion say that there are two runs", async (t) => {
  const levels = new Set<string>();
  for (let seed = 1; seed <= caseCount(360); seed++) {
    const { files, hasConflict, isApart } = disguisedCluster(seed);
    const folder = await folderWith(t, files);
    const paths = Object.keys(files).map((path) => join(folder, path));
    // Whoever names the files of raftos says that they are of one cluster.
    for (const words of [[folder, "--recursive"], ...(isApart ? [] : [paths])]) {
      const { code, printed } = await check(...words);
      const about = `seed ${seed}: ${JSON.stringify(files)}\n${printed}`;
      const level = /(error|warning|information) log-matching/.exec(printed)?.[1];
      if (hasConflict && !isApart) {
        assert.ok(level !== undefined, about);
        assert.equal(code, printed.includes(" error log-matching") ? 1 : 3, about);
        assert.equal(/Undecided: .*\n$/.test(printed), code === 3, about);
        levels.add(level);
      } else {
        assert.match(printed, /: 0 errors, 0 warnings\.\n$/, about);
        assert.deepEqual([level, code], [undefined, 0], about);
      }
    }
    if (hasConflict && !isApart) assert.notEqual((await check(folder)).code, 0, `seed ${seed}`);
  }
  assert.equal(levels.size, 3);
});

test("the editor and check agree on an open log, whichever other files are open", async (t) => {
  for (let seed = 1; seed <= caseCount(120); seed++) {
    const { files, hasConflict, isApart } = disguisedCluster(seed);
    if (!hasConflict || isApart) continue;
    const folder = await folderWith(t, files);
    const { causes, findings } = await checkFolder(folder);
    const notes = findings.filter(({ severity }) => severity === "information");
    const expected = (causes.length > 0 ? [...causes, ...notes] : findings)
      .filter(({ code }) => code === "log-matching")
      .map(({ file, line, severity }) => `${file}:${line} ${severity}`);
    const editor = await TestEditor.open(t, quickTiming, {}, [uriOf(folder)]);
    const [random, names] = [new RandomGenerator(seed), Object.keys(files)];
    const first = random.pick(names) ?? "";
    const open = [first, ...names.filter((name) => name !== first && random.below(2) === 0)];
    for (const name of open) {
      const uri = uriOf(join(folder, name));
      await editor.connection.sendNotification(detectedLogNotification, { uri });
      await editor.show(uri, files[name] ?? "");
    }
    const found = () =>
      open.flatMap((file) =>
        editor
          .diagnostics(uriOf(join(folder, file)))
          .filter(({ code }) => code === "log-matching")
          .map(
            ({ range, severity = 0 }) => `${file}:${range.start.line + 1} ${severities[severity]}`,
          ),
      );
    const ofOpen = expected.filter((each) => open.some((file) => each.startsWith(`${file}:`)));
    await until(
      () => found().toSorted().join() === ofOpen.toSorted().join(),
      () =>
        `${ofOpen.join()} in seed ${seed}, with ${open.join()}; the editor has ${found().join()}`,
    );
  }
});

const leads = (node: number, term = 1) =>
  `[${node}] starts election, term ${term}\n[${node}] becomes leader, term ${term}\n`;

/** The paths of two nodes' printed logs, and what `check` says of two leaders in one term. */
const printedLayouts: readonly (readonly [string, string, string | undefined])[] = [
  ["node1/out.log", "node2/out.log", "error"],
  ["node1/node1.log", "node2/node2.log", "error"],
  ["data/node1/logs/output", "data/node2/logs/output", "error"],
  ["data1/node.log", "data2/node.log", "warning"],
  ["oak/oak.log", "elm/server.log", "information"],
  ["run1/out.log", "run2/out.log", undefined],
];

/** Opens some of these printed logs in a workspace. `shown` has the levels of all problems, in any file. */
async function openPrinted(t: TestContext, files: Record<string, string>, open: readonly string[]) {
  const folder = await folderWith(t, files);
  const editor = await TestEditor.open(t, quickTiming, {}, [uriOf(folder)]);
  const uri = (name: string) => uriOf(join(folder, name));
  for (const name of open) await editor.show(uri(name), files[name] ?? "", "raft-output");
  const shown = () => Object.keys(files).flatMap((name) => levelsOf(editor.diagnostics(uri(name))));
  const shows = (...levels: string[]) =>
    until(
      () => shown().join() === levels.join(),
      () => `${levels.join()} with ${open.join()}; the editor has ${shown().join()}`,
    );
  const everShown = () => editor.published.flatMap(({ diagnostics }) => levelsOf(diagnostics));
  return { folder, editor, uri, shows, everShown };
}

function levelsOf(diagnostics: readonly Diagnostic[]): readonly string[] {
  return diagnostics.map(({ severity = 0 }) => severities[severity] ?? "");
}

for (const [one, other, level] of printedLayouts) {
  test(`the editor and check agree on two leaders in ${one} and ${other}, whichever is open`, async (t) => {
    const files = { [one]: leads(1), [other]: leads(2) };
    const expected = level === undefined ? [] : [level];
    for (const open of [[one], [other], [one, other]]) {
      const { folder, shows, everShown } = await openPrinted(t, files, open);
      const { findings } = await checkFolder(folder);
      assert.deepEqual(
        findings.map(({ severity }) => severity),
        expected,
      );
      if (level === undefined) await waitUntilQuiet();
      await shows(...expected);
      assert.deepEqual([...new Set(everShown())], expected);
    }
  });
}

test("a printed log in a neighbouring folder is followed, also if it begins later", async (t) => {
  const [one, other] = ["node1/node1.log", "node2/node2.log"];
  const files = { [one]: leads(1), [other]: "" };
  const { folder, editor, uri, shows, everShown } = await openPrinted(t, files, [one]);
  await waitUntilQuiet();
  assert.deepEqual(everShown(), []);
  await writeFile(join(folder, other), leads(2));
  await editor.change(uri(one), { text: `${leads(1)}\n` });
  await shows("error");
  await writeFile(join(folder, other), leads(2, 2));
  await shows();
});

test("the quick fix of the note makes printed logs one cluster, and a caption takes that back", async (t) => {
  const files = { "oak/out.log": leads(1), "elm/out.log": leads(2) };
  const { folder, editor, uri, shows } = await openPrinted(t, files, Object.keys(files));
  await shows("information");
  const noted = Object.keys(files).find((name) => editor.codes(uri(name)).length > 0) ?? "";
  const [fix] = await editor.quickFixes(uri(noted));
  assert.deepEqual(fix?.command?.arguments, [uriOf(folder), true]);
  await editor.connection.sendNotification(oneClusterFoldersNotification, {
    folders: [uriOf(folder)],
  });
  await shows("error");
  const lenses = await editor.ask<CodeLens[]>("textDocument/codeLens", uri(noted));
  assert.deepEqual(lenses.at(-1)?.command?.arguments, [uriOf(folder), false]);
  await editor.connection.sendNotification(oneClusterFoldersNotification, { folders: [] });
  await shows("information");
});

test("opening a printed log searches neither outside the workspace, nor among very many files", async (t) => {
  const files = { "node1/out.log": leads(1), "node2/out.log": leads(2) };
  const many = Object.fromEntries(Array.from({ length: 400 }, (_, at) => [`node2/${at}.log`, ""]));
  const crowded = await openPrinted(t, { ...files, ...many }, ["node1/out.log"]);
  const folder = await folderWith(t, files);
  const editor = await TestEditor.open(t, quickTiming, {}, [uriOf(join(folder, "node1"))]);
  const uri = uriOf(join(folder, "node1/out.log"));
  await editor.show(uri, leads(1), "raft-output");
  await waitUntilQuiet();
  assert.deepEqual([crowded.everShown(), editor.codes(uri)], [[], []]);
});

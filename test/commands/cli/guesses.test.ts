import assert from "node:assert/strict";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { runCommandLine } from "../../../src/entries/cli/command-line.ts";
import { RandomGenerator } from "../../../src/sources/simulator/index.ts";
import { logOf, logsAmongOtherFiles, pastedRuns, wordsOf } from "../../logs/noisy-logs.ts";
import { caseCount } from "../../support/case-count.ts";
import { folderWith } from "../../support/vault-logs.ts";
import { lab } from "../../unit/sources/node-files/lab.ts";

// A guess may only choose between an error, a warning and a note.

function severitiesIn(files: Record<string, string>): readonly string[] {
  return [...lab(files).allProblems().values()].flat().map(({ severity }) => severity);
}

test("among any commands and titles, a conflict in any run gives a finding, and healthy runs give no error", () => {
  for (let seed = 1; seed <= caseCount(300); seed++) {
    const { healthy, faulty } = pastedRuns(seed);
    assert.ok(
      !severitiesIn({ "terminal.log": healthy }).includes("error"),
      `seed ${seed}:\n${healthy}`,
    );
    const line = faulty.split("\n").findIndex((each) => each.includes('"x":-1'));
    const isFound = lab({ "terminal.log": faulty })
      .problems("terminal.log")
      .some(({ at, rule }) => rule === "log-matching" && at.range.start.line === line);
    assert.ok(isFound, `seed ${seed}:\n${faulty}`);
  }
});

test("other files with any text beside sound logs cause no error", () => {
  for (let seed = 1; seed <= caseCount(300); seed++) {
    const files = logsAmongOtherFiles(seed);
    assert.ok(
      !severitiesIn(Object.fromEntries(files)).includes("error"),
      `seed ${seed}: ${JSON.stringify(files)}`,
    );
  }
});

type Files = Readonly<Record<string, string>>;

/** The findings and the totals, which advice must change. */
async function check(
  t: TestContext,
  files: Files,
  flags: readonly string[],
  named: readonly string[] = [],
) {
  const folder = await folderWith(t, files);
  let output = "";
  const print = (text: string) => void (output += text.replaceAll(folder, ""));
  const paths = named.length > 0 ? named.map((name) => join(folder, name)) : [folder];
  await runCommandLine(["check", ...paths, ...flags], {
    out: print,
    err: print,
    version: () => Promise.resolve(""),
  });
  return {
    output,
    result: output.match(/^(?:.* (?:error|warning) log-matching|Compared|\d+ files?\b)/gm)?.join(),
  };
}

test("following the advice of a note changes the result", async (t) => {
  const followed = new Set<string>();
  for (let seed = 1; seed <= caseCount(108); seed++) {
    const random = new RandomGenerator(seed);
    const names =
      random.pick([
        ["oak.log", "elm.log"],
        ["node1.log", "node2.log"],
      ]) ?? [];
    const logs = names.map(
      (name, at) => [name, logOf(1, random.below(2) === 0, at === 0 ? 1 : -1)] as const,
    );
    const filesAt = (pathOf: (name: string) => string) =>
      Object.fromEntries(logs.map(([name, text]) => [pathOf(name), text]));
    const pasteWith = (headingOf: (name: string) => string) => ({
      "t.txt": logs.map(([name, text]) => `${headingOf(name)}\n${text}`).join(""),
    });
    const layouts: readonly Files[] = [
      filesAt((name) => name),
      filesAt((name) => `out/${name}`),
      filesAt((name) => name.replace(".log", "/raft.log")),
      filesAt((name) => name.replace(".log", ".db")),
      pasteWith((name) => `$ ${wordsOf(random, 4)}\n$ cat ${name}`),
      pasteWith(() => `$ cat node1.log\n${logOf(2, true)}$ cat node1.log`),
      { "t.txt": `$ cat n1.log\n${logOf(1, false)}$ tail -1 n2.log\n${logOf(2, false)}` },
      pasteWith((name) => `$ rm *.log\n$ cat ${name}`),
      pasteWith(() => `$ ${wordsOf(random, 1)}`),
      pasteWith((name) => `$ ./dump run${names.indexOf(name)}`),
      pasteWith((name) => `$ cat ${name}\n${logOf(2, true)}$ cat ${name}`),
    ];
    const files = layouts[seed % layouts.length] ?? {};
    const { output, result } = await check(t, files, []);
    for (const [advice, follow] of Object.entries({
      "--one-cluster": () => check(t, files, ["--one-cluster"]),
      "--recursive": () => check(t, files, ["--recursive"]),
      "name the files": () => check(t, files, [], Object.keys(files)),
      "paste each one whole": () =>
        check(
          t,
          pasteWith((name) => `# node${names.indexOf(name) + 1}.log`),
          [],
        ),
    })) {
      if (!output.includes(advice)) continue;
      assert.notEqual((await follow()).result, result, `seed ${seed}, ${advice}:\n${output}`);
      followed.add(advice);
    }
  }
  assert.equal(followed.size, 4);
});

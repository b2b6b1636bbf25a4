import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { runCommandLine } from "../../../src/entries/cli/command-line.ts";
import { checkFolder } from "../../../src/hosts/cli/check/check-folder.ts";
import { detectedLogNotification } from "../../../src/sources/node-files/index.ts";
import { RandomGenerator } from "../../../src/sources/simulator/index.ts";
import { disguisedCluster } from "../../logs/disguised-cluster.ts";
import { caseCount } from "../../support/case-count.ts";
import { folderWith } from "../../support/vault-logs.ts";
import {
  TestEditor,
  testTiming,
  until,
  uriOf,
} from "../../unit/hosts/language-server/test-editor.ts";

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
    const timing = { ...testTiming, settleMillis: 0 };
    const editor = await TestEditor.open(t, timing, {}, [uriOf(folder)]);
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
            ({ range, severity = 0 }) =>
              `${file}:${range.start.line + 1} ${["", "error", "warning", "information"][severity]}`,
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

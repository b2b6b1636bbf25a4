import assert from "node:assert/strict";
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { checkFolder } from "../../../../../src/hosts/cli/check/check-folder.ts";
import { lineMeanings, parseLineTemplate } from "../../../../../src/sources/other-logs/index.ts";
import {
  findLinesFile,
  readLineForms,
} from "../../../../../src/sources/node-files/disk/lines-file.ts";
import { folderFor } from "../../live/folders.ts";
import { TestEditor, until, uriOf } from "../../../hosts/language-server/test-editor.ts";

const taught = `{
  // Two leaders in one term.
  "lines": [{ "line": "peer {node} 成为本届领导 term={term}", "says": "leads" }],
}`;
const log = "peer 1 成为本届领导 term=2\npeer 2 成为本届领导 term=2\n";

/** Each mistake with the text at its location. */
function mistakesIn(text: string): readonly string[] {
  const lines = text.split("\n");
  return readLineForms(text).problems.map(({ range: { start, end }, message }) => {
    const location = lines[start.line]?.slice(start.character, end.character) ?? "";
    return `${location}: ${message}`;
  });
}

test("a mistake in the file is told at its location, and the other lines count", () => {
  const text = `{ "lines": [
    { "line": "{nod} wins", "says": "leads" },
    { "line": "{node} wins", "says": "wins" },
    { "line": "{node} commits", "says": "commits" },
    { "says": "leads" },
    7,
    { "line": "{node} wins", "says": "leads" }
  ] }`;
  const [location, says, index, line, seven, ...others] = mistakesIn(text);
  assert.match(location ?? "", /^"\{nod\} wins": \{nod\} is not known/);
  assert.match(says ?? "", /^"wins": "says" must be one of stands, votes/);
  assert.match(index ?? "", /^"\{node\} commits": .* needs \{index\}/);
  assert.match(line ?? "", /^\{ "says": "leads" \}: "line" is missing/);
  assert.match(seven ?? "", /^7: "line" is missing/);
  assert.deepEqual(others, []);
  assert.equal(readLineForms(text).forms.length, 1);
});

test("a text that is no such file has one mistake, however strange it is", () => {
  const texts = [
    "",
    "[",
    "7",
    "{}",
    '{"lines": 7}',
    '{"lines": [}',
    "[".repeat(200_000),
    "x".repeat(2e6),
  ];
  for (const text of texts) {
    const { forms, problems } = readLineForms(text);
    assert.deepEqual([forms.length, problems.length], [0, 1], text.slice(0, 20));
  }
});

test("the schema knows the same words, and its examples are right", async () => {
  const path = join(import.meta.dirname, "../../../../../media/schemas/raft-lines.json");
  const { properties } = JSON.parse(await readFile(path, "utf8"));
  const { line, says } = properties.lines.items.properties;
  assert.deepEqual(says.enum, lineMeanings);
  assert.equal(says.enumDescriptions.length, lineMeanings.length);
  for (const example of line.examples)
    assert.equal(typeof parseLineTemplate(example), "object", example);
});

test("the nearest file counts, and none above the workspace", async (t) => {
  const top = await folderFor(t);
  const logs = join(top, "project", "logs");
  await mkdir(logs, { recursive: true });
  await writeFile(join(top, "raft-lines.json"), taught);
  assert.equal(await findLinesFile(logs, join(top, "project")), null);
  assert.equal((await findLinesFile(logs, top))?.up, 2);
  await writeFile(join(logs, "raft-lines.json"), taught);
  assert.equal((await findLinesFile(logs, top))?.up, 0);
});

test("raft-lab check reads logs by the forms that were taught above them", async (t) => {
  const top = await folderFor(t);
  const logs = join(top, "logs");
  await mkdir(join(top, ".git"), { recursive: true });
  await mkdir(logs);
  await writeFile(join(logs, "out.log"), log);
  assert.equal((await checkFolder(logs)).files, 0);
  await writeFile(join(top, "raft-lines.json"), taught.replace("}],", '}, { "line": "x" }],'));
  const { files, findings } = await checkFolder(logs);
  assert.equal(files, 1);
  assert.deepEqual(
    findings.map(({ file, line, code }) => [file, line, code]),
    [
      ["../raft-lines.json", 3, "wrong-form"],
      ["out.log", 2, "election-safety"],
    ],
  );
});

test("the editor reads the logs anew when the file changes", async (t) => {
  const folder = await folderFor(t);
  const [file, uri] = [join(folder, "raft-lines.json"), uriOf(join(folder, "out.log"))];
  const editor = await TestEditor.open(t);
  await editor.show(uri, log, "raft-output");
  await until(
    () => editor.watched.some((each) => each.includes("**/raft-lines.json")),
    () => "a watched file",
  );
  await writeFile(file, taught);
  await editor.changedOnDisk(uriOf(file));
  await editor.hasCodes(uri, "election-safety");

  await writeFile(file, taught.replace("{term}", "{trem}"));
  await editor.changedOnDisk(uriOf(file));
  await editor.hasCodes(uri);
  await editor.hasCodes(uriOf(file), "wrong-form");

  // The text counts as it is typed, before it is saved.
  await editor.show(uriOf(file), taught, "jsonc");
  await editor.hasCodes(uriOf(file));
  await editor.hide(uriOf(file));
  await editor.hasCodes(uriOf(file), "wrong-form");

  await rm(file);
  await editor.changedOnDisk(uriOf(file));
  await editor.hasCodes(uriOf(file));
  assert.deepEqual(editor.errors, []);
});

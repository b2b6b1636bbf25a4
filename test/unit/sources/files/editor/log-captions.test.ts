import assert from "node:assert/strict";
import { test } from "node:test";
import { entryNotesIn, logCaptionsOf } from "../../../../../src/sources/files/index.ts";
import { lab, log, members, one, three, two } from "../lab.ts";

type Texts = Readonly<Record<string, string>>;

/** Each caption as `LINE TEXT FILE`, lines from 0. */
function captions(files: Texts, name = one.log): readonly string[] {
  return logCaptionsOf(name, lab(files).judgement()).map(({ line, text, file = "" }) =>
    `${line} ${text} ${file}`.trim(),
  );
}

function notes(files: Texts, name = one.log, from = 0): string {
  return entryNotesIn(name, from, from + 3, lab(files).judgement())
    .map(({ text }) => text)
    .join(" ");
}

test("a log shows its committed and its empty entries, and links to its node's files", () => {
  const files = {
    "cluster.json": members,
    [one.log]: `{"term": 1, "command": {}}\n${log("1:1 1:2")}`,
    [one.state]: '{"x": 1}',
    [one.storage]: '{"term": 1}',
    "node1.log": "",
  };
  assert.equal(notes(files), "✓ leader's empty entry ✓ ?");
  assert.deepEqual(captions(files), [
    "0 node1",
    `0 .storage ${one.storage}`,
    `0 .state_machine ${one.state}`,
    "0 output node1.log",
    "3 ✓ committed up to 2",
    "3 ? no proof of commit",
  ]);
});

test("a log is behind only if it is the beginning of another one, and was read to its end", () => {
  const behind = (text: string) =>
    captions({ "cluster.json": members, [one.log]: text, [two.log]: log("1:1 2:2") }).filter(
      (each) => each.includes("behind"),
    );
  assert.deepEqual(behind(log("1:1")), ["1 1 entry behind node2"]);
  assert.deepEqual(behind(""), ["0 2 entries behind node2"]);
  for (const text of [log("1:1 2:2"), log("3:1"), `${log("1:1")}oops\n`])
    assert.deepEqual(behind(text), []);
});

test("an edited entry is not marked as committed, and the entries of the others still are", () => {
  const files = {
    [one.log]: log("1:9 1:2"),
    [two.log]: log("1:1 1:2"),
    [three.log]: log("1:1 1:2"),
    [one.state]: '{"x": 2}',
    [two.state]: '{"x": 2}',
  };
  assert.equal(notes(files), "≠ ✓");
  assert.equal(notes(files, three.log), "✓ ✓");
  assert.equal(captions(files).at(-1), "2 ≠ differs at 1");
});

test("without cluster.json, the link to a script's output is shown as a guess", () => {
  const files = { [one.log]: "", [two.log]: "", "task3_node2.txt": "", "task2_node2.txt": "" };
  assert.deepEqual(captions(files, two.log), ["0 no entries"]);
  assert.equal(
    captions({ ...files, "task3_node1.txt": "" }, two.log).at(-1),
    "0 likely output task3_node2.txt",
  );
});

test("a long log has its captions at both ends, and notes only in the lines that are asked for", () => {
  const files = { [one.log]: log("1:1 ".repeat(100)), [one.storage]: '{"term": 1}' };
  assert.deepEqual(
    captions(files).map((each) => Number.parseInt(each, 10)),
    [0, 0, 99, 100],
  );
  assert.equal(notes(files, one.log, 50), "? ? ?");
});

test("only the first entry of a term is a leader's empty one: a change of members looks the same", () => {
  const text = [1, 1, 2].map((term) => `{"term": ${term}, "command": {}}\n`).join("");
  assert.equal(
    notes({ [one.log]: text }),
    "? leader's empty entry ? no command ? leader's empty entry",
  );
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { findRootCauses, logFooterOf } from "../../../../src/sources/node-files/index.ts";
import { identifyFile } from "../../../../src/sources/file-text/index.ts";
import {
  changed,
  containers,
  filesOf,
  linesOf,
  right,
  stateOf,
  storedForms,
  withoutIndex,
  type Entries,
} from "../../../logs/stored-forms.ts";
import { lab, log } from "./lab.ts";

/** The causes in the files of some nodes, as `NODE CODE SEVERITY`. */
function causesIn(ending: string, ...texts: readonly string[]): readonly string[] {
  const folder = lab(filesOf(ending, texts));
  assert.equal(folder.checked.length, texts.length);
  return findRootCauses(folder).map(
    ({ at, code, severity }) => `${at.file.slice(0, 2)} ${code} ${severity}`,
  );
}

for (const [title, severity, form] of storedForms) {
  for (const [ending, write] of containers) {
    test(`with ${title}, healthy .${ending} files have no finding, and a changed entry is one ${severity}`, () => {
      const causesWith = (second: Entries) =>
        causesIn(ending, ...[right, second, right].map((all, node) => write(form(all, node))));
      assert.deepEqual(causesWith(right), []);
      assert.deepEqual(causesWith(changed), [`n2 log-matching ${severity}`]);
    });
  }
}

test("a placeholder's term is compared, and the first leader's no-op is no placeholder", () => {
  const withFirst = (first: { index: number; term: number }) =>
    causesIn(
      "jsonl",
      linesOf(right),
      linesOf([{ ...first, command: null }, ...right.slice(first.index)]),
      linesOf(right),
    );
  assert.deepEqual(withFirst({ index: 2, term: 1 }), []);
  assert.deepEqual(withFirst({ index: 2, term: 0 }), ["n2 log-matching warning"]);
  assert.deepEqual(withFirst({ index: 1, term: 1 }), ["n2 log-matching error"]);
});

test("entries without an index are counted from the snapshot of their state", () => {
  const whole = [...right, { term: 2, command: null }, { term: 2, command: "e" }].map(withoutIndex);
  const after = (lastIncludedIndex: number, entries: readonly object[]) =>
    causesIn(
      "json",
      stateOf(whole),
      stateOf(entries, { lastIncludedIndex, lastIncludedTerm: 1 }),
      stateOf(whole),
    );
  assert.deepEqual(after(2, whole.slice(2)), []);
  assert.deepEqual(after(2, [{ term: 1, command: null }, ...whole.slice(2)]), []);
  assert.deepEqual(after(4, whole.slice(4)), []);
  assert.deepEqual(after(2, changed.slice(2).map(withoutIndex)), ["n2 log-matching warning"]);
});

test("a field counts as replicated if it agrees in at least half of the entries", () => {
  const withValues = (values: string) =>
    linesOf(right.map((each, at) => ({ ...each, value: values[at] })));
  const causesWith = (values: string) =>
    causesIn("log", ...["1111", values, "1111"].map(withValues));
  assert.deepEqual(causesWith("1122"), Array(2).fill("n2 log-matching warning"));
  // Below that, a node that alone differs gets one warning.
  assert.deepEqual(causesWith("1222"), ["n2 log-matching warning"]);
  const folder = lab(filesOf("log", ["1111", "1121", "1111"].map(withValues)));
  assert.equal(logFooterOf("n2.log", folder.analysis())?.status, "≠ differs at 3");
});

test("among entries with commands, a no-op may have fields of its node's own", () => {
  const texts = [1, 2].map((seen) => linesOf([...right, { index: 5, term: 2, seen }]));
  assert.deepEqual(causesIn("log", ...texts), []);
});

test("a state may have a key of AppendEntries", () => {
  const states = [right, changed, right].map((all) => stateOf(all, { leader_commit: 2 }));
  assert.deepEqual(causesIn("json", ...states), ["n2 log-matching error"]);
});

test("records without a command are entries only if their indexes rise, and their terms never fall", () => {
  const kindOf = (name: string, ...pairs: readonly (readonly [number, number])[]) => {
    const records = pairs.map(([index, term]) => ({ index, term, amount: 900 }));
    return [linesOf(records), JSON.stringify(records)]
      .map((text) => identifyFile(name, text).kind)
      .join();
  };
  assert.equal(kindOf("data.json", [1, 3], [2, 3], [3, 4]), "log,log");
  assert.equal(kindOf("data.json", [1, 3], [2, 3], [3, 2]), ",");
  assert.equal(kindOf("data.json", [1, 3], [2, 3], [4, 4]), ",");
  assert.equal(kindOf("loan_entries.json", [1, 3], [2, 3], [3, 2]), ",");
  assert.equal(kindOf("raft.json", [1, 3], [2, 3], [3, 2]), "log,log");
});

test("unknown text is an error only in a .log that begins with an entry", () => {
  for (const text of [
    linesOf(right).replaceAll("\n", "\nCOMMIT\n"),
    `${linesOf(right)}${"\0".repeat(200)}`,
    `${linesOf(right)}{1 2 three}\n`,
    linesOf(right).replaceAll("\n", " crc=7\n"),
    `${log("1:1")}{"term": 2}\n${log("2:2")}`,
  ]) {
    assert.deepEqual(causesIn("wal", text, text), [], text);
    assert.ok(causesIn("log", text).includes("n1 malformed-line error"), text);
  }
});

test("in any file, a broken entry is an error, and so is a conflict above unknown text", () => {
  const whole = linesOf(right);
  assert.deepEqual(causesIn("wal", whole.slice(0, -9)), ["n1 torn-line error"]);
  assert.deepEqual(causesIn("wal", whole.replace(',"command":"b"', ',"command":b')), [
    "n1 malformed-line error",
  ]);
  const around = (before: string, after: string) => `${log(before)}oops\n${log(after)}`;
  const causesWith = (text: string) => causesIn("jsonl", log("1:1 1:2"), text, log("1:1 1:2"));
  assert.deepEqual(causesWith(around("1:9", "1:2")), ["n2 log-matching error"]);
  assert.deepEqual(causesWith(around("1:1", "1:9")), ["n2 log-matching warning"]);
});

test("a gap is a warning if no log of the group has the missing entry", () => {
  const gapped = linesOf(right.filter(({ index }) => index !== 3));
  assert.deepEqual(causesIn("jsonl", gapped, gapped), [
    "n1 index-gap warning",
    "n2 index-gap warning",
  ]);
  assert.deepEqual(causesIn("jsonl", gapped, linesOf(right)), ["n1 index-gap error"]);
  assert.deepEqual(causesIn("jsonl", gapped), ["n1 index-gap error"]);
  assert.deepEqual(causesIn("log", gapped, gapped), ["n1 index-gap error", "n2 index-gap error"]);
});

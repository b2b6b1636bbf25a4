import assert from "node:assert/strict";
import { test } from "node:test";
import { readLogFromChunks } from "../../../../../src/sources/other-logs/node/lab-log-file.ts";
import type { LabLog } from "../../../../../src/sources/other-logs/index.ts";
import { lab } from "../../node-files/lab.ts";
import { a, b, etcd, wins } from "../log-builders.ts";

const mongo = {
  t: { $date: "2025-03-02T10:00:09.000+00:00" },
  s: "I",
  c: "ELECTION",
  id: 21450,
  msg: "Election succeeded, assuming primary role",
  attr: { members: [{ message: "S1 becomes leader in term 9" }], term: 7 },
};
const records: readonly unknown[] = [
  ...[...wins(1, a, 2, b), etcd(5, `${a} became follower at term 3`)].map((line) =>
    JSON.parse(line),
  ),
  mongo,
];
const dense = records.map((record) => `${JSON.stringify(record)}\n`).join("");

function inEditor(text: string): LabLog | undefined {
  const folder = lab({});
  folder.set("a.log", text, "labLog");
  return folder.view().labLogs[0];
}

async function inPieces(text: string, size: number): Promise<LabLog | undefined> {
  async function* pieces() {
    for (let at = 0; at < text.length; at += size) yield Buffer.from(text.slice(at, at + size));
  }
  return (await readLogFromChunks(pieces(), "a.log", []))?.document;
}

const meaningsIn = (log?: LabLog) => log?.statements.map(({ statement }) => statement);
const indented = (indent: string) =>
  records.map((record) => `${JSON.stringify(record, null, indent)}\n`).join("");

for (const [form, text] of Object.entries({
  "two spaces": indented("  "),
  "tabs and CRLF": indented("\t").replaceAll("\n", "\r\n"),
})) {
  test(`records that are indented with ${form} say the same as on one line, at the line of their message`, async () => {
    const expected = meaningsIn(inEditor(dense));
    assert.equal(expected?.length, records.length);
    const lines = text.split("\n").flatMap((line, at) => (line.includes('"msg"') ? at : []));
    const streamed = await Promise.all([7, 100, 10_000].map((size) => inPieces(text, size)));
    for (const log of [inEditor(text), ...streamed]) {
      assert.deepEqual(meaningsIn(log), expected);
      assert.deepEqual(
        log?.statements.map(({ line }) => line),
        lines,
      );
    }
  });
}

test("the records of an indented array are read, too", () => {
  assert.deepEqual(
    meaningsIn(inEditor(JSON.stringify(records, null, 2))),
    meaningsIn(inEditor(dense)),
  );
});

test("an object around the array hides none of its records", () => {
  assert.deepEqual(
    meaningsIn(inEditor(JSON.stringify({ events: records }, null, 2))),
    meaningsIn(inEditor(dense)),
  );
});

test("a message under any key is read, but a field that is no sentence is not", () => {
  const value =
    '2026-03-04T10:01:33.021Z [INFO]  raft: entering leader state: leader="Node at 192.0.2.3:4647 [Leader]"';
  const text = JSON.stringify([{ field: "@message", value }, { S1: "leader" }], null, 2);
  assert.deepEqual(
    meaningsIn(inEditor(text))?.map(({ said }) => said.kind),
    ["leads"],
  );
});

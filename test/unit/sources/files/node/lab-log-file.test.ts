import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { statementsIn } from "../../../../../src/sources/files/dialects/document.ts";
import { readStatement } from "../../../../../src/sources/files/dialects/read-line.ts";
import { noLines, readLines } from "../../../../../src/sources/files/lines.ts";
import { readLabLog } from "../../../../../src/sources/files/node/index.ts";
import { folderFor } from "../../live/folders.ts";
import { longTest } from "../../../../support/long-test.ts";

async function read(t: TestContext, text: string, encoding: BufferEncoding = "utf8") {
  const path = join(await folderFor(t), "out.log");
  const mark = encoding === "utf16le" ? "\ufeff" : "";
  await writeFile(path, Buffer.from(mark + text, encoding));
  return readLabLog(path);
}

/** What the language server finds in the same text if it is open in the editor. */
function inEditor(text: string) {
  const reading = readLines(noLines<ReturnType<typeof readStatement>>(), text, readStatement);
  for (;;) {
    const step = reading.next();
    if (step.done === true) return statementsIn(step.value);
  }
}

const lines = [
  "000300 VOTE S1 starts election for T1",
  "nothing about it: ".padEnd(300, "x"),
  "000301 投票 S2 成为 leader T1",
  "",
  "000302 LEAD S1 becomes leader of T2",
];

longTest("a log that is read in pieces says the same as in the editor", async (t) => {
  // The text is longer than two pieces, so some lines are cut between two pieces.
  const text = Array.from({ length: 8_000 }, () => lines.join("\r\n")).join("\n");
  assert(text.length > 2.5 * 1024 * 1024);
  const found = await read(t, text);
  assert.deepEqual(found?.document.statements, inEditor(text));
  assert.equal(found?.notice, null);
});

test("a log in UTF-16 is read, and that is told", async (t) => {
  const text = `${lines.join("\r\n")}\r\n`;
  const found = await read(t, text, "utf16le");
  assert.deepEqual(found?.document.statements, inEditor(text));
  assert.deepEqual(found?.notice, { kind: "utf16" });
});

test("a file that says nothing of Raft is none", async (t) => {
  assert.equal(await read(t, "the vote is over\nnothing\n"), null);
  assert.equal(await read(t, ""), null);
});

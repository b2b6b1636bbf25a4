import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Readable } from "node:stream";
import { test, type TestContext } from "node:test";
import { statementsIn } from "../../../../../src/sources/other-logs/runs/lab-log.ts";
import { readStatement } from "../../../../../src/sources/other-logs/programs/read-line.ts";
import { noLines, readLines } from "../../../../../src/sources/file-text/lines.ts";
import {
  readLabLog,
  readLogFromChunks,
} from "../../../../../src/sources/other-logs/node/lab-log-file.ts";
import { formatStatementBriefly } from "../log-text.ts";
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
    if (step.done === true) return statementsIn(step.value).statements;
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
});

test("an empty file is called empty", async (t) => {
  assert.deepEqual((await read(t, ""))?.notice, { kind: "empty" });
});

/** What the pieces of a log say, each statement with its line. */
async function saidIn(...pieces: readonly Uint8Array[]) {
  const found = await readLogFromChunks(Readable.from(pieces), "out.log", []);
  return found?.document.statements.map(
    ({ line, statement }) => `${line} ${formatStatementBriefly(statement)}`,
  );
}

test("a log says the same with invalid bytes, and with CR alone", async () => {
  const [first, second] = ["S1 starts election for T1", "S1 成为 leader T1"];
  const expected = ["0 S1 stands in 1", "1 S1 leads in 1"];
  const invalid = Buffer.from(`${first} (caf\xe9)\n`, "latin1");
  assert.deepEqual(await saidIn(invalid, Buffer.from(`${second}\n`)), expected);
  assert.deepEqual(await saidIn(Buffer.from(`${first}\r${second}\r`)), expected);
});

test("a sentence that a column wraps is read as one line, wherever a piece ends", async () => {
  const text = [
    "                        S1 has now become the",
    "                        leader of T1",
    "                        S1 votes for",
    "S0 starts election",
    "for T2",
    "                                                S2 gladly votes for",
    "                                                S0 in T2",
    "S0 becomes leader T2",
    "Test (3A): next ...",
    "S0 starts election",
    "for T3",
    "",
  ].join("\n");
  const inWhole = inEditor(text).map(
    ({ line, statement }) => `${line} ${formatStatementBriefly(statement)}`,
  );
  assert.deepEqual(inWhole.slice(0, 4), [
    "0 S1 leads in 1",
    "3 S0 stands in 2",
    "5 S2 votes S0 in 2",
    "7 S0 leads in 2",
  ]);
  assert.deepEqual(inWhole.slice(5), ["9 S0 stands in 3"]);
  const bytes = Buffer.from(text);
  for (let cut = 1; cut < bytes.length; cut++) {
    assert.deepEqual(await saidIn(bytes.subarray(0, cut), bytes.subarray(cut)), inWhole, `${cut}`);
  }
});

test("a message of Java's own logger has the time of the line above it", async (t) => {
  const text = [
    "Mar 02, 2025 3:15:04 PM lab.RaftNode run",
    "INFO: Node 1 starts election for term 1",
    "Mar 02, 2025 3:15:05 PM lab.RaftNode becomeLeader",
    "INFO: Node 1 becomes leader in term 1",
  ].join("\r\n");
  const statements = (await read(t, text))?.document.statements;
  assert.deepEqual(statements, inEditor(text));
  assert.deepEqual(
    statements?.map(({ line, statement }) => [line, statement.time]),
    [
      [1, Date.UTC(2025, 2, 2, 15, 15, 4)],
      [3, Date.UTC(2025, 2, 2, 15, 15, 5)],
    ],
  );
});

test("of lines that repeat, the first and the last before each change are kept", async (t) => {
  const repeats = "S0 becomes follower in T1\nS2 becomes follower in T1\n".repeat(50);
  const text = `${repeats}S1 starts election for T2\n${repeats}`;
  const statements = (await read(t, text))?.document.statements;
  assert.deepEqual(statements, inEditor(text));
  assert.deepEqual(
    statements?.map(({ line }) => line),
    [0, 1, 98, 99, 100, 101, 102, 199, 200],
  );
});

test("a counter gives no times if the tester's own times contradict its unit", () => {
  const hasTimes = (...clocks: readonly string[]) => {
    const tests = [0, 2].map((at) => [
      "Test (3A): election ...",
      `${clocks[at]} VOTE S1 starts election for T1`,
      `${clocks[at + 1]} LEAD S1 becomes leader of T1`,
      "  ... Passed --   4.0  3   90   20000    0",
    ]);
    return inEditor(tests.flat().join("\n")).some(({ statement }) => statement.time !== null);
  };
  assert(hasTimes("003000", "033000", "043000", "073000"));
  assert(!hasTimes("030000", "330000", "430000", "730000"));
  assert(!hasTimes("000300", "000320", "004300", "004320"));
});

test("the end of a wrapped sentence can say that a node has won", () => {
  const column = " ".repeat(24);
  const [won] = inEditor(`${column}S1 has the majority in\n${column}T4 and takes over\n`);
  assert.deepEqual(won?.statement.said, { kind: "leads", term: 4 });
});

test("lines over 1 MB are named, and the lines after them keep their numbers", async (t) => {
  const long = `S2 becomes leader of T1 ${"x ".repeat(1_500_000)}`;
  const text = ["S1 starts election for T1", long, "S1 becomes leader of T1", long].join("\n");
  const found = await read(t, text);
  assert.deepEqual(
    found?.document.statements.map(({ line }) => line),
    [0, 2],
  );
  assert.deepEqual(found?.notice, { kind: "longLines", line: 2, count: 2 });
});

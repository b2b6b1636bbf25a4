import assert from "node:assert/strict";
import { test } from "node:test";
import { identifyFile } from "../../../../src/sources/file-text/index.ts";
import { log, nodeOutput, one } from "../node-files/lab.ts";

const isNodeLogInNameOnly = (name: string, text: string) =>
  identifyFile(name, text).basis === "nameOnly";
const isLabTerminalText = (text: string) => identifyFile("a.txt", text).basis === "excerpt";

test("a web server's log has only the name of a node, but a damaged log has more", () => {
  for (const text of [
    '::1 "GET /?term=1" 200\n',
    '{"status": 200}\n',
    "listening",
    '{"term": "shoes", "command": "search"}\n',
  ]) {
    assert.ok(isNodeLogInNameOnly(one.log, text), text);
    assert.ok(isNodeLogInNameOnly("mine.raft.log", text), text);
  }
  for (const text of ["", '{"te', "\ufffd\ufffdterm\u0001\n", `oops\n${log("1:1")}`]) {
    assert.ok(!isNodeLogInNameOnly(one.log, text), text);
  }
});

test("a terminal's text is recognised, but no text that could cause a finding", () => {
  assert.ok(isLabTerminalText("$ ls\na\nb\nLEADER => None"));
  assert.ok(isLabTerminalText(`$ cat *.log\n${log("2:1 1:1")}`));
  assert.ok(!isLabTerminalText('{"term": 1, "command": {"x": "a cat sat"}}\n'));
  assert.ok(!isLabTerminalText(`LEADER => None\n${nodeOutput("1 leader stores entry 1")}`));
});

test("the ending .log does not make entries of a school's records", () => {
  const records = [2, 1, 3].map((term, at) => `{"index": ${at + 1}, "term": ${term}}\n`).join("");
  assert.equal(identifyFile("grades.log", records).kind, null);
  assert.equal(identifyFile("raft.log", records).kind, "log");
});

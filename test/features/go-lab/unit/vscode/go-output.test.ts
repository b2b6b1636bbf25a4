import assert from "node:assert/strict";
import { test } from "node:test";
import {
  extractFailureText,
  LineBuffer,
  parseFailureLocation,
} from "../../../../../src/features/go-lab/vscode/go-output.ts";

const output = `Test (3B): basic agreement ...
--- FAIL: TestBasicAgree3B (2.10s)
    config.go:602: one(100) failed to reach agreement
        see above
--- FAIL: TestBasicAgree3BAgain (0.10s)
    test_test.go:12: other
FAIL
exit status 1
`;

test("the reason for a failure stands below the name of the test, and not below another name", () => {
  assert.equal(
    extractFailureText("TestBasicAgree3B", output),
    `--- FAIL: TestBasicAgree3B (2.10s)
    config.go:602: one(100) failed to reach agreement
        see above`,
  );
});

test("if the tester has ended the program, the last lines of the output give the reason", () => {
  const said = "2026/12/19 apply error: commit index=2 server=0 4 != server=1 7\nexit status 1";
  const early = Array.from({ length: 50 }, (_, at) => `line ${at}`).join("\n");
  const text = extractFailureText("TestRejoin3B", `${early}\n${said}\n`);
  assert(text.endsWith(said) && text.split("\n").length === 20);
});

test("a location is a file with a line, as t.Fatalf or the compiler names it", () => {
  assert.deepEqual(parseFailureLocation("    config.go:602: one(100) failed"), {
    file: "config.go",
    line: 602,
  });
  for (const line of [
    "./raft.go:12:5: undefined: x",
    String.raw`.\raft.go:12:5: undefined: x`,
    "raft.go:12:2: no required module",
  ]) {
    assert.deepEqual(parseFailureLocation(line), { file: "raft.go", line: 12 }, line);
  }
  for (const line of ["config.go:602: at the start", "  ... Passed --  3.1  3", "  a.go: 7"]) {
    assert.equal(parseFailureLocation(line), undefined, line);
  }
});

test("a text is handed on as whole lines, even if it arrives in pieces", () => {
  const lines: string[] = [];
  const text = new LineBuffer((line) => void lines.push(line));
  for (const piece of ["Test (3A", "): x ...\r\n  ... Pas", "sed\n", "\nok"]) text.add(piece);
  assert.deepEqual(lines, ["Test (3A): x ...", "  ... Passed", ""]);
  text.end();
  text.end();
  assert.deepEqual(lines.slice(3), ["ok"]);
});

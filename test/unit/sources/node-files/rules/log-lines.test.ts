import assert from "node:assert/strict";
import { test } from "node:test";
import { maxProblemsPerFile } from "../../../../../src/sources/file-text/index.ts";
import {
  lab,
  log,
  members,
  one,
  two,
  onlyProblem,
  problemLabels,
  problemLabelsOfText,
} from "../lab.ts";

const entry = '{"term": 1, "command": {"x": 1}}';

test("a log as raftos writes it has nothing wrong, whatever library it was written with", () => {
  assert.deepEqual(problemLabelsOfText(""), []);
  assert.deepEqual(problemLabelsOfText(log("1:1 1:2 3:3")), []);
  assert.deepEqual(problemLabelsOfText('{"term":2,"command":{"a\\/b":"\\u00eb"}}\n'), []);
  assert.deepEqual(problemLabelsOfText(`${entry}\r\n${entry}\r\n`), []);
  assert.deepEqual(problemLabelsOfText(`\ufeff${entry}\n`), []);
  assert.deepEqual(problemLabelsOfText('{"command": {}, "term": 1}\n'), []);
});

test("a gap in terms is nothing wrong", () => {
  assert.deepEqual(problemLabelsOfText(log("1:1 48:2 9007199254740991:3")), []);
});

test("a term that falls is told where it falls", () => {
  const folder = lab({ [one.log]: log("1:1 3:2 2:3 2:4") });
  const problem = onlyProblem(folder, one.log, "term-decreases");
  assert.deepEqual(problem.at.range, {
    start: { line: 2, character: 9 },
    end: { line: 2, character: 10 },
  });
  assert.equal(problem.because[0]?.range.start.line, 1);
  assert.equal(problem.section, "§5.3");
});

test("a last line is torn wherever it is cut", () => {
  for (let length = 1; length < entry.length; length++) {
    assert.deepEqual(
      problemLabelsOfText(`${entry}\n${entry.slice(0, length)}`),
      ["2 torn-line error"],
      entry.slice(0, length),
    );
  }
  assert.deepEqual(problemLabelsOfText(`${entry}\n${entry}`), [
    "2 missing-final-newline information",
  ]);
  assert.deepEqual(problemLabelsOfText('{"term": 1, "command": {"x": "\\u00'), [
    "1 torn-line error",
  ]);
  assert.deepEqual(problemLabelsOfText('{"term": 1, "command": {"x": tr'), ["1 torn-line error"]);
  assert.deepEqual(problemLabelsOfText('{"term": 1, "command": {"x": -'), ["1 torn-line error"]);
});

test("a line that is cut in the middle of the log is malformed, and so is a blank one", () => {
  assert.deepEqual(problemLabelsOfText(`${entry.slice(0, 9)}\n${entry}\n`), [
    "1 malformed-line error",
  ]);
  assert.deepEqual(problemLabelsOfText(`${entry}\n\n${entry}\n`), ["2 malformed-line error"]);
});

test("blank lines at the end of a log of raftos get one error", () => {
  assert.deepEqual(problemLabelsOfText("\n"), ["1 malformed-line error"]);
  assert.deepEqual(problemLabelsOfText("\n\n\n"), ["1 malformed-line error"]);
  assert.deepEqual(problemLabelsOfText(`${entry}\r\n\r\n  `), ["2 malformed-line error"]);
});

test("blank lines at the end of one of our logs get one warning", () => {
  const folder = lab({ "cluster.json": members, [one.log]: `${entry}\n\n\n` });
  assert.deepEqual(problemLabels(folder.problems(one.log)), ["2 malformed-line warning"]);
});

for (const [name, line] of [
  ["two records", `${entry}${entry}`],
  ["no term", '{"command": {}}'],
  ["no command", '{"term": 1}'],
  ["a term of 0", '{"term": 0, "command": {}}'],
  ["a negative term", '{"term": -1, "command": {}}'],
  ["a term with a point", '{"term": 1.0, "command": {}}'],
  ["a term in quotes", '{"term": "1", "command": {}}'],
  ["a term past what is exact", '{"term": 9007199254740993, "command": {}}'],
  ["a command that is no object", '{"term": 1, "command": [1]}'],
  ["an array", "[1]"],
  ["a number", "1"],
  ["words", "hello"],
  ["a comma too many", '{"term": 1, "command": {},}'],
  ["single quotes", "{'term': 1, 'command': {}}"],
  ["a number with a leading zero", '{"term": 01, "command": {}}'],
  ["a control character in a string", '{"term": 1, "command": {"a\u0000": 1}}'],
  ["an escape that is none", '{"term": 1, "command": {"\\x": 1}}'],
  ["what comes after", `${entry} # comment`],
] as const) {
  test(`a line is malformed: ${name}`, () => {
    assert.deepEqual(problemLabelsOfText(`${entry}\n${line}\n`), ["2 malformed-line error"]);
    assert.deepEqual(problemLabelsOfText(`${line}\r\n${entry}\n`), ["1 malformed-line error"]);
  });
}

test("what is told of a line shows control characters escaped", () => {
  const folder = lab({
    [one.log]: '{"term": "\u202e\u001b[2J", "command": {}}\n{"term": 1 \u0000\n',
  });
  for (const { text: message } of folder.problems(one.log)) {
    assert.doesNotMatch(message, /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/u);
  }
});

test("of a key that stands there twice the last counts", () => {
  assert.deepEqual(
    problemLabelsOfText('{"term": 0, "command": 1, "term": 1, "command": {}}\n'),
    [],
  );
});

test("NaN and Infinity are information", () => {
  const line = '{"term": 1, "command": {"x": [NaN, Infinity, -Infinity]}}\n';
  assert.deepEqual(problemLabelsOfText(line), ["1 odd-number information"]);
});

test("a log of MessagePack is told once, with what to do", () => {
  const packed = Buffer.from("82a47465726d01a7636f6d6d616e6481a17801", "hex");
  const text = `${packed.toString("utf8")}\n${packed.toString("utf8")}\n`;
  assert.deepEqual(problemLabelsOfText(text), ["1 messagepack error"]);
  assert.deepEqual(problemLabelsOfText(packed.toString("latin1")), ["1 messagepack error"]);
  const { text: message } = onlyProblem(lab({ [one.log]: text }), one.log, "messagepack");
  assert.match(message, /JSONSerializer/);
});

test("indexes, where a log has them, have no gap", () => {
  const line = (index: number) => `{"index": ${index}, "term": 1, "command": {}}\n`;
  assert.deepEqual(problemLabelsOfText([5, 6, 7].map(line).join("")), []);
  assert.deepEqual(problemLabelsOfText([1, 2, 4, 5].map(line).join("")), ["3 index-gap error"]);
  assert.deepEqual(problemLabelsOfText([1, 2, 2].map(line).join("")), ["3 index-gap error"]);
});

test("a line too long to be read is information, and is not read", () => {
  const line = `{"term": 1, "command": {"x": "${"a".repeat(1024 * 1024)}"}}\n`;
  assert.deepEqual(problemLabelsOfText(`${line}${entry}\n`), ["1 long-line information"]);
});

test("of very many problems the errors are told first, and the rest is summed up", () => {
  const bad = "?\n".repeat(1_500);
  const odd = '{"term": 1, "command": {"x": NaN}}\n'.repeat(1_500);
  const problems = lab({ [one.log]: `${odd}${bad}` }).problems(one.log);
  assert.equal(problems.length, maxProblemsPerFile);
  assert.equal(problems[0]?.code, "too-many-problems");
  assert.match(problems[0]?.text ?? "", /2001 more/);
  assert(problems.slice(1).every(({ code }) => code === "malformed-line"));
});

test("problems come in order of position", () => {
  const text = `${log("2:1")}${log("1:2")}?\n{"term": 1, "command": {"x": NaN}}`;
  assert.deepEqual(
    problemLabels(lab({ [one.log]: text }).problems(one.log)),
    [
      "2 term-decreases error",
      "3 malformed-line error",
      "4 odd-number information",
      "4 missing-final-newline information",
    ].toSorted((first, second) => Number(first[0]) - Number(second[0])),
  );
});

test("a file that is no log says so once, and not for each of its lines", () => {
  const text = "2025/03/02 10:15:04 [node1] listening on port 8000\n".repeat(77);
  for (const neighbour of [{ "cluster.json": members }, { [two.log]: `${entry}\n` }]) {
    const folder = lab({ [one.log]: text, ...neighbour });
    const { text: message } = onlyProblem(folder, one.log, "malformed-line");
    assert.match(message, /None of the 77 lines of this file is a log entry, /);
  }
});

test("a name alone creates no finding", () => {
  for (const file of [one.log, "app.raft.log"]) {
    for (const text of [
      "listening on 8081",
      'INFO {"command": "ping"}\nERROR unknown "command"\n',
    ]) {
      const folder = lab({ [file]: text, [two.log]: text });
      assert.deepEqual([folder.problems(file), folder.checked], [[], []], text);
    }
  }
});

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { grammarOf } from "./tokens.ts";

const grammar = await grammarOf("raft-scenario");

const heading = "storage.type.heading";
const step = "keyword.control.step";
const number = "constant.numeric";
const node = "entity.name.type.node";
const nodes = "constant.language.nodes";
const command = "string.quoted.double";

const coloured: readonly (readonly [line: string, ...shown: readonly string[]])[] = [
  ["title  What #1 says", `title  ${heading}`, "What #1 says  string.unquoted.prose"],
  ["nodes  3  # few", `nodes  ${heading}`, `3  ${number}`, "# few  comment.line.number-sign"],
  ["node n1 log 1 2*300", `node  ${heading}`, `n1  ${node}`, `1  ${number}`, `2*300  ${number}`],
  ["without own-term-commits", `without  ${heading}`, "own-term-commits  variable.parameter.rule"],
  ["  run 10..20 ms", `run  ${step}`, `10..20  ${number}`],
  ['submit "x=1 #" to n12', `submit  ${step}`, `"x=1 #"  ${command}`, `n12  ${node}`],
  ["expect log 1 on all", "expect  support.function.expect", `1  ${number}`, `all  ${nodes}`],
  [
    "slow AppendEntries to leader by 1 s",
    `slow  ${step}`,
    "AppendEntries  support.type.message",
    `leader  ${nodes}`,
    `1  ${number}`,
  ],
  ['caption "n1 leads."', "caption  support.function.ask", `"n1 leads."  ${command}`],
  ['ask "Who?" n1', "ask  support.function.ask", `"Who?"  ${command}`, `n1  ${node}`],
  ['answer n1 because "So."', "answer  support.function.ask", `n1  ${node}`, `"So."  ${command}`],
  ["hint   Is n2 up?", `hint  ${heading}`, "Is n2 up?  string.unquoted.prose"],
  ["allow  wake n1 deliver", `allow  ${heading}`, `n1  ${node}`],
  [
    "win when election-safety breaks",
    "win  support.function.expect",
    "election-safety  variable.parameter.rule",
  ],
  ["solution", `solution  ${heading}`],
  ["end", `end  ${step}`],
];

for (const [line, ...shown] of coloured) {
  test(`coloured: ${line}`, () => assert.deepEqual(grammar.shown(line), shown));
}

test("a quote that is not closed ends with its line", () => {
  const [first = [], second = []] = grammar.lines('submit "x=1\nrun 1 s');
  assert.equal(first.at(-1)?.scopes.at(-1), command);
  assert.equal(second[0]?.scopes.at(-1), step);
});

test("the first word of every line of our scenarios is coloured", () => {
  const folder = join(import.meta.dirname, "../../../scenarios");
  const names = readdirSync(folder, { recursive: true, encoding: "utf8" });
  for (const file of names.filter((name) => name.endsWith(".raft"))) {
    const text = readFileSync(join(folder, file), "utf8");
    for (const [at, tokens] of grammar.lines(text).entries()) {
      const first = tokens.find((token) => token.text.trim() !== "");
      if (first === undefined) continue;
      assert(first.scopes.length > 1, `${file}:${at + 1}: ${first.text}`);
    }
  }
});

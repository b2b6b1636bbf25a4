import assert from "node:assert/strict";
import { test } from "node:test";
import {
  childByField,
  nodesWithin,
  parseGo,
} from "../../../../../src/features/go-lab/lab/go-syntax.ts";

/** Each function as `name first-last`. It also checks that the offsets of the name fit the text. */
async function functionsIn(text: string) {
  const { root, hasErrors } = await parseGo(text);
  const found = nodesWithin(root).filter(({ type }) => /^(function|method)_declaration/.test(type));
  const names = found.map((node) => {
    const name = childByField(node, "name");
    return `${text.slice(name?.start, name?.end)} ${node.line}-${node.lastLine}`;
  });
  return { names, hasErrors };
}

const file = `package raft

// größer 😀 func Comment() {}
func Max[T ~int](a, b T) T {
	return a
}
func (s *Stack[T]) Push(v T) { _ = "func Text() {" }
`;
const whole = { names: ["Max 4-6", "Push 7-7"], hasErrors: false };

test("generic functions are found, and none in a comment or a string", async () => {
  assert.deepEqual(await functionsIn(file), whole);
});

test("a byte order mark, Windows' line ends and a missing last line end change nothing", async () => {
  for (const text of [`\uFEFF${file}`, file.replaceAll("\n", "\r\n"), file.trimEnd()]) {
    assert.deepEqual(await functionsIn(text), whole);
  }
});

test("a file with a syntax error says so, and keeps its other functions", async () => {
  const { names, hasErrors } = await functionsIn(file.replace("return a", "return a +* )"));
  assert(hasErrors && names.includes("Push 7-7"));
  assert.deepEqual(await functionsIn(""), { names: [], hasErrors: false });
});

test("the tree has every token, and no comment", async () => {
  const { root } = await parseGo("package p // a\nvar x = /* b */ 1 +\n\t2\n");
  const tokens = nodesWithin(root).filter(({ children }) => children.length === 0);
  assert.equal(tokens.map(({ text }) => text).join(" "), "package p var x = 1 + 2");
});

test("long files are parsed in slices, and two at once do not disturb each other", async () => {
  let turns = 0;
  const timer = setInterval(() => turns++);
  const long = (name: string) => `package p\n${`func ${name}() { x++ }\n`.repeat(1000)}`;
  const both = await Promise.all([functionsIn(long("a")), functionsIn(long("b"))]);
  clearInterval(timer);
  assert.deepEqual(
    both.map(({ names, hasErrors }) => [names.length, names.at(-1), hasErrors]),
    [
      [1000, "a 1001-1001", false],
      [1000, "b 1001-1001", false],
    ],
  );
  assert(turns > 1);
});

test("a file may end with a type and no line end", async () => {
  const { hasErrors } = await parseGo("package raft\n\ntype Ack struct {\n\tTerm int\n}");
  assert.equal(hasErrors, false);
});

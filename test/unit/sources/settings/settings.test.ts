import assert from "node:assert/strict";
import { test } from "node:test";
import * as v from "valibot";
import {
  parseSettings,
  wholeNumberSchema,
  type Setting,
} from "../../../../src/sources/settings/index.ts";
import { longTest } from "../../../support/long-test.ts";

/** What `read` makes of a text, and then each mistake with its line. */
function outcome(text: string, read: (root: Setting) => unknown): readonly unknown[] {
  const { root, syntaxError, mistakes } = parseSettings(text);
  const value = syntaxError === undefined ? read(root) : undefined;
  const all = syntaxError === undefined ? mistakes : [syntaxError];
  return [value, ...all.map(({ line, sentence }) => `${line}: ${sentence}`)];
}

const count = (root: Setting) =>
  root.object(["count", "$schema"])("count").read(wholeNumberSchema(1, 9), "a digit");

test("a file may have a byte order mark, comments and trailing commas", () => {
  assert.deepEqual(outcome('\ufeff// a\n{ "count": /* b */ 3, }', count), [3]);
});

test("a key may be missing, and of two that are the same the last counts", () => {
  assert.deepEqual(outcome("{}", count), [undefined]);
  assert.deepEqual(outcome('{ "count": 0, "count": 2 }', count), [2]);
});

test("every unknown key and every wrong value is told with its line", () => {
  assert.deepEqual(outcome('{ "a":\n1,\r\n"count": 1.5,\n"__proto__": 1 }', count), [
    undefined,
    '1: "a" is not known here. Use one of count.',
    '4: "__proto__" is not known here. Use one of count.',
    '3: "count" must be a digit.',
  ]);
  assert.deepEqual(outcome("\n[]", count), [undefined, "2: An object in braces is expected here."]);
  assert.match(outcome('{ "count": 1\n"a": 1 }', count).join(), /2: This is not valid JSON/);
});

test("a missing key has the line of the object that lacks it", () => {
  const read = (root: Setting) => root.member("client").member("write").refuse("Missing.");
  assert.deepEqual(outcome('{\n"client": {\n} }', read), [undefined, "2: Missing."]);
});

longTest("a value is refused in a sentence, however deep it is nested", () => {
  const read = (root: Setting) => root.member("name").read(v.string(), "a text");
  for (let depth = 1_000; depth <= 20_000; depth += 500) {
    const text = `{ "name": ${"[".repeat(depth)}${"]".repeat(depth)} }`;
    assert.match(
      outcome(text, read).join(),
      /^,1: (?:"name" must be|Lists and objects are nested)/,
    );
  }
});

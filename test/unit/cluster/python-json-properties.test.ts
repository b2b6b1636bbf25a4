import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { memberTextsOf, reformat } from "../../../src/cluster/python-json.ts";
import { codePoint } from "../../support/code-point.ts";
import { longTest } from "../../support/long-test.ts";

test("every JSON value keeps its meaning", async () => {
  await fc.assert(
    fc.property(fc.jsonValue({ stringUnit: codePoint }), fc.nat(2), (value, indent) => {
      const text = JSON.stringify(value, undefined, indent);
      assert.equal(meaning(reformat(text) ?? "refused"), meaning(text));
    }),
  );
});

test("every float keeps its value", async () => {
  await fc.assert(
    fc.property(fc.double({ noNaN: true, noDefaultInfinity: true }), (value) => {
      const text = reformat(Object.is(value, -0) ? "-0e0" : value.toExponential());
      assert(Object.is(Number(text), value), `${value} became ${text}`);
    }),
  );
});

test("to reformat twice is to reformat once, and the result is ASCII on one line", async () => {
  await fc.assert(
    fc.property(fc.json({ stringUnit: codePoint }), (text) => {
      const once = reformat(text) ?? "refused";
      assert.equal(reformat(once), once);
      assert.match(once, /^[ -~]*$/);
    }),
  );
});

longTest("no text at all makes it throw, and it reads exactly what JSON.parse reads", async () => {
  const pieces = fc.constantFrom(
    ...Array.from('[]{}",:\\ \n\t0-1.eE+u'),
    "true",
    "null",
    '"a"',
    "\\ud800",
    "é",
  );
  const almost = fc.array(pieces, { maxLength: 12 }).map((found) => found.join(""));
  await fc.assert(
    fc.property(fc.oneof(fc.string({ unit: codePoint }), almost), (text) => {
      const answer = reformat(text);
      if (answer === undefined) {
        // Even a short number may be too large for a float: 1e1000.
        assert(!isRead(text) || /\de/i.test(text), text);
      } else {
        assert.equal(meaning(answer), meaning(text));
      }
      assert.equal(memberTextsOf(text) !== undefined, answer?.startsWith("{") ?? false);
    }),
    { numRuns: 3_000 },
  );
});

longTest("white space after a command changes nothing, whatever form the command has", async () => {
  const text = fc.constantFrom(
    '""',
    '"x"',
    '"a, b"',
    '"a\\\\b"',
    '"é"',
    '"\u007f"',
    "{",
    "}",
    ", ",
  );
  const value = fc.constantFrom("0", "-0", "07", "-12", "1.0", "null", "nul", "[]", '{"a": 1}');
  const member = fc.tuple(text, fc.constantFrom(": ", ":", ""), fc.oneof(text, value));
  const command = fc.array(member, { maxLength: 4 }).chain((members) => {
    const inner = members.map((each) => each.join("")).join(", ");
    return fc.constantFrom(`{${inner}}`, `{${inner}`, `{${inner}, }`, `{${inner}}}`, inner);
  });
  await fc.assert(
    fc.property(command, (found) => {
      // Only commands exactly as Python writes them are read in the quick way.
      assert.deepEqual(listOfMembers(found), listOfMembers(`${found} `), found);
      assert.equal(reformat(found), reformat(`${found} `), found);
    }),
    { numRuns: 10_000 },
  );
});

function listOfMembers(text: string): readonly (readonly [string, string])[] | undefined {
  const members = memberTextsOf(text);
  return members && Array.from(members);
}

function isRead(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** The value as JavaScript reads it, with the order of its keys, but without the sign of a zero. */
function meaning(text: string): string {
  return JSON.stringify(JSON.parse(text));
}

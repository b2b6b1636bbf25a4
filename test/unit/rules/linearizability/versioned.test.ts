import assert from "node:assert/strict";
import { test } from "node:test";
import {
  findVersionedViolation,
  type VersionedOperation,
} from "../../../../src/rules/linearizability/index.ts";

type Outcome = VersionedOperation["outcome"];

/** Each line is `NAME CALL-RETURN OUTCOME VALUE VERSION`. Returns the names of the operations that contradict. */
function contradicting(...lines: readonly string[]): string | undefined {
  const history = lines.map((line): VersionedOperation => {
    const [client = "", span = "", word, value = "", version] = line.split(" ");
    const [call = 0, ret = null] = span.split("-").map(Number);
    const outcome = outcomes.find((each) => each === word) ?? assert.fail(line);
    return { client, key: "k", call, ret, outcome, value, version: Number(version) };
  });
  return findVersionedViolation(history, { steps: 100_000 })
    ?.map(({ client }) => client)
    .join(" ");
}

const outcomes: readonly Outcome[] = ["read", "written", "refused", "maybe"];
const first = "first 1-2 written a 0";

const cases: readonly (readonly [name: string, lines: readonly string[], part?: string])[] = [
  [
    "a put that names an old version is refused",
    [first, "late 3-4 refused b 0", "get 5-6 read a 1"],
  ],
  [
    "a put that may have taken effect can be read",
    [first, "put 3-4 maybe b 1", "get 5-6 read b 2"],
  ],
  [
    "a put that may have taken effect can have lost to another",
    ["put 1-4 maybe b 0", "other 2-3 written c 0", "get 5-6 read c 1"],
  ],
  [
    "a put without a reply may take effect late",
    [first, "put 3 maybe b 1", "old 5-6 read a 1", "new 7-8 read b 2"],
  ],
  ["a refused put is never read", [first, "put 3-4 refused b 1", "get 5-6 read b 2"], "put get"],
  ["a value that nobody has put is never read", [first, "get 3-4 read z 2"], "get"],
  [
    "a version has one value",
    ["one 1-4 maybe a 0", "two 1-4 maybe b 0", "a 5-6 read a 1", "b 7-8 read b 1"],
    "a b",
  ],
  ["only one put makes a version", [first, "again 3-4 written b 0"], "first again"],
  [
    "a get never goes back",
    [first, "put 3-4 written b 1", "new 5-6 read b 2", "old 7-8 read a 1"],
    "put old",
  ],
  [
    "a version rises only by a put that is not refused",
    [first, "put 3-4 refused b 1", "next 5-6 written c 2"],
    "put next",
  ],
  [
    "a put with the right version is not refused",
    [first, "put 3-4 refused b 1", "get 5-6 read a 1"],
    "first put get",
  ],
  [
    "after ErrMaybe the version has moved on",
    [first, "put 3-4 maybe b 1", "get 5-6 read a 1"],
    "first put get",
  ],
];

for (const [name, lines, part] of cases)
  test(name, () => assert.equal(contradicting(...lines), part));

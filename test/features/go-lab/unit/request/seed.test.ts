import assert from "node:assert/strict";
import { test } from "node:test";
import {
  goIdentityHash,
  parseSeed,
  seedText,
} from "../../../../../src/features/go-lab/request/seed.ts";

const plain = { faults: "own", isRace: false, identity: null, test: null };

test("a seed names its number, its faults, -race, its Go and its test", () => {
  assert.deepEqual(parseSeed("4711hr-k3f9-Figure8Unreliable3C"), {
    number: 4711,
    faults: "harsh",
    isRace: true,
    identity: "k3f9",
    test: "TestFigure8Unreliable3C",
  });
});

test("a plain number is a seed with the tester's own faults", () => {
  assert.deepEqual(parseSeed(" 34\n"), { ...plain, number: 34 });
});

test("each seed is written as it was read", () => {
  const texts = [
    "0",
    "7h",
    "7r",
    "7-k3f9",
    "7h-2222-123",
    "7-k3f9-_Größe",
    "7-k3f9-",
    "7-k3f9-Test",
  ];
  for (const text of texts) assert.equal(seedText(parseSeed(text) ?? assert.fail(text)), text);
});

test("other texts are no seeds", () => {
  const texts = ["", "h", "-1", "1.5", "1e3", "7rh", "7-k3", "7-k3f9-A|B", "1".repeat(16), "7 8"];
  for (const text of texts) assert.equal(parseSeed(text), undefined, text);
});

test("another Go or another patch has another mark", () => {
  const marks = [
    "go1.22.4-linux-amd64-3f",
    "go1.22.5-linux-amd64-3f",
    "go1.22.4-linux-amd64-40",
  ].map(goIdentityHash);
  assert.equal(new Set(marks).size, 3);
  for (const mark of marks) assert.equal(parseSeed(`1-${mark}`)?.identity, mark);
});

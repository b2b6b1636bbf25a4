import assert from "node:assert/strict";
import { test } from "node:test";
import type { SearchCount } from "../../../../../src/features/go-lab/index.ts";
import {
  messageCountNotice,
  nothingFoundNotice,
  seedPassedNotice,
} from "../../../../../src/features/go-lab/search/virtual-notices.ts";

function afterSearch(count: Partial<SearchCount>, tests = ["TestA"]): string {
  const defaults = {
    seeds: 200,
    judged: 200,
    unread: 0,
    withVariables: 0,
    harsh: 0,
    millis: 12_340,
    tests: ["TestA"],
  };
  return nothingFoundNotice({ ...defaults, ...count }, tests).text;
}

test("a search without a failure asks for a real run", () => {
  assert.equal(
    afterSearch({}),
    "A search does not show that your code is free of bugs: some are much rarer in virtual time. Run the tests in real time, too.",
  );
});

test("it names the tests that got no seed", () => {
  assert.match(afterSearch({}, ["TestA", "TestB"]), /No seed has run for TestB\./);
  const many = ["TestA", "TestB", "TestC", "TestD", "TestE"];
  assert.match(afterSearch({}, many), /No seed has run for 4 of the 5 tests\./);
});

test("it does not hide that seeds had hints", () => {
  const count = {
    seeds: 9,
    judged: 9,
    unread: 0,
    withVariables: 0,
    harsh: 0,
    millis: 1,
    tests: ["TestA"],
  };
  const first = {
    number: 7,
    faults: "own",
    isRace: false,
    identity: "k3f9",
    test: "TestA",
  } as const;
  const { text } = nothingFoundNotice(count, ["TestA"], { seeds: 3, first });
  assert.match(
    text,
    /3 seeds had a hint, which is not a failure by itself: run seed 7-k3f9-A to read it/,
  );
});

test("a seed that passes proves nothing, whether or not it failed before", () => {
  assert.match(seedPassedNotice(true).text, /^This seed failed before, .* proves nothing/);
  assert.match(seedPassedNotice(false).text, /^This seed passes\. .* proves nothing/);
});

test("a count of messages that is too high may be the seed's doing, and no other failure is excused", () => {
  assert.match(messageCountNotice("too many RPCs (45)")?.text ?? "", /run the test in real time/);
  assert.equal(messageCountNotice("too many RPC bytes")?.about, "counted");
  assert.equal(messageCountNotice("one(7) failed to reach agreement"), undefined);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import type { SearchCount } from "../../../../../src/sources/go-tests/index.ts";
import {
  countedNotice,
  nothingFoundNotice,
  seedPassedNotice,
} from "../../../../../src/sources/go-tests/search/virtual-notices.ts";

function afterSearch(count: Partial<SearchCount>, tests = ["TestA"]): string {
  const usual = { seeds: 200, judged: 200, harsh: 0, millis: 12_340, tests: ["TestA"] };
  return nothingFoundNotice({ ...usual, ...count }, tests).text;
}

test("a search without a failure says how many seeds ran, and asks for a real run", () => {
  assert.equal(
    afterSearch({}),
    "No failure in 200 seeds (12.3 s). The tester and the rules judged all of them. This does not show that your Raft is free of bugs: some are much rarer in virtual time. Run the tests in real time, too.",
  );
});

test("it says how many seeds only the tester judged, and how many had harsh faults", () => {
  const text = afterSearch({ judged: 150, harsh: 100 });
  assert.match(text, /The rules judged 150 of them\. Only the tester judged the other 50 /);
  assert.match(text, /100 seeds had harsher faults .* only safety is judged/);
  assert.match(afterSearch({ seeds: 1, judged: 0 }), /in 1 seed .* Only the tester judged it /);
});

test("it names the tests that got no seed", () => {
  assert.match(afterSearch({}, ["TestA", "TestB"]), /No seed has run for TestB\./);
  const many = ["TestA", "TestB", "TestC", "TestD", "TestE"];
  assert.match(afterSearch({}, many), /No seed has run for 4 of the 5 tests\./);
});

test("it does not hide that seeds had hints", () => {
  const count = { seeds: 9, judged: 9, harsh: 0, millis: 1, tests: ["TestA"] };
  const first = {
    number: 7,
    faults: "own",
    isRace: false,
    identity: "k3f9",
    test: "TestA",
  } as const;
  const { text } = nothingFoundNotice(count, ["TestA"], { seeds: 3, first });
  assert.match(text, /3 seeds had a hint, which alone is no failure: run seed 7-k3f9-A to read it/);
});

test("a search that was stopped before its first seed ended claims nothing", () => {
  assert.equal(afterSearch({ seeds: 0, judged: 0, tests: [] }), "No seed has run to its end.");
});

test("a seed that passes proves nothing, whether or not it failed before", () => {
  assert.match(seedPassedNotice(true).text, /^This seed failed before, .* proves nothing/);
  assert.match(seedPassedNotice(false).text, /^This seed passes\. .* proves nothing/);
});

test("a count of messages that is too high may be the seed's doing, and no other failure is excused", () => {
  assert.match(countedNotice("too many RPCs (45)")?.text ?? "", /run the test in real time/);
  assert.equal(countedNotice("too many RPC bytes")?.about, "counted");
  assert.equal(countedNotice("one(7) failed to reach agreement"), undefined);
});

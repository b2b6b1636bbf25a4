import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { lessons, scenarioGroups } from "../../../../src/commands/scenarios/scenario-groups.ts";
import { firstSentence } from "../../../../src/platform/index.ts";
import {
  parseScenario,
  runScenario,
  type Scenario,
} from "../../../../src/sources/scenario/index.ts";

const folder = join(import.meta.dirname, "../../../../scenarios");
const files = readdirSync(folder).filter((name) => name.endsWith(".raft"));
const all = files.map((file) => {
  const parsed = parseScenario(readFileSync(join(folder, file), "utf8"));
  assert(parsed.kind === "scenario", file);
  const { scenario } = parsed;
  return { name: file.replace(/\.raft$/, ""), title: scenario.title, scenario };
});
const groups = scenarioGroups(all);

test("every scenario stands in one group, and every lesson is there", () => {
  const grouped = Object.values(groups).flat();
  assert.equal(grouped.length, all.length);
  assert.equal(new Set(grouped).size, all.length);
  assert.deepEqual(
    groups.lessons.map(({ name }) => name),
    lessons,
  );
  for (const [name, group] of Object.entries(groups)) assert(group.length > 2, name);
});

test("a scenario that leaves out a rule stands with the rules, and no other does", () => {
  const leaving = all.filter(({ scenario }) => scenario.ignoring.length > 0);
  assert.deepEqual(new Set(groups.rules), new Set(leaving));
});

/**
 * Sorts titles as VS Code does while a user types: first those that begin with the text, the
 * shortest before the others, then those that end with it.
 */
function found(typed: string): readonly string[] {
  const rank = (title: string): number => {
    if (title.startsWith(typed)) return title.length;
    return title.endsWith(typed) ? 1000 : 2000;
  };
  return Object.values(groups)
    .flat()
    .map(({ title }) => title.toLowerCase())
    .filter((title) => title.includes(typed))
    .toSorted((one, other) => rank(one) - rank(other) || one.localeCompare(other));
}

for (const [typed, title] of [
  ["leader", "Leader election"],
  ["election", "Leader election"],
  ["vote", "Split vote"],
  ["split", "Split vote"],
  ["heartbeat", "Heartbeats"],
  ["term", "Terms"],
  ["log", "Log replication"],
  ["replication", "Log replication"],
  ["commit", "Commit"],
  ["majority", "Majority"],
  ["crash", "Crash and restart"],
  ["restart", "Crash and restart"],
  ["partition", "Network partition"],
  ["network", "Network partition"],
  ["conflict", "Conflicting logs"],
  ["client", "Client retries"],
  ["read", "Reads"],
  ["snapshot", "Snapshot"],
  ["member", "Membership change"],
  ["transfer", "Leadership transfer"],
  ["figure 8", "Figure 8, (a) to (d): an old entry on a majority"],
] as const) {
  test(`whoever types "${typed}" finds "${title}" first`, () => {
    assert.equal(found(typed)[0], title.toLowerCase());
  });
}

/** How long a scenario plays, in seconds. */
function secondsOf(scenario: Scenario): number {
  return runScenario(scenario).millis / scenario.timing.heartbeatMillis;
}

test("the list has room for the title and the first sentence of a lesson", () => {
  for (const { name, title, scenario } of [...groups.lessons, ...groups.figures]) {
    if (lessons.includes(name)) assert(title.length <= 20, title);
    const sentence = firstSentence(scenario.shows);
    assert(sentence.length <= 76 && sentence.length < scenario.shows.length, sentence);
  }
});

test("the lesson about commits says that a majority is enough only in the leader's own term", () => {
  const { shows = "" } = all.find(({ name }) => name === "commit")?.scenario ?? {};
  assert.match(firstSentence(shows), /an entry from its own term once a majority has stored it/);
});

test("a lesson plays for 5 to 30 seconds, and its messages can be followed", () => {
  for (const { name, scenario } of groups.lessons) {
    const seconds = secondsOf(scenario);
    assert(seconds >= 5 && seconds <= 30, `${name} plays for ${seconds} s`);
    assert(scenario.timing.heartbeatMillis <= 25, `${name}: messages fly by`);
  }
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { scenarioSource } from "../../../../../src/sources/scenario/index.ts";
import { beatFacts } from "../../../../support/beat-facts.ts";

// The tour's own test covers what the tour draws. These are lessons that a teacher might write.

/** The simple picture at each beat of a lesson in which n1 leads three nodes. */
function factsOf(steps: string) {
  const head =
    "title T\nshows S\nnodes 3\nnode n1 timeout 20 ms\nexpect leader within 1 s\nrun 60 ms";
  return beatFacts(scenarioSource({ text: `${head}\n${steps}\nrun 60 ms`, keep: Infinity }));
}

test("if commands set several names, entries and nodes show the names", async () => {
  const [, facts] = await factsOf(`draw clients logs\ncaption "A"
    agree "x=1" "y=2" on all within 1 s\nrun 60 ms\ncaption "B"`);
  assert.equal(facts?.logs, "x=1 y=2, x=1 y=2, x=1 y=2");
  assert.equal(facts?.values, "x=1 y=2 x=1 y=2 x=1 y=2");
});

test("the values are right after a snapshot, and only the end of a long log is sent", async () => {
  const [facts] = await factsOf(`agree 100 commands on all within 5 s\nsnapshot all
    agree "c=700" on all within 1 s\ndraw clients logs\ncaption "A"`);
  assert.equal(facts?.values, "700 700 700");
  assert.equal(facts?.logs.split(", ")[0]?.split(" ").length, 20);
});

test("a client's command travels before its submit, and the response after the commit", async () => {
  const facts =
    await factsOf(`draw clients\ncaption "A"\nrun 5 ms\ncaption "B"\nrun 5 ms\nsubmit "x=1"
    expect committed "x=1" on 1 within 1 s\nrun 5 ms\ncaption "C"\nrun 5 ms\ncaption "D"`);
  const ofClient = facts.slice(0, 4).map(({ clients, messages }) => {
    return [clients, ...messages.split(", ").filter((text) => text.includes("client"))];
  });
  assert.deepEqual(ofClient, [
    ["idle at n1"],
    ["waiting at n1", "client >n1 set 1"],
    ["waiting at n1", "n1>client  OK"],
    ["confirmed at n1"],
  ]);
});

test("an invitation points at the action that follows, and at nothing if none does", async () => {
  const facts = await factsOf(`draw roles\ninvite "A"\nrun 1 ms\ninvite "B"\ncut n1 to n2\ncrash n3
    invite "C"\nheal\ncaption "D"`);
  assert.deepEqual(
    facts.slice(0, 4).map(({ invited }) => invited),
    ["", "n3", "cut", ""],
  );
});

test("a scenario that fails stays on the panel, which shows the failure", async () => {
  await assert.rejects(factsOf(`draw roles\ncaption "A"\nexpect no leader`), /no simple picture/);
});

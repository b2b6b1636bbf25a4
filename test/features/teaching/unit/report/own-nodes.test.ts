import assert from "node:assert/strict";
import { test } from "node:test";
import { reportOfRun } from "../../../../../src/features/teaching/report/report-of-run.ts";
import { unobservedStateNote } from "../../../../../src/views/wording/index.ts";
import { savedOwnRun, type OwnRunPlan } from "../../support/saved-own-run.ts";

async function reportOf(plan: OwnRunPlan) {
  const opened = await savedOwnRun(plan);
  const { missing = [] } = opened.run.description;
  const run = { ...opened, missing, files: null, problem: null };
  return reportOfRun(run, {
    draw: ({ width }) => ({ svg: "<svg/>", width, height: 100 }),
  });
}

test("the report of own nodes names the program, and says what was not checked", async () => {
  const { summary, sections } = await reportOf({ entries: 1, missing: ["No client asked."] });
  assert.match(summary, /n0 crashes as leader, and n1 .* Not everything could be checked\.$/);
  assert.match(JSON.stringify(sections[1]), /the program “my-raft”, on the wire udp/);
  const leftOut = sections.find(({ heading }) => heading === "What this report leaves out");
  assert.deepEqual(leftOut?.blocks, [
    { kind: "paragraph", text: `No client asked. ${unobservedStateNote()}` },
  ]);
});

test("a good run says what is never seen, and its summary has no warning", async () => {
  const { summary, sections } = await reportOf({ entries: 1 });
  assert.match(JSON.stringify(sections), /Raft Lab cannot see what the nodes save and apply/);
  assert.match(summary, /found no broken rule\.$/);
});

test("the summary calls a rule broken only if that is proved", async () => {
  assert.match((await reportOf({ entries: 1, finding: "proved" })).summary, /is broken\.$/);
  assert.match((await reportOf({ entries: 1, finding: "likely" })).summary, /cannot prove it\.$/);
});

test("the tables of node output show a few questions of clients, but no crowd of them", async () => {
  assert.match(JSON.stringify(await reportOf({ entries: 1, reads: 2 })), /done reading x/);
  assert.doesNotMatch(JSON.stringify(await reportOf({ entries: 1, reads: 60 })), /done reading x/);
});

test("the summary names raftos if the library has broken the rule", async () => {
  // Saved runs have this sentence.
  const missing = ["raftos itself broke a rule. That costs no points if the logs agree."];
  const { summary } = await reportOf({ entries: 1, finding: "proved", wire: "raftos", missing });
  assert.match(summary, /raftos itself breaks a rule of Raft\.$/);
});

test("the output of scripts has each leader that they name, and no line of ours", async () => {
  const prints = [8000, 8001, 8002].flatMap((port) =>
    Array.from({ length: 9 }, () => `LEADER => 127.0.0.1:${port}`),
  );
  const { sections } = await reportOf({
    entries: 1,
    wire: "raftos",
    prints: [...prints, "Raft Lab: The script has ended."],
  });
  const quoted = sections
    .flatMap(({ blocks }) => blocks)
    .flatMap((block) => (block.kind === "output" ? block.columns : []))
    .flatMap(({ lines }) => lines.flatMap(({ kind, text }) => (kind === "line" ? text : [])));
  assert.deepEqual(new Set(quoted), new Set(prints));
});

test("the harmless error of raftos is explained once, and any other error is quoted", async () => {
  const harmless = "AttributeError: module 'asyncio.futures' has no attribute 'InvalidStateError'";
  const own = "AttributeError: 'Node' object has no attribute 'port'";
  const textWith = async (...prints: readonly string[]) =>
    JSON.stringify(await reportOf({ entries: 1, wire: "raftos", prints }));
  const text = await textWith(harmless, own, harmless);
  assert.deepEqual([text.includes(harmless), text.includes(own)], [false, true]);
  assert.equal(text.match(/harmless AttributeError/g)?.length, 1);
  assert.doesNotMatch(await textWith(own), /harmless/);
});

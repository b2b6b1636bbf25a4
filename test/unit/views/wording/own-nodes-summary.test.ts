import assert from "node:assert/strict";
import { test } from "node:test";
import { noCoverage } from "../../../../src/rules/observed/index.ts";
import { ownNodesSummary, sayIn, verdictLines } from "../../../../src/views/wording/index.ts";
import type { SummedNodes } from "../../../../src/views/wording/own-nodes-summary.ts";

const say = sayIn({});
const exercised = { ...noCoverage.exercised, elections: 2, entries: 9, commits: 8 };
const noClients = {
  writes: 0,
  reads: 0,
  refused: 0,
  unanswered: 0,
  verdict: "notJudged",
  missing: ["No client asked."],
} as const;

function linesOf(result: Partial<SummedNodes["result"]>, more: Partial<SummedNodes> = {}) {
  const nodes: SummedNodes = {
    wire: "http",
    members: ["a", "b", "c"].map((id) => ({ id, name: id })),
    findings: [],
    hasLed: true,
    series: { ending: "done", remarks: [] },
    result: {
      messages: 50,
      coverage: { ...noCoverage, exercised },
      clients: { ...noClients, writes: 8, reads: 1, verdict: "linearizable", missing: [] },
      missing: [],
      idle: [],
      warnings: [],
      ...result,
    },
    ...more,
  };
  return verdictLines(ownNodesSummary(nodes, say), say);
}

test("a run without an error says what was exercised, and what its faults have reached", () => {
  const aims = [
    { text: "a conflict", isReached: true },
    { text: "a restart", isReached: false },
  ];
  assert.deepEqual(linesOf({}, { series: { ending: "done", remarks: [], aims } }), [
    "No rule was seen to be broken in this run: 0 errors, 0 hints.",
    "Exercised: 50 messages, 2 elections, 8 commits, no restart, no snapshot, 8 writes confirmed, 1 read answered.",
    "Reached: a conflict.",
    "Not reached: a restart.",
  ]);
});

test("an error is an accusation, and a hint is none", () => {
  const [hint, error] = [{ certainty: "likely" }, { certainty: "proved" }] as const;
  assert.match(linesOf({}, { findings: [hint] })[0] ?? "", /^No rule .*: 0 errors, 1 hint\.$/);
  assert.match(linesOf({}, { findings: [hint, error] })[0] ?? "", /^Your nodes broke a rule/);
  assert.match(linesOf({}, { findings: [error], wire: "raftos" })[0] ?? "", /^raftos itself broke/);
});

test("without an entry, the first line says so and how to change it, and no other line repeats it", () => {
  const idle = ["No entry was sent."];
  const result = {
    coverage: noCoverage,
    clients: noClients,
    idle,
    missing: [...idle, ...noClients.missing],
  };
  const [first = "", ...rest] = linesOf(result);
  assert.match(first, /^Only elections were tested, .* under "client" in raft-nodes\.jsonc\.$/);
  assert.equal(rest.length, 1);
  const noOps = { ...noCoverage, exercised: { ...exercised, entries: 2, leaderships: 2 } };
  assert.equal(linesOf({ ...result, coverage: noOps })[0], first);
  assert.match(linesOf(result, { wire: "raftos" })[0] ?? "", /set a replicated value\.$/);
  assert.match(linesOf(result, { series: undefined })[0] ?? "", /submit an entry\.$/);
});

test("a leader is told to send its writes on only if one has lasted", () => {
  const result = { coverage: noCoverage, clients: { ...noClients, unanswered: 3 } };
  const firstLine = (ending: string) =>
    linesOf(result, { wire: "maelstrom", series: { ending, remarks: [] } })[0] ?? "";
  assert.match(firstLine("done"), /send each write to its followers\.$/);
  assert.match(firstLine("noLeader"), /0 hints\.$/);
});

test("a reply that was not understood is quoted, with the lines for the file", () => {
  const clientReading = { problem: "Not understood.", example: "kept", lines: ['"client": {}'] };
  assert.deepEqual(linesOf({ clientReading }).slice(2), [
    "Not understood.",
    "  For example: kept",
    "  Put these lines into raft-nodes.jsonc, and correct them:",
    '    "client": {}',
  ]);
});

test("dead nodes head the summary, and a clean end and a long time without a leader are told", () => {
  const warnings = [
    { kind: "exited", node: "a", text: "a has failed.", hasDied: true },
    { kind: "exited", node: "b", text: "b has ended." },
  ] as const;
  const lines = linesOf(
    { warnings, leaderlessSeconds: 12 },
    { findings: [{ certainty: "proved" }] },
  );
  assert.equal(lines[0], "1 of 3 nodes died (a): 1 error, 0 hints.");
  assert.match(
    lines.slice(2).join("\n"),
    /^b has ended\.\nYour nodes were without a leader for 12 s/,
  );
});

test("a run without a leader or without a message is no all-clear", () => {
  const series = { ending: "noLeader", remarks: ["No leader was seen within 30 s."] };
  const lines = linesOf({ missing: ["A field is unknown."] }, { hasLed: false, series });
  assert.match(lines[0] ?? "", /^No node was seen to lead, so little could be judged/);
  assert.deepEqual(lines.slice(2), [...series.remarks, "A field is unknown."]);
  assert.match(linesOf({ messages: 0 }).join("\n"), /^The nodes sent no message .* checked\.$/);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { noCoverage } from "../../../../../src/features/message-checks/observed/index.ts";
import { ownNodesSummary } from "../../../../../src/features/own-nodes/wording/own-nodes-summary.ts";
import type { OwnNodesSummaryInput } from "../../../../../src/features/own-nodes/wording/own-nodes-summary-input.ts";

const exercised = { ...noCoverage.exercised, elections: 2, entries: 9, commits: 8 };
const noClients = {
  writes: 0,
  reads: 0,
  refused: 0,
  unanswered: 0,
  verdict: "notJudged",
  missing: ["No client asked."],
} as const;

const progress = {
  elected: { node: "a", term: 1, seq: 10 },
  hasCopied: true,
  hasSentWrite: true,
  firstFaultSeq: 100,
  firstRestartSeq: 200,
  worksAfterKill: true,
  worksAfterRestart: true,
  hasKeptLog: true,
};
const noEntries = { coverage: noCoverage, progress: { ...progress, hasSentWrite: false } };

function seriesWithout(missed = "") {
  const ids = ["leader-replaced", "lossy-network", "restart-all"];
  return {
    ending: "done",
    remarks: [],
    aims: ids.map((id) => ({ id, text: id, isReached: id !== missed })),
  };
}

type Found = OwnNodesSummaryInput["findings"][number];
const error = (rule: Found["rule"], seq: number): Found => ({
  certainty: "proved",
  rule,
  at: { seq },
});
const hint = (rule: Found["rule"], seq: number): Found => ({
  certainty: "likely",
  rule,
  at: { seq },
});

/** Without changes, this is a correct Raft after the whole test with faults. */
function summaryOf(
  result: Partial<OwnNodesSummaryInput["result"]>,
  more: Partial<OwnNodesSummaryInput> = {},
) {
  const nodes: OwnNodesSummaryInput = {
    wire: "http",
    members: ["a", "b", "c"].map((id) => ({ id, name: id })),
    findings: [],
    hasLed: true,
    series: seriesWithout(),
    result: {
      messages: 50,
      progress,
      silent: [],
      hasUnsentWrites: false,
      hasLostTerm: false,
      coverage: { ...noCoverage, exercised },
      clients: { ...noClients, writes: 8, reads: 1, verdict: "linearizable", missing: [] },
      missing: [],
      idle: [],
      warnings: [],
      ...result,
    },
    ...more,
  };
  return ownNodesSummary(nodes);
}

function linesOf(...changes: Parameters<typeof summaryOf>) {
  const { result, notes } = summaryOf(...changes);
  return [...result, ...notes];
}

/** The five rows, with a dash for "not tested". */
function statusOf(...changes: Parameters<typeof summaryOf>) {
  return summaryOf(...changes)
    .rows.map(({ status }) => (status === "notTested" ? "-" : status))
    .join(" ");
}

const replicationOf = (...changes: Parameters<typeof summaryOf>) =>
  summaryOf(...changes).rows[2]?.text ?? "";

test("a run without an error says what was exercised, and on request what its faults have reached", () => {
  assert.equal(statusOf({}), "yes yes yes yes yes");
  assert.deepEqual(linesOf({}), [
    "No broken rule was found in this run: 0 errors, 0 hints.",
    "Exercised: 50 messages, 2 elections, 8 commits, no restart, no snapshot, 8 writes confirmed, 1 read answered.",
  ]);
  assert.deepEqual(summaryOf({}, { series: seriesWithout("restart-all") }).details.slice(0, 2), [
    "Reached: leader-replaced, lossy-network.",
    "Not reached: restart-all.",
  ]);
});

test("a row whose evidence did not come in time is not tested, and never a no", () => {
  const without = (key: keyof typeof progress) =>
    statusOf({ progress: { ...progress, [key]: undefined } });
  assert.equal(statusOf({ silent: ["c"] }), "- yes yes yes yes");
  assert.equal(without("elected"), "yes - yes yes yes");
  assert.equal(without("hasCopied"), "yes yes - - -");
  assert.equal(without("worksAfterKill"), "yes yes yes - yes");
  assert.equal(without("worksAfterRestart"), "yes yes yes yes -");
  assert.equal(without("hasKeptLog"), "yes yes yes yes -");
  assert.equal(statusOf({}, { series: seriesWithout("leader-replaced") }), "yes yes yes - yes");
  assert.equal(statusOf({}, { series: seriesWithout("lossy-network") }), "yes yes yes - yes");
  assert.equal(statusOf({}, { series: seriesWithout("restart-all") }), "yes yes yes yes -");
  assert.equal(statusOf({}, { series: undefined }), "yes yes yes - -");
});

test("followers that refuse everything are named, and without a majority the nodes have not kept working", () => {
  const withStuck = (...nodes: readonly string[]) => ({
    progress: { ...progress, stuck: nodes.map((node) => ({ node, refusals: 30 })) },
  });
  assert.equal(statusOf(withStuck("b")), "yes yes yes yes yes");
  assert.equal(statusOf(withStuck("b", "c")), "yes yes yes - yes");
  assert.match(replicationOf(withStuck("b")), / b refused its last 30 AppendEntries\.$/);
});

test("faults are not survived if neither the logs nor the reads were checked", () => {
  const unjudged = [{ rules: ["committed-stays"], text: "" }] as const;
  const coverage = { ...noCoverage, exercised, unjudged };
  assert.equal(statusOf({ coverage, clients: noClients }), "yes yes yes - -");
});

test("a finding counts for the row in whose time it came, and no later test passes after it", () => {
  const after = (...findings: readonly Found[]) => statusOf({}, { findings });
  assert.equal(after(error("node-keeps-running", 5)), "no yes yes - -");
  assert.equal(after(error("election-safety", 50)), "yes no yes - -");
  assert.equal(after(error("log-matching", 50)), "yes yes no - -");
  assert.equal(after(hint("log-matching", 50)), "yes yes - - -");
  assert.equal(after(error("election-safety", 150)), "yes yes yes no -");
  assert.equal(after(error("committed-stays", 250)), "yes yes yes yes no");
  assert.equal(
    after(error("log-matching", 150), error("committed-stays", 250)),
    "yes yes yes no -",
  );
  assert.equal(
    after(error("log-matching", 150), error("log-survives-restart", 250)),
    "yes yes yes no no",
  );
});

test("a row points to an earlier mistake, and not to the hint that may follow from it", () => {
  const findings = [error("vote-for-up-to-date-log", 150), hint("log-survives-restart", 250)];
  assert.match(summaryOf({}, { findings }).rows[4]?.text ?? "", /^Look at the rule above/);
});

test("a row that only a hint keeps from yes says that it ran", () => {
  const { rows } = summaryOf({}, { findings: [hint("election-safety", 50)] });
  assert.equal(rows[1]?.status, "notTested");
  assert.match(rows[1].text, /^It ran, but is in doubt\. This rule may be broken/);
});

test("if only replies to clients are wrong, a note says how to test without reads", () => {
  const hasNote = (findings: readonly Found[], wire = "http") =>
    summaryOf({}, { findings, wire }).notes.some((note) => note.includes("stale reads"));
  const stale = error("answers-are-linearizable", 150);
  assert(hasNote([stale]));
  assert(!hasNote([stale, error("log-matching", 160)]));
  assert(!hasNote([stale], "maelstrom"));
  assert(!hasNote([]));
});

test("an error reports a broken rule, and a hint does not", () => {
  const [likely, proved] = [hint("log-matching", 50), error("log-matching", 50)];
  assert.match(
    linesOf({}, { findings: [likely] })[0] ?? "",
    /^Your nodes may .*: 0 errors, 1 hint\.$/,
  );
  assert.match(linesOf({}, { findings: [likely, proved] })[0] ?? "", /^Your nodes broke a rule/);
  assert.match(
    linesOf({}, { findings: [proved], wire: "raftos" })[0] ?? "",
    /^raftos itself broke/,
  );
});

test("a student who has only written elections reads that they work, and once what to do next", () => {
  const idle = ["No entry was sent."];
  const result = {
    ...noEntries,
    clients: noClients,
    idle,
    missing: [...idle, ...noClients.missing],
  };
  assert.equal(statusOf(result), "yes yes - - -");
  assert.match(replicationOf(result), /under "client" in raft-nodes\.jsonc\.$/);
  assert.doesNotMatch(JSON.stringify(summaryOf(result)), /No entry was sent|No client asked/);
  const noOps = { ...noCoverage, exercised: { ...exercised, entries: 2, leaderships: 2 } };
  assert.equal(replicationOf({ ...result, coverage: noOps }), replicationOf(result));
  assert.match(replicationOf(result, { wire: "raftos" }), /set a replicated value\.$/);
  assert.equal(replicationOf(result, { series: undefined }), "Submit an entry.");
});

test("confirmed writes without an entry are no clean result", () => {
  assert.match(linesOf(noEntries)[0] ?? "", /^Writes were confirmed, but no entry/);
  assert.equal(statusOf(noEntries), "yes yes - - -");
  assert.equal(statusOf({ ...noEntries, hasUnsentWrites: true }), "yes yes no - -");
});

test("a lost term and a failed start are a no, although they break no rule", () => {
  assert.equal(statusOf({ hasLostTerm: true }), "yes yes yes yes no");
  assert.match(linesOf({ hasLostTerm: true })[0] ?? "", /^Not everything works/);
  const warnings = [{ kind: "exited", node: "c", text: "c could not start." }];
  assert.match(statusOf({ silent: ["c"], warnings }), /^no /);
});

test("a leader's handling of writes is doubted only if one has lasted", () => {
  const result = { ...noEntries, clients: { ...noClients, unanswered: 3 } };
  const textAt = (ending: string) =>
    replicationOf(result, { wire: "maelstrom", series: { ending, remarks: [] } });
  assert.match(textAt("done"), /how your leader handles a write\.$/);
  assert.match(replicationOf(result, { wire: "http" }), /under "client"/);
  assert.equal(textAt("noLeader"), "This needs a leader.");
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
    { findings: [error("node-keeps-running", 50)] },
  );
  assert.equal(lines[0], "1 of 3 nodes died (a): 1 error, 0 hints.");
  assert.match(
    lines.slice(2).join("\n"),
    /^b has ended\.\nYour nodes were without a leader for 12 s/,
  );
});

test("a run without a leader or without a message is no all-clear", () => {
  const series = { ending: "noLeader", remarks: ["No leader was seen within 30 s."] };
  const { rows, result, notes, details } = summaryOf(
    { missing: ["A field is unknown."] },
    { hasLed: false, series },
  );
  assert.match(result[0] ?? "", /^No leader was seen, so little could be checked/);
  assert.deepEqual(
    [rows[1]?.text, notes, details[0]],
    [...series.remarks, [], "A field is unknown."],
  );
  assert.equal(statusOf({}, { hasLed: false, series }), "yes - - - -");
  assert.match(linesOf({ messages: 0 }).join("\n"), /^Raft Lab read no message .* checked\.$/);
});

test("a failed handler and a missing leader come before advice about clients", () => {
  const series = { ...seriesWithout(), remarks: ["No other node became leader."] };
  const result = { handlerFailure: "b threw KeyError.", clientReading: { problem: "No write." } };
  assert.deepEqual(linesOf(result, { series }).slice(2), [
    "b threw KeyError.",
    "No other node became leader.",
    "No write.",
  ]);
});

test("without a commit, replies that may only mean accepted do not show replication", () => {
  const coverage = { ...noCoverage, exercised: { ...exercised, commits: 0 } };
  assert.equal(statusOf({ coverage }), "yes yes yes yes yes");
  assert.equal(statusOf({ coverage, hasOnlyGuessedWrites: true }), "yes yes - - -");
});

import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { gzipSync } from "node:zlib";
import { resultOf } from "../../../../../src/cluster/index.ts";
import { leadersJson } from "../../../../../src/features/program-logs/cli/leaders-json.ts";
import { buildLoggedRun } from "../../../../../src/features/program-logs/playback/logged-run.ts";
import { findInFolder } from "../../../../../src/sources/node-files/disk/index.ts";
import type { RunDoubt } from "../../../../../src/sources/other-logs/result/run-doubts.ts";
import { leaderTablesFromLogs } from "../../../../../src/features/teaching/report/file-output.ts";
import { runCommandOnFiles, vaultLogOf } from "../../../../support/vault-logs.ts";
import { hoverText } from "../../node-files/lab.ts";
import { a, b, c, describedWins, wins } from "../log-builders.ts";

type Files = Readonly<Record<string, string | Buffer>>;

/** All that a user can see of these logs. The editor shows the first file. */
async function outputsOf(t: TestContext, files: Files) {
  const { printed: text, folder } = await runCommandOnFiles(t, files, "leaders", ".");
  const { printed: check } = await runCommandOnFiles(t, files, "check", ".");
  const lab = (await findInFolder(folder)).toLab();
  const [file = ""] = Object.keys(files);
  const { answer, runs } = JSON.parse(leadersJson(lab.leaderAnalyses()));
  const { logSummary } = resultOf(buildLoggedRun(lab));
  const outline = JSON.stringify(lab.outline(file));
  const summaries = {
    text,
    check,
    json: answer.join("\n"),
    picture: logSummary.answer.join("\n"),
    outline,
  };
  return { summaries, run: runs[0], logSummary, hover: hoverText(lab, file, 2), lab };
}

const linesOf = (...lines: readonly string[]) => `${lines.join("\n")}\n`;
const torn = (text: string) => gzipSync(text).subarray(0, -12);
const twoNodes = { "n1.log": vaultLogOf("n1"), "n2.log": vaultLogOf("n2") };
const ofStudent = linesOf("S0 becomes leader in T1", "S1 becomes leader in T2");
const twoGroups = linesOf(
  "Test: static shards ...",
  "S0 becomes leader in T1",
  "S1 becomes leader in T1",
);

/** The type demands cases for each new kind of doubt. */
const cases: Record<RunDoubt["kind"], Readonly<Record<string, Files>>> = {
  input: {
    "a torn log": { ...twoNodes, "n3.log.gz": torn(vaultLogOf("n3")) },
    "an unread log": { ...twoNodes, "n3.log.xz": "packed" },
    "an unread log in a node's folder": {
      "n1/vault.log": vaultLogOf("n1"),
      "n2/vault.log": vaultLogOf("n2"),
      "n3/vault.log.xz": "packed",
    },
    "a guessed log that is read in part": { "run.log": `${ofStudent}${"x".repeat(2_000_000)}\n` },
  },
  reading: {
    "a guess that no Raft fits": { "run.log": `${ofStudent}S2 becomes leader in T2\n` },
    "a taught win that its election contradicts": {
      "run.log": linesOf("S0 starts election for T5", "S0 becomes leader in T2"),
      ...describedWins,
    },
  },
  border: { "several groups in one test": { "run.log": twoGroups, ...describedWins } },
};

for (const [kind, inputs] of Object.entries(cases)) {
  for (const [name, files] of Object.entries(inputs)) {
    test(`the doubt about ${name} reaches every output`, async (t) => {
      const { summaries, run, hover, lab } = await outputsOf(t, files);
      const doubt = lab.leaderAnalyses()[0]?.doubts.find((each) => each.kind === kind);
      assert(doubt !== undefined, summaries.text);
      for (const [output, shown] of Object.entries(summaries))
        assert(shown.includes(doubt.summary), `${output}: ${shown}`);
      assert(run.doubt.includes(doubt.detail), run.doubt);
      assert(hover.includes(doubt.detail), hover);
      const [table] = leaderTablesFromLogs(lab.analysis().view);
      assert(run.leaders.length === 0 || table?.caption.includes(doubt.summary), table?.caption);
    });
  }
}

const whoStillLeads = (run: { leaders: { leadsAtEnd: boolean | null }[] }) =>
  run.leaders.map(({ leadsAtEnd }) => leadsAtEnd);

test("of whole logs, no output has a doubt, and the last leader still leads", async (t) => {
  const { summaries, run, logSummary } = await outputsOf(t, twoNodes);
  for (const shown of Object.values(summaries)) assert.doesNotMatch(shown, /may be missing|"\? /);
  assert.match(summaries.text, /n2 leads +term 3 +leads at the end of the log/);
  assert.deepEqual(
    [run.doubt, run.mayLackLeaders, whoStillLeads(run)],
    [null, false, [false, true]],
  );
  assert(logSummary.ends?.every(({ node }) => node !== "n2"));
});

test("of incomplete logs, no output has an exact count or a leader that still leads", async (t) => {
  const { summaries, run, logSummary, lab } = await outputsOf(t, {
    ...twoNodes,
    "n3.log.xz": "packed",
  });
  assert.doesNotMatch(summaries.text, /(?<!at least )2 leaderships|Elections: 2|leads at the end/);
  assert.deepEqual([run.mayLackLeaders, whoStillLeads(run)], [true, [false, null]]);
  assert(lab.readStatistics().mayLackLeaders);
  assert.equal(logSummary.ends?.at(-1)?.node, "n2");
});

test("a named file that is not read is a doubt about the other named logs", async (t) => {
  const files = { ...twoNodes, "n3.log.xz": "packed" };
  const { printed } = await runCommandOnFiles(t, files, "leaders", ...Object.keys(files));
  assert.match(printed, /^Leaders: at least 2 .*lines of n3\.log\.xz may be missing/);
});

test("a gap reaches every output", async (t) => {
  const log = linesOf(...wins(0, a, 2, c), ...wins(60, b, 7, c));
  const { summaries, run, logSummary } = await outputsOf(t, { "etcd.log": log });
  for (const shown of Object.values(summaries)) assert.match(shown, /\bgap\b/);
  assert.deepEqual([run.mayLackLeaders, logSummary.gaps.length], [true, 1]);
});

test("a guessed leader among taught ones is a guess in the text, the JSON and the outline", async (t) => {
  const log = `${ofStudent}S2 won the election for T3\n`;
  const { summaries, run } = await outputsOf(t, { "run.log": log, ...describedWins });
  assert.match(summaries.text, /Partly guessed/);
  assert.match(summaries.outline, /: S1 leads".*: S2 leads \(guessed\)"/);
  assert.deepEqual([run.leaders[1].guessed, run.leaders[2].guessed], [false, true]);
});

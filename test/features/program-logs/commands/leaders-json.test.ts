import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { runCommandLine } from "../../../../src/entries/cli/command-line.ts";

const fixtures = join(import.meta.dirname, "../../../fixtures");

async function leadersIn(path: string) {
  const printed = { out: "", err: "" };
  const file = join(fixtures, path);
  const code = await runCommandLine(["leaders", file, "--format", "json"], {
    out: (text) => (printed.out += text),
    err: (text) => (printed.err += text),
    version: () => Promise.resolve("0"),
  });
  return { code, file, json: JSON.parse(printed.out), err: printed.err };
}

test("a known program has its wins, ends and times without a leader", async () => {
  const { code, json, err } = await leadersIn("real-clusters/etcd");
  const [{ format, mayLackLeaders, leaders, withoutLeader }] = json.runs;
  assert.deepEqual([code, format, mayLackLeaders, leaders.length], [0, "known", false, 5]);
  const [{ node, term, wonAt, end }] = leaders;
  assert.deepEqual([node, term, wonAt, end], ["n2", 2, "2026-12-28T03:54:01.501Z", "crashed"]);
  const [{ leastMillis, mostMillis }] = withoutLeader;
  assert.ok(1300 <= leastMillis && leastMillis <= 1350 && 1350 <= mostMillis && mostMillis <= 2300);
  assert.match(err, /^Read 3 logs/);
});

test("a guessed format has only nodes, terms and lines", async () => {
  const { json, file } = await leadersIn("log-cases/milliseconds-read-as-tenths/run.log");
  assert.deepEqual(json.runs, [
    {
      name: "election after network failure (3A)",
      format: "guessed",
      doubt: null,
      mayLackLeaders: true,
      leaders: [
        { node: "S1", term: 1, file, line: 4 },
        { node: "S2", term: 2, file, line: 7 },
        { node: "S0", term: 3, file, line: 10 },
      ],
      linesLikeWins: [],
    },
  ]);
});

test("a reading that fails its test has lines instead of leaders", async () => {
  const { json, file } = await leadersIn("log-cases/three-leaders-told-as-one/run.log");
  const [{ doubt, leaders, linesLikeWins }] = json.runs;
  assert.match(doubt, /^The log cannot be read with certainty: no node was recognised/);
  assert.deepEqual(leaders, []);
  assert.deepEqual(linesLikeWins[0], {
    file,
    line: 4,
    text: "[Candidate 1/1/0] has won the election",
  });
});

test("without an election, the output is still JSON", async () => {
  const { code, json } = await leadersIn("log-cases/empty-log-not-named/pod.log");
  assert.deepEqual([code, json], [3, { version: 1, answer: [], runs: [] }]);
});

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { findInFolder } from "../../../../../src/sources/node-files/disk/index.ts";
import { leadersText } from "../leaders-text.ts";

const sample = new URL("../../../../../samples/class/blue/", import.meta.url);

test("the output of our own nodes gives the full history, with the crash", () => {
  const files = ["node1.log", "node2.log", "node3.log"].map((file) => [
    file,
    readFileSync(new URL(file, sample), "utf8").split("\n"),
  ]);
  const text = leadersText(Object.fromEntries(files));
  assert.match(text, /^Leaders: 2 leaderships \(node3 and node1\)/);
  assert.match(
    text,
    /node3 leads term 1 ended without a stop after 0\.37 s\n node3 crashes \(node3\.log:13\)/,
  );
  assert.match(text, /no leader for 0\.32 to 0\.33 s\n.* node1 leads term 2 leads at the end/);
  assert.match(text, /^Longest time without a leader: 0\.32 to 0\.33 s/m);
  assert.doesNotMatch(text, /guess|teach|before it/);
});

async function analysisOf(fixture: string) {
  const found = await findInFolder(
    join(import.meta.dirname, "../../../../fixtures/own-clusters", fixture),
    { onlyLogs: true },
  );
  assert.deepEqual([found.skipped, found.logs.length], [[], 3]);
  const [analysis, ...others] = found.toLab().leaderAnalyses();
  assert.deepEqual(others, []);
  return analysis ?? assert.fail();
}

test("a transfer of the leadership is a handover", async () => {
  const { history, notableFact, intervals } = await analysisOf("handover");
  assert.equal(history.leaderships[0]?.why, "it handed over to node2");
  assert.equal(notableFact, null);
  assert.ok((intervals[0]?.max ?? Infinity) < 100);
});

test("entries whose text speaks of leaders add no leadership", async () => {
  assert.equal((await analysisOf("entries-that-talk-about-leaders")).history.leaderships.length, 1);
});

/** Two runs of a cluster, ten minutes apart, in which node1 and then node2 leads. */
function continuedAfter(last: readonly string[]): string {
  const outputOf = (node: number) =>
    [1, 2].flatMap((term) => {
      const line = (second: number, role: string, text: string, inTerm = term) =>
        `2027-01-01 10:${term}0:0${second}.100 | term ${inTerm} | ${role} | ${text}`;
      const role = node === term ? "leader" : "follower";
      return [
        line(0, "follower", "started with 0 entries", term - 1),
        line(0, "follower", "LEADER => None", term - 1),
        ...(node === term ? [line(1, role, `LEADER IS NOW NODE ${node}`)] : []),
        line(1, role, `LEADER => 127.0.0.1:800${term}`),
        ...last.map((text) => line(9, role, text)),
      ];
    });
  return leadersText(
    Object.fromEntries([1, 2, 3].map((node) => [`node${node}.log`, outputOf(node)])),
  );
}

test("a stop of the cluster is no crash and no outage, and without its line the end is unknown", () => {
  const stopped = continuedAfter(["stops with the cluster"]);
  assert.match(stopped, /node1 leads term 1 was stopped after 8/);
  assert.doesNotMatch(stopped, /Stands out: (?!nothing)|no leader for|unknown/);
  assert.doesNotMatch(continuedAfter([]), /ended without a stop|was stopped/);
  assert.match(continuedAfter(["crashed"]), /node1 crashes/);
});

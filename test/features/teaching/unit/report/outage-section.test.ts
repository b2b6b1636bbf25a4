import assert from "node:assert/strict";
import { test } from "node:test";
import { findFirstOutage, History } from "../../../../../src/run/history/index.ts";
import { MilestoneFinder } from "../../../../../src/sources/saved/cluster-history/milestone-finder.ts";
import { parseScenario, runScenario } from "../../../../../src/sources/scenario/index.ts";
import { defaultLab, ReportedRun } from "./reported-run.ts";

function paragraphsOf(run: ReportedRun): readonly string[] {
  const section = run.report().sections.find(({ heading }) => heading === "Without a leader");
  return section?.blocks.flatMap((block) => (block.kind === "paragraph" ? block.text : [])) ?? [];
}

test("the report tells the second crash, the failed elections, and the way back", () => {
  const run = new ReportedRun(3, 9).elect();
  const first = run.leader ?? "";
  run.act({ kind: "crash", node: first }).elect(first);
  run.act({ kind: "crash", node: run.leader ?? "" }).run(15_000);
  const [text = "", end] = paragraphsOf(run);
  const [, before, attempts, after] =
    /^node\d, the leader of term (\d+), crashes at .* Of the 3 nodes, that leaves only node\d\. While the others are down, node\d asks for votes (\d+) times, .* Its term is then (\d+)\.$/.exec(
      text,
    ) ?? assert.fail(text);
  assert.equal(Number(before) + Number(attempts), Number(after));
  assert.equal(end, "The report shows no leader after that.");
  run.act({ kind: "restart", node: first }).elect();
  assert.equal(paragraphsOf(run)[0], text);
  assert.match(paragraphsOf(run)[1] ?? "", new RegExp(`node${run.leader?.slice(1)} is the leader`));
  assert.deepEqual(paragraphsOf(defaultLab()), []);
});

test("a node that has restarted is not said to be left by the crash", () => {
  const run = new ReportedRun(3, 9).elect();
  for (const node of ["n1", "n2", "n3"]) run.act({ kind: "crash", node });
  run.run(1000).act({ kind: "restart", node: "n2" }).run(15_000);
  assert.match(
    paragraphsOf(run)[0] ?? "",
    /node1 and node2 are down already\. Even after a restart, only node2 is running\./,
  );
});

function historyOf(settings: readonly string[], steps: readonly string[]): History {
  const head = ["title A lab", "shows A lab.", ...settings, "node n1 timeout 50 ms", "run 140 ms"];
  const parsed = parseScenario([...head, ...steps].join("\n"));
  assert(parsed.kind === "scenario", JSON.stringify(parsed));
  const history = new History();
  runScenario(parsed.scenario, (event) => history.take(event));
  return history;
}

for (const [what, isOutage, settings, steps] of [
  ["one node of three", true, ["nodes 3"], ["crash n1 n2", "run 2 s"]],
  ["two nodes of four", true, ["nodes 4"], ["crash n1 n2", "run 2 s"]],
  [
    "one node that asks for pre-votes",
    true,
    ["nodes 3", "extensions preVote"],
    ["crash n1 n2", "run 2 s"],
  ],
  ["three nodes of five", false, ["nodes 5"], ["crash n1 n2", "run 2 s"]],
  ["a leader without followers", false, ["nodes 3"], ["crash n2 n3", "run 2 s"]],
  ["a node that is only cut off", false, ["nodes 3"], ["crash n1", "isolate n2", "run 2 s"]],
  [
    "an election that has not failed yet",
    false,
    ["nodes 3"],
    ["crash n1 n2", "expect role candidate on n3 within 1 s", "run 50 ms"],
  ],
  [
    "a candidate that crashes in its first election",
    true,
    ["nodes 3"],
    ["crash n1 n2", "expect role candidate on n3 within 1 s", "crash n3"],
  ],
] as const) {
  test(`${what}: ${isOutage ? "an outage, which the saved runs never drop" : "no outage"}`, () => {
    const history = historyOf(settings, steps);
    assert.equal(findFirstOutage([history]) !== undefined, isOutage);
    const finder = new MilestoneFinder(history);
    for (const event of history.events(0, history.count)) finder.take(event);
    assert.equal(finder.found.has("outage"), isOutage);
  });
}

test("a leader in a later run ends the outage", () => {
  const runs = [historyOf(["nodes 3"], ["crash n1 n2", "run 2 s"]), historyOf(["nodes 3"], [])];
  assert.equal(findFirstOutage(runs)?.recovery?.history, runs[1]);
  assert.equal(findFirstOutage(runs.toReversed())?.recovery, null);
});

test("one failed election is an outage, also if another node wins the same term", () => {
  const run = new ReportedRun(5, 9).elect();
  const last = run.leader === "n5" ? "n4" : "n5";
  const others = ["n1", "n2", "n3", "n4", "n5"].filter((id) => id !== last);
  for (const node of others) run.act({ kind: "crash", node });
  run
    .run(100)
    .act({ kind: "timeOut", node: last })
    .run(100)
    .act({ kind: "crash", node: last })
    .run(2000);
  for (const node of others) run.act({ kind: "restart", node });
  run.run(100).act({ kind: "timeOut", node: "n1" });
  const [text = "", end = ""] = paragraphsOf(run.elect());
  assert.match(text, /asks for votes once, and does not win. Its term is then 2/);
  assert.match(end, /is the leader of term 2/);
});

import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { nodeSummary } from "../../../../../src/commands/cluster/node-summary.ts";
import { History } from "../../../../../src/run/history/index.ts";
import {
  openRun,
  openRunFromBytes,
  runMetadataOf,
} from "../../../../../src/sources/saved/index.ts";
import { serializeRun } from "../../../../../src/sources/saved/writing/serialize-run.ts";
import { reportOfRun } from "../../../../../src/features/teaching/report/report-of-run.ts";
import { scriptEndAction } from "../../../../../src/trace/index.ts";
import { TraceEncoder } from "../../../../../src/sources/saved/codec/codec.ts";
import { loadPictureRenderer } from "../../../../../src/views/pictures/index.ts";
import { NodeOutputLines } from "../../../../../src/views/presenter/index.ts";
import { ObservedRunBuilder } from "../../../../support/observed-run.ts";
import { blocksOf } from "./reported-run.ts";

/** Release 0.4.0 saved this run. The scripts of its two leaders end. */
const path = "../../../../released/393e0ce/3-own-nodes/raft-lab-runs/run-1/run.rafttrace";
const opened = await openRun(join(import.meta.dirname, path));
assert(opened.kind === "run");

test("no sentence or picture of a report calls the end of a script a crash", async () => {
  const drawing = await loadPictureRenderer();
  const report = reportOfRun(
    { ...opened, files: null, problem: null },
    { questions: ["Why?"], draw: (picture) => drawing.draw(picture) },
  );
  assert.match(report.summary, /node1 finishes its script as leader, and node2 takes over/);
  assert.match(JSON.stringify(report), />script ended</);
  assert.deepEqual(JSON.stringify(report).match(/.{20}crash.{20}/gi), null);
});

test("a node whose script has ended keeps its copies, though its saves are not recorded", () => {
  const report = reportOfRun(
    { ...opened, files: null, problem: null },
    { draw: ({ width }) => ({ svg: "<svg/>", width, height: 100 }) },
  );
  const table = blocksOf(report, "table").find(({ caption }) => caption === "Entries");
  assert.deepEqual(
    table?.rows.map((row) => row.at(-1)),
    ["3 of 3", "2 of 3"],
  );
});

test("the list of nodes says that a script has ended", () => {
  const { view } = opened.history;
  assert.equal(nodeSummary(view.nodes.get("node1"), view).word, "script ended");
});

test("a run that is saved from a moment after the end of a script can be read", async () => {
  const { history, run } = opened;
  const pieces = [
    ...serializeRun(history, history.count - 1, runMetadataOf(run), new TraceEncoder()),
  ];
  const again = await openRunFromBytes(Buffer.from(pieces.map(({ text }) => text).join("")));
  assert.equal(again.problem, null);
});

test("the output of own nodes shows where a process ends and restarts, so that its bar ends", () => {
  const observer = new ObservedRunBuilder();
  const members = observer.begin("TestEnds", 3);
  observer.elect("n0", 1, ["n1"]);
  observer.at("n0", { kind: "crashed", unsaved: 0, action: scriptEndAction });
  observer.at("n0", { kind: "appeared", members }, { kind: "crashed", unsaved: 0, action: "a1" });
  const history = new History();
  for (const event of observer.events) history.take(event);
  const lines = new NodeOutputLines(history, [], { hasOwnLines: true, showsEnds: true });
  lines.read(() => false);
  assert.deepEqual(
    lines.between(0, lines.end).map(({ sign, text }) => `${sign} ${text}`),
    ["down Raft Lab: script ended", "started Raft Lab: starts", "down Raft Lab: crashed"],
  );
  assert.deepEqual(
    lines.between(0, lines.end).map(({ isScriptEnd }) => isScriptEnd),
    [true, undefined, undefined],
  );
});

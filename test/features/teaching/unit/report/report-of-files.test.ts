import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { LabFolder } from "../../../../../src/sources/node-files/index.ts";
import type { Report } from "../../../../../src/features/teaching/report/model.ts";
import type { DrawPicture } from "../../../../../src/features/teaching/report/figure-renderer.ts";
import { reportOfFiles } from "../../../../../src/features/teaching/report/report-of-files.ts";
import { appendixOf, blocksOf, textOf } from "./reported-run.ts";

const sets = join(import.meta.dirname, "../../../../fixtures/raftos-sets");

/** The report on a folder of files that raftos and the scripts of the lab have left. */
function reportOn(set: string): Report {
  const lab = new LabFolder();
  for (const name of readdirSync(join(sets, set))) {
    if (/\.(?:log|storage|state_machine)$|^task/.test(name)) {
      lab.set(name, readFileSync(join(sets, set, name), "utf8"));
    }
  }
  const draw: DrawPicture = ({ width, opened }) => {
    assert.equal(opened.picture.logTable.values, undefined, "logs do not say what was applied");
    return { svg: "<svg/>", width, height: 100 };
  };
  return reportOfFiles(lab, { draw });
}

test("files of raftos give logs, node outputs and files, and say what they cannot tell", () => {
  const report = reportOn("b2_crash_task3_py39");
  assert.match(
    textOf(report),
    /They record neither the messages between the nodes nor when a term began/,
  );
  assert.deepEqual(
    blocksOf(report, "figure").map(({ caption }) => caption),
    [
      "The longest log ends with entry 2. The log of 127.0.0.1:8000 is shorter. Entries are committed at least up to index 2.",
    ],
  );
  const [entries] = blocksOf(report, "table").filter(({ caption }) => caption === "Entries");
  assert.deepEqual(entries?.rows, [
    ["1", "1", "data_id=1", "yes", "3 of 3"],
    ["2", "4", "data_id=3", "yes", "2 of 3"],
  ]);
  assert.deepEqual(
    blocksOf(report, "files").map(({ file }) => file),
    [".log", ".state_machine", ".storage"],
  );
});

test("what a script has printed again and again is folded", () => {
  const nodeOutputs = blocksOf(appendixOf(reportOn("c1_5nodes_crashes_head")), "output").flatMap(
    ({ columns }) => columns,
  );
  assert.equal(nodeOutputs.length, 5);
  assert(nodeOutputs.every(({ lines }) => lines.length < 30));
  assert(nodeOutputs.some(({ lines }) => lines.some(({ kind }) => kind === "gap")));
});

test("logs that contradict each other are told once, and not as the same", () => {
  const report = reportOn("b4_diverged_old_leader_py37/snap1_diverged");
  const [figure] = blocksOf(report, "figure");
  assert.match(figure?.caption ?? "", /The log of 127\.0\.0\.1:800\d has different entries\./);
  const [found] = blocksOf(report, "table").filter(
    ({ caption }) => caption === "What Raft Lab found",
  );
  assert.deepEqual(
    found?.rows.map(([kind, where]) => `${kind} ${where?.split(":")[1]}`),
    ["warning 5"],
  );
});

test("the main part has each script's changes of the leader, and no other output", () => {
  const [leaders] = blocksOf(reportOn("b2_crash_task3_py39"), "output");
  assert.equal(leaders?.caption, "What each node printed about the leader, without repeats");
  assert.deepEqual(
    leaders.columns.map(({ lines }) => lines.map(({ text }) => text.split(/[ :]/).at(-1)).join()),
    ["8000,1", "8000,None,8002,None", "8000,None,8002,3"],
  );
});

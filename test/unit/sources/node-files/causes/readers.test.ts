import assert from "node:assert/strict";
import { test } from "node:test";
import {
  checkSubmission,
  defaultTask,
} from "../../../../../src/features/teaching/marking/index.ts";
import { reportOfFiles } from "../../../../../src/features/teaching/report/report-of-files.ts";
import { checkTextOf, firstLocationsIn } from "../../../../logs/first-locations.ts";
import { blocksOf } from "../../../../features/teaching/unit/report/reported-run.ts";
import { lab, log, members, nodeOutput, one, three, two } from "../lab.ts";

// Tests what `check`, the report and the marks say about one changed line.

type Texts = Readonly<Record<string, string>>;

const entries = "1:1 2:2 2:3";
const correct: Texts = Object.fromEntries(
  [one, two, three].flatMap((node, at) => [
    [node.log, log(entries)],
    [node.state, '{"x": 3}'],
    [`node${at + 1}.log`, nodeOutput("2 follower commit index is now 3")],
  ]),
);

function labWith(changed: Texts) {
  return lab({ "cluster.json": members, ...correct, ...changed });
}

const draw = ({ width }: { width: number }) => ({ svg: "<svg/>", width, height: 100 });

function reportWith(changed: Texts) {
  return reportOfFiles(labWith(changed), { draw });
}

function marksWith(changed: Texts) {
  return checkSubmission({ lab: labWith(changed), folder: "", run: null }, defaultTask);
}

for (const [mistake, changed, line] of [
  ["another value", "1:1 2:2 2:7", 3],
  ["a higher term", "9:1 2:2 2:3", 1],
  ["a dropped line", "2:2 2:3", 1],
  ["a lost end", "1:1 2:2", 2],
] as const) {
  test(`check, the report and the marks name the line with ${mistake} first`, () => {
    for (const node of [one, two, three]) {
      const location = `${node.log}:${line}`;
      assert.deepEqual(firstLocationsIn(labWith({ [node.log]: log(changed) })), {
        check: location,
        report: location,
        marks: location,
      });
    }
  });
}

test("check prints all findings after the cause, and counts only them", () => {
  const text = checkTextOf(labWith({ [two.log]: log("1:1 2:2 2:7") }));
  assert.deepEqual(text.match(/(?<=^127\S+ )\w+/gm), ["cause", "error", "error", "error", "error"]);
  assert.match(text, /: 4 errors, 0 warnings\.\n$/);
});

test("check prints no cause that would repeat the only finding", () => {
  assert.doesNotMatch(checkTextOf(labWith({ [two.state]: '{"x": 8}' })), / cause /);
});

test("each missed requirement names its own cause, and not a problem that costs no points", () => {
  const { requirements, uncounted } = marksWith({
    [one.state]: "{",
    [two.log]: log("1:1 2:2 2:7"),
    "node3.log": nodeOutput(...[2, 7, 2, 2].map((term) => `${term} follower becomes follower`)),
  });
  assert.deepEqual(
    ["agree", "rules"].map((wanted) => requirements.find(({ id }) => id === wanted)?.place),
    [
      { file: two.log, line: 3 },
      { file: "node3.log", line: 2 },
    ],
  );
  assert.deepEqual(
    uncounted.map((text) => text.split(",")[0]),
    [one.state],
  );
});

test("the report's caption names the log that stands alone, also if it is the first or the longest", () => {
  for (const changed of ["1:1 2:2 2:7", `1:1 ${entries}`]) {
    const [figure] = blocksOf(reportWith({ [one.log]: log(changed) }), "figure");
    assert.match(figure?.caption ?? "", /entry \d\. The log of node1 has different entries\./);
  }
});

test("the report lists the entry that was committed, and not the changed one", () => {
  const tables = blocksOf(reportWith({ [one.log]: log("1:1 2:2 2:7") }), "table");
  const { rows } = tables.find(({ caption }) => caption === "Entries") ?? assert.fail();
  assert.deepEqual(rows[2]?.slice(0, 4), ["3", "2", "x=3", "yes"]);
});

test("a blank last line changes neither the marks nor the report, and hides no mistake", () => {
  const blank = { [two.log]: `${log(entries)}\n` };
  assert.deepEqual(marksWith(blank), marksWith({}));
  assert.deepEqual(reportWith(blank), reportWith({}));
  const edited = labWith({ ...blank, [two.state]: '{"x": 8}' });
  assert.equal(firstLocationsIn(edited).marks, `${two.state}:1`);
});

test("nor does a blank last line in a log of raftos change the marks or the report", () => {
  const outcomeWith = (end: string) => {
    const folder = lab({ [one.log]: log(entries), [two.log]: log(entries) + end });
    return [
      checkSubmission({ lab: folder, folder: "", run: null }, defaultTask),
      reportOfFiles(folder, { draw }),
    ];
  };
  assert.deepEqual(outcomeWith("\n"), outcomeWith(""));
});

test("the report gives no all-clear for logs that differ and may be of two runs", () => {
  const printed = (second: string) =>
    ["node1", "node2"].map((node) => `$ cat ${node}.log\n${log(`1:1 1:${second}`)}`).join("");
  const textOf = (second: string) =>
    JSON.stringify(
      reportOfFiles(lab({ "terminal.log": `${printed("2")}$ make again\n${printed(second)}` }), {
        draw,
      }),
    );
  assert.match(textOf("2"), /found no contradictions/);
  assert.doesNotMatch(textOf("9"), /found no contradictions/);
  assert.match(textOf("9"), /"note","terminal.log:\d+","Entry 2 differs/);
});

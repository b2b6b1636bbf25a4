import assert from "node:assert/strict";
import { test } from "node:test";
import { typedIn, withoutAppendix } from "../../../../../src/features/teaching/report/index.ts";
import { extractReportSummary } from "../../../../../src/features/teaching/report/node/index.ts";
import { linesFromLaterCrashes } from "../../../../../src/features/teaching/report/node-output.ts";
import { withFieldText } from "../../../../../src/features/teaching/report/page/edit-field.ts";
import { fieldsIn } from "../../../../../src/features/teaching/report/page/fields.ts";
import { QuotedOutput } from "../../../../../src/features/teaching/report/quoted-output.ts";
import { toReportedParts } from "../../../../../src/features/teaching/report/run-parts.ts";
import { toHtml } from "../../../../../src/features/teaching/report/to-html.ts";
import { toMarkdown } from "../../../../../src/features/teaching/report/to-markdown.ts";
import { withStudentInput } from "../../../../../src/features/teaching/report/with-student-input.ts";
import type { RuleVerdict } from "../../../../../src/rules/checks/index.ts";
import { releasedReport } from "../../support/sample-reports.ts";
import { blocksOf, ReportedRun, standardLab, textOf } from "./reported-run.ts";

const lab = standardLab();
const report = lab.report();

function headingsIn(html: string): readonly string[] {
  return html.match(/(?<=<h[12]>)[^<]+/g) ?? [];
}

test("the main part follows the lab, and keeps what a reader must be warned of", () => {
  const main = withoutAppendix(toHtml(lab.report({ problem: "The file is cut off." })));
  assert.deepEqual(headingsIn(main.replaceAll(/node\d/g, "N")), [
    "Raft lab report",
    "Questions",
    "Summary",
    "The cluster",
    "The first election",
    "The crash of N and the next election",
    "Without a leader",
    "How N catches up",
    "Faults",
    "The terms and their leaders",
    "The entries",
    "What each node has stored",
    "The rules of Raft",
    "What this report leaves out",
  ]);
});

test("the sections follow the time, in whichever order the student did the steps", () => {
  const run = new ReportedRun(3, 9).elect();
  const leader = run.leader ?? "";
  const node = run.simulator.members.find(({ id }) => id !== leader)?.id ?? "";
  run.act({ kind: "crash", node }).submit("x=1").act({ kind: "restart", node }).run(4000);
  run
    .act({ kind: "partition", groups: [["n1", "n2", "n3"].filter((id) => id !== node)] })
    .run(500)
    .act({ kind: "healAll" })
    .run(4000);
  run.act({ kind: "crash", node: leader }).elect(leader);
  const html = toHtml(run.report()).replaceAll(/node\d/g, "N");
  assert.deepEqual(headingsIn(html).slice(4, 8), [
    "The first election",
    "How N catches up",
    "The partition",
    "The crash of N and the next election",
  ]);
  assert.match(html, /The partition<\/h2>\n<p>The network is partitioned at \d/);
});

test("nothing above the questions answers one, and the marking still finds the summary", () => {
  const html = toHtml(report);
  assert.doesNotMatch(html.slice(0, html.indexOf("<h2>Questions")), /node\d/);
  assert.match(extractReportSummary(html), /^node1 wins the first election/);
});

test("rules that only the beginning of a run can show are not held against a complete lab", () => {
  const verdicts = new Map<string, RuleVerdict>([
    ["log-matching", { kind: "holds" }],
    ["same-state", { kind: "notJudged", missing: ["started"] }],
  ]);
  assert.match(textOf(lab.report({ verdicts })), /found none broken\."/);
});

test("HTML and Markdown both have the appendix", () => {
  const headings = headingsIn(toHtml(report));
  assert.match(headings.join(), /The rules of Raft,Appendix,.*Node output/);
  assert.deepEqual(toMarkdown(report, "pictures").text.match(/(?<=^##? ).+/gm), headings);
});

test("the election and each crash have their own LEADER lines", () => {
  const tables = blocksOf(report, "output").filter(({ caption }) =>
    caption.includes("about the leader"),
  );
  assert.match(tables[0]?.caption ?? "", /\. 127\.0\.0\.1:8000 is node1; None means /);
  const [elected, replaced, recovered] = tables.map(({ columns }) =>
    columns.map(({ lines }) => lines.map(({ text }) => text).join("; ")),
  );
  assert.deepEqual(elected, [
    "started with 0 entries; LEADER => None; LEADER IS NOW NODE 1; LEADER => 127.0.0.1:8000",
    "started with 0 entries; LEADER => None; LEADER => 127.0.0.1:8000",
    "started with 0 entries; LEADER => None; LEADER => 127.0.0.1:8000",
  ]);
  assert.deepEqual(replaced, [
    "crashed",
    "LEADER => None; LEADER IS NOW NODE 2; LEADER => 127.0.0.1:8001",
    "LEADER => None; LEADER => 127.0.0.1:8001",
  ]);
  assert.deepEqual(recovered, [
    "started with 1 entry; LEADER => None; LEADER => 127.0.0.1:8002",
    "crashed; started with 2 entries; LEADER => None; LEADER => 127.0.0.1:8002",
    "LEADER => None; LEADER IS NOW NODE 3; LEADER => 127.0.0.1:8002",
  ]);
});

test("the LEADER lines of an election leave out the later crash and restart of a follower", () => {
  const leaderLinesIn = (run: ReportedRun) => blocksOf(run.report(), "output")[0];
  const run = new ReportedRun(3, 9).elect();
  const before = leaderLinesIn(run);
  assert.match(before?.caption ?? "", /about the leader/);
  run.act({ kind: "crash", node: "n2" }).submit("x=1");
  run.act({ kind: "restart", node: "n2" }).run(4000);
  assert.deepEqual(leaderLinesIn(run), before);
});

test("the LEADER lines after a lost majority leave out the later crash of a follower", () => {
  const leaderLinesIn = (run: ReportedRun) =>
    run
      .report()
      .sections.find(({ kind }) => kind === "outage")
      ?.blocks.at(-1);
  const run = standardLab();
  const before = leaderLinesIn(run);
  assert.equal(before?.kind, "output");
  run.act({ kind: "crash", node: "n1" }).run(1000).act({ kind: "restart", node: "n1" }).run(2000);
  assert.deepEqual(leaderLinesIn(run), before);
});

test("a follower that crashes before it hears of the winner says so, and ends no lines of the others", () => {
  const run = new ReportedRun(3, 9);
  run.run(120_000, () => run.leader !== undefined).act({ kind: "crash", node: "n2" });
  const [table] = blocksOf(run.run(2000).report(), "output");
  assert.deepEqual(
    table?.columns.map(({ lines }) => lines.at(-1)?.text),
    ["LEADER => 127.0.0.1:8000", "crashed", "LEADER => 127.0.0.1:8000"],
  );
});

test("the LEADER lines of an election end with its leader, even for a node that has not named it", () => {
  const run = new ReportedRun(3, 9);
  run.run(120_000, () => run.leader !== undefined).act({ kind: "crash", node: "n2" });
  run.run(2000).act({ kind: "crash", node: "n1" }).act({ kind: "restart", node: "n2" });
  const [table] = blocksOf(run.run(10_000).report(), "output");
  assert.equal(table?.columns[1]?.lines.at(-1)?.text, "crashed");
});

test("a crash ends a node's LEADER lines only after it has named the winner", () => {
  const leftOutOf = (...texts: readonly string[]) => {
    const lines = texts.map((text) => ({
      node: "a",
      time: "",
      status: "",
      text,
      isImportant: false,
    }));
    return linesFromLaterCrashes(lines, "b:1").map(({ text }) => text);
  };
  assert.deepEqual(leftOutOf("LEADER => b:1", "crashed", "started with 1 entry"), [
    "crashed",
    "started with 1 entry",
  ]);
  assert.deepEqual(leftOutOf("LEADER => b:1"), []);
  assert.deepEqual(leftOutOf("LEADER => None", "LEADER => c:1", "asks b:1", "crashed"), []);
});

test("a node that has named a leader has not named the winner of its later election", () => {
  const { history, simulator } = new ReportedRun(3, 9)
    .elect()
    .act({ kind: "crash", node: "n2" })
    .run(1000);
  const whole = { history, members: simulator.members, run: 1, isAfterGap: false };
  const parts = toReportedParts([whole], () => ({ from: 0, to: history.count }));
  const format = { nameOf: (id: string) => id };
  const output: QuotedOutput = Reflect.construct(QuotedOutput, [{ parts }, format]);
  const lastLineIfElectedAt = (seq: number) => {
    const winner = { part: parts[0] ?? assert.fail(), seq, address: "127.0.0.1:8000" };
    return output.leaderColumns(["n2"], 1, {}, winner)[0]?.columns[0]?.lines.at(-1)?.text;
  };
  assert.deepEqual([0, history.count].map(lastLineIfElectedAt), [
    "LEADER => 127.0.0.1:8000",
    "crashed",
  ]);
});

test("the summary names the lost majority and the catch-up", () => {
  assert.match(
    report.summary,
    /While other nodes are down, node3 does not win an election\. node1 restarts and catches up\./,
  );
});

test("a series of failed elections is one row", () => {
  const table = blocksOf(report, "table").find(({ caption }) => caption === "Elections");
  assert.deepEqual(
    table?.rows.map((row) => row.slice(0, 3).join(" ")),
    ["1 node1 node1", "2 node2 node2", "3–13 node3 no winner in 11 elections", "14 node3 node3"],
  );
});

test("no range of failed elections has a term with a winner in it", () => {
  const run = new ReportedRun(3, 9).elect();
  const first = run.leader ?? "";
  const others = ["n1", "n2", "n3"].filter((id) => id !== first);
  run
    .act({ kind: "crash", node: first })
    .act({ kind: "partition", groups: [[first], ...others.map((id) => [id])] });
  run
    .run(12_000)
    .act({ kind: "partition", groups: [[first], others] })
    .elect(first);
  const won = run.history.view.nodes.get(run.leader ?? "")?.currentTerm ?? 0;
  // The first leader comes back alone, and goes through all terms from 2 on.
  run.act({ kind: "restart", node: first }).run(40_000);
  const table = blocksOf(run.report(), "table").find(({ caption }) => caption === "Elections");
  assert.deepEqual(
    table?.rows.slice(-3).map(([terms, , leader]) => `${terms} ${leader}`.replace(/–\d\d.*/, "–")),
    [`2–${won - 1} no winner in ${won - 2} elections`, `${won} not elected`, `${won + 1}–`],
  );
});

test("of many faults, the main part has the first 16, and then only the crashes", () => {
  const run = new ReportedRun(3, 9).elect();
  const node = run.simulator.members.find(({ id }) => id !== run.leader)?.id ?? "";
  const faultsAfter = (crashes: number) => {
    for (let count = 0; count < crashes; count++)
      run.act({ kind: "crash", node }).run(100).act({ kind: "restart", node }).run(700);
    const { blocks = [] } = run.report().sections.find(({ kind }) => kind === "faults") ?? {};
    return blocks.map((block) =>
      block.kind === "table" ? block.rows.length : block.kind === "paragraph" && block.text,
    );
  };
  assert.deepEqual(faultsAfter(8), [16]);
  assert.deepEqual(faultsAfter(1), [17, "The table leaves out one later event."]);
  assert.deepEqual(faultsAfter(15), [32, "The table leaves out 16 later events."]);
  assert.deepEqual(faultsAfter(1), [32, "The table leaves out 18 later events."]);
});

test("without its appendix, a report keeps the answers to earlier questions", () => {
  const answer = (html: string, label: string) =>
    withFieldText(html, { kind: "answer", label, repeats: 0 }, "So.");
  const updated = withStudentInput(report, fieldsIn(answer(toHtml(report), "Why?")));
  const main = withoutAppendix(answer(toHtml(updated), "How?"));
  assert.deepEqual(typedIn(main)?.answers.slice(-2), [
    { question: "Why?", answer: "So." },
    { question: "How?", answer: "So." },
  ]);
});

test("an appendix is left out whole, also if a formatter has broken its closing tag", () => {
  assert.equal(withoutAppendix('a<div class="appendix"><div>b</div\n></div\n>c'), "ac");
});

test("a report of an older release has no appendix to leave out", () => {
  assert.equal(withoutAppendix(releasedReport), releasedReport);
});

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { defaultLabTask } from "../../../../../src/features/teaching/checklist/steps.ts";
import {
  answersCsvText,
  defaultTask,
  readTask,
} from "../../../../../src/features/teaching/marking/index.ts";
import {
  listSubmissionPaths,
  markClass,
  markSubmission,
} from "../../../../../src/features/teaching/marking/node/index.ts";
import { remarksWithReports } from "../../../../../src/features/teaching/marking/results/summary.ts";
import { labQuestions } from "../../../../../src/features/teaching/report/index.ts";
import {
  ReportFile,
  sanitizeReportBody,
  saveAnswers,
} from "../../../../../src/features/teaching/report/node/index.ts";
import {
  fieldHtml,
  questionHtml,
} from "../../../../../src/features/teaching/report/page/fields.ts";
import { folderWith, fullMarks, prefixed, reportWith } from "../../support/class-fixtures.ts";
import { longTest } from "../../../../support/long-test.ts";
import { playedLab } from "../../support/played-lab.ts";
import { labStudent } from "../checklist/lab-student.ts";

const read = (path: string) => readFile(join(import.meta.dirname, "../../../../..", path), "utf8");
const taskText = await read("samples/course/lab.jsonc");

test("the recipe has the task that we ship, and every question of the lab", async () => {
  const recipe = await read("docs/marking.md");
  for (const text of [taskText, ...Object.values(labQuestions())])
    assert(recipe.includes(text), text);
});

test("the recipe's task asks for the same work as the lab without a task file", () => {
  const course = readTask(taskText);
  assert(course.kind === "task");
  const [asked, builtIn] = [course.task, defaultLabTask].map((task) => ({
    ...task,
    requirements: task.requirements.map(({ id }) => id),
  }));
  assert.deepEqual(asked, builtIn);
});

longTest("in the recipe's task, each point needs an action of the student", async () => {
  const course = readTask(taskText);
  assert(course.kind === "task");
  const steps = ["crash n1", "crash n2", "restart n1", "restart n2", 'submit "x=1"'];
  const earned = [];
  for (let done = 0; done <= steps.length; done++) {
    const one = await labStudent();
    await one.does(...steps.slice(0, done));
    earned.push((await markSubmission(one.paths.workspace, course.task)).points);
  }
  assert.deepEqual(earned, [0, 3, 4, 6, 6, 10]);
});

function pageWith(number: string, answers: Readonly<Record<string, string>>): string {
  const head = fieldHtml("Name", "Team") + fieldHtml("Date", "") + fieldHtml("Number", number);
  const items = Object.entries(answers).map(([question, answer]) => questionHtml(question, answer));
  return `${head}<ol class="questions">${items.join("")}</ol>`;
}

test("the exported answers stand under their questions, and each cell stays text", async (context) => {
  const folder = await folderWith(context, {
    "blue.html": pageWith("007", { "Why?": '=HYPERLINK("x")', "How?": "One,\ntwo" }),
    "green.pdf": "%PDF",
    "red.html": pageWith("1234", { "How?": "2/3", "@Own?": "Größe <b>" }),
  });
  assert.deepEqual(answersCsvText(await markClass(folder, defaultTask)).split("\r\n"), [
    "\ufeffsubmission,folder,report,name,student number,Why?,How?,'@Own?,points,of,run,same run as,id",
    `blue,blue.html,blue.html,Team,'007,"'=HYPERLINK(""x"")","One,\ntwo",,,10,,,`,
    "green,green.pdf,,,,,,,,10,,,",
    "red,red.html,red.html,Team,1234,,'2/3,Größe <b>,,10,,,",
    "",
  ]);
});

test("the exported answers end with the points, the first leader and the time of its replacement", async (context) => {
  const report = await read("test/released/6086e86/3-class/class/student-a/lab-report.html");
  const marked = await markClass(await folderWith(context, { "a.html": report }), defaultTask);
  assert.match(
    answersCsvText(marked),
    /,10,10,"node3 wins the first election\. .* node2 takes over 2\.02 s later\..*",,\r\n$/,
  );
  assert.deepEqual(marked.submissions[0]?.remarks, []);
});

test("reports with the same name, number or long answers are named together, and no others", async (context) => {
  const long =
    "Its election timeout ended first, and then a second node voted for it in the same term.";
  const page = (name: string, number: string, answer: string) =>
    pageWith(number, { "Why?": answer }).replace("Team", name);
  const folder = await folderWith(context, {
    "a.html": page("Ann Berg", "1", long),
    "b.html": page("ann berg", "1", long.replace(" ", "\n")),
    "c.html": page("", "", "By chance."),
    "d.html": page("", "", "By chance."),
    "e/1.html": page("Eve", "5", ""),
    "e/2.html": page("Eve", "5", ""),
    "f.html": page("Fay", "5", ""),
    "g.html": page("", "", `${long} PICTURE`).replace("PICTURE", '<img src="g.png">'),
    "h.html": page("", "", `${long} PICTURE`).replace("PICTURE", '<img src="h.png">'),
  });
  assert.deepEqual((await markClass(folder, defaultTask)).notes, [
    "The reports of a and b have the same name, student number and answers.",
    "The reports of e and f have the same student number.",
  ]);
});

test("an answer that is not shown whole says so", async (context) => {
  const page = pageWith("", { "Why?": "x".repeat(20_001), "How?": "PICTURE" });
  const folder = await folderWith(context, {
    "a.html": page.replace("PICTURE", '<img src="a.png">'),
  });
  const { reports } = await markSubmission(folder, defaultTask);
  assert.deepEqual(
    reports[0]?.answers.map(({ answer }) => answer.split("\n").at(-1)),
    ["[The rest is in the report.]", "[A picture is in the report.]"],
  );
});

longTest(
  "a draft warns at its top and in the marks, and its student number reaches the report",
  async () => {
    const one = await labStudent();
    const { report } = one.paths;
    await saveAnswers(report, new Map());
    const file = new ReportFile(report, () => {});
    file.type({ kind: "studentNumber", label: "Student number", repeats: 0 }, "007");
    assert.match(
      sanitizeReportBody(await file.save()),
      /<main>\s*<p class="warning">Do not hand in this draft/,
    );
    const typed = 'lab-report.html: no name, number "007", 0 of 5 answered.';
    const draft = await markSubmission(report, defaultTask);
    assert.deepEqual(remarksWithReports(draft), [
      "lab-report.html is a draft: it has answers, but no run.",
      typed,
    ]);
    assert.equal(draft.reports[0]?.summary, "");
    await one.does();
    await one.writesReport();
    assert.doesNotMatch(await readFile(report, "utf8"), /Do not hand in/);
    assert.deepEqual(remarksWithReports(await markSubmission(report, defaultTask)), [typed]);
  },
);

test("a student's workspace is one submission, whose report is listed first", async (context) => {
  const root = await folderWith(context, {
    "lab-report.html": await reportWith(fullMarks),
    ...prefixed("raft-lab/", fullMarks),
    ...prefixed("raft-lab-runs/1/", fullMarks),
  });
  const { submissions } = await markClass(root, defaultTask);
  assert.deepEqual(
    submissions.map(({ points }) => points),
    [10],
  );
  const [first] = await listSubmissionPaths({ root, uploads: submissions[0]?.uploads ?? [] });
  assert.equal(first, "lab-report.html");
});

longTest(
  "a run that most of the class has gets a note, unless it was handed out",
  async (context) => {
    const report = await reportWith(Object.fromEntries(playedLab("crash n1", "restart n1").files));
    const folder = await folderWith(
      context,
      Object.fromEntries([1, 2, 3, 4, 5].map((at) => [`${at}.html`, report])),
    );
    assert.match(
      (await markClass(folder, defaultTask)).notes.join(),
      /^5 of 5 submissions contain the same run/,
    );
    assert.deepEqual((await markClass(folder, { ...defaultTask, handout: ["1.html"] })).notes, []);
  },
);

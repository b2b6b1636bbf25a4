import assert from "node:assert/strict";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { defaultTask } from "../../../../../src/features/teaching/marking/index.ts";
import {
  listSubmissionPaths,
  markClass,
  markSubmission,
  readSubmissionFile,
} from "../../../../../src/features/teaching/marking/node/index.ts";
import { remarksWithReports } from "../../../../../src/features/teaching/marking/results/summary.ts";
import {
  fieldHtml,
  questionHtml,
} from "../../../../../src/features/teaching/report/page/fields.ts";
import { longTest } from "../../../../support/long-test.ts";
import {
  answersCsvText,
  csvText,
} from "../../../../../src/features/teaching/marking/results/csv.ts";
import { Lab, lab } from "../../support/class-of-30.ts";
import {
  folderWith,
  fullMarks,
  prefixed,
  reportWith,
  rowsOf,
  zipWith,
  type Contents,
} from "../../support/class-fixtures.ts";

const whole = new Lab(1, lab);
const files = Object.fromEntries(whole.files);
const report = await reportWith({ ...files, "run.rafttrace": whole.trace });
/** The same student's files, before the crash. */
const early = Object.fromEntries(new Lab(1, lab.slice(0, 1)).files);

async function marked(t: TestContext, contents: Contents, handout: readonly string[] = []) {
  return markClass(await folderWith(t, contents), { ...defaultTask, handout });
}

async function rowWith(t: TestContext, contents: Contents) {
  return markSubmission(await folderWith(t, contents), defaultTask);
}

test("a report alone gets full marks: in a folder, in a zip, loose, and by itself", async (t) => {
  const folder = await folderWith(t, {
    "anna/report.html": report,
    "ben.zip": zipWith({ "lab/My Report.HTM": report }),
    "cem.html": report,
    "sampledee_12_900_report.html": await reportWith({ "run.rafttrace": whole.trace }),
  });
  const rows = ["anna: 10", "ben: 10", "cem: 10", "sampledee: 10"];
  assert.deepEqual(rowsOf(await markClass(folder, defaultTask)), rows);
  const { points, remarks } = await markSubmission(join(folder, "cem.html"), defaultTask);
  assert.deepEqual([points, remarks], [10, []]);
});

test("the file that a reason names can be read in the report", async (t) => {
  const root = await folderWith(t, { "cem.html": report });
  const { uploads, requirements } = await markSubmission(join(root, "cem.html"), defaultTask);
  const file = requirements[0]?.place?.file ?? "";
  assert((await listSubmissionPaths({ root, uploads })).includes(file), file);
  assert.equal(
    await readSubmissionFile({ root, uploads }, file),
    files[file.replace("cem.html/", "")],
  );
});

longTest(
  "with both files and a report, the better of the two counts, without a remark",
  async (t) => {
    for (const contents of [
      { ...files, "report.html": report },
      { ...early, "report.html": report },
      { ...files, "report.html": await reportWith(early) },
      { "first.html": await reportWith({ ...early, "z.txt": report }), "second.html": report },
    ]) {
      const { points, remarks } = await rowWith(t, contents);
      assert.deepEqual([points, remarks], [10, []]);
    }
  },
);

test("a report does not hide files that disagree", async (t) => {
  const edited = { ...fullMarks, "127.0.0.1_8001.log": '{"term": 1, "command": {"x": 2}}\n' };
  const { points, remarks } = await rowWith(t, { ...edited, "report.html": report });
  assert.equal(points, 10);
  assert.match(
    remarks.join(),
    /^The points are for report\.html, not .*127\.0\.0\.1_8001\.log: Entry 1/,
  );
});

longTest("documents, pictures and reports that embed nothing are marked by hand", async (t) => {
  const names = ["a.pdf", "b.DOCX", "c.png", "d.jpeg", "e.html", "f.md"];
  for (const name of names) {
    const { byHand, problem } = await rowWith(t, { "main.go": "", [name]: "<h1>Report</h1>" });
    assert(byHand && problem?.startsWith("To be marked by hand") && problem.includes(name), name);
  }
  assert.equal((await rowWith(t, { "README.md": "# The template" })).byHand, true);
  assert.equal((await rowWith(t, { ...early, "a.pdf": "%PDF" })).byHand, false);
});

test("a report that is damaged or too large is marked by hand, with the cause", async (t) => {
  const page = await reportWith({ "run.rafttrace": whole.trace });
  const sized = (bytes: number) => page.replace(/data-bytes="\d+"/, `data-bytes="${bytes}"`);
  const cases: readonly (readonly [string, RegExp])[] = [
    [page.slice(0, -200), /run\.rafttrace is damaged/],
    [sized(60 * 1024 * 1024), /run\.rafttrace is larger than 50 MB/],
    [await reportWith({ "node1.log": "\n".repeat(1_000_001) }), /1,000,000 lines/],
  ];
  for (const [text, cause] of cases) {
    const { byHand, remarks } = await rowWith(t, { "report.html": text });
    assert(byHand);
    assert.match(remarks.join(), cause);
  }
});

longTest("a report that somebody else's files or report repeat is a hint at a copy", async (t) => {
  const alike = async (contents: Contents, handout?: readonly string[]) =>
    (await marked(t, contents, handout)).likenesses.map(({ folders }) => folders.join());
  const both = prefixed("anna/", { ...early, "report.html": report });
  assert.deepEqual(await alike({ ...both, "ben.zip": zipWith(fullMarks) }), []);
  assert.deepEqual(await alike({ ...both, "ben.html": report }), ["anna,ben.html"]);
  assert.deepEqual(await alike({ ...both, "ben.html": report, "x.html": report }, ["x.html"]), []);
  const simulated = (date: number, seed: number) => {
    const run = whole.traceOf({ date, run: { kind: "simulation", recipe: { seed } } });
    return reportWith({ "run.rafttrace": run });
  };
  const [first, second] = [await simulated(1e12, 1), await simulated(1e12 + 1, 2)];
  const pages = { "a.html": first, "b.html": second, "c.html": first };
  assert.deepEqual(await alike(pages), ["a.html,c.html"]);
});

test("the marks give a report's name and count its answers, and neither changes the points", async (t) => {
  const page = (name: string, ...answers: readonly string[]) => {
    const questions = answers.map((answer, at) => questionHtml(`Why ${at}?`, answer)).join("");
    const earlier = `<ol class="questions earlier">${questionHtml("Gone?", "Yes.")}</ol>`;
    return `${report}${fieldHtml("Name", name)}<ol class="questions">${questions}</ol>${earlier}`;
  };
  const { submissions } = await marked(t, {
    "anna.html": page(" ", "", "", " ", "", ""),
    ...prefixed("ben/", { ...files, "r.html": page("Ben\nOde", "Because.", "") }),
  });
  assert.deepEqual(
    submissions.map((each) => [each.name, each.points, ...remarksWithReports(each)]),
    [
      ["anna", 10, "Possible copy: the same run as ben.", "anna.html: no name, 0 of 5 answered."],
      [
        "ben",
        10,
        "Possible copy: the same run as anna.",
        'r.html: name "Ben Ode", 1 of 2 answered.',
      ],
    ],
  );
});

longTest("a copied run is found behind a run that meets all requirements", async (t) => {
  const runOf = (played: Lab, date: number) => played.traceOf({ date, run: { kind: "live" } });
  const copied = runOf(new Lab(2, lab.slice(0, 1)), 1e12);
  const likenessesWith = async (own: Contents) => {
    const folders = {
      ...prefixed("anna/", { ...own, "z.rafttrace": copied }),
      "ben/z.rafttrace": copied,
    };
    return (await marked(t, folders)).likenesses.length;
  };
  const complete = { ...files, "a.rafttrace": runOf(whole, 2e12) };
  assert.deepEqual([await likenessesWith({}), await likenessesWith(complete)], [1, 1]);
});

test("a simulation from another student's link is flagged in its row, and the CSV has the site's id", async (t) => {
  const saved = (date: number, seed: number) =>
    whole.traceOf({ date, run: { kind: "simulation", recipe: { seed } } });
  const result = await marked(t, {
    "A_101_assignsubmission_file/run.rafttrace": saved(1e12, 7),
    "B_102_assignsubmission_file/run.rafttrace": saved(2e12, 7),
    "C_103_assignsubmission_file/run.rafttrace": saved(3e12, 8),
  });
  const flags = result.submissions.map(({ remarks }) =>
    remarks.filter((each) => each.includes("copy")).join(),
  );
  assert.deepEqual(flags, [
    "Possible copy: the same run as B.",
    "Possible copy: the same run as A.",
    "",
  ]);
  assert.match(answersCsvText(result), /,B,101\r\n.*,A,102\r\n.*,,103\r\n$/);
  assert.match(csvText(result), /,103\r\n$/);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  classroom50Text,
  csvText,
  defaultTask,
  formatMarksTable,
  formatSubmissionMarks,
  gradescopeText,
  jsonText,
  markdownText,
  missingForClassroom50,
  type MarkedClass,
  type MarkedSubmission,
} from "../../../../../src/features/teaching/marking/index.ts";
import { requirementIds } from "../../../../../src/features/teaching/marking/task.ts";

const bad = '=cmd|"/c calc"!A1 [x](command:a) <script>\u202e';

function submission(name: string, more: Partial<MarkedSubmission> = {}): MarkedSubmission {
  const met = { verdict: "met", points: 2, most: 2, reason: "So it was.", place: null } as const;
  const requirements = defaultTask.requirements.map(({ id }) => ({ id, ...met }));
  const about = { name, folder: `${name}_1`, points: 10, most: 10, problem: null };
  return {
    ...about,
    uploads: [],
    byHand: false,
    remarks: [],
    uncounted: [],
    reports: [],
    requirements,
    ...more,
  };
}

const unread = submission(bad, { points: 0, requirements: [], problem: `${bad} is encrypted.` });
const marked: MarkedClass = {
  task: defaultTask,
  submissions: [submission("山田太郎"), submission("Anna, B."), unread],
  likenesses: [{ folders: ["山田太郎_1", "Anna, B._1"], reason: "The times are the same." }],
  notes: [`A note on ${bad}.`],
};

test("a requirement that is met in part has a sign of its own", () => {
  const signs = [
    { verdict: "met", points: 2 },
    { verdict: "missed", points: 1 },
    { verdict: "missed", points: 0 },
    { verdict: "notJudged", points: 0 },
  ] as const;
  const about = { most: 2, reason: "", place: null };
  const requirements = signs.map((sign, at) => {
    const id = defaultTask.requirements[at]?.id ?? "leader";
    return { id, ...about, ...sign };
  });
  const one = { ...marked, submissions: [submission("Anna", { requirements })] };
  assert.match(formatMarksTable(one), /^Anna +✓ +½ +✗ +– /m);
  assert.match(markdownText(one), /^\| Anna \| ✓ \| ½ \| ✗ \| – \|/m);
});

test("no cell of a CSV becomes a formula, and Excel sees that it is UTF-8", () => {
  const text = csvText(marked);
  assert(text.startsWith("\ufeffsubmission,folder,points,of,"));
  const [, first, second, third] = text.split("\r\n");
  assert.equal(first, '山田太郎,山田太郎_1,10,10,2,2,2,2,2,,,"Anna, B._1",');
  assert.match(second ?? "", /^"Anna, B\.","Anna, B\._1",10,/);
  assert.match(third ?? "", /^"'=cmd\|""\/c calc""!A1 .*\\u202e","'=cmd/);
  for (const begin of ["=1", "+1", "-1", "@a", " =1", "\t=1", "＝1"]) {
    const row = csvText({ ...marked, submissions: [submission(begin)] }).split("\r\n")[1];
    assert.match(row ?? "", /^'|^\\t/, begin);
  }
});

test("of several reasons, the one that cost most points comes first, and a table gives no other", () => {
  const requirements = submission("Eve").requirements.map((each) => {
    if (each.id === "crash")
      return { ...each, verdict: "missed", points: 1, reason: "Half." } as const;
    if (each.id === "entries")
      return { ...each, verdict: "missed", points: 0, reason: "All." } as const;
    return each;
  });
  const one = { ...marked, submissions: [submission("Eve", { requirements })] };
  assert.match(csvText(one), /,All\. Half\.,/);
  assert.match(formatMarksTable(one), /All\./);
  assert.doesNotMatch(formatMarksTable(one), /Half/);
});

test("in Markdown and in a terminal, names stay text", () => {
  const markdown = markdownText(marked);
  assert(markdown.includes(String.raw`\[x\](command:a) \<script\>\\u202e`), markdown);
  assert(!/[\u202e]/.test(markdown + formatMarksTable(marked) + jsonText(marked)));
  assert.deepEqual(JSON.parse(jsonText(marked)), JSON.parse(JSON.stringify(marked)));
});

test("the table fits 80 columns, also with wide characters", () => {
  const lines = formatMarksTable(marked).split("\n");
  const [head = "", first = ""] = lines;
  for (const line of lines) assert(line.length <= 80, line);
  // Each of these characters is two columns wide.
  assert.equal(first.length, head.length - 4);
});

test("Gradescope gets a score for each requirement, also of what cannot be read", () => {
  const result: unknown = JSON.parse(gradescopeText(unread, defaultTask));
  assert(typeof result === "object" && result !== null && "tests" in result);
  assert(Array.isArray(result.tests));
  assert.equal(result.tests.length, 5);
  assert.deepEqual(result.tests[0], {
    name: "A leader was elected",
    score: 0,
    max_score: 2,
    status: "failed",
    output: unread.problem,
  });
});

test("Classroom 50 gets what its contract asks for", () => {
  const environment = {
    CLASSROOM: "ds",
    ASSIGNMENT: "raft",
    OWNER: "anna",
    ASSIGNMENT_TYPE: "individual",
    SUBMISSION_TAG: "submit/2026-06-01T14-32-05Z-a1b2c3d",
    COMMIT_URL: "https://example.org/commit",
    RELEASE_URL: "https://example.org/release",
    REVIEW_URL: "",
  };
  assert.deepEqual(missingForClassroom50({ ...environment, CLASSROOM: "" }), ["CLASSROOM"]);
  const now = new Date(Date.UTC(2026, 5, 1, 14, 33, 11, 250));
  const text = classroom50Text(submission("anna"), defaultTask, environment, now);
  const { tests, ...result } = JSON.parse(text);
  assert.deepEqual(result, {
    schema: "classroom50/result/v1",
    classroom: "ds",
    assignment: "raft",
    assignment_type: "individual",
    owner: "anna",
    submission: environment.SUBMISSION_TAG,
    commit: environment.COMMIT_URL,
    release: environment.RELEASE_URL,
    review: environment.COMMIT_URL,
    datetime: "2026-06-01T14:33:11Z",
    score: 10,
    "max-score": 10,
  });
  assert.deepEqual(tests[1], {
    "test-name": "The leader crashed, and another node took over",
    passed: true,
    score: 2,
    "max-score": 2,
    output: "So it was.",
  });
});

test("a submission to be marked by hand shows no points in any form", () => {
  const problem = "To be marked by hand: a PDF.";
  const anna = submission("Anna", { points: 0, requirements: [], problem, byHand: true });
  const one = { task: defaultTask, submissions: [anna], likenesses: [], notes: [] };
  assert.match(formatMarksTable(one), /^Anna +by hand\n[^]*1 to be marked by hand\.\n$/m);
  assert.match(markdownText(one), /^\| Anna (?:\| +){5}\| by hand \|/m);
  assert.equal(formatSubmissionMarks(anna), `${problem}\n`);
  assert.equal(csvText(one).split("\r\n")[1], `Anna,Anna_1,,10,,,,,,${problem},,,`);
  assert.equal(JSON.parse(jsonText(one)).submissions[0].byHand, true);
  const [notice, ...tests] = JSON.parse(gradescopeText(anna, defaultTask)).tests;
  assert.deepEqual(notice, {
    name: "To be marked by hand",
    score: 0,
    max_score: 0,
    output: problem,
  });
  assert.deepEqual(
    tests.map((each: { visibility?: string }) => each.visibility),
    defaultTask.requirements.map(() => "hidden"),
  );
  const result = JSON.parse(classroom50Text(anna, defaultTask, {}, new Date(0)));
  assert.deepEqual([result["max-score"], result.tests[0]["test-name"]], [0, notice.name]);
});

test("every form has a column for each requirement of the task, and the table still fits", () => {
  for (const ids of [requirementIds, ["rules"] as const]) {
    const task = { ...defaultTask, requirements: ids.map((id) => ({ id, points: 2 })) };
    const met = { verdict: "met", points: 2, most: 2, reason: "So it was.", place: null } as const;
    const anna = submission("A".repeat(40), { requirements: ids.map((id) => ({ id, ...met })) });
    const one = { task, submissions: [anna], likenesses: [], notes: [] };
    for (const text of [formatMarksTable(one), markdownText(one), formatSubmissionMarks(anna)]) {
      assert.equal(text.match(/✓/g)?.length, ids.length);
    }
    for (const line of formatMarksTable(one).split("\n")) assert(line.length <= 80, line);
    assert(csvText(one).includes(`,of,${ids.join()},reason,`));
    assert.equal(JSON.parse(gradescopeText(anna, task)).tests.length, ids.length);
  }
});

test("a name is never cut to make room for the columns", () => {
  const name = "Maximiliane Alexandra von Beispielhausen";
  const table = formatMarksTable({ ...marked, submissions: [submission(name)], likenesses: [] });
  assert(table.split("\n").includes(name), table);
});

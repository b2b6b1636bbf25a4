import assert from "node:assert/strict";
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import {
  reportJob,
  type ReportTask,
} from "../../../../../../src/features/teaching/vscode/report/report-job.ts";
import { typedIn } from "../../../../../../src/features/teaching/report/index.ts";
import { folderWith } from "../../../support/class-fixtures.ts";
import { answersFileText, practiceTask } from "../../../support/practice-class.ts";
import { longTest } from "../../../../../support/long-test.ts";
import { labStudent } from "../../checklist/lab-student.ts";

const kept = join(import.meta.dirname, "../../../../../released/225f3d1/1-kept-run");
const link = {
  signal: new AbortController().signal,
  send() {},
  onRequest() {},
  drain: () => undefined,
};

test("a report asks the questions of the workspace's task, and a broken task is told", async (context) => {
  const folder = await mkdtemp(join(tmpdir(), "report-"));
  context.after(() => rm(folder, { recursive: true }));
  const [task, out] = [join(folder, "lab.jsonc"), join(folder, "lab-report.html")];
  const source = join(kept, "raft-lab");
  const write = () =>
    reportJob({ source, folder: null, out, taskFolder: folder, replaces: true }, link);
  await mkdir(task);
  assert.equal((await write()).kind, "unreadTask");
  await rm(task, { recursive: true });
  await writeFile(task, '{\n"questions": 1 }');
  const wrong = await write();
  assert.deepEqual(wrong.kind === "wrongTask" && [wrong.task, wrong.line], [task, 2]);
  assert.deepEqual(await readdir(folder), ["lab.jsonc"]);
  await writeFile(task, '{ "questions": ["Why Raft?"] }');
  await write();
  const { answers } = typedIn(await readFile(out, "utf8")) ?? assert.fail();
  assert.deepEqual(answers, [{ question: "Why Raft?", answer: "" }]);
});

test("a report that earns less waits for a question, and a better one does not", async () => {
  const student = await labStudent();
  const { run: source, folder, report: out } = student.paths;
  const request = { source, folder, out, replaces: true, keepsBetter: true };
  await student.does("crash n1");
  await student.writesReport();
  await student.does('submit "x=1"', "crash n1", "restart n1");
  assert.equal((await reportJob(request, link)).kind, "written");
  await student.does('submit "x=1"');
  const exists = (points: object | null) => {
    return { kind: "exists", path: out, loss: { points, steps: ["Crash the leader"] } };
  };
  assert.deepEqual(await reportJob(request, link), exists(null), "no task gives points");
  const { workspace: taskFolder } = student.paths;
  await writeFile(join(taskFolder, "lab.jsonc"), "{}");
  assert.deepEqual(
    await reportJob({ ...request, taskFolder }, link),
    exists({ old: 10, new: 8, max: 10 }),
  );
});

longTest(
  "the lab's report has the student's practice, and no run if the task asks for none",
  async (t) => {
    const taskFolder = await folderWith(t, {
      ...practiceTask(),
      "raft-practice.json": answersFileText("Anna"),
    });
    const [out, answers] = [join(taskFolder, "r.html"), join(taskFolder, "raft-practice.json")];
    const request = { source: join(kept, "raft-lab"), folder: null, out, taskFolder };
    const shown = async (own: Partial<ReportTask>) => {
      await reportJob({ ...request, replaces: true, ...own }, link);
      const html = await readFile(out, "utf8");
      return ["The nodes", "A first leader"].filter((heading) => html.includes(`>${heading}</h`));
    };
    assert.deepEqual(await shown({}), ["The nodes"]);
    assert.deepEqual(await shown({ answers }), ["The nodes", "A first leader"]);
    assert.deepEqual(await shown({ answers, isOfLab: true }), ["A first leader"]);
  },
);

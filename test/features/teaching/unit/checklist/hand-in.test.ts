import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { createChecklist } from "../../../../../src/features/teaching/checklist/index.ts";
import { checkLabProgress } from "../../support/check-lab-progress.ts";
import { markSubmission } from "../../../../../src/features/teaching/marking/node/index.ts";
import { ListState } from "../../../../../src/features/teaching/pages/checklist/list-state.ts";
import { labQuestions } from "../../../../../src/features/teaching/report/index.ts";
import { saveAnswers } from "../../../../../src/features/teaching/report/node/index.ts";
import { hasValidChecksum } from "../../../../../src/features/teaching/report/page/checksum.ts";
import { longTest } from "../../../../support/long-test.ts";
import { labStudent } from "./lab-student.ts";

const wholeLab = ["crash n1", "crash leader", "restart n1", 'submit "x=1"', "restart n2"];
const answers = new Map(Object.values(labQuestions()).map((each) => [each, "So."]));

/** A student who answers everything for one cluster, starts over, and updates the report. */
async function afterStartOver(answeredFor: string | undefined) {
  const one = await labStudent();
  await one.does(...wholeLab);
  await saveAnswers(one.paths.report, answers, answeredFor);
  await writeFile(join(one.paths.folder, "cluster.json"), '{ "cluster": "bbbbbbbb" }');
  await one.writesReport();
  const look = async () => {
    const progress = await checkLabProgress(one.paths);
    const now = { isTourTaken: true, cluster: "none", seenLogs: progress.logs } as const;
    return { progress, ...createChecklist(progress, now) };
  };
  return { ...one, look };
}

longTest("an answer that an older release has saved counts as confirmed", async () => {
  const { look } = await afterStartOver(undefined);
  assert.equal((await look()).handIn.text, "Your name is missing.");
});

longTest("the report lacks the look at the logs for as long as the list does", async () => {
  const { progress } = await (await afterStartOver(undefined)).look();
  const after = (count: number) => {
    const seenLogs = progress.logs.slice(0, count);
    const now = { isTourTaken: true, cluster: "none", seenLogs } as const;
    const { handIn, checklist } = createChecklist(progress, now);
    return [checklist.current, handIn.missingStep, handIn.text];
  };
  const lack = "The report lacks the step “Compare the nodes' logs”. Your name is missing.";
  assert.deepEqual(after(2), ["agree", "agree", lack]);
  assert.deepEqual(after(3), ["report", undefined, "Your name is missing."]);
});

longTest("to confirm answers changes neither the marks nor the checksum", async () => {
  const { look, paths } = await afterStartOver("aaaaaaaa");
  const { handIn, progress } = await look();
  assert.match(handIn.text, /You wrote answers 1 and 2 about another cluster/);
  const before = await markSubmission(paths.report, progress.task);
  await saveAnswers(paths.report, answers, "bbbbbbbb");
  assert.equal((await look()).handIn.text, "Your name is missing.");
  const after = await markSubmission(paths.report, progress.task);
  assert.deepEqual([after.requirements, after.reports], [before.requirements, before.reports]);
  assert(await hasValidChecksum(await readFile(paths.report, "utf8")));
});

longTest(
  "the list opens each step whose answer must be confirmed, and then the report",
  async () => {
    const { checklist } = await (await afterStartOver("aaaaaaaa")).look();
    const state = new ListState();
    state.take(checklist, false);
    const opened = [0, 1, 2].map(() => {
      const id = state.opened?.id ?? "";
      state.type(id, "So.");
      state.next();
      return id;
    });
    assert.deepEqual(opened, ["leader", "crash", "report"]);
  },
);

longTest("answers about the report's own cluster need no confirming after Start Over", async () => {
  const { look, paths } = await afterStartOver("bbbbbbbb");
  await writeFile(join(paths.folder, "cluster.json"), '{ "cluster": "cccccccc" }');
  const { progress } = await look();
  assert.deepEqual([progress.report?.isOfEarlierCluster, progress.report?.unconfirmed], [true, []]);
});

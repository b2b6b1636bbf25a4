import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import {
  createChecklist,
  isCheckBehind,
} from "../../../../../src/features/teaching/checklist/index.ts";
import { ListState } from "../../../../../src/features/teaching/pages/checklist/list-state.ts";
import { markSubmission } from "../../../../../src/features/teaching/marking/node/index.ts";
import { writeReport } from "../../../../../src/features/teaching/report/node/index.ts";
import { findScoreRegression } from "../../../../../src/features/teaching/report/score-regression.ts";
import { currentClusterStatus } from "../../../../../src/features/teaching/checklist/cluster-status.ts";
import { ReportedRun } from "../report/reported-run.ts";
import { reportScorer } from "../../../../../src/features/teaching/checklist/node/index.ts";
import { checkLabProgress } from "../../support/check-lab-progress.ts";
import { longTest } from "../../../../support/long-test.ts";
import { labStudent } from "./lab-student.ts";

const twoCrashes = ["crash n1", "crash leader"];
const wholeLab = [...twoCrashes, "restart n1", 'submit "x=1"', "restart n2"];
const logs = [8000, 8001, 8002].map((port) => `127.0.0.1_${port}.log`);

const readyMadeTask = await readFile(
  new URL("../../../../../samples/course/lab.jsonc", import.meta.url),
  "utf8",
);

test("the list leads to the second crash, waits for a failed election, and leads back", async () => {
  const one = await labStudent();
  await one.does("crash n1");
  assert.match(
    (await one.sees()).lines[0] ?? "",
    /^majority: One more node must crash: the leader\. \[Crash node[23]\]!$/,
  );
  const lacking = { isPaused: false, hasCutLinks: false, hasMajority: false, canLoseNode: false };
  const offerWith = async (running: number, leader: string | null) => {
    const cluster = {
      ...lacking,
      crashesToLoseMajority: 0,
      running,
      leader,
      down: ["node1", "node2"],
    };
    return (await one.sees({ cluster })).lines[0];
  };
  assert.equal(
    await offerWith(1, null),
    "majority: Too few nodes are running to elect a leader. Wait for an election to fail…",
  );
  assert.equal(await offerWith(0, null), "majority: No node is running. [Restart node1]!");
  assert.equal(
    await offerWith(1, "node3"),
    "majority: Another node must be running when the leader crashes. [Restart node1]!",
  );
  await one.does(...twoCrashes);
  assert.match(
    (await one.sees()).lines[0] ?? "",
    /^majority: The election has failed.*\[Restart node1\]!$/,
  );
  await one.does(...twoCrashes, "restart n1");
  assert.deepEqual((await one.sees()).done, ["tour", "leader", "crash", "majority"]);
});

for (const [name, files] of Object.entries({ with: { "lab.jsonc": readyMadeTask }, without: {} })) {
  test(`${name} a task file, each open step has a button`, async () => {
    const one = await labStudent(files);
    const buttons = async () =>
      (await one.list()).items
        .filter(({ state }) => state === "open")
        .map(({ button }) => button?.label);
    assert.deepEqual(await buttons(), Array(6).fill("Start Raft Cluster"));
    await one.does();
    const crashes = ["Crash node1", "Crash node1"];
    assert.deepEqual(await buttons(), [
      ...crashes,
      "Crash node3",
      "Crash node3",
      "Write Lab Report",
    ]);
  });

  test(`${name} a task file, the entry's step is ticked only after a node has missed one and caught up`, async () => {
    const one = await labStudent(files);
    const steps: string[] = [];
    const shownAfter = async (step: string) => {
      steps.push(step);
      await one.does(...steps);
      const item = (await one.list()).items.find(({ id }) => id === "entries");
      return `${item?.state}: ${item?.text} [${item?.button?.label ?? ""}]`;
    };
    const none = "open: No entry of yours has been committed while a node was down.";
    assert.equal(await shownAfter('submit "x=1"'), `${none} [Crash node3]`);
    const { requirements } = await checkLabProgress(one.paths);
    assert.equal(requirements.find(({ id }) => id === "entries")?.verdict, "met");
    assert.equal(await shownAfter("crash n3"), `${none} [Submit Entry]`);
    assert.equal(await shownAfter("restart n3"), `${none} [Crash node3]`);
    steps.push("crash n2");
    assert.match(
      await shownAfter('submit "x=2"'),
      /^open: A crashed node has missed.* \[Restart node2\]$/,
    );
    assert.equal(await shownAfter("restart n2"), "done:  []");
  });
}

test("with a teacher's questions, an entry on every node is enough", async () => {
  const one = await labStudent({ "lab.jsonc": '{ "questions": ["Why?"] }' });
  await one.does('submit "x=1"');
  assert((await one.sees()).done.includes("entries"));
});

test("with several folders, the list says which one gets the files", async () => {
  const one = await labStudent();
  assert.equal(
    (await one.sees({ rootName: "course" })).lines[0],
    "note: Your files and report go to course, the first folder of this workspace.",
  );
});

test("the logs are ticked only after the student has seen all three", async () => {
  const one = await labStudent();
  await one.does(...wholeLab);
  assert.equal(
    (await one.sees({ seenLogs: logs.slice(1) })).lines[0],
    "agree: You have looked at 2 of 3 logs. [Open Replicated Log]!",
  );
  assert.equal((await one.sees({ seenLogs: [] })).lines[0], "agree: [Open Replicated Log]!");
  assert.deepEqual(await one.sees({ seenLogs: logs }), {
    lines: ["agree: The logs agree. [Show Terms and Votes]", "report: [Write Lab Report]!"],
    done: ["tour", "leader", "crash", "majority", "entries", "agree"],
  });
});

test("an error in the editor fails the step with the files, also before it is saved", async () => {
  const one = await labStudent();
  await one.does(...wholeLab);
  const editorError = { file: "node2.log", line: 4, text: "This is wrong. Here is why." };
  assert.equal(
    (await one.sees({ editorError })).lines[0],
    "agree broken: See line 4 of node2.log. This is wrong. If you edited a file, undo your change and save. [Open node2.log]!",
  );
});

test("one changed term fails one step, which names that line", async () => {
  const one = await labStudent();
  await one.does(...wholeLab);
  const file = join(one.paths.folder, "127.0.0.1_8001.log");
  const text = await readFile(file, "utf8");
  const changed = text.split("\n").findIndex((line) => line.includes('"x"')) + 1;
  await writeFile(file, text.replace(/\d+(?=, "command": {"x")/, "1"));
  const { lines, done } = await one.sees();
  assert(!done.includes("agree"));
  assert.equal(lines.filter((line) => line.includes(" broken: ")).length, 1);
  assert.match(
    lines[0] ?? "",
    new RegExp(`^agree broken: See line ${changed} of 127.0.0.1_8001.log. .* has term 1 here`),
  );
});

test("an error that costs no points fails the step, too", async () => {
  const one = await labStudent();
  await one.does(...wholeLab, 'submit "y=2"');
  const file = join(one.paths.folder, "127.0.0.1_8001.log");
  await writeFile(file, (await readFile(file, "utf8")).replace(/.*"y".*\n/, ""));
  assert.match(
    (await one.sees()).lines[0] ?? "",
    /^agree broken: See line \d of 127\.0\.0\.1_8001\.log/,
  );
});

test("without a folder, the list says where the files go, and offers one before the start", async () => {
  const one = await labStudent();
  const note = async () => (await one.sees({ lacksFolder: true })).lines[0] ?? "";
  assert.match(await note(), /^note: No folder is open.* \[Open a Folder\]$/);
  await one.does();
  assert.match(await note(), /storage\.$/);
});

longTest(
  "a report from before the second crash is out of date, though it has all points",
  async () => {
    const one = await labStudent();
    await one.does("crash n1", 'submit "x=1"', "restart n1");
    await one.writesReport();
    assert.match(
      (await one.sees()).lines.at(-1) ?? "",
      /lacks the step “Lose and regain the majority”.*\[Go to the Missing Step\]$/,
    );
    await one.does(...wholeLab);
    const { lines } = await one.sees();
    assert.match(lines[0] ?? "", /^note: .*it lacks work/);
    assert.equal(lines.at(-1), "report: [Update the Report]!");
    await one.writesReport();
    assert.match((await one.sees()).lines.at(-1) ?? "", /^report: Your name is missing/);
  },
);

function clusterOf(size: number, down: number) {
  const run = new ReportedRun(size, 9).elect();
  const followers = run.simulator.members.filter(({ id }) => id !== run.leader);
  for (const { id } of followers.slice(0, down)) run.act({ kind: "crash", node: id }).run(100);
  return currentClusterStatus(run.history.view, (node) => node);
}

test("the list says how many more nodes must crash, in a cluster of any size", async () => {
  const one = await labStudent();
  await one.does("crash n1");
  const cases = [
    [3, 0, "2"],
    [3, 1, "One"],
    [4, 0, "2"],
    [5, 0, "3"],
    [5, 1, "2"],
    [5, 3, "One"],
  ] as const;
  for (const [size, down, count] of cases) {
    const [line = ""] = (await one.sees({ cluster: clusterOf(size, down) })).lines;
    assert(line.startsWith(`majority: ${count} more node`), `${down} of ${size} down: ${line}`);
  }
});

test("with five nodes, the step says that its question is about three", async () => {
  const one = await labStudent();
  await one.does(...wholeLab);
  assert.equal(
    (await one.sees({ cluster: clusterOf(5, 0) })).lines[0],
    "majority: The question is about three nodes. In your cluster of 5, the majority is 3.",
  );
});

test("a lab without the tour is ready to hand in", async () => {
  const one = await labStudent();
  await one.does(...wholeLab);
  const progress = await checkLabProgress(one.paths);
  const now = { isTourTaken: false, cluster: "none", seenLogs: logs } as const;
  assert.equal(createChecklist(progress, now).summary, "5 of 6 done");
  const toured = { ...now, isTourTaken: true };
  assert.equal(createChecklist(progress, toured).summary, "6 of 7 done");
  const met = progress.requirements.map(({ id }) => id);
  const report = {
    name: "lab-report.html",
    points: Infinity,
    met,
    isOfEarlierCluster: false,
    hasName: true,
    unanswered: 0,
    hasQuestions: true,
    lacksCatchUp: false,
    unconfirmed: [],
  };
  const { summary, checklist } = createChecklist({ ...progress, report }, now);
  assert.equal(summary, "ready to hand in");
  assert.equal(
    checklist.items.at(-1)?.text,
    "Your lab is complete: the tour is optional. Hand in lab-report.html.",
  );
});

longTest("a new report is worse in each step that has lost its tick", async () => {
  const labWith = async (...steps: readonly string[]) => {
    const one = await labStudent();
    await one.does(...steps);
    await one.writesReport();
    return await readFile(one.paths.report, "utf8");
  };
  const [old, next] = [await labWith(...wholeLab), await labWith('submit "x=1"', "crash n1")];
  assert.deepEqual((await findScoreRegression(old, next, reportScorer()))?.steps, [
    "Lose and regain the majority",
    "Let a crashed node catch up",
  ]);
});

test("the report of a lesson, which is marked by hand, shows no points", async () => {
  const { paths } = await labStudent();
  const source = join(import.meta.dirname, "../../../../fixtures/runs/version-2.rafttrace");
  await writeReport({ source, folder: null, out: paths.report, replaces: true });
  const { report, task } = await checkLabProgress(paths);
  assert.match((await markSubmission(paths.report, task)).problem ?? "", /rest on a lesson/);
  assert.equal(report?.points, 0);
  assert.deepEqual(await reportScorer()(await readFile(paths.report, "utf8")), []);
});

test("until the files are checked, the list speaks only of the live cluster, and asks for no second crash", async () => {
  const one = await labStudent();
  await one.does();
  const checked = clusterOf(3, 0);
  const linesWith = async (leader: string | null) => {
    const cluster = { ...clusterOf(3, 1), leader };
    return (await one.sees({ cluster, isCheckBehind: isCheckBehind(checked, cluster) })).lines;
  };
  assert.equal((await linesWith(null))[0], "crash: Waiting for the next election…");
  assert.deepEqual((await linesWith("node2")).slice(0, 2), [
    "crash: Checking…",
    "majority: One more node must crash: the leader. [Crash node2]",
  ]);
  assert(!isCheckBehind(checked, { ...checked, isPaused: true }));
});

test("after Start Over, the report loses its tick, and is said to be about an earlier cluster", async () => {
  const one = await labStudent();
  const nameCluster = (cluster: string) =>
    writeFile(join(one.paths.folder, "cluster.json"), JSON.stringify({ cluster }));
  const reportStep = async () => {
    const progress = await checkLabProgress(one.paths);
    const report = progress.report && { ...progress.report, hasName: true, unanswered: 0 };
    const now = { isTourTaken: true, cluster: "none", seenLogs: logs } as const;
    const { items, note } = createChecklist({ ...progress, report }, now).checklist;
    const item = items.at(-1);
    assert.equal(note?.text, item?.state === "done" ? undefined : item?.text);
    return `${item?.state}: ${item?.text} [${item?.button?.label}]`;
  };
  await one.does(...wholeLab);
  await nameCluster("aaaaaaaa");
  await one.writesReport();
  assert.equal(await reportStep(), "done: Hand in lab-report.html. [Open the Report]");
  const earlier =
    "open: Your saved report is complete, but it is about an earlier cluster. You can still hand it in.";
  await nameCluster("bbbbbbbb");
  assert.equal(await reportStep(), `${earlier} [Update the Report]`);
  await one.does();
  await nameCluster("bbbbbbbb");
  assert.equal(await reportStep(), `${earlier} [Open the Report]`);
});

test("a step that loses its tick opens, unless the student is typing", async () => {
  const one = await labStudent();
  await one.does('submit "x=1"');
  const progress = await checkLabProgress(one.paths);
  const now = { isTourTaken: true, cluster: "none", seenLogs: logs } as const;
  const editorError = { file: "node2.log", line: 2, text: "This is wrong." };
  const openedAfterEdit = (isTyping: boolean) => {
    const state = new ListState();
    state.take(createChecklist(progress, now).checklist, false);
    state.open("leader");
    state.take(createChecklist(progress, { ...now, editorError }).checklist, isTyping);
    return state.opened?.id;
  };
  assert.deepEqual([false, true].map(openedAfterEdit), ["agree", "leader"]);
});

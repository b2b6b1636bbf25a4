import assert from "node:assert/strict";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { currentClusterStatus } from "../../../../../src/features/teaching/checklist/cluster-status.ts";
import { runMetadataOf, saveRun } from "../../../../../src/sources/saved/index.ts";
import {
  createChecklist,
  type LabProgress,
  type LabWindowState,
} from "../../../../../src/features/teaching/checklist/index.ts";
import { checkLabProgress } from "../../support/check-lab-progress.ts";
import { defaultTask } from "../../../../../src/features/teaching/marking/index.ts";
import { markSubmission } from "../../../../../src/features/teaching/marking/node/index.ts";
import { labQuestions } from "../../../../../src/features/teaching/report/index.ts";
import {
  saveAnswers,
  writeReport,
} from "../../../../../src/features/teaching/report/node/index.ts";
import type { Checklist } from "../../../../../src/features/teaching/pages/checklist/index.ts";
import { ListState } from "../../../../../src/features/teaching/pages/checklist/list-state.ts";
import { answersFileText } from "../../support/practice-class.ts";
import { playedLab } from "../../support/played-lab.ts";
import { longTest } from "../../../../support/long-test.ts";
import { savedOwnRun, type OwnRunPlan } from "../../support/saved-own-run.ts";
import { labStudent, withOneCrash } from "./lab-student.ts";

const student = (files: Readonly<Record<string, string>> = {}) => labStudent(files, withOneCrash);

async function stepsAfter(...steps: readonly string[]): Promise<readonly string[]> {
  const one = await student();
  await one.does(...steps);
  return (await one.sees()).lines.filter((line) => !line.startsWith("report"));
}

test("the first screen offers the tour and the start, and nothing else", async () => {
  const one = await student();
  assert.deepEqual(await one.sees({ isTourTaken: false }), {
    lines: ["tour: [Take the Guided Tour]!", "leader: [Start Raft Cluster]"],
    done: [],
  });
  assert.deepEqual((await one.sees()).lines, ["leader: [Start Raft Cluster]!"]);
});

test("in Restricted Mode, one button asks for trust in place of all that need it", async () => {
  const one = await student();
  const trust = [
    "This workspace is not trusted yet: [Trust and Start…]!",
    "This workspace is not trusted yet: [Start Simulation]",
  ];
  const now = { isUntrusted: true, isTourTaken: false, cluster: "none" } as const;
  assert.deepEqual((await one.sees(now)).lines, [...trust, "tour: [Take the Guided Tour]"]);

  const progress = await checkLabProgress(one.paths);
  const actionsWith = (...projects: NonNullable<LabWindowState["projects"]>) => [
    ...createChecklist(progress, { ...now, projects }).actions.values(),
  ];
  const others = [{ kind: "startSimulation" }, { kind: "takeTour" }];
  const after = (start: object | null) => [{ kind: "manageTrust", start }, ...others];
  assert.deepEqual(actionsWith(), after({ kind: "start", size: 3 }));
  assert.deepEqual(actionsWith("ownNodes"), after({ kind: "startOwnNodes" }));
  assert.deepEqual(actionsWith("goLab"), after(null), "this student has not asked for a cluster");
});

test("the step with the crash links to the node output while the cluster runs, also once it is done", async () => {
  const one = await student();
  const links = async () =>
    (await one.list()).items.flatMap(({ id, state, link }) =>
      link === undefined ? [] : [[id, state, link.label, link.isPrimary]],
    );
  assert.deepEqual(await links(), []);
  await one.does();
  assert.deepEqual(await links(), [["crash", "open", "Show Node Output", false]]);
  await one.does("crash n1");
  assert.deepEqual(await links(), [["crash", "done", "Show Node Output", false]]);
});

test("a student who skips the tour is led on all the same", async () => {
  const one = await student();
  await one.does();
  assert.deepEqual((await one.sees({ isTourTaken: false })).lines, [
    "tour: [Take the Guided Tour]",
    "crash: You have not crashed a leader yet. [Crash node1]!",
    "entries: Every node is running. Crash one, so that it misses your next entry. [Crash node3]",
    "report: [Write Lab Report]",
  ]);
});

test("the step with the entries asks for a crash only after an election, and keeps its count", async () => {
  const entriesStep = async (
    narrowed: (progress: LabProgress) => LabProgress,
    ...steps: string[]
  ) => {
    const one = await labStudent({ "lab.jsonc": '{"entries": 5}' }, (progress) =>
      narrowed({ ...progress, catchUp: "noneMissed" }),
    );
    await one.does(...steps);
    const { text, button } = (await one.list()).items.find(({ id }) => id === "entries") ?? {};
    return [text, button?.label];
  };
  const beforeElection = (progress: LabProgress): LabProgress => ({
    ...progress,
    requirements: progress.requirements.map((each) => ({ ...each, verdict: "missed" })),
  });
  assert.equal((await entriesStep(beforeElection))[0], "");
  assert.deepEqual(await entriesStep((same) => same, 'submit "x=1"'), [
    "Your entries on every node: 1 of 5.",
    "Crash node3",
  ]);
});

const asked = labQuestions();

function openedBy(list: Checklist, state = new ListState()): string | undefined {
  state.take(list, false);
  return state.opened?.id;
}

/** The default lab after the README: its experiment crashes one leader, and stores an entry. */
async function afterReadme() {
  const one = await labStudent();
  await one.does();
  const state = new ListState();
  openedBy(await one.list(), state);
  await one.does("crash n1", 'submit "x=1"', "restart n1");
  const list = await one.list();
  const next = () => {
    state.next();
    return state.opened?.id;
  };
  return { list, state, next, opened: openedBy(list, state) };
}

test("steps that are ticked on the way pass over no question, and show that it has no answer", async () => {
  const { list, state, opened } = await afterReadme();
  assert.equal(opened, "leader");
  state.type("crash", "The term rises.");
  assert.deepEqual(
    list.items.filter((item) => state.lacksAnswer(item)).map(({ id }) => id),
    ["leader", "entries"],
  );
});

test("a new page opens the step that was open, unless the lab has moved on since", async () => {
  const { list, state } = await afterReadme();
  const withTick = (id: string): Checklist => ({
    ...list,
    items: list.items.map((item) => (item.id === id ? { ...item, state: "done" } : item)),
  });
  const newPage = () => new ListState(JSON.parse(JSON.stringify(state.saved)));
  const openedAfter = (...lists: readonly Checklist[]) => {
    const page = newPage();
    return lists.map((each) => openedBy(each, page));
  };
  state.open("majority");
  assert.deepEqual(openedAfter(list, withTick("agree")), ["majority", "leader"]);
  state.press(state.opened?.button?.key ?? assert.fail());
  assert.deepEqual(openedAfter(list, withTick("agree")), ["majority", "majority"]);
  assert.deepEqual(openedAfter(withTick("agree")), ["leader"]);
  const page = newPage();
  page.take(list, false);
  page.open("entries");
  assert.equal(openedBy(list, page), "entries", "a later choice holds");
  for (const saved of [null, 7, "majority", { skipped: 1, chosen: {} }])
    assert.equal(openedBy(list, new ListState(saved)), "leader");
});

test("Next goes down to a step that is undone or unanswered, and up only from the last one", async () => {
  const { list, state, next } = await afterReadme();
  assert.deepEqual([next(), next()], ["crash", "majority"]);
  assert.equal(openedBy(list, new ListState(state.saved)), "majority", "after a reload");
  assert.equal(openedBy(list, new ListState(["leader", "crash"])), "majority", "saved by 0.11.0");
  state.open("entries");
  assert.deepEqual([next(), next()], ["leader", "crash"]);
  state.type("crash", "The term rises.");
  assert.equal(next(), "majority");
  state.type("entries", "The leader sends it again.");
  assert.equal(next(), "leader");
  state.type("leader", "Its timer ran out first.");
  assert.equal(next(), "majority");
});

test("a step that the student has opened asks its question when it is ticked", async () => {
  const one = await labStudent();
  await one.does("crash n1");
  const state = new ListState();
  openedBy(await one.list(), state);
  state.open("entries");
  await one.does("crash n1", 'submit "x=1"', "restart n1");
  assert.equal(openedBy(await one.list(), state), "entries");
});

test("an opened step stays open when its own button ticks another, but not if it was only read", async () => {
  const one = await labStudent();
  await one.does();
  const before = await one.list();
  await one.does("crash n1");
  const after = await one.list();
  const stepOf = (id: string) => before.items.find((item) => item.id === id) ?? assert.fail(id);
  const openedAfter = (id: string, pressedIn: string | null, lists = [after], text?: string) => {
    const state = new ListState();
    const items = before.items.map((item) => ({ ...item, text: text ?? item.text }));
    state.take({ ...before, items }, false);
    state.open(id);
    if (pressedIn !== null) state.press(stepOf(pressedIn).button?.key ?? assert.fail(pressedIn));
    return lists.map((list) => openedBy(list, state)).at(-1);
  };
  assert.equal(openedAfter("majority", "majority"), "majority");
  const left = {
    "only read": openedAfter("majority", null),
    "another button": openedAfter("majority", "report"),
    "the button of an earlier step": openedAfter("agree", "agree"),
    "the report": openedAfter("report", "report", [after], "A step is missing."),
  };
  for (const [name, opened] of Object.entries(left)) assert.equal(opened, "leader", name);
  const withoutReason = { ...before, items: before.items.map((item) => ({ ...item, text: "" })) };
  const startedOver = openedAfter("majority", "majority", [after, withoutReason]);
  assert.equal(startedOver, "leader");
  const withState = (id: string, state: "broken" | "done") => ({
    ...after,
    items: after.items.map((item) => (item.id === id ? { ...item, state, question: null } : item)),
  });
  assert.equal(openedAfter("majority", "majority", [withState("agree", "broken")]), "leader");
  assert.equal(openedAfter("majority", "majority", [withState("majority", "done")]), "leader");
  const afterVisits = (...visited: readonly string[]) => {
    const state = new ListState();
    state.take(before, false);
    state.open("majority");
    state.press(stepOf("majority").button?.key ?? assert.fail());
    for (const id of visited) state.open(id);
    return openedBy(after, state);
  };
  assert.deepEqual(
    [afterVisits("majority"), afterVisits("entries"), afterVisits("entries", "majority")],
    ["majority", "leader", "leader"],
  );
});

longTest("a step that is done stays open until its question is answered or passed", async () => {
  const one = await student();
  await one.does();
  const state = new ListState();
  assert.equal(openedBy(await one.list(), state), "leader");
  state.type("leader", "node1");
  await one.does("crash n1");
  const list = await one.list();
  state.take(list, true);
  assert.equal(state.opened?.id, "leader");
  state.next();
  assert.equal(state.opened?.id, "crash");
  state.next();
  assert.equal(state.opened?.id, "entries");

  // After a reload, the page knows only the draft of the report.
  await saveAnswers(one.paths.report, new Map([[asked["leader"] ?? "", "node1"]]));
  const reloaded = await one.list();
  assert.deepEqual(reloaded.items[1]?.question, { text: asked["leader"], answer: "node1" });
  assert.equal(openedBy(reloaded), "crash");
  assert.equal((await one.sees()).lines.at(-1), "report: [Write Lab Report]");

  await writeFile(join(one.paths.workspace, "lab.jsonc"), '{ "questions": ["Why?"] }');
  assert.equal(openedBy(await one.list()), "entries");
});

test("a typed answer gives way to a later one in the report, but never to an older one", async () => {
  const list = await (await student()).list();
  const state = new ListState();
  const shownWith = (answer: string) => {
    const items = list.items.map((item) => ({ ...item, question: { text: "?", answer } }));
    state.take({ ...list, items }, false);
    return state.answerAt(items[1] ?? assert.fail());
  };
  state.type("leader", "node1 ");
  assert.deepEqual(["no", "node1", "node2"].map(shownWith), ["node1 ", "node1 ", "node2"]);
});

longTest(
  "a node that is still down is named with its button, for the cause that the marks give",
  async () => {
    const one = await student();
    await one.does("crash n1", 'submit "x=1"');
    const reason =
      "No submitted entry is committed on every node: node1 is still down, so it lacks entry 3.";
    assert.deepEqual(await one.sees(), {
      lines: [
        "entries: node1 is still down, so it lacks entry 3. [Restart node1]!",
        "report: [Write Lab Report]",
      ],
      done: ["tour", "leader", "crash"],
    });
    const { points, requirements } = await markSubmission(one.paths.folder, defaultTask);
    assert.deepEqual([points, requirements[2]?.reason], [8, reason]);
  },
);

longTest("a student who has submitted is never told that they have not", async () => {
  const one = await student();
  await one.does("crash n1");
  assert.equal(
    (await one.sees({ hasSubmitted: true })).lines[0],
    "entries: None of your entries is on every node yet. [Submit Entry]!",
  );
  await writeFile(join(one.paths.workspace, "lab.jsonc"), '{ "entries": 3 }');
  await one.does('submit "x=1"', 'submit "x=2"');
  assert.equal(
    (await one.sees()).lines[2],
    "entries: Your entries on every node: 2 of 3. [Submit Entry]",
  );
});

longTest("the crash is done only when another node follows the crashed leader", async () => {
  const one = await student();
  await one.does("crash n2");
  assert.deepEqual((await one.sees()).done, ["tour", "leader"]);
  await one.does("crash n1 n2");
  assert.equal(
    (await one.sees()).lines[0],
    "crash: Too few nodes are running to elect a leader. [Restart node1]!",
  );
  const electing = {
    isPaused: false,
    hasCutLinks: false,
    hasMajority: true,
    canLoseNode: false,
    crashesToLoseMajority: 1,
    running: 2,
  };
  const { lines } = await one.sees({ cluster: { ...electing, leader: null, down: ["node1"] } });
  assert.equal(lines[0], "crash: Waiting for the next election…");
  assert.equal(
    (await one.sees({ cluster: "none" })).lines[0],
    "crash: Your cluster has stopped. Start it again, and choose Continue. [Start Raft Cluster]!",
  );
  await one.does("isolate n1");
  assert.match((await one.sees()).lines[0] ?? "", /^crash: .*no node crashed while it was leader/);
});

test("a Go lab begins with its tests, and they lead on until the student does the lab", async () => {
  const one = await student();
  const inGoLab = { isTourTaken: false, projects: ["goLab"] } as const;
  assert.deepEqual((await one.sees(inGoLab)).lines, [
    "Your Raft in Go: [Check My Lab]!",
    "Your Raft in Go: [Record a Test]",
    "tour: [Take the Guided Tour]",
    "leader: [Start Raft Cluster]",
  ]);
  await one.does();
  const { lines } = await one.sees(inGoLab);
  assert.deepEqual(
    [lines[0], ...lines.filter((line) => line.endsWith("!"))],
    ["Your Raft in Go: [Check My Lab]", "crash: You have not crashed a leader yet. [Crash node1]!"],
  );
});

test("a project with own nodes begins with them, and offers the test only while they run", async () => {
  const one = await student();
  const inProject = { isTourTaken: false, projects: ["ownNodes"] } as const;
  assert.deepEqual((await one.sees(inProject)).lines, [
    "Your own nodes: [Start My Own Nodes]!",
    "tour: [Take the Guided Tour]",
  ]);
  await one.does();
  assert.equal(
    (await one.sees({ ...inProject, isOwnProgram: true })).lines[0],
    "Your own nodes: [Test with Faults]!",
  );
  assert.equal(
    (await one.sees(inProject)).lines[0],
    "Your own nodes: To start them, stop the cluster first.",
  );
});

longTest("no button leads to a cluster that cannot go on", async () => {
  // Without the leader, one node of three would be left.
  assert.match((await stepsAfter("crash n2"))[0] ?? "", /^crash: .* \[Restart node2\]!$/);
  assert.match((await stepsAfter("crash n1 n2"))[0] ?? "", /^crash: .* \[Restart node1\]!$/);
  assert.match((await stepsAfter("isolate n3"))[0] ?? "", /^crash: .* \[Heal\]!$/);
});

longTest("a partition is offered only if the other nodes could elect a leader", async () => {
  const one = await student({ "lab.jsonc": '{ "nodes": 1, "points": { "partition": 2 } }' });
  await one.does("crash n2");
  assert.match((await one.sees()).lines[1] ?? "", /^partition: .* \[Restart node2\]!$/);
  // A single node has no link that could be cut.
  const alone = {
    isPaused: false,
    hasCutLinks: false,
    hasMajority: true,
    canLoseNode: false,
    crashesToLoseMajority: 1,
    running: 1,
  };
  const { lines } = await one.sees({ cluster: { ...alone, leader: "node1", down: [] } });
  assert.match(lines[1] ?? "", /^partition: .* \[Add Node\]!$/);
});

longTest(
  "a cluster that is stopped, paused or behind a simulation must first come back",
  async () => {
    const one = await student();
    await one.does("crash n1");
    const running = {
      hasCutLinks: false,
      hasMajority: true,
      canLoseNode: false,
      crashesToLoseMajority: 1,
      running: 2,
      leader: "node2",
      down: [],
    };
    const offer = async (cluster: LabWindowState["cluster"]) =>
      (await one.sees({ cluster })).lines[0];
    assert.match((await offer("none")) ?? "", /^entries: .*\[Start Raft Cluster\]!$/);
    assert.match((await offer("hidden")) ?? "", /\[Back to Your Cluster\]!$/);
    assert.match((await offer({ ...running, isPaused: true })) ?? "", /\[Resume the Cluster\]!$/);
    assert.doesNotMatch((await offer("busy")) ?? "", /\[/);
  },
);

longTest("the teacher's task decides the steps and their points", async () => {
  const one = await student({
    "lab.jsonc": '{ "nodes": 5, "points": { "partition": 4, "entries": 2 } }',
  });
  await one.does();
  assert.deepEqual((await one.sees()).lines, [
    "note: 0 of 6 points for the task in lab.jsonc.",
    "partition: You have not partitioned the network yet. [Isolate node1]!",
    "entries: This lab needs at least 5 nodes. [Add Node]",
  ]);
  await one.does("isolate n1");
  assert.match((await one.sees()).lines[1] ?? "", /not healed. \[Heal\]!$/);
  await one.does("isolate n1", "heal");
  assert.deepEqual((await one.sees()).done, ["tour", "partition"]);
  const { requirements } = await checkLabProgress({ ...one.paths, isRunOfOtherCluster: true });
  assert.deepEqual(
    requirements.filter(({ verdict }) => verdict === "met").map(({ id }) => id),
    [],
  );
});

test("a task with a mistake is not passed over in silence", async () => {
  const one = await student({ "lab.jsonc": '{\n"nodes": "three" }' });
  assert.equal(
    (await one.sees()).lines[0],
    'note: lab.jsonc, line 2: "nodes" must be a whole number from 1 to 100. This list shows the default lab instead. [Open the Task]',
  );
});

longTest("a log that is behind is called so, and not said to agree", async () => {
  const one = await student();
  await one.does("crash n1", 'submit "x=1"', "restart n1", "crash n2", 'submit "x=2"');
  assert.match(
    (await one.sees()).lines.join("\n"),
    /agree: No conflict; node2 is \d entr(?:y|ies) behind\./,
  );
});

longTest("an edited log fails its step, and the button opens that file", async () => {
  const one = await student();
  await one.does("crash n1", 'submit "x=1"', "restart n1");
  const file = "127.0.0.1_8001.log";
  await writeFile(
    join(one.paths.folder, file),
    playedLab("crash n1", 'submit "x=7"', "restart n1").files.get(file) ?? "",
  );
  const [line] = (await one.sees()).lines;
  assert.match(line ?? "", /^agree broken: .*\[Open 127\.0\.0\.1_8001\.\w+\]!$/);
});

longTest(
  "a report that was written too early must be updated, and then needs a name and answers",
  async () => {
    const one = await student();
    await one.does("crash n1", 'submit "x=1"');
    await one.writesReport();
    assert.match((await one.sees()).lines.at(-1) ?? "", /The report lacks /);
    await one.does("crash n1", 'submit "x=1"', "restart n1");
    assert.deepEqual((await one.sees()).lines, [
      "note: The report is out of date: it lacks work that you have done.",
      "agree: The logs agree. [Show Terms and Votes]",
      "report: [Update the Report]!",
    ]);
    await one.writesReport();
    assert.match(
      (await one.sees()).lines.slice(1).join(),
      /^report: Your name is missing. \d questions have no answer. \[Open the Report\]!$/,
    );
    await writeFile(join(one.paths.workspace, "lab.jsonc"), '{ "questions": ["Why?"] }');
    const { lines } = await one.sees();
    assert.match(lines[0] ?? "", /^note: .*question that is not in the report yet/);
    assert.equal(lines.at(-1), "report: [Update the Report]!");
  },
);

longTest("the report has the teacher's questions, however they are spaced or spelt", async () => {
  const questions = ["Crash the leader.  Who follows?\n  Why?", "What is a heart\u00adbeat?"];
  const one = await student({ "lab.jsonc": JSON.stringify({ questions }) });
  await one.does("crash n1", 'submit "x=1"', "restart n1");
  await one.writesReport(questions);
  assert.equal(
    (await one.sees()).lines.at(-1),
    "report: Your name is missing. 2 questions have no answer. [Open the Report]!",
  );
});

test("a student with their own nodes is led by their run, and never to our cluster", async () => {
  const one = await student();
  // These files of our nodes would earn the first step.
  await one.does();
  const sees = async (plan: OwnRunPlan, isStopped: boolean) => {
    const { run, history } = await savedOwnRun(plan);
    await saveRun(history, one.paths.run, runMetadataOf(run));
    const progress = await checkLabProgress({ ...one.paths, isOwnProgram: true });
    const cluster = isStopped ? "none" : currentClusterStatus(history.view, (node) => node);
    const windowState = { isTourTaken: true, isOwnProgram: true, cluster } as const;
    const { items } = createChecklist(withOneCrash(progress), windowState).checklist;
    return items.find(({ button }) => button?.isPrimary === true)?.button?.label;
  };
  assert.equal(await sees({ entries: 0, isSilent: true }, true), "Start My Own Nodes");
  assert.equal(await sees({ entries: 0 }, false), "Restart n0");
  assert.equal(await sees({ entries: 1 }, false), "Write Lab Report");
});

test("with raftos, nobody is asked to submit, and the kept files are compared", async () => {
  const one = await student();
  const { run, history } = await savedOwnRun({ entries: 0 });
  await saveRun(history, one.paths.run, runMetadataOf(run));
  await mkdir(one.paths.folder);
  const stepsWith = async (...values: readonly number[]) => {
    for (const [at, x] of values.entries()) {
      const log = join(one.paths.folder, `127.0.0.1_800${at}.log`);
      await writeFile(log, `{"term": 1, "command": {"x": ${x}}}\n`);
    }
    const progress = await checkLabProgress({
      ...one.paths,
      isOwnProgram: true,
      hasOwnFiles: true,
    });
    const cluster = { ...currentClusterStatus(history.view, (node) => node), down: [] };
    const now = { isTourTaken: true, isOwnProgram: true, scripts: { tasks: [] }, cluster };
    return JSON.stringify(createChecklist(progress, now).checklist);
  };
  assert.doesNotMatch(await stepsWith(), /submit/i);
  assert.match(await stepsWith(1, 1, 2), /Open 127\.0\.0\.1_8002\.log/);
});

longTest("practice is one step, which counts what the answers reach", async () => {
  const one = await student({
    "lab.jsonc":
      '{ "practice": { "puzzles": { "two-leaders": 2 }, "questions": { "election": 3 } } }',
  });
  const { workspace, report: out } = one.paths;
  const source = join(workspace, "raft-practice.json");
  const stepsWith = async (text: string) => {
    await writeFile(source, text);
    return (await one.sees({ isTourTaken: false })).lines.slice(2);
  };
  assert.deepEqual((await one.sees()).lines, [
    "note: 0 of 5 points for the task in lab.jsonc.",
    "practice: Puzzles solved: 0 of 1. Right answers: 0 of 3. [Practise]!",
  ]);
  assert.deepEqual(await stepsWith(""), ["practice: raft-practice.json is empty. [Practise]"]);
  assert.deepEqual(await stepsWith(answersFileText("Anna", { results: "+-" })), [
    "practice: Puzzles solved: 1 of 1. Right answers: 1 of 3. [Practise]!",
    "report: [Write Lab Report]",
  ]);
  await writeReport({ source, folder: null, out, replaces: true });
  assert.deepEqual(await stepsWith(answersFileText("Anna", { results: "+-++" })), [
    "report: [Update the Report]!",
  ]);
  assert.equal(
    (await one.sees()).lines[0],
    "note: 5 of 5 points for the task in lab.jsonc. The report is out of date: it earns 3 of 5 points.",
  );
  await writeReport({ source, folder: null, out, replaces: true });
  assert.deepEqual((await one.sees()).lines, [
    "note: 5 of 5 points for the task in lab.jsonc.",
    "report: 1 question has no answer. [Open the Report]!",
  ]);
  const both = '{ "points": { "leader": 2 }, "practice": { "questions": { "election": 3 } } }';
  await writeFile(join(workspace, "lab.jsonc"), both);
  assert.deepEqual((await one.sees()).lines.slice(1), [
    "leader: [Start Raft Cluster]!",
    "report: The report lacks the step “Elect a leader”. So far the report earns 3 of 5 points. 1 question has no answer. [Go to the Missing Step]",
  ]);
});

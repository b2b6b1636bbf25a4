import assert from "node:assert/strict";
import {
  copyFile,
  cp,
  mkdir,
  readdir,
  readFile,
  rename,
  rm,
  stat,
  truncate,
  writeFile,
} from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import type { Action } from "../../../../../src/cluster/index.ts";
import {
  FolderLost,
  noopFolderListener,
  setFolderLease,
} from "../../../../../src/platform/node/index.ts";
import { draw, lastIndex, slice } from "../../../../../src/raft/index.ts";
import { citeRule } from "../../../../../src/rules/index.ts";
import { maxCommitIndex, type History } from "../../../../../src/run/history/index.ts";
import { archiveCluster } from "../../../../../src/sources/live/archive-cluster.ts";
import { listClusterHistoryFiles } from "../../../../../src/sources/saved/index.ts";
import { reportScorer } from "../../../../../src/features/teaching/checklist/node/index.ts";
import { checkLabProgress } from "../../support/check-lab-progress.ts";
import { markSubmission } from "../../../../../src/features/teaching/marking/node/index.ts";
import {
  continuesOldReport,
  embedAttachments,
} from "../../../../../src/features/teaching/report/node/embed-attachments.ts";
import { toHtml } from "../../../../../src/features/teaching/report/to-html.ts";
import {
  secondsTakenText,
  stopwatchText,
} from "../../../../../src/features/teaching/report/time-texts.ts";
import { caseCount } from "../../../../support/case-count.ts";
import { longTest } from "../../../../support/long-test.ts";
import { RestartableCluster } from "../../../../support/restartable-cluster.ts";
import { blocksOf } from "./reported-run.ts";

const named = (node: string) => node.replace("n", "node");
const partsOf = async ({ folder }: RestartableCluster) => {
  return (await listClusterHistoryFiles(folder)).map(({ name }) => join(folder, "kept-runs", name));
};

const full = { leader: 2, crash: 2, partition: 2, entries: 2, agree: 2, rules: 2 };

/** The points that the list shows. The marks of the folder, and those of its report alone, must be the same. */
async function pointsOf(lab: RestartableCluster): Promise<Readonly<Record<string, number>>> {
  const { folder } = lab;
  await writeFile(join(folder, "lab.jsonc"), JSON.stringify({ points: full }));
  const page = join(folder, "lab-report.html");
  await rm(page, { force: true });
  const list = await checkLabProgress({
    workspace: folder,
    folder,
    run: join(folder, "none"),
    report: page,
  });
  assert.equal(list.taskFile?.problem, null);
  const ofFolder = await markSubmission(folder, list.task);
  const { source, clusterHistory, report } = await lab.report();
  const { elements } = await embedAttachments({ ...source.originals, parts: clusterHistory.parts });
  await writeFile(page, toHtml(report, elements));
  const [ofList = {}, ...others] = [list, ofFolder, await markSubmission(page, list.task)].map(
    ({ requirements }) => Object.fromEntries(requirements.map(({ id, points }) => [id, points])),
  );
  assert.deepEqual(others, [ofList, ofList]);
  return ofList;
}

/** The default lab and a partition. `between` is called after each step. */
async function doLab(lab: RestartableCluster, between: () => Promise<void>): Promise<string> {
  await lab.start();
  await lab.elect();
  await between();
  const crashed = await lab.elect();
  await lab.run(1, { kind: "crash", node: crashed });
  await lab.elect(crashed);
  await between();
  await lab.elect();
  await lab.submit();
  await lab.run(5000, { kind: "restart", node: crashed });
  await between();
  await lab.elect();
  await lab.run(500, { kind: "partition", groups: [["n1"], ["n2", "n3"]] });
  await between();
  await lab.run(1, { kind: "healAll" });
  await lab.elect();
  return named(crashed);
}

function assertWholeLab(text: string, crashed: string): void {
  assert.match(text, /node\d wins the first election/);
  assert.match(text, new RegExp(`${crashed} crashes as leader, and node\\d takes over`));
  assert.match(text, new RegExp(`${crashed} catches up in`));
  assert.match(text, /node1 cannot reach node2 and node3/);
}

longTest(
  "a lab with a new start after each step has its whole history, and all points",
  async (context) => {
    const lab = await RestartableCluster.open(context, 1);
    const crashed = await doLab(lab, () => lab.stop().then(() => lab.start()));
    await lab.stop();
    const { text } = await lab.report();
    assertWholeLab(text, crashed);
    assert.match(text, new RegExp(`${crashed} restarts at [^"]* of run 3`));
    assert.doesNotMatch(text, /missing|not kept/);
    assert.deepEqual(await pointsOf(lab), full);
  },
);

longTest(
  "a history that outgrows its limit keeps the moments that earn points",
  async (context) => {
    const lab = await RestartableCluster.open(context, 2, { partBytes: 15_000, parts: 4 });
    const work = async () => {
      for (let count = 0; count < 12; count++) await lab.submit();
    };
    const crashed = await doLab(lab, work);
    await work();
    await lab.stop();
    const files = await listClusterHistoryFiles(lab.folder);
    assert(
      files.length <= 18 && (files.at(-1)?.part ?? 0) > 24,
      files.map(({ name }) => name).join(),
    );
    const { text } = await lab.report();
    assertWholeLab(text, crashed);
    assert.match(text, /What happened between [^"]* was not kept/);
    assert.deepEqual(await pointsOf(lab), full);
  },
);

longTest("a long rest is not written, and is no gap", async (context) => {
  const lab = await RestartableCluster.open(context, 3, { restEvents: 200 });
  const sizes = async () => (await listClusterHistoryFiles(lab.folder)).map(({ bytes }) => bytes);
  const crashed = await doLab(lab, async () => {
    await lab.run(20_000);
    const before = await sizes();
    await lab.run(20_000);
    // With a partition, the nodes may still hold elections.
    if (lab.history.view.cutLinks.size === 0) assert.deepEqual(await sizes(), before);
  });
  await lab.stop();
  const { text, clusterHistory } = await lab.report();
  assert(clusterHistory.parts.length >= 4);
  assertWholeLab(text, crashed);
  assert.doesNotMatch(text, /missing|not kept/);
});

test("under load only the milestones are written, and the newest work when it is asked for", async (context) => {
  const lab = await RestartableCluster.open(context, 4, {
    partBytes: 40_000,
    loadMillis: 3_600_000,
  });
  await lab.start();
  const crashed = await lab.elect();
  for (let count = 0; count < 30; count++) await lab.submit();
  assert.equal((await partsOf(lab)).length, 1);
  await lab.run(1, { kind: "crash", node: crashed });
  await lab.elect(crashed);
  for (let count = 0; count < 30; count++) await lab.submit();
  assert.equal((await partsOf(lab)).length, 2);
  await lab.stop();
  const { text } = await lab.report();
  assert.match(text, /crashes as leader, and node\d takes over/);
  assert.match(text, /60 submitted entries are committed/);
  assert.match(text, /was not kept/);
});

test("a broken rule in a later part stays in the report", async (context) => {
  const lab = await RestartableCluster.open(context, 5, { partBytes: 5000, parts: 2 });
  await lab.start();
  await lab.elect();
  for (let count = 0; count < 8; count++) await lab.submit();
  const running = lab.run(1000, { kind: "timeOut", node: lab.leader === "n1" ? "n2" : "n1" });
  const at = lab.history.eventBefore(lab.history.count) ?? assert.fail();
  const text = "n1 votes twice.";
  lab.history.addFinding({
    ...citeRule("trace", "one-vote-per-term"),
    certainty: "proved",
    text,
    at,
    because: [],
  });
  await running;
  await lab.elect();
  for (let count = 0; count < 8; count++) await lab.submit();
  await lab.stop();
  assert.match((await lab.report()).text, /One rule of Raft is broken.*node1 votes twice/);
});

test("runs that are deleted while the cluster runs are written again", async (context) => {
  const lab = await RestartableCluster.open(context, 6);
  await lab.start();
  await lab.elect();
  await rm(join(lab.folder, "kept-runs"), { recursive: true });
  await lab.stop();
  assert.match((await lab.report()).report.summary, /^node\d wins the first election\.[^']*$/);
});

test("starting over takes the runs away, and those of another cluster never count", async (context) => {
  const lab = await RestartableCluster.open(context, 7);
  await lab.start();
  await partitionAndHeal(lab);
  await lab.stop();
  assert.equal((await pointsOf(lab))["partition"], 2);
  const [part = ""] = await partsOf(lab);
  await copyFile(part, part.replace("simulate", "stranger"));
  await rm(part);
  assert.equal((await pointsOf(lab))["partition"], 0);
  await archiveCluster(lab.folder);
  assert(!(await readdir(lab.folder)).includes("kept-runs"));
});

async function partitionAndHeal(lab: RestartableCluster): Promise<void> {
  await lab.run(500, { kind: "partition", groups: [["n1"], ["n2", "n3"]] });
  await lab.run(500, { kind: "healAll" });
}

test("nothing is written into a folder that another process has taken", async (context) => {
  const lab = await RestartableCluster.open(context, 10);
  let isLost = false;
  const confirm = () =>
    isLost ? Promise.reject(new FolderLost({ kind: "taken", host: null })) : undefined;
  setFolderLease(lab.folder, {
    confirm,
    look: async () => confirm(),
    listener: noopFolderListener,
  });
  context.after(() => setFolderLease(lab.folder, undefined));
  await lab.start();
  await lab.elect();
  const sizes = async () => (await listClusterHistoryFiles(lab.folder)).map(({ bytes }) => bytes);
  const before = await sizes();
  isLost = true;
  await partitionAndHeal(lab);
  await lab.stop();
  assert.deepEqual(await sizes(), before);
});

test("a write that fails once loses nothing", async (context) => {
  const lab = await RestartableCluster.open(context, 11);
  let failures = 0;
  // The storage asks the lease before each write, so this makes a write fail.
  const confirm = () => (failures-- > 0 ? assert.fail("the file is busy") : undefined);
  setFolderLease(lab.folder, { confirm, look: async () => {}, listener: noopFolderListener });
  context.after(() => setFolderLease(lab.folder, undefined));
  await lab.start();
  await lab.elect();
  failures = 1;
  await partitionAndHeal(lab);
  await lab.stop();
  assert(failures < 0);
  assert.equal((await pointsOf(lab))["partition"], 2);
  assert.doesNotMatch((await lab.report()).text, /missing|not kept/);
});

test("an older copy of the runs in a backup takes no points away", async (context) => {
  const lab = await RestartableCluster.open(context, 12);
  await lab.start();
  await lab.elect();
  for (const name of ["a-backup", "z-backup"]) {
    await mkdir(join(lab.folder, name));
    await cp(join(lab.folder, "kept-runs"), join(lab.folder, name), { recursive: true });
  }
  await partitionAndHeal(lab);
  await lab.stop();
  assert.equal((await pointsOf(lab))["partition"], 2);
});

test("a report does not go on from one whose partition it lacks", async (context) => {
  const lab = await RestartableCluster.open(context, 13);
  const page = async () => {
    const { source, clusterHistory, report } = await lab.report();
    const { elements } = await embedAttachments({
      ...source.originals,
      parts: clusterHistory.parts,
    });
    return toHtml(report, elements);
  };
  await lab.start();
  await partitionAndHeal(lab);
  await lab.stop();
  const old = await page();
  const [first = ""] = await partsOf(lab);
  await lab.start();
  await lab.elect();
  await lab.stop();
  assert(await continuesOldReport(await page(), old));
  await rm(first);
  assert(!(await continuesOldReport(await page(), old)));
});

/** Plays random sessions. Returns whether a file was lost or torn. */
async function play(lab: RestartableCluster, below: (count: number) => number): Promise<boolean> {
  for (let sessions = 1 + below(4); sessions > 0; sessions--) {
    await lab.start();
    // Some sessions end before their first election. Their nodes know nothing of the earlier commits.
    for (let steps = below(4) === 0 ? 0 : 2 + below(7); steps > 0; steps--) {
      const node = `n${1 + below(3)}`;
      const others = ["n1", "n2", "n3"].filter((each) => each !== node);
      const down = [...lab.history.view.nodes.values()].find(({ life }) => life.kind !== "running");
      const actions: readonly (Action | undefined)[] = [
        undefined,
        { kind: "submit", node: null, command: `{"x": ${steps}}` },
        { kind: "submit", node: null, command: `{"y": ${steps}}` },
        { kind: "crash", node: lab.leader ?? node },
        { kind: "restart", node: down?.id ?? node },
        lab.history.view.cutLinks.size > 0
          ? { kind: "healAll" }
          : { kind: "partition", groups: [[node], others] },
      ];
      await lab.run([300, 3000, 7000, 12_000][below(4)] ?? 0, actions[below(actions.length)]);
    }
    await lab.stop();
  }
  const parts = await partsOf(lab);
  // Most sentences depend on the beginning, so it is damaged most often.
  const victim = parts[below(2) * below(parts.length)] ?? "";
  const damage = below(4);
  if (damage === 0) await rm(victim);
  if (damage === 1) await truncate(victim, below((await stat(victim)).size - 100));
  if (damage > 1) return false;
  // If the end of a history is lost, and has changed no node file, nothing can show that it was there.
  const text = damage === 1 ? await readFile(victim, "utf8") : "\n";
  return victim !== parts.at(-1) || !text.endsWith("\n") || (await endIsSeen(lab));
}

async function endIsSeen(lab: RestartableCluster): Promise<boolean> {
  return (await lab.report()).text.includes("missing");
}

/** What really happened, read from the runs with no code of the report. */
function truthOf(runs: readonly History[]) {
  const events = runs.flatMap((history, at) =>
    history.events(0, history.count).map((event) => ({ event, history, run: at + 1 })),
  );
  const leaders = events.flatMap(({ event, run }, order) =>
    event.kind === "roleChanged" && event.role === "leader"
      ? [{ node: named(event.node), term: event.term, time: event.time, run, order }]
      : [],
  );
  const nodeEvents = (kind: "crashed" | "started") =>
    events.flatMap(({ event, history, run }, order) => {
      if (event.kind !== kind) return [];
      const moment = history.moment(event.seq + 1);
      const own = moment.view.nodes.get(event.node) ?? assert.fail();
      const commit = Math.max(maxCommitIndex(moment), commitOf(runs.slice(0, run - 1)));
      return [{ node: named(event.node), time: event.time, run, order, own, commit }];
    });
  const downEvents = nodeEvents("crashed");
  const crashes = downEvents.filter(({ own }) => own.role === "leader");
  return { leaders, downEvents, crashes, starts: nodeEvents("started"), commit: commitOf(runs) };
}

function commitOf(runs: readonly History[]): number {
  const commits = runs.flatMap((history) => history.events(0, history.count));
  return Math.max(0, ...commits.map((event) => (event.kind === "committed" ? event.index : 0)));
}

/** Counts in the log of a node that has just committed this entry. */
function commandsUpTo(commit: number, runs: readonly History[]): number {
  for (const history of runs) {
    for (const event of history.events(0, history.count)) {
      if (event.kind !== "committed" || event.index !== commit) continue;
      const { log } = history.moment(event.seq + 1).view.nodes.get(event.node) ?? assert.fail();
      return slice(log, 1, commit).filter(({ kind }) => kind === "command").length;
    }
  }
  return 0;
}

type Timed = { readonly time: number; readonly run: number };
const isAt = ({ time, run }: Timed, when = "") =>
  [stopwatchText(time), `${stopwatchText(time)} of run ${run}`].includes(when);
const when = String.raw`([\d:.]+(?: s)?(?: of run \d+)?)`;

/** Each kind of sentence that says something about the runs, and when it is true. */
function claimsAbout(
  runs: readonly History[],
): readonly (readonly [string, (...found: string[]) => boolean])[] {
  const { leaders, downEvents, crashes, starts, commit } = truthOf(runs);
  const submitted = commandsUpTo(commit, runs);
  const leads = (node = "", term = "") =>
    leaders.some((each) => each.node === node && each.term === Number(term));
  const crashAt = (node = "", time = "") =>
    crashes.find((each) => each.node === node && isAt(each, time));
  const heirOf = ({ order }: { order: number }) => leaders.find((each) => each.order > order);
  const takesOver = (old = "", heir = "", took = "") =>
    crashes.some((crash) => {
      const next = heirOf(crash);
      const isNext = crash.node === old && next?.node === heir && next.run === crash.run;
      return isNext && secondsTakenText(next.time - crash.time) === took;
    });
  return [
    [String.raw`(node\d) wins the first election`, (node) => leaders[0]?.node === node],
    [
      String.raw`"The first election","blocks":\[\{"kind":"paragraph"[^}]*?in term (\d+) and wins`,
      (term) => leaders[0]?.term === Number(term),
    ],
    [String.raw`No leader (?:is elected\.|was elected)`, () => leaders.length === 0],
    [
      String.raw`The leader does not change|No other leader is elected`,
      () => leaders.length === 1 && crashes.length === 0,
    ],
    [String.raw`(node\d)(?: is| was| becomes|,) the leader of term (\d+)`, leads],
    [
      String.raw`(node\d) (?:is elected|becomes leader|starts an election) in term (\d+)(?:[.,]| and wins)`,
      leads,
    ],
    [String.raw`(node\d) crashes as leader, and (node\d) takes over ([^"]+?) later`, takesOver],
    [
      String.raw`(node\d) crashes as leader and is elected again ([^"]+?) later`,
      (node, took) => takesOver(node, node, took),
    ],
    [
      String.raw`(node\d)(?:, the leader of term \d+)?,? crashes at ${when}\. `,
      (node, time) => crashAt(node, time) !== undefined,
    ],
    [
      String.raw`(node\d), crashes at ${when}\. No new leader`,
      (node, time) => heirOf(crashAt(node, time) ?? { order: 0 }) === undefined,
    ],
    [
      String.raw`(node\d) goes down at ${when}\. `,
      (node, time) => downEvents.some((each) => each.node === node && isAt(each, time)),
    ],
    [String.raw`Before (node\d) crashes`, (node) => crashes.some((each) => each.node === node)],
    [
      String.raw`are candidates in term (\d+)`,
      (term) => !leaders.some((each) => each.term === Number(term)),
    ],
    [
      String.raw`"(\d+)","node[^"]*","none"`,
      (term) => !leaders.some((each) => each.term === Number(term)),
    ],
    [String.raw`wins with its own vote\.`, () => false],
    [
      String.raw`(node\d) restarts at ${when}, in term (\d+)\. The last index in its log is (\d+), but the cluster has committed entries (at least |)up to index (\d+)`,
      (node, time, term, last, atLeast, goal) =>
        starts.some((each) => {
          const isOwn =
            each.own.currentTerm === Number(term) && lastIndex(each.own.log) === Number(last);
          const isGoal =
            atLeast === "" ? each.commit === Number(goal) : each.commit >= Number(goal);
          return each.node === node && isAt(each, time) && isOwn && isGoal;
        }),
    ],
    [
      String.raw`(node\d) stays down`,
      (node) =>
        runs.at(-1)?.view.nodes.get(node?.replace("node", "n") ?? "")?.life.kind === "crashed",
    ],
    [String.raw`No submitted entry is committed`, () => submitted === 0],
    [String.raw`One submitted entry is committed`, () => submitted === 1],
    [
      String.raw`In all, (\d+) submitted entries are committed`,
      (count) => submitted === Number(count),
    ],
    [String.raw`committed at least up to index (\d+)`, (index) => commit >= Number(index)],
  ];
}

longTest(
  "no sentence of a report contradicts random sessions, and list and marks agree",
  async (context) => {
    const seeds = caseCount(72);
    const said = new Set<string>();
    for (let seed = 1; seed <= seeds; seed++) {
      let generator = seed;
      const below = (count: number): number => {
        const { value, next } = draw(generator);
        generator = next;
        return Math.floor(value * count);
      };
      const limits = [{}, { restEvents: 10 }, { partBytes: 8000 }][below(3)];
      const lab = await RestartableCluster.open(context, seed, limits);
      const isDamaged = await play(lab, below);
      const { text, report, clusterHistory } = await lab.report();
      const points = await pointsOf(lab);
      if (clusterHistory.parts.length === 0) continue;
      assert.equal(
        report.summary.includes("history is missing"),
        isDamaged,
        `seed ${seed}: ${report.summary}`,
      );
      for (const [pattern, isTrue] of claimsAbout(lab.runs)) {
        for (const [sentence, ...found] of text.matchAll(new RegExp(pattern, "g"))) {
          assert(isTrue(...found), `seed ${seed}: ${sentence}`);
          said.add(pattern);
        }
      }
      if (isDamaged) continue;
      const { leaders, crashes } = truthOf(lab.runs);
      const elections = blocksOf(report, "table").find(({ caption }) => caption === "Elections");
      const winners = (elections?.rows ?? [])
        .map((row) => row.at(-5))
        .filter((name) => name?.startsWith("node"));
      assert.deepEqual(
        winners,
        leaders.map(({ node }) => node),
        `seed ${seed}`,
      );
      for (const row of elections?.rows ?? []) assert.notEqual(row.at(-3), "", `seed ${seed}`);
      if (points["crash"] === 2) assert.match(text, /"The crash of node\d/, `seed ${seed}`);
      if (crashes.length === 0) assert.doesNotMatch(text, /"The crash of/, `seed ${seed}`);
      assert.equal(text.includes("cannot reach"), points["partition"] !== 0, `seed ${seed}`);
    }
    assert(said.size >= 10, `only ${said.size} kinds of sentences were met`);
  },
);

test("a report says so if the newest run is lost, or an older one from before the runs were kept", async (context) => {
  const lab = await RestartableCluster.open(context, 8);
  for (let count = 0; count < 3; count++) {
    await lab.start();
    await lab.elect();
    await lab.stop();
  }
  const [first = "", , last = ""] = await partsOf(lab);
  await rm(last);
  assert.match((await lab.report()).text, /What happened after [^"]* of run 2 was not kept/);
  await rm(first);
  await rename((await partsOf(lab))[0] ?? "", first);
  const { text } = await lab.report();
  assert.match(text, /The cluster has run before/);
  assert.doesNotMatch(text, /first election|does not change/);
});

test("a crash just before a reload has its next leader in the next run", async (context) => {
  const lab = await RestartableCluster.open(context, 9);
  await lab.start();
  const crashed = await lab.elect();
  await lab.submit();
  await lab.run(1, { kind: "crash", node: crashed });
  await lab.stop();
  await lab.start();
  const early = await lab.report();
  assert.match(early.report.summary, /One submitted entry is committed/);
  assert.match(early.text, /crashes at [^"]* of run 1\. No new leader is elected after that/);
  const heir = named(await lab.elect());
  await lab.stop();
  const { text } = await lab.report();
  assert.match(
    text,
    new RegExp(`is started again\\. ${heir} is elected in term \\d+, at [^"]* of run 2`),
  );
  assert.doesNotMatch(text, /takes over|had no leader for/);
});

for (const isCutOff of [false, true]) {
  test(`the table has the lost elections after a run that ${isCutOff ? "is cut off" : "stops"}`, async (context) => {
    const lab = await RestartableCluster.open(context, 9);
    await lab.start();
    const crashed = await lab.elect();
    await lab.run(1, { kind: "crash", node: crashed });
    await lab.elect(crashed);
    await lab.stop();
    const [first = ""] = await partsOf(lab);
    const text = await readFile(first, "utf8");
    if (isCutOff) await writeFile(first, text.replace('"stopped"', '"other"'));
    await lab.start();
    // The old leader tries a term that is decided already. Then each node tries a new one.
    await lab.run(5000, { kind: "partition", groups: [["n1"], ["n2"], ["n3"]] });
    await lab.run(1, { kind: "healAll" });
    await lab.elect();
    await lab.stop();
    const { report } = await lab.report();
    assert.equal(report.summary.includes("history is missing"), isCutOff);
    const { rows = [] } =
      blocksOf(report, "table").find(({ caption }) => caption === "Elections") ?? {};
    const shown = rows.flatMap(([run, terms = "", names = ""]) => {
      const [from = 0, to = from] = terms.split("–").map(Number);
      return names.split(/, | and /).map((name) => ({ run: Number(run), from, to, name }));
    });
    const held = lab.runs.flatMap((history, at) =>
      history
        .events(0, history.count)
        .flatMap((event) =>
          event.kind === "roleChanged" && event.role === "candidate"
            ? { run: at + 1, term: event.term, name: named(event.node) }
            : [],
        ),
    );
    const covered = shown.map(({ run, from, to, name }) =>
      held.filter(
        (each) => each.run === run && each.name === name && each.term >= from && each.term <= to,
      ),
    );
    assert(covered.every(({ length }) => length > 0));
    assert.deepEqual(new Set(covered.flat()), new Set(held));
    const lost = rows.flatMap(([, , , leader = ""]) => (leader.startsWith("node") ? [] : leader));
    // Term 2 has a winner, so it is not merged with term 3.
    assert.deepEqual(lost, ["none", "not elected"]);
    assert(rows.every((row) => row[5] !== ""));
  });
}

longTest(
  "the kept runs show a cut-off leader's lost entry, and that no node was down for one",
  async (context) => {
    const lab = await RestartableCluster.open(context, 3, { restEvents: 200 });
    await lab.start();
    const node = await lab.elect();
    await lab.submit();
    await lab.run(20_000, {
      kind: "partition",
      groups: [["n1", "n2", "n3"].filter((id) => id !== node)],
    });
    await lab.run(20_000, { kind: "submit", node, command: '{"y": 2}' });
    await lab.run(5000, { kind: "healAll" });
    await lab.stop();
    await lab.start();
    await lab.elect();
    await lab.stop();
    const { text } = await lab.report();
    assert.match(
      text,
      /accepts y=2\. The network is healed at [^"]* of run 1\. [^"]* overwrites y=2 [^"]* never committed\./,
    );
    assert.equal((await pointsOf(lab))["entries"], full.entries);
    const steps = await reportScorer()(await readFile(join(lab.folder, "lab-report.html"), "utf8"));
    assert.equal(steps.find(({ title }) => title.endsWith("catch up"))?.isDone, false);
  },
);

test("a node that was down in one run, and stands in an old term in the next, is a candidate of the next", async (context) => {
  const lab = await RestartableCluster.open(context, 1);
  await lab.start();
  const leader = await lab.elect();
  const down = [leader, leader === "n1" ? "n2" : "n1"];
  for (const node of down) await lab.run(0, { kind: "crash", node });
  await lab.run(20_000);
  const [survivor = ""] = ["n1", "n2", "n3"].filter((node) => !down.includes(node));
  await lab.stop();
  await lab.start();
  await lab.run(0, { kind: "crash", node: leader });
  await lab.run(8000, { kind: "crash", node: survivor });
  await lab.stop();
  const table = blocksOf((await lab.report()).report, "table").find(
    ({ caption }) => caption === "Elections",
  );
  const [, failed, next] = table?.rows ?? [];
  assert.deepEqual([failed?.[0], failed?.[2]], ["1", named(survivor)]);
  assert.equal(next?.[0], "2");
});

import { lastIndex, termAt } from "../../../../../src/raft/index.ts";
import type { HandIn } from "../../../../../src/features/teaching/checklist/index.ts";
import type { StatusKind } from "../../../../../src/features/teaching/checklist/status-texts.ts";
import type { LabStepId } from "../../../../../src/features/teaching/checklist/steps.ts";
import type { ChecklistItem } from "../../../../../src/features/teaching/pages/checklist/index.ts";
import { areSame } from "../../../../support/claims/oracle.ts";
import type { ClaimTally, SentenceOracle } from "./claim-tally.ts";
import { questions, type RandomStudent } from "./random-student.ts";
import { isBefore, leaderAt, type TrueCluster } from "./true-cluster.ts";

/** A student in front of their list. */
interface Looking {
  readonly student: RandomStudent;
  readonly truth: TrueCluster;
  readonly items: readonly ChecklistItem[];
}

const running = ({ now }: TrueCluster) => now.states.size;
const lacksLeader = ({ truth }: Looking) => leaderAt(truth.now) === undefined;
const lacksMajority = ({ truth }: Looking) => running(truth) < truth.majority;
const noneOnAll = ({ truth }: Looking) => truth.countOnAll === 0;

/** Whether the node lacks a submitted entry that another node has at this index. */
function lacksEntry({ now }: TrueCluster, node: string, index: number): boolean {
  const own = now.logs.get(node);
  const terms = [...now.logs.values()].flatMap((log) => termAt(log, index) ?? []);
  return own !== undefined && terms.some((term) => term !== termAt(own, index));
}

/** How far each log is behind; undefined if the logs differ in more than their lengths. */
function lagsIn({ now }: TrueCluster): readonly string[] | undefined {
  const [longest] = [...now.logs.values()].toSorted(
    (one, other) => lastIndex(other) - lastIndex(one),
  );
  if (longest === undefined) return [];
  const logs = [...now.logs];
  if (logs.some(([, log]) => termAt(log, lastIndex(log)) !== termAt(longest, lastIndex(log))))
    return undefined;
  return logs.flatMap(([name, log]) => {
    const lag = lastIndex(longest) - lastIndex(log);
    return lag === 0 ? [] : `${name} is ${lag} ${lag === 1 ? "entry" : "entries"} behind`;
  });
}

export const lagOracle: SentenceOracle<Pick<Looking, "truth">> = [
  /^No conflict; (.*)\.$/,
  ({ truth }, lags) => areSame(lags.split(", "), lagsIn(truth) ?? []),
];

export const statusOracles: Record<StatusKind, SentenceOracle<Looking>> = {
  noLeader: [/^No leader has been elected yet/, ({ truth }) => truth.wins.length === 0],
  firstElection: [/^Waiting for the first election/, ({ truth }) => truth.wins.length === 0],
  nextElection: [/^Waiting for the next election/, (at) => lacksLeader(at) && !lacksMajority(at)],
  tooFewToElect: [
    /^Too few nodes are running to elect/,
    (at) => lacksLeader(at) && lacksMajority(at),
  ],
  noLeaderCrashed: [
    /^You have not crashed a leader/,
    ({ truth }) => truth.leaderCrashes.length === 0,
  ],
  stopped: [
    /^Your cluster has stopped|^Start it again/,
    ({ student }) => !student.cluster.isRunning,
  ],
  noPartition: [
    /^You have not partitioned/,
    ({ truth }) => truth.faults.every(({ kind }) => kind !== "partition"),
  ],
  leaderAlone: [
    /^Another node must be running/,
    (at) => running(at.truth) === 1 && !lacksLeader(at),
  ],
  noneRunning: [/^No node is running/, ({ truth }) => running(truth) === 0],
  electionFailed: [
    /^The election has failed|^Now restart nodes/,
    (at) => lacksMajority(at) && at.truth.hopelessElections.length > 0,
  ],
  electionWillFail: [
    /^Wait for an election to fail/,
    (at) => lacksMajority(at) && running(at.truth) > 0,
  ],
  mustCrash: [
    /^(One|\d+) more nodes? must crash/,
    ({ truth }, count) => (Number(count) || 1) === Math.max(1, running(truth) - truth.majority + 1),
  ],
  nothingSubmitted: [/^You have not submitted/, ({ truth }) => truth.submitted.size === 0],
  noneOfYoursEverywhere: [/^None of your entries is on every node/, noneOnAll],
  noneEverywhere: [/^No entry is on every node/, noneOnAll],
  noneInMessages: [
    /^The messages do not show a submitted entry/,
    ({ truth }) => truth.countOnAll === 0 || undefined,
  ],
  fewNodes: [
    /^This lab needs at least (\d+)/,
    ({ truth }, nodes) => truth.names.length < Number(nodes),
  ],
  fewEntries: [
    /^Your entries on every node: (\d+) of (\d+)/,
    ({ truth, student }, count, wanted) =>
      truth.countOnAll === Number(count) && student.place.entriesOfTask === Number(wanted),
  ],
  downAndLacking: [
    /^(\S+) is still down, so it lacks entry (\d+)/,
    ({ truth }, node, index) =>
      !truth.now.states.has(node) && lacksEntry(truth, node, Number(index)),
  ],
  lacking: [
    /^(\S+) does not have entry (\d+) yet/,
    ({ truth }, node, index) => lacksEntry(truth, node, Number(index)),
  ],
  allUp: [
    /^Every node is running|^Crash one, so that it misses/,
    ({ truth }) => running(truth) === truth.names.length,
  ],
  noneMissed: [
    /^No entry of yours has been committed while a node was down/,
    ({ truth }) => truth.misses.length === 0,
  ],
  missed: [
    /^A crashed node has missed your entry, and has not caught up/,
    ({ truth }) => truth.lacks.length > 0 && !truth.hasCaughtUp(),
  ],
  logsSeen: [
    /^You have looked at (\d+) of (\d+) logs/,
    ({ student, truth }, count, wanted) =>
      student.seenLogCount === Number(count) &&
      Number(count) < Number(wanted) &&
      Number(wanted) <= truth.names.length,
  ],
  logsAgree: [/^The logs agree/, ({ truth }) => lagsIn(truth)?.length === 0],
  logsDiffer: [/^The logs differ, but/, ({ truth }) => lagsIn(truth) === undefined],
  behind: lagOracle,
  // Here the files are never newer than their check.
  checking: [/^Checking…/, () => false],
  firstLeader: [
    /^(\S+) became the first leader, in term (\d+)/,
    ({ truth: { wins } }, node, term) => wins[0]?.node === node && wins[0].term === Number(term),
  ],
  leaderCrashed: [
    /^(\S+) crashed as leader of term (\d+)/,
    ({ truth }, node, term) =>
      truth.leaderCrashes.some((crash) => crash.node === node && crash.led === Number(term)),
  ],
  successor: [
    /^(\S+) was elected in term (\d+), ([\d.]+)\ss later/,
    ({ truth }, node, term, seconds) =>
      truth.leaderCrashes.some((crash) => {
        const next = truth.wins.find((win) => isBefore(crash, win));
        if (next?.node !== node || next.term !== Number(term) || next.run !== crash.run)
          return false;
        return Math.abs(next.time - crash.time - Number(seconds) * 1000) <= 10;
      }),
  ],
  otherSize: [
    /^The question is about three nodes|^In your cluster of (\d+), the majority is (\d+)/,
    ({ truth: { names, majority } }, size = `${names.length}`, needed = `${majority}`) =>
      names.length !== 3 && names.length === Number(size) && majority === Number(needed),
  ],
  tourChapters: [
    /^You have finished (\d) of (\d) chapters/,
    ({ student: { tourChapters } }, count, all) =>
      tourChapters.filter(Boolean).length === Number(count) && tourChapters.length === Number(all),
  ],
  tourOptional: [
    /^Your lab is complete/,
    ({ items }) => items.every(({ id, state }) => state === "done" || id === "tour"),
  ],
};

/** Whether a step must be ticked, or must not. Undefined if both are right. */
export const tickOracles: Record<
  Exclude<LabStepId, "report">,
  (looking: Looking, title: string) => boolean | undefined
> = {
  tour: () => undefined,
  practice: () => undefined,
  rules: () => undefined,
  leader: ({ truth }) => truth.wins.length > 0,
  crash({ truth }) {
    const isReplaced = truth.leaderCrashes.some((crash) => {
      const next = truth.wins.find((win) => isBefore(crash, win));
      const isNewest = truth.wins.findLast((win) => isBefore(win, crash))?.term === crash.led;
      const isBack = truth.faults.some(
        (each) =>
          each.kind === "restart" &&
          each.node === crash.node &&
          next &&
          isBefore(crash, each) &&
          isBefore(each, next),
      );
      return (
        isNewest &&
        !isBack &&
        next !== undefined &&
        next.run === crash.run &&
        next.node !== crash.node
      );
    });
    // A task gives half of its points for less, but no tick.
    return (
      isReplaced || (truth.leaderCrashes.length > 0 && truth.wins.length > 1 ? undefined : false)
    );
  },
  majority({ truth }) {
    const failed = truth.hopelessElections.filter((each) =>
      truth.wins.some((win) => isBefore(each, win)),
    );
    if (failed.length === 0) return false;
    const isWithoutLeader = (each: (typeof failed)[number]) =>
      truth.around(each).every((then) => leaderAt(then) === undefined);
    const isRepeated = (each: (typeof failed)[number]) =>
      failed.some(
        ({ node, term, run }) => node === each.node && term === each.term + 1 && run === each.run,
      );
    return failed.some((each) => isWithoutLeader(each) && isRepeated(each)) || undefined;
  },
  partition({ truth }) {
    const first = truth.faults.find(({ kind }) => kind === "partition");
    return (
      first !== undefined &&
      (first.run < truth.now.run || truth.faults.some(({ kind }) => kind === "heal"))
    );
  },
  // The title says what the step asks for.
  entries({ truth, student }, title) {
    const count = Number(/\d+/.exec(title)?.[0] ?? 1);
    if (truth.countOnAll < count) return false;
    if (student.place.entriesOfTask !== undefined && truth.names.length < 4) return false;
    if (!title.includes("a crashed node catch up"))
      return student.program === "own" ? undefined : true;
    return truth.hasCaughtUp() || (truth.hasCaughtUp(truth.lacks) ? undefined : false);
  },
  agree({ items, student }) {
    const isStored = items.some(({ id, state }) => id === "entries" && state === "done");
    return isStored && student.program !== "own" ? student.seenLogCount >= 3 : undefined;
  },
};

/** What the saved report lacks, from what the student has done and typed. */
function lacksOf({ student, items }: Looking) {
  const { report, answers, cluster } = student;
  const steps = items.filter(({ id }) => id !== "tour" && id !== "report");
  const isOfEarlier = report !== undefined && report.cluster !== cluster;
  // No report shows a look at the logs, so that step is missing while the list has it open.
  const lacksLogs = (state: string) =>
    report?.done.includes("agree") === false || (state === "open" && !isOfEarlier);
  const missing = steps.filter(({ id, state }) =>
    id === "agree" ? lacksLogs(state) : report?.done.includes(id) === false,
  );
  const unconfirmed = [1, 2].filter((number) => {
    const answer = answers.get(questions[number - 1] ?? "");
    return answer !== undefined && answer.cluster !== report?.cluster;
  });
  const unanswered = questions.length - answers.size;
  const isComplete =
    report !== undefined &&
    student.hasName &&
    !student.hasEdits &&
    missing.length + unconfirmed.length + unanswered === 0;
  const hasNewTick = missing.some(({ state }) => state === "done");
  return { missing, unconfirmed, unanswered, isComplete, isOfEarlier, hasNewTick };
}

/** Whether the list may be in this state. */
export const handInOracles: Record<HandIn["kind"], (looking: Looking) => boolean | undefined> = {
  noReport: ({ student }) => student.report === undefined,
  // Points can also be gained without a tick.
  stale: (at) => lacksOf(at).missing.length > 0 || at.student.hasEdits,
  incomplete: (at) => !lacksOf(at).isComplete && !lacksOf(at).hasNewTick,
  earlier: (at) => lacksOf(at).isComplete && lacksOf(at).isOfEarlier,
  ready: (at) => lacksOf(at).isComplete && !lacksOf(at).isOfEarlier,
};

export const handInSentenceOracles: Record<string, SentenceOracle<Looking>> = {
  handIn: [/^Hand in lab-report\.html|^It earns all 10 points/, handInOracles.ready],
  stillHandIn: [
    /^Your saved report is complete, but|^You can still hand it in/,
    handInOracles.earlier,
  ],
  ofEarlier: [/^Your saved report is about an earlier/, (at) => lacksOf(at).isOfEarlier],
  noName: [/^Your name is missing/, ({ student }) => !student.hasName],
  unanswered: [
    /^(\d) questions? ha(?:s|ve) no answer/,
    (at, count) => lacksOf(at).unanswered === Number(count),
  ],
  unconfirmed: [
    /^You wrote answers? (.*) about another cluster/,
    (at, numbers) => numbers === lacksOf(at).unconfirmed.join(" and "),
  ],
  lacksSteps: [
    /^The report lacks (?:the step|(\d) steps, starting with) “(.*)”/,
    (at, count = "1", title) => {
      const { missing } = lacksOf(at);
      return missing[0]?.title === title && missing.length === Number(count);
    },
  ],
  points: [
    /^(?:So far the report|The report is out of date: it) earns (\d+) of 10 points/,
    (at, points) => Number(points) < 10 && Number(points) >= 8 - 2 * lacksOf(at).missing.length,
  ],
  lacksWork: [/^The report is out of date: it lacks work/, handInOracles.stale],
};

/** Holds everything that the list says now against the truth. */
export async function checkList(student: RandomStudent, tally: ClaimTally): Promise<void> {
  const { checklist, summary, handIn, progress, actions } = await student.list();
  const { items } = checklist;
  const looking = { student, truth: student.cluster.truth, items };
  const ticks: Readonly<Record<string, (typeof tickOracles)["leader"]>> = tickOracles;
  for (const { id, title, state, text, question } of items) {
    const isDue = ticks[id]?.(looking, title);
    const claim = `${title}: ${state}. ${text}`;
    tally.add(`tick ${id}`, isDue === undefined ? undefined : isDue === (state === "done"), claim);
    tally.add("no step fails", state !== "broken", claim);
    tally.add("one name in the list", text === "" ? undefined : !text.includes("127.0.0.1"), claim);
    // The tests of the marking hold its reasons.
    const { reason = "" } = progress.requirements.find((each) => each.id === id) ?? {};
    tally.read(
      text.replace(reason, "").trim(),
      { ...statusOracles, ...handInSentenceOracles },
      looking,
    );
    if (question === null) continue;
    const typed = student.answers.get(question.text);
    const isOld =
      questions.indexOf(question.text) < 2 &&
      (typed?.cluster ?? student.cluster) !== student.cluster;
    tally.add("answer kept", question.answer === (typed?.text ?? ""), question.answer);
    tally.add(
      "answer to confirm",
      isOld === (question.isUnconfirmed === true),
      `${title}: ${question.answer}`,
    );
  }
  const lacks = lacksOf(looking);
  const last = items.at(-1);
  const said = `${summary}; ${last?.text} [${last?.button?.label}]`;
  const done = items.filter(({ state }) => state === "done").length;
  const missingSteps = items.filter(({ id, state }) => state !== "done" && id !== "tour").length;
  if (summary === "ready to hand in")
    tally.add("summary ready", handInOracles.ready(looking), said);
  else
    tally.add(
      "summary count",
      summary === (done === 0 ? "" : `${done} of ${done + missingSteps} done`),
      said,
    );
  if (student.report === undefined || last?.text === "") {
    tally.add(`hand in ${handIn.kind}`, handInOracles[handIn.kind](looking), handIn.text);
    return tally.read(handIn.text, handInSentenceOracles, looking);
  }
  const [missing] = lacks.missing;
  const action = actions.get(last?.button?.key ?? "")?.kind;
  if (missing !== undefined)
    tally.add("missing step named", said.includes(missing.title) && action === "openStep", said);
  tally.add(`hand in ${handIn.kind}`, handInOracles[handIn.kind](looking), said);
  tally.add(
    "the bar agrees",
    last?.text.endsWith(handIn.text) === true && handIn.missingStep === missing?.id,
    said,
  );
}

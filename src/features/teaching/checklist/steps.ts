import { unreachable } from "../../../raft/index.ts";
import { defaultTask, type RequirementId, type Task } from "../marking/index.ts";
import { asksAboutCatchUp } from "./catch-up.ts";

// The steps of the lab: their order and their words. The list in the side bar reads them while it runs.
// `UPDATE=1 npm run check` writes the walkthrough, the lab's README and the manual's steps from them.

export type LabStepId = "tour" | RequirementId | "report";

/** The lab without a teacher's task. The second crash gives no points, so that stored reports keep their marks. */
export const defaultLabTask: Task = {
  ...defaultTask,
  requirements: defaultTask.requirements.flatMap((each) =>
    each.id === "crash" ? [each, { id: "majority", points: 0 }] : [each],
  ),
};

/** The student does nothing for `rules`. So it is a step only if it has failed, or if no other one starts a cluster. */
export function labStepsOf({ requirements }: Task, isRuleBroken = false): readonly LabStepId[] {
  const ids = requirements.map(({ id }) => id);
  const showsRules = isRuleBroken || ids.every((id) => id === "rules" || id === "practice");
  return ["tour", ...ids.filter((id) => id !== "rules" || showsRules), "report"];
}

/** Whether the student watches the cluster's panel during this step. */
export function isDoneOnPanel(id: LabStepId): boolean {
  return ["leader", "crash", "majority", "partition", "entries"].includes(id);
}

/** With nodes of the student's own program, no step asks for a catch-up. */
export function labStepTitle(id: LabStepId, task: Task, isOwnProgram = false): string {
  const { entries, practice } = task;
  switch (id) {
    case "tour":
      return "See how Raft works";
    case "leader":
      return "Elect a leader";
    case "crash":
      return "Crash the leader";
    case "majority":
      return "Lose and regain the majority";
    case "partition":
      return "Partition the network, heal it";
    case "entries":
      if (asksAboutCatchUp(task) && !isOwnProgram) {
        return entries === 1
          ? "Let a crashed node catch up"
          : `Store ${entries} entries, and let a crashed node catch up`;
      }
      return entries === 1
        ? "Store an entry on every node"
        : `Store ${entries} entries on every node`;
    case "agree":
      return "Compare the nodes' logs";
    case "rules":
      return "Check the rules of Raft";
    case "practice":
      if (practice?.puzzles.length === 0) return "Answer the practice questions";
      return practice?.questions.length === 0
        ? "Solve the puzzles"
        : "Solve puzzles, answer questions";
    case "report":
      return "Write the report";
    default:
      return unreachable(id);
  }
}

/** What the list says of the open step. It must be true before the step is done, and after. */
export function labStepHint(id: LabStepId, hasLogFiles: boolean): string {
  switch (id) {
    case "tour":
      return "New to Raft? The tour is optional, and takes about seven minutes.";
    case "leader":
      return "The nodes elect a leader within seconds. A leader is a square with a crown.";
    case "crash":
      return "When the leader crashes, the other nodes elect a new one. Watch the term number go up.";
    case "majority":
      return "Crash nodes until no leader can be elected. Then restart nodes to get a leader back.";
    case "partition":
      return "Cut the leader off from the other nodes. Then heal the network.";
    case "entries":
      return "Submit an entry while one node is down. Then restart that node, and watch it catch up.";
    case "agree":
      return hasLogFiles
        ? "Open the .log files, and find your entry in each. A node's .storage file has its term and vote."
        : "Raft Lab compares the logs of your nodes.";
    case "rules":
      return "Raft Lab checks the rules while the nodes run.";
    case "practice":
    case "report":
      return "";
    default:
      return unreachable(id);
  }
}

/** The hints that differ if the nodes are scripts of raftos. */
export function raftosStepHint(id: LabStepId): string | undefined {
  if (id === "crash")
    return "Wait until Node Output names the leader. Then crash it, unless its script ends by itself.";
  if (id === "entries")
    return "Only your scripts can write an entry: the leader must set a replicated value.";
  return undefined;
}

/** Explains each step of the default lab, in Markdown, to a student who reads it in advance. */
export const stepGuides: Partial<Record<LabStepId, string>> = {
  tour: "**Take the Guided Tour** if Raft is new to you. In about seven minutes, you see what Raft is for, elect a leader, crash it, and split the network.",
  leader:
    "**Start Raft Cluster** with three nodes. Each has its own socket and files on this computer. Within a few seconds one is elected: the square with the crown.",
  crash:
    "Choose **Crash Node** for the leader, and watch the election timers of the others run out. To see what each node prints about it, choose **Show Node Output** at this step in **Your Lab**.",
  majority:
    "Choose **Crash Node** for the new leader. The last node starts one election after another, and wins none. Then choose **Restart Node** for one of the others, and a leader is elected again.",
  entries:
    "**Submit Entry**, such as `x=1`, while a node is still down. Then choose **Restart Node** for it, and watch it catch up.",
  agree:
    "**Open Replicated Log**, or press **Log Files** on the panel, and find your entry in each `.log`. The links above a log open that node's `.storage`, `.state_machine` and output.",
  report:
    "**Write Lab Report**, add your name and any missing answers, and hand in `lab-report.html`. If your teacher wants paper, choose **Save as PDF**.",
};

/** An exercise for after the lab. It earns no points, so the list in the side bar leaves it out. */
export const extraStep = {
  title: "Extra: break a copy of a log",
  text: "Choose **Break a Copy of a Log**, and change a value. Then hover over the underlined text: it says what is wrong, which section of the paper applies, and which file to compare.",
};

import { unreachable } from "../../raft/index.ts";
import type { Say } from "../../views/wording/index.ts";
import type { RequirementId, Task } from "../marking/index.ts";

// The steps of the lab: their order and their words. The list in the side bar reads them while it runs.
// `UPDATE=1 npm run check` writes the walkthrough, the lab's README and the manual's steps from them.

export type LabStepId = "tour" | RequirementId | "report";

export function labStepsOf({ requirements }: Task): readonly LabStepId[] {
  return ["tour", ...requirements.map(({ id }) => id), "report"];
}

export function titleOf(
  id: LabStepId,
  { entries, practice }: Task,
  isOwnProgram: boolean,
  say: Say,
): string {
  switch (id) {
    case "tour":
      return say("See how Raft works");
    case "leader":
      return say("Elect a leader");
    case "crash":
      return say("Crash the leader");
    case "partition":
      return say("Partition the network, heal it");
    case "entries":
      return entries === 1
        ? say("Store an entry on every node")
        : say("Store {0} entries on every node", entries);
    case "agree":
      return isOwnProgram ? say("The nodes' logs agree") : say("The nodes' files agree");
    case "rules":
      return say("No rule of Raft is broken");
    case "practice":
      if (practice?.puzzles.length === 0) return say("Answer the practice questions");
      return practice?.questions.length === 0
        ? say("Solve the puzzles")
        : say("Solve puzzles, answer questions");
    case "report":
      return say("Write the report");
    default:
      return unreachable(id);
  }
}

/** What the list says of the open step. It must be true before the step is done, and after. */
export function hintOf(id: LabStepId, isOwnProgram: boolean, say: Say): string {
  switch (id) {
    case "tour":
      return say("New to Raft? The tour takes about seven minutes.");
    case "leader":
      return say("The nodes elect a leader within seconds. It is the square with the crown.");
    case "crash":
      return say("When the leader crashes, the other nodes elect a new one. Watch the term.");
    case "partition":
      return say("Cut the leader off from the other nodes. Then heal the network.");
    case "entries":
      return say("Submit an entry while a node is down. Restart that node, and watch its log.");
    case "agree":
      return isOwnProgram
        ? say("Raft Lab compares the logs of your nodes.")
        : say(
            "Each node keeps its entries in a .log file, and its term and vote in a .storage file. Right-click a node below to see its log.",
          );
    case "rules":
      return say("Raft Lab checks the rules while the nodes run.");
    case "practice":
    case "report":
      return "";
    default:
      return unreachable(id);
  }
}

/** How a step is explained to a student who reads it in advance. The texts are Markdown. */
export interface StepGuide {
  readonly text: string;
  /** The commands of the walkthrough's buttons. */
  readonly buttons: readonly { readonly command: string; readonly argument?: object }[];
}

/** A guide for each step of the usual lab. */
export const stepGuides: Partial<Record<LabStepId, StepGuide>> = {
  tour: {
    text: "**Take the Guided Tour** if Raft is new to you. In about seven minutes, you see what Raft is for, elect a leader, crash it, and split the network.",
    buttons: [{ command: "raftLab.startTour" }],
  },
  leader: {
    text: "**Start Raft Cluster** with three nodes. Each has its own socket and files on this computer. Within a few seconds one is elected: the square with the crown.",
    buttons: [{ command: "raftLab.startCluster" }],
  },
  crash: {
    text: "Choose **Crash Node** for the leader, and watch the election timers of the others run out.",
    buttons: [{ command: "raftLab.crashNode" }],
  },
  entries: {
    text: "**Submit Entry**, such as `x=1`, while the old leader is down. Then choose **Restart Node** for it, and watch it catch up.",
    buttons: [{ command: "raftLab.submitEntry" }, { command: "raftLab.restartNode" }],
  },
  agree: {
    text: "Raft Lab compares the files in the folder `raft-lab`, and ticks this step for you. **Open Replicated Log** shows the `.log` of a node.",
    buttons: [{ command: "raftLab.openReplicatedLog" }],
  },
  rules: {
    text: "Raft Lab checks the rules all the time, and ticks this step, too. **Check Cluster Now** shows the result.",
    buttons: [{ command: "raftLab.checkCluster" }],
  },
  report: {
    text: "**Write Lab Report**, add your name and any missing answers, and hand in `lab-report.html`. If your teacher wants paper, choose **Save as PDF**.",
    buttons: [{ command: "raftLab.writeReport", argument: { lab: true } }],
  },
};

/** An exercise for after the lab. It earns no points, so the list in the side bar leaves it out. */
export const extraStep: StepGuide & { readonly title: string } = {
  title: "Extra: break a copy of a log",
  text: "Choose **Break a Copy of a Log**, and change a value. Then hover over the underlined text: it says what is wrong, which section of the paper applies, and which file to compare.",
  buttons: [{ command: "raftLab.breakFile" }],
};

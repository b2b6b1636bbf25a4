import type { Say } from "../../views/wording/index.ts";
import type { Move } from "./next-move.ts";
import type { ProjectKind, WindowSituation } from "./progress.ts";

/** What a student can do with a Raft of their own. The first move leads on. */
export interface ProjectOffer {
  readonly title: string;
  readonly text: string;
  readonly moves: readonly Move[];
}

export function offerFor(project: ProjectKind, situation: WindowSituation, say: Say): ProjectOffer {
  if (project === "ownNodes") {
    return { title: say("Your own nodes"), ...ownNodesOffer(situation, say) };
  }
  return {
    title: say("Your Raft in Go"),
    text: say("See which parts hold, and which bugs are left."),
    moves: [{ kind: "checkLab" }, { kind: "recordTest" }],
  };
}

function ownNodesOffer(
  { cluster, isOwnProgram = false }: WindowSituation,
  say: Say,
): Omit<ProjectOffer, "title"> {
  if (cluster === "none" || cluster === "busy") {
    const text = say("Start them, and then test them with faults.");
    return { text, moves: cluster === "none" ? [{ kind: "startOwnNodes" }] : [] };
  }
  if (!isOwnProgram) return { text: say("To start them, stop the cluster first."), moves: [] };
  return {
    text: say("The test cuts links and crashes nodes. Then it stops them."),
    moves: [{ kind: cluster === "hidden" ? "closeSimulation" : "testWithFaults" }],
  };
}

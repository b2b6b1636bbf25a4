import type { Button, Checklist, Item, Note } from "../../views/checklist/index.ts";
import type { Say } from "../../views/wording/index.ts";
import { isFinding, type MarkedRequirement } from "../marking/index.ts";
import { nextMove, type Move } from "./next-move.ts";
import type { LabProgress, WindowSituation } from "./progress.ts";
import { labelOf, titleOf } from "./words.ts";

export interface LabChecklist {
  readonly checklist: Checklist;
  /** The move of each button, by its key. */
  readonly moves: ReadonlyMap<string, Move>;
}

interface Step extends Pick<Item, "id" | "title" | "state" | "text"> {
  readonly move: Move | null;
}

/** The lab as a list: the tour, each requirement of the task, and the report. */
export function checklistOf(
  progress: LabProgress,
  situation: WindowSituation,
  say: Say,
): LabChecklist {
  const tour = tourStep(situation, say);
  const steps = [...requirementSteps(progress, situation, say), reportStep(progress, say)];
  // The tour earns no points, so it does not hold up a student who has begun without it.
  const next =
    tour.state === "open" && !progress.hasBegun && sumOf(progress.requirements, "points") === 0
      ? tour
      : (steps.find(({ state }) => state === "open") ?? steps.at(-1));
  const moves = new Map<string, Move>();
  const buttonOf = (move: Move | null, isPrimary: boolean): Button | null => {
    const key = JSON.stringify(move);
    // Two steps often wait for the same move. Only the first offers it.
    if (move === null || moves.has(key)) return null;
    moves.set(key, move);
    return { key, label: labelOf(move, say), isPrimary };
  };
  const stateTexts = { done: say("done"), open: say("to do"), broken: say("failed") };
  const items = [tour, ...steps].map((step): Item => {
    const { id, title, state, text, move } = step;
    const button = buttonOf(move, step === next);
    return { id, title, state, stateText: stateTexts[state], text, button };
  });
  return { checklist: { note: noteOf(progress, buttonOf, say), items }, moves };
}

function noteOf(
  { taskFile, requirements }: LabProgress,
  buttonOf: (move: Move, isPrimary: boolean) => Button | null,
  say: Say,
): Note | null {
  if (taskFile === null) return null;
  const { path, name, problem } = taskFile;
  if (problem === null) {
    const [points, most] = [sumOf(requirements, "points"), sumOf(requirements, "most")];
    const text = say("{0} of {1} points for the task in {2}", points, most, name);
    return { text, isProblem: false, button: null };
  }
  const text = say("{0} This list shows the usual lab instead.", problem);
  return { text, isProblem: true, button: buttonOf({ kind: "openTask", path }, false) };
}

function tourStep({ isTourTaken }: WindowSituation, say: Say): Step {
  const title = say("See how Raft works");
  if (isTourTaken) return { id: "tour", title, state: "done", text: "", move: null };
  return { id: "tour", title, state: "open", text: "", move: { kind: "takeTour" } };
}

function requirementSteps(
  progress: LabProgress,
  situation: WindowSituation,
  say: Say,
): readonly Step[] {
  const { task, requirements, hasBegun } = progress;
  // Until a leader is elected, every later step would only say that there is none.
  const waiting = requirements.find(({ id, verdict }) => id === "leader" && verdict !== "met");
  return requirements.map((requirement): Step => {
    const { id, verdict } = requirement;
    // The judge reads the run from a file, but the student has saved none.
    const reason = requirement.reason.replaceAll("the saved run", "your run");
    const step = { id, title: titleOf(id, task, situation, say) };
    if (verdict === "met") return { ...step, state: "done", text: "", move: null };
    const move = nextMove(requirement, situation);
    if (id === "practice") {
      return { ...step, state: "open", text: practiceText(requirement, say), move };
    }
    if (isFinding(requirement)) {
      const text =
        situation.isOwnProgram === true
          ? reason
          : say("{0} If you edited a file, undo your change.", reason);
      return { ...step, state: "broken", text, move };
    }
    if (waiting !== undefined && requirement !== waiting) {
      return { ...step, state: "open", text: "", move: null };
    }
    const isElecting = requirement === waiting && move === null;
    const text = isElecting ? say("Waiting for the first election…") : hasBegun ? reason : "";
    return { ...step, state: "open", text, move };
  });
}

function practiceText({ practice, place, reason }: MarkedRequirement, say: Say): string {
  // Without a place, the file with the answers cannot be read, and the reason says why.
  if (practice === undefined || place === null) return reason;
  const puzzles = practice.items.filter(({ kind }) => kind === "puzzle");
  const solved = puzzles.filter(({ verdict }) => verdict === "met").length;
  const questions = practice.items.filter(({ kind }) => kind === "questions");
  const [right, asked] = [sumOf(questions, "points"), sumOf(questions, "most")];
  return [
    ...(puzzles.length === 0 ? [] : [say("Puzzles solved: {0} of {1}.", solved, puzzles.length)]),
    ...(asked === 0 ? [] : [say("Right answers: {0} of {1}.", right, asked)]),
  ].join(" ");
}

function reportStep({ task, report, requirements }: LabProgress, say: Say): Step {
  const step = { id: "report", title: say("Write the report"), state: "open" } as const;
  const [points, most] = [sumOf(requirements, "points"), sumOf(requirements, "most")];
  if (report === null)
    return { ...step, text: "", move: points > 0 ? { kind: "writeReport" } : null };
  if (report.points < points) {
    const text = say("The report is out of date: it earns {0} of {1} points.", report.points, most);
    return { ...step, text, move: { kind: "updateReport" } };
  }
  if (!report.hasQuestions) {
    const text = say("Your task has a question that is not in the report yet.");
    return { ...step, text, move: { kind: "updateReport" } };
  }
  const missing = [
    ...(report.hasName ? [] : [say("Your name is missing.")]),
    ...(report.unanswered === 1 ? [say("1 question has no answer.")] : []),
    ...(report.unanswered > 1 ? [say("{0} questions have no answer.", report.unanswered)] : []),
    ...(report.points < most
      ? [say("So far the report earns {0} of {1} points.", report.points, most)]
      : []),
  ];
  const move = { kind: "openReport" } as const;
  if (missing.length > 0) return { ...step, text: missing.join(" "), move };
  const text =
    task.practice === undefined
      ? say("Hand in {0}. It earns all {1} points for the run.", report.name, most)
      : say("Hand in {0}. It earns all {1} points of this list.", report.name, most);
  return { ...step, state: "done", text, move };
}

type Points = Pick<MarkedRequirement, "points" | "most">;

function sumOf(marked: readonly Points[], field: keyof Points): number {
  return marked.reduce((sum, each) => sum + each[field], 0);
}

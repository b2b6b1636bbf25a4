import type { Translate } from "../../../views/wording/index.ts";
import type { MarkedRequirement } from "../marking/index.ts";
import { labQuestions } from "../report/index.ts";
import { missingText } from "./missing-text.ts";
import { nextChecklistAction } from "./next-action.ts";
import type { LabProgress, LabWindowState } from "./progress.ts";
import type { StepStatus } from "./step-status.ts";

/**
 * An entry on every node earns the points of its step. But the step's question is about a node that was down, so
 * the step stays open until such a node has caught up. Undefined if the checker's verdict says everything.
 */
export function catchUpStepStatus(
  entries: MarkedRequirement,
  { catchUp, task, answers, report }: LabProgress,
  windowState: LabWindowState,
  t: Translate,
): StepStatus | undefined {
  if (entries.verdict !== "met" || catchUp === null || catchUp.kind === "done") return undefined;
  const asked = labQuestions(t)["entries"];
  const isAnswered = answers.some(({ question, answer }) => question === asked && answer !== "");
  if (isAnswered || report?.met.includes("entries") === true) return undefined;
  const { cluster } = windowState;
  const down = typeof cluster === "object" ? cluster.down : [];
  if (catchUp.kind === "due") {
    const { node, index } = catchUp;
    const kind = down.includes(node) ? "down" : "behind";
    const lacking: MarkedRequirement = { ...entries, shortfall: { kind, node, index } };
    const action = nextChecklistAction(lacking, task, windowState);
    return { state: "open", text: missingText(lacking, task, windowState, t), action };
  }
  const next: MarkedRequirement =
    down.length === 0
      ? { ...entries, id: "crash" }
      : { ...entries, shortfall: { kind: "fewSubmitted", count: 0 } };
  return {
    state: "open",
    text: t("No node has had to catch up on one of your entries yet."),
    action: nextChecklistAction(next, task, windowState),
  };
}

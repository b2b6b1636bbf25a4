import { firstSentence } from "../../../platform/index.ts";
import { showsRuleViolation, type MarkedRequirement } from "../marking/index.ts";
import { hasTeachersTask, type LabProgress, type LabWindowState } from "./progress.ts";
import { statusTexts } from "./status-texts.ts";
import type { StepStatus } from "./step-status.ts";

/** Of a larger cluster, the student need not open every log. */
const enoughLogs = 3;

/** False while the logs cannot show that every node has stored the entries. An earlier look does not count. */
export function areLogsWorthSeeing({ requirements }: Pick<LabProgress, "requirements">): boolean {
  return requirements.every(({ id, verdict }) => {
    return verdict === "met" || (id !== "leader" && id !== "entries");
  });
}

/** Whether a line of the nodes' files shows a fault. All such faults belong to the step with the files. */
export function isFindingInFiles(requirement: MarkedRequirement): boolean {
  return showsRuleViolation(requirement) && requirement.place?.line != null;
}

/**
 * The step in which the student compares the files. Undefined if there are none to look at, and the checker's
 * verdict says everything.
 */
export function filesStepStatus(
  progress: LabProgress,
  { editorError, seenLogs = [], isOwnProgram = false }: LabWindowState,
): StepStatus | undefined {
  const { requirements, logs, fileError } = progress;
  const error = editorError ?? fileError;
  if (error !== undefined) {
    const { file, line } = error;
    // A diagnostic of the editor has only its whole message, which is too long for the list.
    const fact = error === editorError ? firstSentence(error.text) : error.text;
    const found = `See line ${line} of ${file}. ${fact}`;
    const action = { kind: "showFault", file, line } as const;
    if (!isOwnProgram) {
      const text = `${found} If you edited a file, undo your change and save.`;
      return { state: "broken", text, action };
    }
    const costsPoints = requirements.some(isFindingInFiles);
    return {
      state: "broken",
      text: costsPoints || !hasTeachersTask(progress) ? found : `${found} This costs no points.`,
      action,
    };
  }
  const isAgreed = requirements.some(({ id, verdict }) => id === "agree" && verdict === "met");
  if (!isAgreed || logs.length === 0) return undefined;
  if (!areLogsWorthSeeing(progress)) return { state: "open", text: "", action: null };
  const wanted = Math.min(logs.length, enoughLogs);
  if (seenLogs.length < wanted) {
    // In a small window the logs open as tabs, so the button alone does not complete the step.
    const text = seenLogs.length === 0 ? "" : statusTexts().logsSeen(seenLogs.length, wanted);
    return { state: "open", text, action: { kind: "openLogs" } };
  }
  const files = seenLogs
    .slice(0, enoughLogs)
    .map((log) => `${log.slice(0, -".log".length)}.storage`);
  const action = isOwnProgram ? null : ({ kind: "showVotes", files } as const);
  return { state: "done", text: agreementText(progress), action };
}

function agreementText({ lags }: LabProgress): string {
  if (lags === undefined) return statusTexts().logsDiffer();
  return lags.length === 0 ? statusTexts().logsAgree() : statusTexts().behind(lags);
}

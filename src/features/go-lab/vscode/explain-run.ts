import { env, window, workspace } from "vscode";
import { runName } from "../../../commands/index.ts";
import { explainRunAsMarkdown } from "./run-explanation.ts";
import type { RunExplained } from "../../../hosts/vscode/ui/api.ts";
import {
  notifyWithButtons,
  refuse,
  showDoneStatus,
  type Refused,
} from "../../../hosts/vscode/ui/notifications.ts";
import type { ClusterPanel } from "../../../hosts/vscode/window/panel.ts";

/** Opens a new document that explains what led to the first error in the run on the panel. */
export async function explainRun({
  run,
}: Pick<ClusterPanel, "run">): Promise<RunExplained | Refused> {
  if (run === undefined) {
    return refuse("There is no run to explain. Record a test or open a run first.");
  }
  const { history, members } = run;
  const { diagnoses } = run.description;
  const title = runName(run) ?? "A Raft cluster";
  const text = explainRunAsMarkdown({ history, members, title, diagnoses });
  const document = await workspace.openTextDocument({ language: "markdown", content: text });
  await window.showTextDocument(document);
  void offerCopy(text);
  return { text };
}

async function offerCopy(text: string): Promise<void> {
  const question = "You can copy this explanation and paste it into a question.";
  if ((await notifyWithButtons("information", question, [{ label: "Copy" }])) === undefined) return;
  await env.clipboard.writeText(text);
  showDoneStatus("Explanation copied");
}

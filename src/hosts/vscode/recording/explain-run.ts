import { env, l10n, window, workspace } from "vscode";
import type { Source } from "../../../views/panel/index.ts";
import { unreachable } from "../../../raft/index.ts";
import { explanationOf } from "../../../views/presenter/index.ts";
import type { RunExplained } from "../ui/api.ts";
import { choose, refuse, sayDone, type Refused } from "../ui/notifications.ts";
import type { ClusterPanel } from "../window/panel.ts";
import { say } from "../ui/say.ts";

/** Opens a new document that explains what led to the first error in the run on the panel. */
export async function explainRun({
  explored,
}: Pick<ClusterPanel, "explored">): Promise<RunExplained | Refused> {
  if (explored === undefined) {
    return refuse(l10n.t("There is no run to explain. Record a test or open a run first."));
  }
  const { exploration, members, source } = explored;
  const text = explanationOf({ exploration, members, title: titleOf(source()) }, say);
  const document = await workspace.openTextDocument({ language: "markdown", content: text });
  await window.showTextDocument(document);
  void offerCopy(text);
  return { text };
}

async function offerCopy(text: string): Promise<void> {
  const question = l10n.t("You can copy this explanation and paste it into a question.");
  if ((await choose("information", question, [{ label: l10n.t("Copy") }])) === undefined) return;
  await env.clipboard.writeText(text);
  sayDone(l10n.t("The explanation is copied"));
}

function titleOf(source: Source): string {
  switch (source.kind) {
    case "recording":
      return source.test;
    case "scenario":
      return source.title;
    case "run":
      return source.name;
    case "live":
    case "stopped":
    case "simulated":
      return l10n.t("A Raft cluster");
    default:
      return unreachable(source);
  }
}

import { html, type TemplateResult } from "lit";
import { unreachable } from "../../../raft/index.ts";
import type { NodeOutputCommand, NoOutputReason, Translations } from "../protocol.ts";
import { createTranslator, type Translate } from "../../wording/index.ts";

/** The page while there is no node output to show. */
export function closedPage(
  { why, strings }: { readonly why: NoOutputReason; readonly strings: Translations },
  run: (command: NodeOutputCommand) => void,
): TemplateResult {
  const t = createTranslator(strings);
  return html` <p>${textOf(why, t)}</p>
    <div class="buttons" ?hidden=${why !== "noCluster"}>
      <button class="button primary" @click=${() => run("startCluster")}>
        <i class="codicon codicon-play" aria-hidden="true"></i>${t("Start Raft Cluster")}
      </button>
      <button class="button" @click=${() => run("startTour")}>
        <i class="codicon codicon-mortar-board" aria-hidden="true"></i>${t("Take the Guided Tour")}
      </button>
    </div>`;
}

function textOf(why: NoOutputReason, t: Translate): string {
  switch (why) {
    case "noCluster":
      return t("The output of every node appears here, side by side.");
    case "starting":
      return t("The cluster is starting");
    case "stopping":
      return t("The cluster is stopping");
    case "playedLog":
      return t("The panel plays a log. The output of its nodes is the log itself.");
    default:
      return unreachable(why);
  }
}

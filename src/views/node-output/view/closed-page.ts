import { html, type TemplateResult } from "lit";
import { unreachable } from "../../../raft/index.ts";
import type { NodeOutputCommand, NoOutputReason } from "../protocol.ts";

/** The page while there is no node output to show. */
export function closedPage(
  { why }: { readonly why: NoOutputReason },
  run: (command: NodeOutputCommand) => void,
): TemplateResult {
  return html` <p>${textOf(why)}</p>
    <div class="buttons" ?hidden=${why !== "noCluster"}>
      <button class="button primary" @click=${() => run("startCluster")}>
        <i class="codicon codicon-play" aria-hidden="true"></i>${"Start Raft Cluster"}
      </button>
      <button class="button" @click=${() => run("startTour")}>
        <i class="codicon codicon-mortar-board" aria-hidden="true"></i>${"Take the Guided Tour"}
      </button>
    </div>`;
}

function textOf(why: NoOutputReason): string {
  switch (why) {
    case "noCluster":
      return "The output of every node appears here, side by side.";
    case "starting":
      return "The cluster is starting";
    case "stopping":
      return "The cluster is stopping";
    case "playedLog":
      return "The panel plays a log. The output of its nodes is the log itself.";
    default:
      return unreachable(why);
  }
}

import { html, type TemplateResult } from "lit";
import type { Send } from "../../drawing/view/view.ts";
import type { SourceInfo } from "../../protocol/protocol.ts";

/** Back to Your Cluster, or Back to the Original. */
export function wayBackButton(
  { id, label, isOwnCluster }: NonNullable<SourceInfo["wayBack"]>,
  content: TemplateResult | string,
  send: Send,
): TemplateResult {
  const goBack = () => {
    send({ kind: "showRun", id });
    if (isOwnCluster) send({ kind: "run", command: "goLive" });
  };
  return html`<button
    class="tool is-button is-primary way-back"
    aria-label=${label}
    title=${`${label}. This run stays open.`}
    @click=${goBack}
  >
    ${content}
  </button>`;
}

import { html, render } from "lit";
import { createTranslator } from "../../wording/index.ts";
import { html as element } from "../drawing/view/html.ts";
import { isolateButtonKeys } from "../drawing/view/roving-tabindex.ts";
import type { Send, View } from "../drawing/view/view.ts";
import type { PanelModel } from "../model.ts";

/** The note above a lesson or the tour while the user's cluster runs. The side bar still shows that cluster. */
export class HiddenClusterView implements View {
  readonly element = element("section", "hidden-cluster");
  readonly #send: Send;

  constructor(send: Send) {
    this.#send = send;
    this.element.hidden = true;
    this.element.addEventListener("keydown", isolateButtonKeys);
  }

  draw({ picture, strings }: PanelModel): void {
    const cluster = picture?.source.hiddenCluster;
    this.element.toggleAttribute("hidden", cluster === undefined);
    if (cluster === undefined) return;
    const t = createTranslator(strings);
    const text = cluster.isPaused
      ? t("These nodes are simulated. Your cluster is paused.")
      : t("These nodes are simulated. Your cluster is still running.");
    const goBack = () => this.#send({ kind: "showRun", id: cluster.id });
    this.element.ariaLabel = t("Your cluster");
    render(
      html`<span>${text}</span>
        <button class="link-button" @click=${goBack}>${t("Back to Your Cluster")}</button>`,
      this.element,
    );
  }
}

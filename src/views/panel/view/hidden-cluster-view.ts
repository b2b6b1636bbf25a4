import { html, render } from "lit";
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

  draw({ picture }: PanelModel): void {
    const cluster = picture?.source.hiddenCluster;
    this.element.toggleAttribute("hidden", cluster === undefined);
    if (cluster === undefined) return;
    const text = cluster.isPaused
      ? "These nodes are simulated. Your cluster is paused."
      : document.body.classList.contains("in-browser")
        ? "Your own cluster waits until you return."
        : "These nodes are simulated. Your cluster is still running.";
    const goBack = () => this.#send({ kind: "showRun", id: cluster.id });
    this.element.ariaLabel = "Your cluster";
    render(
      html`<span>${text}</span>
        <button class="link-button" @click=${goBack}>Back to Your Cluster</button>`,
      this.element,
    );
  }
}

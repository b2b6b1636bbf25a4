import { html as template, nothing, render } from "lit";
import type { PanelModel } from "../../model.ts";
import { hasDiagnosis } from "../../protocol/protocol.ts";
import { nodeNameLookup } from "../../cluster/node-status.ts";
import { html } from "../../drawing/view/html.ts";
import { isolateButtonKeys } from "../../drawing/view/roving-tabindex.ts";
import type { Send } from "../../drawing/view/view.ts";

type Shown = "events" | "prints" | "node";

/** Lets the user choose what the list shows: the events, all prints, or those of the selected node. */
export class PrintSwitch {
  readonly element = html("div", "print-switch");
  readonly #send: Send;
  readonly #changed: () => void;
  /** Undefined until the user has chosen. */
  #wanted: Shown | undefined;
  #asked = "";
  #drawn = "";

  constructor(send: Send, changed: () => void) {
    this.#send = send;
    this.#changed = changed;
    this.element.hidden = true;
    this.element.addEventListener("keydown", isolateButtonKeys);
  }

  /** Also asks the host for other prints if the choice, the selection or the filter has changed. */
  draw({ picture, selection }: PanelModel, filter: string): void {
    if (picture?.prints == null) return;
    const selected = selection?.kind === "node" ? selection.node : null;
    const { count } = picture.prints;
    const wanted =
      this.#wanted ?? (hasDiagnosis(picture.source) && count > 0 ? "prints" : "events");
    const shown = wanted === "node" && selected === null ? "prints" : wanted;
    const choice = {
      isAlone: shown !== "events",
      node: shown === "node" ? selected : null,
      filter,
    };
    const asked = JSON.stringify(choice);
    if (asked !== this.#asked) this.#send({ kind: "choosePrints", choice });
    this.#asked = asked;
    const drawn = `${shown} ${selected} ${count}`;
    if (drawn === this.#drawn) return;
    this.#drawn = drawn;
    const button = (each: Shown, text: unknown) =>
      template`<button aria-pressed=${String(each === shown)} @click=${() => this.#choose(each)}>${text}</button>`;
    this.element.hidden = false;
    render(
      template`${button("events", "Events")}
        ${button("prints", template`${"Prints"} <span class="print-count">${count}</span>`)}
        ${selected === null ? nothing : button("node", `Prints of ${nodeNameLookup(picture)(selected)}`)}`,
      this.element,
    );
  }

  #choose(wanted: Shown): void {
    this.#wanted = wanted;
    this.#changed();
  }
}

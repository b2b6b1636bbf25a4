import type { PanelModel } from "../model.ts";
import { html } from "../drawing/view/html.ts";

/** Covers the page if something went wrong in it, so that the page is not just blank or frozen. */
export class FailedView {
  readonly element = html("div", "failed");

  constructor() {
    this.element.setAttribute("role", "alert");
    this.element.hidden = true;
  }

  show(error: unknown, { picture, lacking = picture?.source.lacking }: PanelModel): void {
    if (!this.element.hidden) return;
    const detail = error instanceof Error ? (error.stack ?? error.message) : String(error);
    // Only an editor has every command, and only there the panel is a tab that can be closed.
    const advice =
      lacking === undefined
        ? "Close it and open it again; the cluster itself is not affected."
        : "Load the page again.";
    this.element.hidden = false;
    this.element.replaceChildren(
      html("b", "", "The panel stopped because of an error."),
      html("p", "", advice),
      html("pre", "muted", detail.slice(0, 2000)),
    );
  }
}

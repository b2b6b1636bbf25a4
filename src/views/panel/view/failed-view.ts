import type { Strings } from "../protocol/protocol.ts";
import { sayIn } from "../../wording/index.ts";
import { html } from "../drawing/view/html.ts";

/** Covers the page if something went wrong in it, so that the page is not just blank or frozen. */
export class FailedView {
  readonly element = html("div", "failed");

  constructor() {
    this.element.setAttribute("role", "alert");
    this.element.hidden = true;
  }

  show(error: unknown, strings: Strings): void {
    if (!this.element.hidden) return;
    const say = sayIn(strings);
    const detail = error instanceof Error ? (error.stack ?? error.message) : String(error);
    this.element.hidden = false;
    this.element.replaceChildren(
      html("b", "", say("The panel stopped because of an error.")),
      html("p", "", say("Close it and open it again; the cluster itself is not affected.")),
      html("pre", "muted", detail.slice(0, 2000)),
    );
  }
}

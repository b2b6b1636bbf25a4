import { codicon, html } from "./html.ts";
import { isolateButtonKeys } from "./roving-tabindex.ts";
import type { Send } from "./view.ts";

/** The small button at the end of a line that opens the debugger at the line's moment. */
export function debugButton(seq: number, send: Send): HTMLElement {
  const button = html("button", "tool debug-moment", codicon("debug-alt"));
  button.title = "Debug This Moment";
  button.setAttribute("aria-label", button.title);
  button.addEventListener("click", () => send({ kind: "run", command: "debugMoment", seq }));
  button.addEventListener("keydown", isolateButtonKeys);
  return button;
}

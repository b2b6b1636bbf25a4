import { bareTimeText, type Say } from "../../../wording/index.ts";
import { iconOf } from "../event-filter.ts";
import { leftOverText, printPlace, type ListLine } from "../print-list.ts";
import type { PrintLine } from "../../protocol/protocol.ts";
import { codicon, html } from "../../drawing/view/html.ts";
import { keepForButton } from "../../drawing/view/rove.ts";
import type { Send } from "../../drawing/view/view.ts";

/** One line of the list of events. */
export interface EventRow {
  readonly element: HTMLElement;
  /** The part that leads to the line's moment. */
  readonly button: HTMLElement;
  /** The link from a print to the student's code. */
  readonly link?: HTMLElement;
}

export function eventRow(line: ListLine, say: Say, send: Send): EventRow {
  if ("icon" in line) {
    const { icon, text, section } = line;
    const button = buttonOf(line, icon, codicon(iconOf(icon)), text);
    button.append(html("span", "event-section", section));
    button.title = text;
    return { element: button, button };
  }
  if (line.kind === "print") return printRow(line, say, send);
  const button = buttonOf(line, "folded", codicon("ellipsis"), say("{0} prints", line.count));
  return { element: button, button };
}

function printRow(print: PrintLine, say: Say, send: Send): EventRow {
  const { by, isLeftOver, text, file, line } = print;
  const who = isLeftOver ? `${by} ${leftOverText(say)}` : by;
  const words = who === null ? [text] : [html("span", "print-by", `${who}: `), text];
  const button = buttonOf(print, "print", codicon("quote"), ...words);
  button.title = text;
  // A process prints lines, and does not say where in its code.
  if (file === "") return { element: button, button };
  const link = html("button", "link-button print-place", printPlace(print));
  link.title = say("Go to Code");
  link.tabIndex = -1;
  link.addEventListener("click", () => send({ kind: "run", command: "goToCode", file, line }));
  link.addEventListener("keydown", keepForButton);
  return { element: html("div", "print-row", button, link), button, link };
}

function buttonOf(
  { seq, time }: ListLine,
  look: string,
  sign: HTMLElement,
  ...words: readonly (Node | string)[]
): HTMLElement {
  const when = html("span", "event-time", bareTimeText(time));
  const button = html("div", `event is-${look}`, when, sign, html("span", "event-text", ...words));
  button.setAttribute("role", "button");
  button.tabIndex = -1;
  button.dataset["seq"] = String(seq);
  return button;
}

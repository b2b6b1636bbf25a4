import { bareMomentTime } from "../../cluster/moment-time.ts";
import { iconOf } from "../event-filter.ts";
import { printedAfterCrashText, printLocation, type ListLine } from "../print-list.ts";
import {
  canBeDebugged,
  hostSupports,
  type PrintLine,
  type SourceInfo,
} from "../../protocol/protocol.ts";
import { debugButton } from "../../drawing/view/debug-button.ts";
import { codicon, html } from "../../drawing/view/html.ts";
import { isolateButtonKeys } from "../../drawing/view/roving-tabindex.ts";
import type { Send } from "../../drawing/view/view.ts";

/** One line of the list of events. */
export interface EventRow {
  readonly element: HTMLElement;
  /** The part that leads to the line's moment. */
  readonly button: HTMLElement;
  /** The buttons after it: the link from a print to its code, and the debugger. */
  readonly extras: readonly HTMLElement[];
}

export function eventRow(line: ListLine, source: SourceInfo, send: Send): EventRow {
  const button = momentButton(line);
  button.prepend(html("span", "event-time", bareMomentTime(source, line.time)));
  const kind = "icon" in line ? "event" : line.kind;
  // A process prints lines, and does not say where in its code.
  const hasLocation = "file" in line && line.file !== "";
  const hasEditor = hostSupports(source, "goToCode");
  const location =
    hasLocation && !hasEditor ? [html("span", "muted print-place", printLocation(line))] : [];
  const extras = [
    ...(hasLocation && hasEditor ? [locationLink(line, send)] : []),
    ...(canBeDebugged(source) && kind !== "folded" ? [debugButton(line.seq, send)] : []),
  ];
  const after = [...location, ...extras];
  if (after.length === 0) return { element: button, button, extras };
  return { element: html("div", `list-row ${kind}-row`, button, ...after), button, extras };
}

function momentButton(line: ListLine): HTMLElement {
  if ("icon" in line) {
    const { icon, text, section } = line;
    const button = buttonOf(line, icon, codicon(iconOf(icon)), text);
    button.append(html("span", "event-section", section));
    button.title = text;
    return button;
  }
  if (line.kind === "folded") {
    return buttonOf(line, "folded", codicon("ellipsis"), `${line.count} prints`);
  }
  const { by, isLeftOver, text } = line;
  const who = isLeftOver ? `${by} ${printedAfterCrashText()}` : by;
  const content = who === null ? [text] : [html("span", "print-by", `${who}: `), text];
  const button = buttonOf(line, "print", codicon("quote"), ...content);
  button.title = text;
  return button;
}

function locationLink(print: PrintLine, send: Send): HTMLElement {
  const { file, line } = print;
  const link = html("button", "link-button print-place", printLocation(print));
  link.title = "Go to Code";
  link.addEventListener("click", () => send({ kind: "run", command: "goToCode", file, line }));
  link.addEventListener("keydown", isolateButtonKeys);
  return link;
}

function buttonOf(
  { seq }: ListLine,
  look: string,
  sign: HTMLElement,
  ...content: readonly (Node | string)[]
): HTMLElement {
  const button = html("div", `event is-${look}`, sign, html("span", "event-text", ...content));
  button.setAttribute("role", "button");
  button.tabIndex = -1;
  button.dataset["seq"] = String(seq);
  return button;
}

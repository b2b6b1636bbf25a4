import type { PanelModel } from "../../model.ts";
import { traitsOf, type MarkPictureKind, type PanelPicture } from "../../protocol/protocol.ts";
import { isLostFlight } from "../../ring/message-position.ts";
import { branchMarks } from "../marks.ts";
import { html } from "../../drawing/view/html.ts";
import { markIcon } from "./mark-icon.ts";
import { svg } from "../../drawing/view/svg.ts";
import { printIconPath } from "./prints.ts";
import type { View } from "../../drawing/view/view.ts";

type Meaning = readonly [sign: { readonly className: string; readonly d: string }, text: string];

/** Explains the kinds of marks that the timeline has. */
export class TimelineLegend implements View {
  readonly element = html("div", "timeline-legend");
  #drawn:
    | (Pick<PanelPicture, "runs" | "printMarks"> &
        Pick<PanelPicture["timeline"], "marks"> & { readonly hasLost: boolean })
    | null = null;

  draw({ picture }: PanelModel): void {
    if (picture === null) return;
    const { runs, timeline, printMarks } = picture;
    const drawn = this.#drawn;
    const hasLost = picture.messages.some(isLostFlight);
    const hasSameMarks =
      timeline.marks === drawn?.marks && runs === drawn.runs && printMarks === drawn.printMarks;
    if (hasSameMarks && hasLost === drawn.hasLost) return;
    this.#drawn = { marks: timeline.marks, runs, printMarks, hasLost };
    const kinds = new Set([...timeline.marks, ...branchMarks(runs)].map(({ kind }) => kind));
    const shown = meanings(traitsOf(picture.source).downWord === "stopped")
      .filter(([kind]) => kinds.has(kind))
      .map(([kind, text]): Meaning => [markIcon(kind), text]);
    if (picture.source.logSummary?.ends?.some(({ from, to }) => from < to) === true)
      shown.push([{ className: "lane-end", d: "M-5.5 -3h11v6h-11z" }, "may still lead"]);
    if (picture.nodes.some(({ logged }) => logged !== undefined))
      shown.push([{ className: "lane-unknown", d: "M-6 0h12" }, "role unknown"]);
    if (printMarks !== null)
      shown.push([{ className: "timeline-print", d: printIconPath }, "print"]);
    if (hasLost) shown.push([{ className: "message-lost", d: "M-4 -4h8M0 -4v9" }, "lost message"]);
    if (shown.map(([, text]) => text).join("") === this.element.textContent) return;
    this.element.replaceChildren(...shown.map(item));
  }
}

function meanings(areStops: boolean): readonly (readonly [MarkPictureKind, string])[] {
  return [
    ["election", "election"],
    ["leader", "new leader"],
    ["submit", "submit"],
    ["commit", "commit"],
    ["crash", areStops ? "stop" : "crash"],
    ["restart", areStops ? "start" : "restart"],
    ["cut", "network fault"],
    ["heal", "healed"],
    ["branch", "branch"],
    ["finding", "finding"],
  ];
}

function item([{ className, d }, text]: Meaning): HTMLElement {
  const box = { width: 12, height: 12, viewBox: "-6 -6 12 12", "aria-hidden": "true" };
  const sign = svg("svg", box, svg("g", { class: className }, svg("path", { d })));
  return html("span", "legend-item", sign, text);
}

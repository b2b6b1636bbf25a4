import { sayIn, type Say } from "../../wording/index.ts";
import type { Model } from "../model.ts";
import type { MarkKind, Picture } from "../protocol.ts";
import { branchMarks } from "../tape-marks.ts";
import { html } from "./html.ts";
import { markSign } from "./mark-shape.ts";
import { svg } from "./svg.ts";
import type { View } from "./view.ts";

/** Explains the kinds of marks that the timeline has. */
export class TapeKey implements View {
  readonly element = html("div", "tape-key");
  #drawn: (Pick<Picture, "runs"> & Pick<Picture["tape"], "marks">) | null = null;

  draw({ picture, strings }: Model): void {
    if (picture === null) return;
    const { runs, tape } = picture;
    if (tape.marks === this.#drawn?.marks && runs === this.#drawn.runs) return;
    this.#drawn = { marks: tape.marks, runs };
    const say = sayIn(strings);
    const kinds = new Set([...tape.marks, ...branchMarks(runs, say)].map(({ kind }) => kind));
    const shown = meanings(say).filter(([kind]) => kinds.has(kind));
    if (shown.map(([, text]) => text).join("") === this.element.textContent) return;
    this.element.replaceChildren(...shown.map(([kind, text]) => item(kind, text)));
  }
}

function meanings(say: Say): readonly (readonly [MarkKind, string])[] {
  return [
    ["election", say("election")],
    ["leader", say("new leader")],
    ["submit", say("submit")],
    ["commit", say("commit")],
    ["crash", say("crash")],
    ["restart", say("restart")],
    ["cut", say("network fault")],
    ["heal", say("healed")],
    ["branch", say("branch")],
    ["violation", say("violation")],
  ];
}

function item(kind: MarkKind, text: string): HTMLElement {
  const { className, d } = markSign(kind);
  const box = { width: 12, height: 12, viewBox: "-6 -6 12 12", "aria-hidden": "true" };
  const sign = svg("svg", box, svg("g", { class: className }, svg("path", { d })));
  return html("span", "legend-item", sign, text);
}

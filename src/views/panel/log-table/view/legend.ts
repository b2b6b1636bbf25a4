import { html } from "../../drawing/view/html.ts";
import { svg } from "../../drawing/view/svg.ts";
import { termColour } from "../../../frame/view/index.ts";
import type { LogTableContext } from "./context.ts";

/** Explains the signs that Details adds to the log table. */
export class LogTableLegend {
  readonly element = html("div", "log-table-legend");
  #drawn = "";

  draw({ model: { leader, rows }, shape }: LogTableContext): void {
    const term = leader?.currentTerm ?? 0;
    const has = {
      match: rows.some(({ matchIndex }) => matchIndex !== null),
      next: rows.some(({ nextIndex }) => nextIndex !== null),
      unsaved: rows.some(({ cells }) => cells.some(({ isSaved }) => !isSaved)),
    };
    const key = JSON.stringify(shape.hasLane && [term, has]);
    if (key === this.#drawn) return;
    this.#drawn = key;
    this.element.hidden = !shape.hasLane;
    this.element.style.setProperty("--leader", termColour(term));
    const items = [
      has.match && item("match", "matchIndex", dot(3.2)),
      has.next && item("next", "nextIndex", "M5 2l4 7h-8z"),
      has.unsaved && item("cell-unsaved", "not durable", dot(3)),
    ];
    this.element.replaceChildren(...items.filter((each) => each !== false));
  }
}

function item(className: string, text: string, d: string): HTMLElement {
  const sign = svg("path", { class: className, d });
  const picture = svg("svg", { width: 12, height: 12, "aria-hidden": "true" }, sign);
  return html("span", "key-item", picture, text);
}

function dot(radius: number): string {
  return `M${5 - radius} 6a${radius} ${radius} 0 1 1 ${2 * radius} 0a${radius} ${radius} 0 1 1 ${-2 * radius} 0Z`;
}

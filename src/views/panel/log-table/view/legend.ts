import { isEmpty, type LogTableModel } from "../model.ts";
import type { LogTableShape } from "../shape.ts";
import type { Say } from "../../../wording/index.ts";
import { hatchOf } from "../../drawing/view/hatch.ts";
import { html } from "../../drawing/view/html.ts";
import { logTableHatch } from "./cell.ts";
import { svg, termColour } from "../../drawing/view/svg.ts";

/** Explains the signs that are in the log table. */
export class LogTableLegend {
  readonly element = html("div", "log-table-legend");
  #drawn = "";

  draw(
    { leader, rows, last, hasEmptyEntry }: LogTableModel,
    { density }: LogTableShape,
    width: number,
    say: Say,
  ): void {
    const term = leader?.currentTerm ?? 0;
    const isLog = rows.some(({ node }) => node.logged !== undefined);
    const isBare = isLog && last === 0;
    const isFull = density === "full";
    const cells = rows.flatMap((row) => row.cells).filter((cell) => !isEmpty(cell));
    const has = {
      commit: rows.some(({ node, commitIndex }) => node.life === "running" && commitIndex > 0),
      match: isFull && rows.some(({ matchIndex }) => matchIndex !== null),
      next: density !== "grouped" && rows.some(({ nextIndex }) => nextIndex !== null),
      applied: isFull && cells.some(({ isApplied }) => isApplied),
      striped: cells.some(({ kind }) => kind === "uncommitted" || kind === "conflicting"),
      unsaved: isFull && !isLog && cells.some(({ isSaved }) => !isSaved),
      empty: isFull && hasEmptyEntry,
    };
    const key = JSON.stringify([isLog, isBare, density, term, width < 400, has]);
    if (key === this.#drawn) return;
    this.#drawn = key;
    this.element.hidden = density === "narrow" || width < 400 || isBare;
    this.element.style.setProperty("--leader", termColour(term));
    this.element.style.setProperty("--term", termColour(term));
    const entries = [
      has.commit && item("commit", "commitIndex", "M5 0.5v11"),
      has.match && item("match", "matchIndex", dot(3.4)),
      has.next && item("next", "nextIndex", "M5 2l4.3 7.4h-8.6z"),
      has.applied && item("cell-applied", say("applied"), "M2 2h7v7z"),
      has.striped && striped(term, isLog ? say("no commit seen") : say("uncommitted")),
      has.unsaved && item("cell-unsaved", say("not durable"), dot(3.1)),
      has.empty && html("span", "key-item", say("empty = a new leader's no-op")),
    ];
    this.element.replaceChildren(...entries.filter((each) => each !== false));
  }
}

function item(className: string, text: string, d: string): HTMLElement {
  return entry(svg("path", { class: className, d }), text);
}

function striped(term: number, text: string): HTMLElement {
  const box = svg("rect", { class: "cell-box", x: 0.5, y: 1.5, width: 10, height: 8.5, rx: 1 });
  box.style.fill = hatchOf(logTableHatch, term);
  return entry(svg("g", { class: "cell is-uncommitted" }, box), text);
}

function entry(sign: SVGElement, text: string): HTMLElement {
  const picture = svg("svg", { width: 12, height: 12, "aria-hidden": "true" }, sign);
  return html("span", "key-item", picture, text);
}

function dot(radius: number): string {
  return `M${5 - radius} 6a${radius} ${radius} 0 1 1 ${2 * radius} 0a${radius} ${radius} 0 1 1 ${-2 * radius} 0Z`;
}

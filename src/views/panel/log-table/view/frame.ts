import type { LogIndex } from "../../../../raft/index.ts";
import type { LogTableColumns } from "../columns.ts";
import type { LogTableModel } from "../model.ts";
import type { LogTableShape } from "../shape.ts";
import { isOnlyWatched, isPlayedLog, type Source } from "../../protocol/protocol.ts";
import type { Say } from "../../../wording/index.ts";
import { stackHeight, stackTop } from "./head.ts";
import { textWidth } from "../../drawing/view/text-size.ts";
import { setText, set, show, svg } from "../../drawing/view/svg.ts";

interface FrameScene {
  readonly model: LogTableModel;
  readonly shape: LogTableShape;
  readonly columns: LogTableColumns;
  readonly selected: LogIndex | null;
  readonly say: Say;
  readonly width: number;
  readonly height: number;
  readonly source: Source;
}

/**
 * The parts of the log table that belong to no row: the majority's line, the frame of the selected
 * column, and the captions.
 */
export class LogTableFrame {
  readonly below = svg("g");
  readonly above = svg("g", { class: "log-table-frame" });
  readonly #wash = svg("rect", { class: "column-wash", rx: 3 });
  readonly #outline = svg("rect", { class: "column-outline", rx: 3 });
  readonly #majority = svg("path", { class: "majority" });
  readonly #captions = {
    index: svg("text", { class: "log-table-caption" }),
    majority: svg("text", { class: "log-table-caption" }),
    copies: svg("text", { class: "log-table-caption" }),
  };
  /** The two lines of the sentence that explains an empty log table. */
  readonly #empty = [
    svg("text", { class: "log-table-empty" }),
    svg("text", { class: "log-table-empty" }),
  ] as const;

  constructor() {
    this.below.append(this.#wash, ...Object.values(this.#captions), ...this.#empty);
    this.above.append(this.#majority, this.#outline);
  }

  draw(scene: FrameScene): void {
    this.#drawSelection(scene);
    this.#drawCaptions(scene);
    this.#drawEmpty(scene);
    const { model, shape, columns } = scene;
    const y = majorityY(model);
    const hasLine = y !== null && shape.density !== "narrow" && model.columns.length > 0;
    const end = columns.lefts.at(-1) ?? shape.left;
    set(this.#majority, { d: hasLine ? `M${shape.left - 2} ${y}H${end}` : "" });
  }

  /** Says why there are no columns. The text has two lines if it would not fit into one. */
  #drawEmpty({ model, shape, source, say, width }: FrameScene): void {
    for (const line of this.#empty) show(line, model.last === 0);
    if (model.last > 0) return;
    const text = emptyText(source, say);
    const isWide = shape.left + textWidth(text, emptySize) < width;
    const left = isWide ? shape.left : 12;
    const [first, second] = inTwoLines(text, width - left - 4);
    // There is little room above low rows.
    const top = second === "" ? Math.max(18, shape.top - 24) : Math.max(13, shape.top - 40);
    for (const [at, line] of [first, second].entries()) {
      const element = this.#empty[at];
      if (element === undefined) continue;
      setText(element, line);
      set(element, { x: left, y: top + at * 14 });
    }
  }

  #drawSelection({ model, shape, columns, selected, height }: FrameScene): void {
    const at = selected === null ? -1 : selected - model.first;
    const isShown = at >= 0 && at < model.columns.length;
    show(this.#wash, isShown);
    show(this.#outline, isShown);
    if (!isShown) return;
    const place = {
      x: (columns.lefts[at] ?? 0) - 1,
      y: shape.density === "narrow" ? 2 : 5,
      width: (columns.widths[at] ?? 0) + 2,
      height: height - (shape.density === "narrow" ? 4 : 8),
    };
    set(this.#wash, place);
    const isBroken = model.columns[at]?.isBroken === true;
    set(this.#outline, { ...place, class: `column-outline${isBroken ? " is-broken" : ""}` });
  }

  #drawCaptions({ model, shape, source, say }: FrameScene): void {
    const { index, majority, copies } = this.#captions;
    for (const caption of [index, majority, copies]) show(caption, model.columns.length > 0);
    const isNarrow = shape.density === "narrow";
    const anchor = { "text-anchor": isNarrow ? "start" : "end", x: isNarrow ? 12 : shape.left - 6 };
    setText(index, say("index"));
    set(index, { ...anchor, y: isNarrow ? 14 : 18 });
    const copiesText = isNarrow ? say("copies of {0}", model.count) : say("copies");
    setText(copies, isPlayedLog(source) ? say("copies seen") : copiesText);
    set(copies, { ...anchor, y: isNarrow ? 26 : stackTop + stackHeight + 12 });
    setText(
      majority,
      isNarrow || model.quorum === null
        ? ""
        : model.isJoint
          ? say("majorities")
          : say("majority {0}", model.quorum),
    );
    set(majority, { ...anchor, y: (majorityY(model) ?? 0) + 4 });
  }
}

/** The font size of this text in the style sheet. */
const emptySize = "12px";

function emptyText(source: Source, say: Say): string {
  if (isPlayedLog(source)) return say("Each value is the last one that a played line gave.");
  return isOnlyWatched(source)
    ? say("The logs are empty.")
    : say("The logs are empty. Submitted entries appear here.");
}

/** Breaks a text after the last word that fits into the first line. */
function inTwoLines(text: string, width: number): readonly [string, string] {
  if (textWidth(text, emptySize) <= width) return [text, ""];
  const words = text.split(" ");
  let count = words.length - 1;
  while (count > 1 && textWidth(words.slice(0, count).join(" "), emptySize) > width) count--;
  return [words.slice(0, count).join(" "), words.slice(count).join(" ")];
}

function majorityY({ quorum, count }: LogTableModel): number | null {
  if (quorum === null) return null;
  return stackTop + stackHeight * (1 - quorum / Math.max(count, 1));
}

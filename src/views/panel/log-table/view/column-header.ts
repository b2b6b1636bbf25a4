import type { LogTableColumn } from "../model.ts";
import { formatNumberAndCommand } from "../labels.ts";
import { move, setAttributes, setText, svg } from "../../drawing/view/svg.ts";
import type { LogTableContext } from "./context.ts";

/** The head of a column: its index. The tooltip says whether the entry is committed. */
export class ColumnHeader {
  readonly #title = svg("title");
  readonly #area = svg("rect", { class: "head-area", y: -15, height: 14, rx: 2 });
  readonly #index = svg("text", {
    class: "head-index",
    y: -4,
    "text-anchor": "middle",
    "aria-hidden": "true",
  });
  readonly element = svg(
    "g",
    { role: "button", tabindex: "-1" },
    this.#title,
    this.#area,
    this.#index,
  );

  draw(column: LogTableColumn, context: LogTableContext): void {
    const { model, shape, lefts, widths, selection } = context;
    const { index } = column;
    const width = widths[index - model.first] ?? 0;
    const isSelected = selection?.kind === "entry" && selection.index === index;
    move(this.element, lefts[index - model.first] ?? 0, shape.top);
    setAttributes(this.element, {
      class: `head${isSelected ? " is-selected" : ""}`,
      "data-index": index,
      "data-vscode-context": JSON.stringify({
        webviewSection: "entry",
        index,
        preventDefaultContextMenuItems: true,
      }),
    });
    setAttributes(this.#area, { width });
    setAttributes(this.#index, { x: width / 2 });
    setText(this.#index, String(index));
    setText(this.#title, headLabel(column, context));
  }
}

function headLabel(column: LogTableColumn, { model }: LogTableContext): string {
  const { index, term, copies, command, isCommitted } = column;
  const status = statusOf(column);
  if (term === null && isCommitted) return `index ${index}: before the known part of the logs`;
  if (term === null) return `index ${index}: not in the most up-to-date log`;
  return `index ${index}, term ${formatNumberAndCommand(term, command)}. Copies: ${copies} of ${model.count}, ${status}`;
}

function statusOf({
  isCommitted,
  isCommitUnknown,
  isWaiting,
  isBroken,
  isDisputed,
}: LogTableColumn): string {
  if (isBroken) return "a committed entry was lost";
  if (isDisputed) return "logs differ";
  if (isCommitted) return "committed";
  if (isCommitUnknown) return "no commit seen";
  return isWaiting ? "not committed: it is from an earlier term (§5.4.2)" : "not committed";
}

import { lessonParts } from "../../lesson-parts.ts";
import { logTableModel } from "../model.ts";
import { gridHeight, logTableDimensions, type LogTableSpace } from "../dimensions.ts";
import { cellLabel } from "../labels.ts";
import type { PanelModel } from "../../model.ts";
import { blameCertaintyOf } from "../../cluster/shown-diagnosis.ts";
import { isHanging, nodeNameLookup } from "../../cluster/node-status.ts";
import type { PanelPicture } from "../../protocol/protocol.ts";
import { html } from "../../drawing/view/html.ts";
import { ElementPool, move, setAttributes, svg } from "../../drawing/view/svg.ts";
import type { ViewContext, View } from "../../drawing/view/view.ts";
import { comparedIn, LogTableFrame } from "./frame.ts";
import { ColumnHeader } from "./column-header.ts";
import { LogTableLegend } from "./legend.ts";
import { LogTableKeys } from "./keys.ts";
import { ScreenReaderTable } from "./screen-reader-table.ts";
import { labelsEnd } from "./row-label.ts";
import { sharedValuesForm, LogRowView } from "./row.ts";
import { chooseColumns, scaleThatFits } from "./choose-columns.ts";
import { gridMargin, type LogTableContext } from "./context.ts";
import { LogTableScroll } from "./scroll.ts";

/** How often the texts for screen readers are written again. */
const readableMillis = 1000;
/** In a log table with up to this many cells, all cells are named at once after each change. */
const maxAtOnce = 400;

/** The logs as the paper draws them: a row for each node, and a column for each index. */
export class LogTableView implements View {
  readonly element = html("div", "log-table");
  readonly #svg = svg("svg", { role: "group", class: "log-table-picture" });
  readonly #frame = new LogTableFrame();
  readonly #heads: ElementPool<number, ColumnHeader>;
  readonly #rows: ElementPool<string, LogRowView>;
  readonly #table = new ScreenReaderTable();
  readonly #legend = new LogTableLegend();
  readonly #scroll: LogTableScroll;
  readonly #keys: LogTableKeys;
  #width = 0;
  #room: LogTableSpace = { isNarrow: false, rowSize: "normal" };
  #panel: PanelModel | null = null;
  #context: LogTableContext | null = null;
  /** What the last drawing was made from. Nothing is drawn again while this stays the same. */
  #inputs: readonly unknown[] = [];
  #isWaiting = false;

  constructor({ send, select }: ViewContext) {
    const [heads, rows] = [svg("g"), svg("g")];
    this.#heads = new ElementPool(heads, () => new ColumnHeader());
    this.#rows = new ElementPool(rows, () => new LogRowView());
    this.#svg.append(this.#frame.below, heads, rows, this.#frame.above);
    this.#scroll = new LogTableScroll(send, this.element, () => this.#drawAll());
    this.#keys = new LogTableKeys(this.#svg, {
      model: () => this.#context?.model ?? null,
      elementAt: (row, at) => this.#elementAt(row, at),
      scrollTo: (index) => this.#scroll.reveal(index),
      select,
      send,
    });
    this.element.append(this.#svg, this.#scroll.element, this.#legend.element, this.#table.element);
  }

  /** Whether a no-op is shown by its term alone. */
  get hasUnnamedNoOps(): boolean {
    return [...this.#rows.items()].some((row) =>
      [...row.cells.items()].some((cell) => cell.isUnnamedNoOp),
    );
  }

  resize(width: number, room: LogTableSpace): void {
    this.#width = width;
    this.#room = room;
    this.#inputs = [];
  }

  draw(panel: PanelModel): void {
    const { picture, selection, cursor, showsDetails } = panel;
    if (picture === null || this.#width <= 0) return;
    if (panel === this.#panel && this.#inputs.length > 0) return;
    const hasCursorMoved = cursor !== (this.#panel?.cursor ?? null);
    this.#panel = panel;
    const { logTable, source, beat } = picture;
    const inputs = [
      logTable,
      source,
      beat?.details,
      nodesKey(picture),
      selection,
      cursor,
      comparedIn(picture),
      showsDetails,
    ];
    if (inputs.every((input, at) => input === this.#inputs[at])) return;
    this.#inputs = inputs;
    this.#drawAll();
    if (hasCursorMoved) this.#scroll.followCursor(cursor?.index ?? null);
  }

  #contextOf(
    { selection, cursor, showsDetails }: PanelModel,
    picture: PanelPicture,
  ): LogTableContext {
    const room = { ...this.#room, showsDetails };
    const model = logTableModel(picture, selection?.kind === "node" ? selection.node : null);
    const left = labelsEnd({ model, picture, room });
    const scale = scaleThatFits(model, { left, width: this.#width, room });
    const right = this.#width / scale - gridMargin;
    // A picture file shows the first columns of the window if the user has scrolled back.
    const isScrolledPaper =
      room.isPaper === true && model.first + model.columns.length <= model.last;
    const first = isScrolledPaper ? model.first : this.#scroll.first;
    const lesson = lessonParts({ picture, showsDetails });
    const columns = chooseColumns(model, { left, right, first, room, lesson });
    const designed = logTableDimensions(room);
    // The rows keep their places while the cells get smaller.
    const stretch = (room.maxScale ?? 1) / scale;
    const shape = {
      ...designed,
      top: designed.top * stretch,
      row: designed.row * stretch,
      cell: designed.cell * stretch,
    };
    return { ...columns, picture, selection, cursor, room, shape, scale, left, right, lesson };
  }

  #drawAll(): void {
    if (this.#panel?.picture == null) return;
    const before = this.#context;
    const context = this.#contextOf(this.#panel, this.#panel.picture);
    this.#context = context;
    const { model, shape, scale, selection } = context;
    const height = gridHeight(shape, model.rows.length);
    // With CSS `zoom` in place of the view box, WebKit would move the rows and cells twice as far.
    setAttributes(this.#svg, {
      viewBox: `0 0 ${this.#width / scale} ${height}`,
      width: this.#width,
      height: height * scale,
      "aria-label": "Logs",
    });
    this.#heads.draw(model.columns.entries(), (head, column) => head.draw(column, context));
    const rows = model.rows.map((row, at) => [row.key, { row, at }] as const);
    const valuesForm = sharedValuesForm(context);
    this.#rows.draw(rows, (mark, { row, at }) => {
      mark.draw(row, context, valuesForm);
      move(mark.element, 0, shape.top + at * shape.row);
    });
    const cells = [...this.#rows.items()].flatMap((row) => [...row.cells.items()]);
    this.#frame.draw(context);
    if (this.#room.isPaper === true) return;
    this.#legend.draw(context);
    this.#scroll.draw(context);
    if (cells.length <= maxAtOnce || before?.widths.length !== context.widths.length) {
      this.#nameCells(context);
    }
    this.#keys.draw(selection?.kind === "entry" ? selection.index : null);
    if (this.#isWaiting) return;
    this.#isWaiting = true;
    setTimeout(() => this.#makeReadable(), before === null ? 0 : readableMillis);
  }

  /** The element at a position. Row -1 holds the heads of the columns; column -1 is the label of a row. */
  #elementAt(row: number, at: number): SVGElement | undefined {
    if (row < 0) return this.#heads.get(at)?.element;
    const key = this.#context?.model.rows[row]?.key;
    const mark = key === undefined ? undefined : this.#rows.get(key);
    return (at < 0 ? mark?.label : mark?.cells.get(at))?.element;
  }

  /** Writes the texts for screen readers: the names of the cells that have changed, and the table. */
  #makeReadable(): void {
    this.#isWaiting = false;
    if (this.#context === null) return;
    const { model, picture } = this.#context;
    this.#nameCells(this.#context);
    this.#table.draw({ model, picture, nameOf: nodeNameLookup(picture) });
  }

  #nameCells({ model, picture }: LogTableContext): void {
    const nameOf = nodeNameLookup(picture);
    for (const row of model.rows) {
      const name = row.nodes.map(({ id }) => nameOf(id)).join(", ");
      const mark = this.#rows.get(row.key);
      for (const at of row.cells.keys()) {
        mark?.cells.get(at)?.label(cellLabel(model, row, at, { name }));
      }
    }
  }
}

/** All that the table may show of the nodes. Each heartbeat changes their timers, so those are left out. */
function nodesKey(picture: PanelPicture): string {
  const nodes = picture.nodes.map((node) => [
    { ...node, electionDeadline: null, electionTimeout: null, heartbeatDeadline: null },
    isHanging(node, picture),
    blameCertaintyOf(node.id, picture),
  ]);
  return JSON.stringify(nodes);
}

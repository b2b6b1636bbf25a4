import type { LogIndex } from "../../../../raft/index.ts";
import { logTableModel, type LogTableModel, type LogTableRow } from "../model.ts";
import { columnsThatFit, commandWidths, placeColumns } from "../columns.ts";
import { logTableHeight, logTableShape, type LogTableRoom } from "../shape.ts";
import { cellLabel } from "../words.ts";
import type { PanelModel } from "../../model.ts";
import { nameIn } from "../../cluster/node-look.ts";
import type { Picture } from "../../protocol/protocol.ts";
import { sayIn, type Say } from "../../../wording/index.ts";
import { hatchPatterns } from "../../drawing/view/hatch.ts";
import { html } from "../../drawing/view/html.ts";
import { logTableHatch } from "./cell.ts";
import { LogTableFrame } from "./frame.ts";
import { ColumnHead } from "./head.ts";
import { LogTableLegend } from "./legend.ts";
import { LogTableKeys } from "./keys.ts";
import { RowMark, type RowScene } from "./row.ts";
import { LogTableScroll } from "./scroll.ts";
import { ReadableTable } from "./readable-table.ts";
import { move, Pool, set, svg } from "../../drawing/view/svg.ts";
import type { ViewContext, View } from "../../drawing/view/view.ts";

/** How often the texts for screen readers are written again. */
const readableMillis = 1000;
/** In a log table with up to this many cells, all cells are named at once after each change. */
const mostAtOnce = 400;

/** What was drawn last. Nothing is drawn again while this stays the same. */
interface Drawn {
  readonly picture: Picture;
  readonly selection: PanelModel["selection"];
  readonly width: number;
  readonly room: LogTableRoom;
  readonly model: LogTableModel;
  readonly scene: RowScene;
}

/** The logs as the paper draws them: a row for each node, and a column for each index. */
export class LogTableView implements View {
  readonly element = html("div", "log-table");
  readonly #svg = svg("svg", { role: "group" });
  readonly #frame = new LogTableFrame();
  readonly #heads: Pool<number, ColumnHead>;
  readonly #rows: Pool<string, RowMark>;
  readonly #table = new ReadableTable();
  readonly #legend = new LogTableLegend();
  readonly #scroll: LogTableScroll;
  readonly #legends: LogTableKeys;
  #width = 0;
  #room: LogTableRoom = { isNarrow: false, isLow: false };
  #drawn: Drawn | null = null;
  #isWaiting = false;

  constructor({ send, select }: ViewContext) {
    const [heads, rows] = [svg("g"), svg("g")];
    this.#heads = new Pool(heads, () => new ColumnHead());
    this.#rows = new Pool(rows, () => new RowMark());
    this.#svg.append(hatchPatterns(logTableHatch, 1.1), this.#frame.below, heads, rows);
    this.#svg.append(this.#frame.above);
    this.#scroll = new LogTableScroll(send, this.element);
    this.#legends = new LogTableKeys(this.#svg, {
      model: () => this.#drawn?.model ?? null,
      elementAt: (row, at) => this.#elementAt(row, at),
      scrollTo: (index) => this.#scroll.reveal(index),
      select,
    });
    this.element.append(this.#svg, this.#scroll.element, this.#legend.element, this.#table.element);
  }

  resize(width: number, room: LogTableRoom): void {
    this.#width = width;
    this.#room = room;
  }

  draw({ picture, selection, strings }: PanelModel, time: number): void {
    if (picture === null || this.#width <= 0) return;
    const before = this.#drawn;
    if (before === null || !this.#isSame(before, picture, selection)) {
      this.#drawAll(picture, selection, sayIn(strings));
    }
    const drawn = this.#drawn;
    if (drawn?.scene.shape.density !== "narrow") return;
    for (const row of drawn.model.rows) this.#rows.get(row.key)?.tick(row, drawn.scene, time);
  }

  #isSame(drawn: Drawn, picture: Picture, selection: PanelModel["selection"]): boolean {
    return (
      drawn.picture.nodes === picture.nodes &&
      drawn.picture.logTable === picture.logTable &&
      drawn.picture.source === picture.source &&
      drawn.selection === selection &&
      drawn.width === this.#width &&
      drawn.room === this.#room
    );
  }

  #drawAll(picture: Picture, selection: PanelModel["selection"], say: Say): void {
    const before = this.#drawn;
    const model = logTableModel(picture, selection?.kind === "node" ? selection.node : null);
    const shape = logTableShape(picture.members.length, this.#room);
    const fit = columnsThatFit(shape, this.#width);
    const selected = selection?.kind === "entry" ? selection.index : null;
    const cells = model.columns.map((_, at) => model.rows.flatMap((row) => row.cells[at] ?? []));
    const wanted = commandWidths(cells, shape, this.#width);
    const chosen = selected === null ? null : selected - model.first;
    const columns = placeColumns(shape, this.#width, wanted, chosen);
    const scene: RowScene = {
      model,
      shape,
      picture,
      columns,
      nameOf: nameIn(picture),
      say,
      isCommittedNow: committedSince(before, model, picture),
      selected: selection?.kind === "node" ? selection.node : null,
    };
    this.#drawn = { picture, selection, width: this.#width, room: this.#room, model, scene };
    const height = logTableHeight(shape, model.rows.length);
    set(this.#svg, {
      width: this.#width,
      height,
      class: `log-table-picture is-${shape.density}`,
      "aria-label": say("Logs"),
    });
    const { source } = picture;
    this.#frame.draw({ model, shape, columns, selected, say, width: this.#width, height, source });
    this.#drawHeads(scene, selected);
    this.#drawRows(scene);
    this.#legend.draw(model, shape, this.#width, say);
    this.#scroll.draw({ model, fit, say, left: shape.left });
    this.#legends.draw(selected);
    if (this.#room.isPaper === true) return;
    const isFew = model.rows.length * model.columns.length <= mostAtOnce;
    if (isFew || before?.model.columns.length !== model.columns.length) this.#nameCells(scene);
    if (this.#isWaiting) return;
    this.#isWaiting = true;
    setTimeout(() => this.#makeReadable(), before === null ? 0 : readableMillis);
  }

  #drawHeads({ model, shape, columns, say }: RowScene, selected: LogIndex | null): void {
    const { isPaper = false } = this.#room;
    const places = model.columns.map((column, at) => [at, { column, at }] as const);
    this.#heads.draw(places, (head, { column, at }) => {
      const width = columns.widths[at] ?? shape.least;
      const isSelected = column.index === selected;
      head.draw(column, { model, shape, width, say, isSelected, isPaper });
      move(head.element, columns.lefts[at] ?? 0, 0);
    });
  }

  #drawRows(scene: RowScene): void {
    const { model, shape } = scene;
    const places = model.rows.map((row, at) => [row.key, { row, at }] as const);
    this.#rows.draw(places, (mark, { row, at }) => {
      mark.draw(row, scene);
      move(mark.element, 0, shape.top + at * shape.row);
    });
  }

  /** The element at a place. Row -1 holds the heads of the columns; place -1 is the label of a row. */
  #elementAt(row: number, at: number): SVGElement | undefined {
    if (row < 0) return this.#heads.get(at)?.element;
    const key = this.#drawn?.model.rows[row]?.key;
    const mark = key === undefined ? undefined : this.#rows.get(key);
    return at < 0 ? mark?.label : mark?.cell(at)?.element;
  }

  /** Writes the texts for screen readers: the names of the cells that have changed, and the table. */
  #makeReadable(): void {
    this.#isWaiting = false;
    const drawn = this.#drawn;
    if (drawn === null) return;
    const { model, picture, scene } = drawn;
    this.#nameCells(scene);
    this.#table.draw({ model, picture, nameOf: scene.nameOf, say: scene.say });
  }

  #nameCells({ model, nameOf, say }: RowScene): void {
    for (const row of model.rows) {
      const name = row.nodes.map(({ id }) => nameOf(id)).join(", ");
      const mark = this.#rows.get(row.key);
      for (const at of row.cells.keys()) {
        mark?.cell(at)?.label(cellLabel(model, row, at, { name, say }));
      }
    }
  }
}

/**
 * Finds the cells whose entries were committed since the last drawing. Finds none while time stands
 * still.
 */
function committedSince(
  before: Drawn | null,
  { first }: LogTableModel,
  { clock }: Picture,
): (row: LogTableRow, at: number) => boolean {
  if (before === null || !clock.runs || !before.picture.clock.runs) return () => false;
  const rows = new Map(before.model.rows.map((row) => [row.key, row]));
  const moved = first - before.model.first;
  return (row, at) =>
    row.cells[at]?.kind === "committed" &&
    rows.get(row.key)?.cells[at + moved]?.kind === "uncommitted";
}

import {
  fullWidth,
  layOutColumns,
  wantedColumns,
  type ColumnOptions,
  type LogTableColumns,
} from "../columns.ts";
import type { LogTableModel } from "../model.ts";
import { noOpCommand } from "../../protocol/protocol.ts";
import { textWidth } from "../../drawing/view/text-size.ts";
import { gridMargin, type LogTableContext } from "./context.ts";
import { notesWidth, tailWidth } from "./row.ts";

type Choice = LogTableColumns & Pick<LogTableContext, "hasValues">;
type ChoiceOptions = Pick<LogTableContext, "left" | "right" | "room" | "lesson"> &
  Pick<ColumnOptions, "first">;

/** The values of the state machines are left out if fewer columns fit beside them. A cut value is worth less room. */
const minColumnsBesideValues = { whole: 2, cut: 4 };
/** The room for the note with which a lesson names a commit index or a snapshot. */
const lessonNoteWidth = 110;
/** The room for a note such as "on 1 of 3". */
const rowNoteWidth = 60;

/** A magnified table gets smaller as its logs grow, down to the size of every other table. */
export function scaleThatFits(
  model: LogTableModel,
  { left, width, room }: Pick<LogTableContext, "left" | "room"> & { readonly width: number },
): number {
  const { maxScale = 1 } = room;
  if (maxScale === 1 || model.columns.length < model.last) return 1;
  const tail = tailWidth(model, width, "longest") + gridMargin;
  // In steps, so that the table does not tremble whenever a value changes.
  const fitting = Math.floor((10 * width) / (left + fullWidth(model, textWidth) + tail)) / 10;
  return Math.max(1, Math.min(maxScale, fitting));
}

/** The columns in sight, and whether the values have room after them. The cells get dense before the logs scroll. */
export function chooseColumns(model: LogTableModel, options: ChoiceOptions): Choice {
  const roomy = columnsAndValues(model, options, false);
  if (roomy.widths.length === model.last) return roomy;
  const dense = columnsAndValues(model, options, true);
  return dense.widths.length > roomy.widths.length ? dense : roomy;
}

function columnsAndValues(model: LogTableModel, options: ChoiceOptions, isDense: boolean): Choice {
  const { left, right, first, room, lesson } = options;
  const forNotes =
    lesson?.hasCommitIndexes === true || lesson?.hasSnapshots === true ? lessonNoteWidth : 0;
  const isFull = room.isLesson === true || room.isPaper === true;
  const columnsBefore = (tail: number, fillsRoom = false, namesNoOps = isFull) => {
    const given = {
      left,
      right: right - tail,
      first,
      measure: textWidth,
      fillsRoom,
      namesNoOps,
      isDense,
    };
    // A lesson's sentences say "term 2", and so do its cells if they all fit.
    const inWords =
      lesson &&
      layOutColumns(model, {
        ...given,
        right: given.right - forNotes,
        termText: (term) => `term ${term}`,
      });
    return inWords?.widths.length === model.last ? inWords : layOutColumns(model, given);
  };
  const tailOf = (form: "longest" | "shortest" | "cut") =>
    tailWidth(model, right + gridMargin, form);
  let columns = columnsBefore(tailOf("longest"));
  // No-ops are spelt out unless that takes room from an entry. A narrow table does so only until its first entry,
  // because their shrinking would soon move the entry that the user watches.
  const hasOnlyNoOps = model.rows.every(({ cells }) =>
    cells.every(({ command }) => command === "" || command === noOpCommand),
  );
  if (hasOnlyNoOps || !room.isNarrow) {
    const spelt = columnsBefore(tailOf("longest") + rowNoteWidth, false, true);
    const isRoomy = columns.widths.every((width, at) => width <= (spelt.widths[at] ?? 0));
    if (isRoomy && spelt.widths.length === model.last) columns = spelt;
  }
  // The entries come before the values, which get shorter, and then go.
  if (columns.widths.length < model.last && room.isPaper !== true)
    columns = columnsBefore(tailOf("shortest"));
  if (columns.widths.length < Math.min(model.columns.length, wantedColumns))
    columns = columnsBefore(tailOf("cut"));
  const isValueCut = tailOf("cut") < tailWidth(model, Infinity, "shortest");
  const minColumns = minColumnsBesideValues[isValueCut ? "cut" : "whole"];
  const isCramped = !model.isLogged && columns.widths.length < Math.min(model.last, minColumns);
  if (isCramped) columns = columnsBefore(notesWidth(model, room), true);
  const hasValues =
    lesson?.hasValues !== false &&
    !isCramped &&
    model.last > 0 &&
    model.rows.some(({ values }) => values !== null);
  return { ...columns, hasValues };
}

import type { Translate } from "../../../wording/index.ts";
import type { NodeEntry, Picture, Selection } from "../../protocol/protocol.ts";
import type { LogTableColumns } from "../columns.ts";
import type { LogTableRoom, LogTableShape } from "../shape.ts";

/** All that is needed to draw the log table. */
export interface LogTableContext extends LogTableColumns {
  readonly picture: Picture;
  readonly selection: Selection | null;
  readonly cursor: NodeEntry | null;
  readonly room: LogTableRoom;
  readonly shape: LogTableShape;
  /** Where the first column begins, and where the values end. */
  readonly left: number;
  readonly right: number;
  readonly t: Translate;
}

/** The empty room at both sides of the table. */
export const gridMargin = 12;
/** The font of captions and notes, as in the style sheet. */
export const captionFont = "11px";

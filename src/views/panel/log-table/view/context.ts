import type { LessonParts } from "../../lesson-parts.ts";
import type { NodeEntry, PanelPicture, Selection } from "../../protocol/protocol.ts";
import type { LogTableColumns } from "../columns.ts";
import type { LogTableDimensions, LogTableSpace } from "../dimensions.ts";

/** All that is needed to draw the log table. */
export interface LogTableContext extends LogTableColumns {
  readonly picture: PanelPicture;
  readonly selection: Selection | null;
  readonly cursor: NodeEntry | null;
  readonly room: LogTableSpace;
  readonly shape: LogTableDimensions;
  /** By how much the table is magnified. All lengths here are those before that. */
  readonly scale: number;
  /** Where the first column begins, and where the values end. */
  readonly left: number;
  readonly right: number;
  /** The values of the state machines stand after the columns. */
  readonly hasValues: boolean;
  readonly lesson: LessonParts | undefined;
}

/** The empty room at both sides of the table. */
export const gridMargin = 12;

import * as v from "valibot";
import type {
  NodeOutputMetadata,
  NodeOutputUpdate,
  NoOutputReason,
  NumberedLine,
} from "./protocol.ts";

/** How the node output is shown. */
export type OutputArrangement = "columns" | "merged";

/** What the page knows. */
export type NodeOutputModel =
  | { readonly kind: "loading" }
  | { readonly kind: "closed"; readonly why: NoOutputReason }
  | OpenNodeOutputModel;

export interface OpenNodeOutputModel {
  readonly kind: "open";
  readonly metadata: NodeOutputMetadata;
  readonly lines: readonly NumberedLine[];
  readonly before: readonly NumberedLine[];
}

/** The model after an update. */
export function nodeOutputModelAfter(
  model: NodeOutputModel,
  update: NodeOutputUpdate,
): NodeOutputModel {
  if (update.kind === "closed") return update;
  const { metadata, lines } = update;
  if (update.kind === "opened") {
    return { kind: "open", metadata, lines, before: update.before };
  }
  // The host sends no change before it has sent everything.
  if (model.kind !== "open") return model;
  return { ...model, metadata, lines: [...model.lines, ...lines] };
}

/** The width of the times beside the columns, in pixels. */
const timeWidth = 66;

/**
 * The minimum width of a column in pixels: a narrower one cannot be read. If there are more columns than fit,
 * the user scrolls sideways.
 */
export const minColumnWidth = 190;

/** The arrangement that the user has chosen. If they have not chosen, columns if they fit. */
export function arrangementFor(
  chosen: OutputArrangement | null,
  nodes: number,
  width: number,
): OutputArrangement {
  return chosen ?? (timeWidth + nodes * minColumnWidth <= width ? "columns" : "merged");
}

const state = v.object({ arrangement: v.nullable(v.picklist(["columns", "merged"])) });

/** Reads the arrangement that an earlier page has kept; null if there is none. */
export function readArrangement(raw: unknown): OutputArrangement | null {
  const { success, output } = v.safeParse(state, raw);
  return success ? output.arrangement : null;
}

import * as v from "valibot";
import type { Selection } from "./protocol/protocol.ts";

const state = v.object({
  selection: v.nullable(
    v.variant("kind", [
      v.object({ kind: v.literal("node"), node: v.string() }),
      v.object({ kind: v.literal("entry"), index: v.number(), term: v.exactOptional(v.number()) }),
      v.object({ kind: v.literal("link"), from: v.string(), to: v.string() }),
      v.object({ kind: v.literal("rules") }),
    ]),
  ),
  run: v.optional(v.nullable(v.string()), null),
});

/** What the page keeps when the window is reloaded. */
export interface SavedState {
  /** The run to which the selection belongs. */
  readonly run: string | null;
  readonly selection: Selection | null;
}

/** Reads what an earlier page has saved. Returns an empty state if it cannot read that. */
export function readSavedState(raw: unknown): SavedState {
  const { success, output } = v.safeParse(state, raw);
  return success ? output : { run: null, selection: null };
}

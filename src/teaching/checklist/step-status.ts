import type { Item } from "../../views/checklist/index.ts";
import type { Move } from "./next-move.ts";

/** How far one step is, and the move that leads on. */
export interface StepStatus extends Pick<Item, "state" | "text"> {
  readonly move: Move | null;
}

import type { ChecklistItem } from "../pages/checklist/index.ts";
import type { ChecklistAction } from "./next-action.ts";

/** How far one step is, and the action that leads on. */
export interface StepStatus extends Pick<ChecklistItem, "state" | "text"> {
  readonly action: ChecklistAction | null;
}

import type { PageState } from "../page-state.ts";
import type { PracticeAction } from "../protocol.ts";

/** What every part of the page is drawn with. */
export interface PracticeViewContext {
  readonly state: PageState;
  readonly page: Extent;
  /** The room that the texts leave for the ring. */
  readonly ring: Extent;
  /** How many messages are scrolled out of sight. */
  readonly hidden: { readonly above: number; readonly below: number };
  readonly send: (action: PracticeAction) => void;
  /** Changes the page's own state. `focus` names the element that gets the focus. */
  readonly change: (change: Partial<PageState>, focus?: string) => void;
}

interface Extent {
  readonly width: number;
  readonly height: number;
}

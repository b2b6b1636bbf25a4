import type { PanelCommand } from "../protocol.ts";

/** A button of the toolbar, or an item of its menu. */
export interface Tool {
  readonly command: PanelCommand;
  readonly icon: string;
  readonly title: string;
  readonly key: string;
  readonly isEnabled: boolean;
  /** The node on which the command acts. */
  readonly node?: string;
  /** If there is little room, this tool stands in the menu of the toolbar. */
  readonly isMinor?: boolean;
  /** This tool always stands in the menu. */
  readonly isRare?: boolean;
  readonly words?: string;
}

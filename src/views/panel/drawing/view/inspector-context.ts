import type { PanelPicture } from "../../protocol/protocol.ts";
import type { ViewContext } from "./view.ts";

/** What the parts of the inspector need to draw themselves. */
export interface InspectorContext extends ViewContext {
  readonly picture: PanelPicture;
  readonly time: number;
  readonly nameOf: (id: string) => string;
}

import type { Millis } from "../../../../raft/index.ts";
import type { PanelPicture } from "../../protocol/protocol.ts";
import type { LeaderBand } from "../leader-bands.ts";
import type { Scale, TimeSpan } from "../model.ts";
import type { TimelineDimensions } from "./dimensions.ts";

/** All that is needed to draw the whole run. */
export interface TimelineOverviewContext {
  readonly picture: PanelPicture;
  readonly shape: TimelineDimensions;
  readonly whole: TimeSpan;
  readonly window: TimeSpan;
  readonly scale: Scale;
  readonly bands: readonly LeaderBand[];
  /** False if the only marks are findings and branches. */
  readonly showsAllMarks: boolean;
}

/** All that is needed to draw the part of the run within the brush. */
export interface TimelineLanesContext {
  readonly picture: PanelPicture;
  readonly shape: TimelineDimensions;
  readonly window: TimeSpan;
  readonly scale: Scale;
  /** The times to write below the lanes. If they are left out, round times are written. */
  readonly ticks?: { readonly times: readonly Millis[]; readonly step: Millis };
}

import type { NodeOutputUpdate } from "../../node-output/index.ts";
import type { NodeOutputSession, PanelMoment } from "./node-output-session.ts";
import { UpdatePump, type UpdatePumpOptions } from "../update-pump.ts";

/** Seven updates a second at most. */
const updateIntervalMillis = 140;
/** How long events are read before other work gets its turn. */
const sliceMillis = 6;

/** The node output that the page shows, and the moment that the panel shows. */
export interface ShownOutput {
  readonly session: Pick<NodeOutputSession, "read" | "nextUpdate">;
  readonly moment: PanelMoment;
  /** True while the panel plays the past, so that its moment changes without a request. */
  readonly isPlaying: boolean;
  /** The page gets no line from after this moment, because it would answer a question of the lesson. */
  readonly horizon?: number | undefined;
}

export interface NodeOutputPumpOptions extends Omit<
  UpdatePumpOptions<NodeOutputUpdate>,
  "subject" | "restMillis"
> {
  readonly shown: () => ShownOutput | undefined;
}

/**
 * Sends the node output to its page. A long past is read in slices, so that the extension host can
 * do other work in between.
 */
export class NodeOutputPump extends UpdatePump<NodeOutputUpdate> {
  constructor({ shown: shownNow, ...page }: NodeOutputPumpOptions) {
    const next = ({ session, moment, horizon }: ShownOutput) => {
      const deadline = page.now() + sliceMillis;
      const isRead = session.read(() => page.now() >= deadline, horizon);
      return isRead ? session.nextUpdate(moment) : "later";
    };
    const subject = () => {
      const shown = shownNow();
      return shown && { runs: shown.isPlaying, next: () => next(shown) };
    };
    super({ ...page, restMillis: () => updateIntervalMillis, subject });
  }
}

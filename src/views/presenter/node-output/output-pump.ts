import type { FollowUpdate } from "../../node-output/index.ts";
import type { FollowSession, PanelMoment } from "./output-session.ts";
import { Pump, type PumpOptions } from "../pump.ts";

/** Seven updates a second at most. */
const restMillis = 140;
/** How long events are read before other work gets its turn. */
const sliceMillis = 6;

/** The accounts that the page shows, and the moment that the panel shows. */
export interface Followed {
  readonly session: Pick<FollowSession, "read" | "nextUpdate">;
  readonly moment: PanelMoment;
  /** True while the panel plays the past, so that its moment changes without a request. */
  readonly isPlaying: boolean;
  /** The page gets no line from after this moment, because it would answer a question of the lesson. */
  readonly horizon?: number | undefined;
}

export interface FollowPumpOptions extends Omit<
  PumpOptions<FollowUpdate>,
  "subject" | "restMillis"
> {
  readonly followed: () => Followed | undefined;
}

/**
 * Sends the accounts to their page. A long past is read in slices, so that the extension host can
 * do other work in between.
 */
export class FollowPump extends Pump<FollowUpdate> {
  constructor({ followed: followedNow, ...page }: FollowPumpOptions) {
    const next = ({ session, moment, horizon }: Followed) => {
      const late = page.now() + sliceMillis;
      const isRead = session.read(() => page.now() >= late, horizon);
      return isRead ? session.nextUpdate(moment) : "later";
    };
    const subject = () => {
      const followed = followedNow();
      return followed && { runs: followed.isPlaying, next: () => next(followed) };
    };
    super({ ...page, restMillis: () => restMillis, subject });
  }
}

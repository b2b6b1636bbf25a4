import type { PanelUpdate } from "../../panel/index.ts";
import { UpdatePump, type UpdatePumpOptions } from "../update-pump.ts";

/** Thirty updates a second at most. */
const defaultIntervalMillis = 33;
/** If no update has had an event for `quietAfterMillis`, only heartbeats move, and twenty are enough. */
const [quietIntervalMillis, quietAfterMillis] = [50, 300];
/** Between two heartbeats, the page moves its clock on by itself. Each update costs VS Code more than a frame. */
const clockOnlyMillis = 250;
/** An unattended page gets ten. With fewer, the eye could no longer follow a heartbeat. */
const unattendedIntervalMillis = 100;
/**
 * A step of a played past is at most this long. So the past does not jump ahead after the host was
 * busy.
 */
const maxTickMillis = 100;

/** The parts of a session that the pump needs. */
export interface PumpedSession {
  /**
   * True while time goes on by itself. The page then gets the new time even if nothing else
   * happens.
   */
  readonly runs: boolean;
  readonly isPlaying: boolean;
  tick(realMillis: number): void;
  nextUpdate(): PanelUpdate | undefined;
}

export interface PanelPumpOptions extends Omit<
  UpdatePumpOptions<PanelUpdate>,
  "subject" | "restMillis"
> {
  readonly session: () => PumpedSession | undefined;
  /** True while the page says that nothing happens and nobody uses it. */
  readonly isUnattended: () => boolean;
}

/** Sends the panel's updates to its page, and moves the time on while a past is played. */
export class PanelPump extends UpdatePump<PanelUpdate> {
  constructor({ session: sessionNow, isUnattended, ...page }: PanelPumpOptions) {
    let lastTickAt = page.now();
    let lastActivityAt = lastTickAt;
    const isQuiet = () => lastTickAt - lastActivityAt >= quietAfterMillis;
    const next = (session: PumpedSession, isRequested: boolean) => {
      const time = page.now();
      if (!isRequested && session.runs && isQuiet() && time - lastTickAt < clockOnlyMillis)
        return undefined;
      if (session.isPlaying) session.tick(Math.min(time - lastTickAt, maxTickMillis));
      lastTickAt = time;
      const update = session.nextUpdate();
      if (session.isPlaying || !session.runs || hasNewEvents(update)) lastActivityAt = time;
      return update;
    };
    const subject = () => {
      const session = sessionNow();
      return (
        session && {
          runs: session.runs,
          next: (isRequested: boolean) => next(session, isRequested),
        }
      );
    };
    const restMillis = () => {
      if (isUnattended()) return unattendedIntervalMillis;
      return isQuiet() ? quietIntervalMillis : defaultIntervalMillis;
    };
    super({ ...page, restMillis, subject });
  }
}

function hasNewEvents(update: PanelUpdate | undefined): boolean {
  return update !== undefined && (update.kind !== "changed" || update.change.events !== undefined);
}

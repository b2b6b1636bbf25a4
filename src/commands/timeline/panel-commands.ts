import type { PanelSession } from "../../views/presenter/index.ts";
import { argumentFields } from "../host/arguments.ts";
import { seesPanel } from "../host/caller.ts";
import type { CommandContext, CommandHandler } from "../lab/command.ts";
import { stepCluster } from "./run-until.ts";

export function showPanel(_raw: unknown, { panel }: CommandContext): void {
  panel.show();
}

/**
 * Plays or pauses what the panel shows. If that is the live cluster, the cluster itself goes on or is
 * paused. With `{ plays }`, it does nothing if that is so already.
 */
export async function playOrPause(
  raw: unknown,
  { host, panel, lab }: CommandContext,
): Promise<void> {
  const { session } = panel;
  if (session !== undefined && argumentFields(raw)["plays"] === session.runs) return;
  const hasLeftRun = session?.isPlaying === false && panel.guide?.leaveRun() === true;
  if (hasLeftRun || session?.playOrPause() === true) return panel.refresh();
  // The clocks of a student's own nodes cannot be stopped.
  if (lab.running === undefined || lab.running.isOwnProgram || panel.otherRun !== undefined) return;
  const isPaused = lab.view?.paused === true;
  await host.execute(isPaused ? "raftLab.resumeCluster" : "raftLab.pauseCluster");
}

/** Moves on in the past. In the present of a paused cluster, a user's step lets it run a little. */
export const stepForward: CommandHandler = (raw, context) => {
  const { lab, panel, caller } = context;
  const { running } = lab;
  const isPausedNow =
    running?.watch.view.paused === true &&
    panel.run === running.run &&
    panel.session?.isPast === false;
  return seesPanel[caller] && isPausedNow
    ? stepCluster(running, context)
    : stepInPast(1)(raw, context);
};
export const stepBack = stepInPast(-1);
export const nextEvent = inTime((session) => session.jump(1));
export const previousEvent = inTime((session) => session.jump(-1));
export const goLive = inTime((session) => session.goLive());

function stepInPast(direction: 1 | -1): CommandHandler {
  return (raw, context) => {
    const isWhole = context.panel.movesByWholeSteps(context.caller);
    const move = inTime((session) =>
      isWhole ? session.stepWhole(direction) : session.step(direction),
    );
    return move(raw, context);
  };
}

function inTime(move: (session: PanelSession) => void): CommandHandler {
  return (_raw, { panel }) => {
    const { session } = panel;
    if (session === undefined) return;
    // Open the panel, because the user must see the moment.
    if (!panel.isOpen) panel.show();
    move(session);
    panel.refresh();
  };
}

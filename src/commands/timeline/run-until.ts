import {
  ConditionMatcher,
  durableChanges,
  holdsAlready,
  isOfPlanClock,
  isPlanMove,
  newestTerm,
  StepTracker,
} from "../../run/history/index.ts";
import { paperTiming, unreachable, type Millis } from "../../raft/index.ts";
import type { TraceEvent } from "../../trace/index.ts";
import type { PanelSession } from "../../views/presenter/index.ts";
import { findMomentWhere } from "../../run/index.ts";
import type { Reached, Refused } from "../host/command-results.ts";
import { conditionArgument } from "../host/arguments.ts";
import type { Host } from "../host/host.ts";
import type { CommandContext } from "../lab/command.ts";
import { hostFor } from "../lab/host-for.ts";
import type { Lab } from "../lab/lab.ts";
import type { RunningCluster } from "../lab/running-cluster.ts";
import { selectedNode } from "../lab/selected.ts";
import { refuseWithoutRun } from "./bookmark-commands.ts";
import { conditionText, parseWaitCondition, pickWaitCondition } from "./condition-choice.ts";

/** A moment in the past is reached by playing the run. That takes at most this much real time. */
const maxPlayMillis = 5000;

/** The current wait. A new one takes its place. */
let current: AbortController | undefined;
/** Settles when the last wait is over. */
let over: Promise<unknown> = Promise.resolve();

/**
 * Goes to the next moment at which a condition holds. If that has not happened yet, the cluster runs until
 * it does, and is then paused. A program gets its result at that moment.
 */
export async function runUntil(
  raw: unknown,
  { host, panel, lab }: CommandContext,
): Promise<Reached | Refused | undefined> {
  const { session, run } = panel;
  if (session === undefined || run === undefined) {
    return refuseWithoutRun(host);
  }
  const { history } = run;
  const members = history.membersAt(session.seq, run.members);
  const moment = history.moment(session.seq);
  const given = conditionArgument(raw);
  const condition =
    given === null
      ? await pickWaitCondition(selectedNode(session), members, newestTerm(moment), host)
      : parseWaitCondition(given, members);
  if (condition === undefined) return undefined;
  if (typeof condition === "string") return host.refuse(condition);
  const text = conditionText(condition, members);
  if (holdsAlready(condition, moment)) {
    return host.refuse(`This has already happened: ${text}.`);
  }
  current?.abort();
  const stopping = (current = new AbortController());
  // The wait before may pause the cluster again when it ends. That must not end the new one.
  await over;
  if (stopping.signal.aborted) return undefined;
  if (!panel.isOpen) panel.show();
  const found = await host.withProgressIfLong(`Searching the run: ${text}`, (signal) =>
    findMomentWhere(condition, session.seq, history, AbortSignal.any([signal, stopping.signal])),
  );
  if (found === "cancelled") return undefined;
  if (found !== undefined) {
    travel(found, session, given === null);
    panel.refresh();
    return { seq: found, time: history.timeAt(found) };
  }
  const { running } = lab;
  if (running?.history !== history) {
    return host.refuse(`This does not happen in the rest of the run: ${text}.`);
  }
  // A wait ends by pausing the cluster, and the clocks of another program do not stop.
  if (running.isOwnProgram) {
    return host.refuse(`This has not happened since the moment shown: ${text}.`);
  }
  session.goLive();
  panel.refresh();
  const matcher = new ConditionMatcher(condition, history.moment(history.count));
  const waiting = wait({ matcher, text, running, lab, stopping }, host);
  over = waiting.catch(() => {});
  return await waiting;
}

const otherChanges: readonly TraceEvent["kind"][] = [
  "roleChanged",
  "leaderKnown",
  "committed",
  "compacted",
  "crashed",
];

/**
 * Lets a paused cluster run until a node has changed, and saved that. It stops where Step Back does: after a
 * wave of messages. A move of a plan is a step too. If nothing happens within an election timeout, the cluster is idle.
 */
export async function stepCluster(
  running: RunningCluster,
  { host, lab, panel }: CommandContext,
): Promise<void> {
  const { history, cluster, run } = running;
  const { timing, states } = history.moment(history.count);
  // No event would ever end the step.
  if (states.size === 0 && history.view.nodes.size > 0 && cluster.isPlayingPlan !== true)
    return host.showDoneStatus("No node is running.");
  const deadline = cluster.readTime() + (timing ?? paperTiming).electionTimeoutMillis.max;
  const start = history.count;
  const step = new StepTracker(start, history);
  let isSaving = false;
  // A real disk may be so slow that no event comes before a new message arrives.
  let cancelPause: (() => void) | undefined;
  const pauseBefore = (time: Millis) => {
    cancelPause?.();
    const act = () => void running.perform({ kind: "pause" }, new AbortController().signal);
    cancelPause = Number.isFinite(time) ? cluster.before?.(time, act) : undefined;
  };
  const take = (event: TraceEvent) => {
    const { kind, time } = event;
    if (isPlanMove(event)) return true;
    isSaving ||= durableChanges.includes(kind);
    if (!isSaving && time > deadline) return true;
    const isOver = step.take(event);
    pauseBefore(isOver ? Infinity : step.latestEnd);
    return isOver;
  };
  const stopping = (current = new AbortController());
  panel.showStepping(run);
  const waiting = wait(
    { matcher: { take }, text: "a node changes", quietMillis: 10_000, running, lab, stopping },
    host,
  ).finally(() => {
    cancelPause?.();
    if (panel.run === run) panel.session?.noteStepEnd();
    panel.showStepping(undefined);
  });
  over = waiting.catch(() => {});
  const end = await waiting;
  if (end === undefined || !("time" in end) || end.time <= deadline) return;
  const isChange = (event: TraceEvent) =>
    isPlanMove(event) || [...durableChanges, ...otherChanges].includes(event.kind);
  if (!history.events(start, history.count).some(isChange))
    host.showDoneStatus("No node changed for a whole election timeout.");
}

/**
 * If the user has chosen the condition, the run is played to the moment, so that they see how it comes about.
 * If the argument gives the condition, the panel jumps there.
 */
function travel(to: number, session: PanelSession, isPlayed: boolean): void {
  const span = session.timeAt(to) - session.timeAt(session.seq);
  if (!isPlayed || span <= 0) return session.seek(to);
  session.playTo(to, Math.max(session.speed, span / maxPlayMillis));
}

interface Waiting {
  readonly matcher: Pick<ConditionMatcher, "take">;
  /** A step is short, so it shows its progress only after this time. */
  readonly quietMillis?: number;
  readonly text: string;
  readonly running: RunningCluster;
  readonly lab: Lab;
  readonly stopping: AbortController;
}

/** The end of a wait: the moment that was reached, or the reason why the wait ended without it. */
type End =
  | {
      readonly kind: "reached";
      readonly seq: number;
      readonly time: number;
      /** Settles when the cluster is paused. */
      readonly paused: Promise<unknown>;
    }
  | { readonly kind: "cancelled" | "paused" | "stopped" };

async function wait(waiting: Waiting, ofWindow: Host): Promise<Reached | Refused | undefined> {
  const { running, lab, text, stopping, quietMillis } = waiting;
  const host = hostFor(running, { host: ofWindow, lab });
  const never = new AbortController().signal;
  const wasPaused = running.watch.view.paused;
  // The wait must begin before the cluster goes on. Otherwise it could miss an event.
  const ending = endOf(waiting);
  if (wasPaused) await running.perform({ kind: "resume" }, never);
  const title = `Running until ${text}`;
  const task = (signal: AbortSignal) => {
    signal.addEventListener("abort", () => stopping.abort());
    return ending;
  };
  const isStep = quietMillis !== undefined;
  const end = await (isStep
    ? host.withProgressIfLong(title, task, quietMillis)
    : host.withProgress(title, task));
  switch (end.kind) {
    case "reached":
      await end.paused;
      if (!isStep) host.showDoneStatus(`The cluster is paused: ${text}`);
      return { seq: end.seq, time: end.time };
    case "cancelled":
      // The cluster is paused again, as it was before.
      if (wasPaused) await running.perform({ kind: "pause" }, never);
      return undefined;
    case "paused":
      if (isStep) return undefined;
      return host.refuse(`The cluster was paused before this happened: ${text}.`);
    case "stopped":
      return host.refuse(`The cluster was stopped before this happened: ${text}.`);
    default:
      return unreachable(end);
  }
}

function endOf({ matcher, running, lab, stopping, quietMillis }: Waiting): Promise<End> {
  const { history, watch } = running;
  const waiting = new AbortController();
  return new Promise((resolve) => {
    const end = (how: End) => {
      listening.dispose();
      waiting.abort();
      resolve(how);
    };
    const listening = lab.onDidHappen(({ running: other, what }) => {
      if (other !== running) return;
      const isFound = history.findings.at(-1)?.at === what;
      // A plan pauses the cluster at its end. That ends a step, but the user's condition may lie beyond it.
      if (what.kind === "paused" && isOfPlanClock(what) && quietMillis === undefined)
        void running.perform({ kind: "resume" }, new AbortController().signal);
      else if (what.kind === "paused") end({ kind: "paused" });
      else if (matcher.take(what, isFound)) {
        // The cluster is paused at once. Otherwise a fast simulation would run far ahead.
        const paused = running.perform({ kind: "pause" }, new AbortController().signal);
        end({ kind: "reached", seq: what.seq + 1, time: what.time, paused });
      }
    });
    void watch.ended(waiting.signal).then((isEnded) => {
      if (isEnded) end({ kind: "stopped" });
    });
    stopping.signal.addEventListener("abort", () => end({ kind: "cancelled" }));
    if (stopping.signal.aborted) end({ kind: "cancelled" });
  });
}

import type { Action } from "../../cluster/index.ts";
import { isOfPlanClock, momentBetweenTurns, type History } from "../../run/history/index.ts";
import type { Run } from "../../run/index.ts";
import { paperTiming } from "../../raft/index.ts";
import {
  computeBranchPoint,
  NodeStateTracker,
  recipeFromBranchPoint,
  recipeUntil,
  weatherAt,
  type ReplayRecipe,
} from "../../sources/simulator/index.ts";
import type { Branched, Refused } from "../host/command-results.ts";
import { branchArgument } from "../host/arguments.ts";
import type { Caller } from "../host/caller.ts";
import type { CallContext, CommandContext } from "../lab/command.ts";
import type { OpenRuns, ShownRun } from "../lab/open-runs.ts";
import type { Panel } from "../lab/panel.ts";
import { runName } from "../lab/run-name.ts";
import { hostSimulation } from "./host-simulation.ts";
import { newRandomSeed } from "./simulation-choices.ts";

/** The most branches that can be open at a time. Each keeps its own events in memory. */
const maxBranches = 20;

/**
 * Makes a simulation that begins at the moment that the panel shows. It is paused there, so that the user
 * can act before anything else happens. The original run stays as it is.
 */
export async function goOnFromHere(
  raw: unknown,
  { host, lab, panel, caller }: CallContext,
): Promise<Branched | Refused | undefined> {
  const { run, session } = panel;
  if (run === undefined || session === undefined) {
    return host.refuse("There is no run to branch from. Start a cluster or a simulation first.", {
      label: "Start Simulation",
      command: "raftLab.startSimulation",
    });
  }
  const { runs } = lab;
  if (runs.all.filter(({ origin }) => origin !== null).length >= maxBranches) {
    return host.refuse(`${maxBranches} branches are open, which is the limit. Close one first.`);
  }
  const { history } = run;
  if (history.isObserved) {
    return host.refuse(
      "You cannot branch from a recording: Raft Lab does not know the whole state of its nodes.",
    );
  }
  const { event, seed = newRandomSeed() } = branchArgument(raw);
  const { start, count } = history;
  const isWhole = panel.movesByWholeSteps(caller);
  const seq = event ?? (isWhole ? showBranchPoint(caller, panel) : undefined) ?? session.seq;
  if (seq < start.seq || seq > count) {
    const text = `Choose an event from ${start.seq} to ${count} to branch from.`;
    return host.refuse(text);
  }
  const origin = runs.of(run) ?? addOriginalRun(run, { host, lab, panel });
  const running = await host.withProgressIfLong(`Branching from event ${seq}`, async (signal) => {
    try {
      return await hostSimulation(
        {
          recipe: await recipeAt(origin, seq, seed, isWhole),
          continues: { run, seq },
          first: [
            ...(isPausedAt(history, seq) ? [] : [pause]),
            ...lessonSpeed(run),
            ...speedBeforePlan(history, seq),
          ],
          signal,
        },
        { host, lab },
      );
    } catch (error) {
      if (signal.aborted) return undefined;
      throw error;
    }
  });
  if (running === undefined) return undefined;
  const name = nextBranchName(runs);
  runs.add({ name, run: running.run, running, origin: { of: origin, seq } });
  panel.showOtherRun(undefined);
  lab.bringToFront(running);
  // The panel would take the focus, and so close a question that follows.
  if (!panel.isVisible) panel.show();
  return { name, event: seq, members: running.cluster.members };
}

/**
 * Moves the panel to the nearest moment at which the user can act on a branch, and returns it. The nodes must have
 * started, and a simulation cannot begin in the middle of a node's turn.
 */
export function showBranchPoint(caller: Caller, panel: Panel): number | undefined {
  const { run, session } = panel;
  if (run === undefined || session === undefined) return undefined;
  const { history } = run;
  let seq = session.seq;
  if (panel.movesByWholeSteps(caller)) seq = momentBetweenTurns(seq, history);
  let started = 0;
  while (history.eventBefore(started + 1)?.kind === "started") started++;
  seq = Math.max(seq, started);
  if (seq !== session.seq) {
    session.seek(seq);
    panel.refresh();
  }
  return seq;
}

/** This many events are read at a time. In between, the host can do other work. */
const atOnce = 10_000;

const pause: Action = { kind: "pause" };

/**
 * Describes the cluster at this moment, so that it can go on from there. A simulation is run again up to
 * the moment; if the user does nothing, it goes on exactly as it did. For any other run, the trace tells
 * the state of the nodes, and what happens next is random. With `isExact`, a write that is under way stays so.
 * Otherwise it is finished, which programs and older links rely on.
 */
export async function recipeAt(
  shown: Pick<ShownRun, "origin" | "run" | "running">,
  seq: number,
  seed: number,
  isExact = false,
): Promise<ReplayRecipe> {
  const { running, run, origin } = shown;
  const recipe = running?.cluster.recipe;
  // The recipe of a branch cannot repeat what happened before its simulation began.
  if (origin !== null && seq < (recipe?.options.past?.seq ?? 0)) {
    return await recipeAt(origin.of, seq, seed, isExact);
  }
  if (recipe !== undefined) return recipeUntil(recipe, seq);
  const { history, members } = run;
  const tracker = new NodeStateTracker();
  for (let at = history.start.seq; at < seq; at += atOnce) {
    tracker.take(history.events(at, Math.min(at + atOnce, seq)));
    await new Promise((goOn) => setTimeout(goOn, 0));
  }
  const repeatsWrites = isExact && tracker.forgetUnfinishedWrites();
  const known = history.knownMembers(members);
  const past = computeBranchPoint(
    history,
    seq,
    { members: history.membersAt(seq, members), known },
    tracker,
  );
  const timing = history.moment(seq).timing ?? paperTiming;
  return recipeFromBranchPoint(
    { ...past, repeatsWrites },
    { seed, timing, weather: weatherAt(history, seq) },
  );
}

/** At the speed 1, the timers of a lesson would be too fast to follow. */
function lessonSpeed({ description: { speed } }: Run): readonly Action[] {
  return speed === undefined ? [] : [{ kind: "setSpeed", speed }];
}

/** A plan may slow its cluster down, and does not go on in a branch. A speed that was set since then stays. */
function speedBeforePlan(history: History, seq: number): readonly Action[] {
  const note = history.planNotes.findLast((each) => each.kind !== "moved" && each.seq < seq);
  if (note?.kind !== "begun") return [];
  const changes = history.events(note.seq, seq).filter(({ kind }) => kind === "speedSet");
  if (changes.length === 0 || !changes.every(isOfPlanClock)) return [];
  return [{ kind: "setSpeed", speed: history.moment(note.seq).view.speed }];
}

function isPausedAt(history: History, seq: number): boolean {
  return history.moment(seq).view.paused;
}

/**
 * Adds the original run to the open runs, so that the user can return to it. It may be a scenario or a
 * saved run.
 */
export function addOriginalRun(run: Run, { lab, panel }: CommandContext): ShownRun {
  const shown = { run, running: null, origin: null };
  return panel.guideOf(run) === undefined
    ? lab.runs.add({ ...shown, name: runName(run) ?? "Original Run" })
    : lab.runs.add({ ...shown, name: "the tour", isOfTour: true });
}

export function nextBranchName(runs: OpenRuns): string {
  return runs.unusedName((number) => `Branch ${number}`);
}

import { speedRange } from "../../cluster/index.ts";
import { runInTimeSlices } from "../../platform/index.ts";
import { momentBetweenTurns, parseFuture, type Future } from "../../run/history/index.ts";
import { hasPlan, planFuture, weatherAt, type Plan } from "../../sources/simulator/index.ts";
import type { Refused } from "../host/command-results.ts";
import type { Host } from "../host/host.ts";
import type { CallContext } from "../lab/command.ts";
import type { RunningCluster } from "../lab/running-cluster.ts";
import { goOnFromHere } from "./branch-run.ts";

/** The eye can follow a message that takes this much real time. */
const messageMillis = 300;

/** A plan that waits for timers is not slowed down beyond this much real time. */
const maxPlanMillis = 10_000;

export function futureArgument(raw: unknown): Future | undefined {
  const hasKey = typeof raw === "object" && raw !== null && "future" in raw;
  return hasKey && typeof raw.future === "string" ? parseFuture(raw.future) : undefined;
}

/**
 * Plays a future from the moment shown, and pauses when it has come true. It goes on at the end of a simulation. From
 * anywhere else it begins a branch, so a live cluster is never changed. Resolves at the first pause, or when the plan ends.
 */
export async function playFuture(
  future: Future,
  context: CallContext,
): Promise<Refused | undefined> {
  const { host, lab, panel } = context;
  const { run, session } = panel;
  if (run === undefined || session === undefined) return refuseWithoutPlan(host);
  const goesOn = run === lab.running?.run && lab.running === lab.front && !session.isPast;
  if (!goesOn) {
    const { selection } = session;
    const seq = momentBetweenTurns(session.seq, run.history);
    if (run.history.isObserved || !(await runInTimeSlices(hasPlan(future, run, seq))))
      return refuseWithoutPlan(host);
    const branch = await goOnFromHere({ event: seq }, context);
    if (branch === undefined || "refused" in branch) return branch;
    if (selection?.kind === "node") panel.session?.select(selection);
  }
  const { running } = lab;
  const plan = running && (await planAtEnd(future, running));
  if (running === undefined || plan === undefined) return refuseWithoutPlan(host);
  const { cluster, history, watch } = running;
  cluster.play?.(plan, {
    maxSpeed: speedFor(plan, running),
    onNote: (note) => {
      history.addPlanNote(note);
      panel.refresh();
    },
  });
  await watch.until(
    ({ paused }) => paused || cluster.isPlayingPlan !== true,
    new AbortController().signal,
  );
  return undefined;
}

function refuseWithoutPlan(host: Host): Refused {
  return host.refuse("Raft Lab finds no way to make this happen from the moment shown.");
}

/** Pauses the cluster, because a plan holds only for the moment at which it was made. */
async function planAtEnd(future: Future, running: RunningCluster): Promise<Plan | undefined> {
  const { cluster, history, watch } = running;
  for (;;) {
    if (!watch.view.paused) await running.perform({ kind: "pause" }, new AbortController().signal);
    const { count } = history;
    if (cluster.recipe === undefined || watch.isEnded) return undefined;
    const plan = await runInTimeSlices(planFuture(future, cluster.recipe, history.moment(count)));
    if (history.count === count) return plan;
  }
}

function speedFor({ end }: Plan, { history }: RunningCluster): number {
  const wanted = Math.max(
    weatherAt(history, history.count).delay.max / messageMillis,
    (end.time - history.timeAt(history.count)) / maxPlanMillis,
    speedRange.slowest,
  );
  return Number(wanted.toPrecision(1));
}

import {
  ownRun,
  repeatSimulation,
  rootRunOf,
  type CommandHandler,
} from "../../../commands/index.ts";
import type { WebContext } from "./web-context.ts";

/**
 * With this seed, three candidates split the votes of term 1, and node1 wins term 2. So the visitor has found
 * the ring before the election is over. After these events, the first candidate has asked for votes.
 */
const opening = { size: 5, seed: 383, events: 12 };

/** Starts the simulation that the page shows unless the visitor chooses another. */
export function startDefaultSimulation(context: WebContext): Promise<void> {
  return startSeededSimulation(opening, context);
}

/** Starts a simulation that has had its first `events` already. */
export async function startSeededSimulation(
  { size, seed, events }: typeof opening,
  context: WebContext,
): Promise<void> {
  const defaults = { speed: null, timing: null, isUnreliable: false, without: [] };
  await repeatSimulation(
    {
      start: { kind: "new", size, seed, ...defaults },
      script: { actions: [], events },
      limits: { events: Infinity, millis: Infinity, flights: Infinity },
      pauses: false,
      replaces: undefined,
      signal: new AbortController().signal,
      progress: () => {},
    },
    context,
  );
}

/** Adds the ways to a simulation to the bar. */
export function addSimulationButtons(context: WebContext): void {
  const { host, lab, panel, shell } = context;
  shell.add({
    area: "sections",
    label: "Simulation",
    icon: "pulse",
    isCurrent: () =>
      shell.front === "panel" && panel.run?.control !== undefined && !showsOwnCluster(context),
    press: () => {
      const others = lab.runs.all.filter(
        (each) => each.running !== null && rootRunOf(each) !== ownRun(lab),
      );
      const shown = others.find(({ run }) => run === lab.run) ?? others.at(-1);
      return shown === undefined ? startDefaultSimulation(context) : panel.showRun(shown);
    },
  });
  shell.add({
    area: "menu",
    label: "New Simulation…",
    icon: "add",
    press: () => host.execute("raftLab.startSimulation"),
  });
}

/** True if the panel has the cluster of the student's lab, or a branch of it. */
function showsOwnCluster({ lab, panel }: WebContext): boolean {
  const shown = lab.runs.of(panel.run);
  return shown !== undefined && rootRunOf(shown) === ownRun(lab);
}

/** True while the page shows the student's lab. */
export function isLabInFront(context: WebContext): boolean {
  const { front } = context.shell;
  return front === "sheet" || (front === "panel" && showsOwnCluster(context));
}

/** The address has an entry only once a node has got it. So the browser asks before a reload drops a waiting one. */
export function guardWaitingEntries({ lab }: WebContext): void {
  addEventListener("beforeunload", (event) => {
    if (lab.runs.all.some(({ running }) => (running?.waitingEntries.commands.length ?? 0) > 0))
      event.preventDefault();
  });
}

const closing = [
  "raftLab.closeSimulation",
  "raftLab.closeScenario",
  "raftLab.closeRun",
  "raftLab.endTour",
];

/** The same commands, but one that closes the last run starts a new simulation. So the page is never empty. */
export function withFallbackSimulation(
  commands: Readonly<Record<string, CommandHandler<WebContext>>>,
): Readonly<Record<string, CommandHandler<WebContext>>> {
  const changed = closing
    .filter((id) => id in commands)
    .map((id) => {
      const close: CommandHandler<WebContext> = async (raw, context) => {
        await commands[id]?.(raw, context);
        if (context.panel.run !== undefined) return;
        const other = context.lab.runs.all.at(-1);
        if (other === undefined) await startDefaultSimulation(context);
        else context.panel.showRun(other);
      };
      return [id, close] as const;
    });
  return { ...commands, ...Object.fromEntries(changed) };
}

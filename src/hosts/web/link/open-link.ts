import {
  clusterSizes,
  maxSeed,
  repeatSimulation,
  rootRunOf,
  timingNames,
  type RepeatSimulationOptions,
  type ShownRun,
} from "../../../commands/index.ts";
import { rules } from "../../../raft/index.ts";
import type { Run } from "../../../run/index.ts";
import { fingerprint } from "./fingerprint.ts";
import { createLinkToStart, type LinkContext } from "./create-link.ts";
import {
  defaultLinkNodeCount,
  linkLimits,
  serializeLink,
  type Link,
  type LinkProblem,
} from "./link.ts";

export interface OpenLinkOptions {
  readonly signal: AbortSignal;
  /** After Back or Forward: the name of the run that the page showed at this address. */
  readonly runName?: string | undefined;
}

/** Shows the location and the moment of a link. If it cannot, it says why and returns false. */
export async function openLink(
  link: Link,
  context: LinkContext,
  opening: OpenLinkOptions,
): Promise<boolean> {
  const { host, panel } = context;
  if (link.lab === true) return await context.showLab();
  const exercise = link.puzzle ?? link.questions;
  if (exercise !== undefined) return !isRefused(await host.execute("raftLab.practise", exercise));
  const { seed } = link;
  const how = await (seed === undefined
    ? showWatched(link, context)
    : showSimulation({ ...link, seed }, context, opening));
  const { run, session } = panel;
  if (how === "failed" || opening.signal.aborted || !run || !session) return false;
  const { at, check, select } = link;
  if (at === "end") session.goLive();
  else if (at !== undefined) session.seek(at.seq, at.time);
  if (at !== undefined && link.beat === undefined) session.beats.askAgain();
  if (select !== undefined) session.select(select);
  const isSame = check === fingerprint(link, run.history.moment(session.seq));
  if (how === "made" && check !== undefined && !isSame) {
    const text =
      "This is not the picture that the link was made from. The link was changed or cut, or it comes from another version of this page.";
    host.notify("warning", text, []);
  }
  panel.refresh();
  if (link.play === true && !session.runs) await host.execute("raftLab.playOrPause");
  return true;
}

export function linkProblemText(problem: LinkProblem): string {
  switch (problem) {
    case "damaged":
      return "This link is damaged, so Raft Lab cannot open it. Ask for the link again.";
    case "cut":
      return "The end of this link is missing. Copy the whole link into the address bar.";
    case "newer":
      return "This link comes from a newer Raft Lab. Open it in a newer version of this page.";
    case "tooLarge":
      return "The run in this link is too large to open.";
    default:
      return wrongValueText(problem, allowedValues()[problem]);
  }
}

function wrongValueText(key: keyof Link, allowed: string): string {
  return `In this link, “${key}” must be ${allowed}.`;
}

function rangeText(min: number, max: number): string {
  return `a whole number from ${min} to ${max}`;
}

function allowedValues(): Readonly<Record<keyof Link, string>> {
  const flag = "0 or 1";
  const ruleIds = rules.map(({ id }) => id).join(", ");
  return {
    lesson: `the name of a lesson, such as split-vote`,
    tour: "the number of a stop",
    beat: "the number of a beat",
    puzzle: `the name of a puzzle, such as forgotten-vote`,
    questions: `a kind of question, such as election`,
    check: "the letters and digits that Copy Link wrote",
    branch: "the number of an event in a run that can be continued",
    seed: rangeText(0, maxSeed),
    nodes: rangeText(Math.min(...clusterSizes), Math.max(...clusterSizes)),
    timing: `one of these: ${timingNames.join(", ")}`,
    lab: flag,
    unsaved: flag,
    lossy: flag,
    without: `one or more of these, with commas between them: ${ruleIds}`,
    do: `a list of actions, such as 8000:crash:n1,9000:pause`,
    select: `a part of the picture, such as node:n2`,
    slide: flag,
    play: flag,
    at: "“end” or the number of an event",
  };
}

/** `kept` means that the run was still open. It may have gone on since. */
type Shown = "made" | "kept" | "failed";

async function showWatched({ lesson, tour, beat }: Link, context: LinkContext): Promise<Shown> {
  const { host, panel, guide } = context;
  const refuse = (key: keyof Link, count: number) =>
    host.refuse(wrongValueText(key, rangeText(1, count)));
  if (lesson !== undefined) {
    const before = panel.run;
    await host.playScenario(lesson);
    if (panel.run === before) return "failed";
    const count = panel.run?.description.beats?.length ?? 0;
    if (beat !== undefined && count > 0 && panel.session?.beats.visit(beat - 1) !== true)
      refuse("beat", count);
    return "made";
  }
  const stop = tour ?? beat;
  if (stop !== undefined && guide !== undefined) {
    // An open tour keeps the reader's guesses.
    const open = tour === undefined && guide.tour?.isPaperLesson === false ? guide.tour : undefined;
    const shown = open ?? (await guide.start(host, tour !== undefined));
    if (!shown.visit(stop - 1)) refuse(tour === undefined ? "beat" : "tour", shown.count);
    panel.show();
    return "made";
  }
  if (await context.showPacked()) return "made";
  host.refuse("This link is for a page that contains a run, and this page contains none.");
  return "failed";
}

async function showSimulation(
  link: Link & { readonly seed: number },
  context: LinkContext,
  { signal, runName }: OpenLinkOptions,
): Promise<Shown> {
  const { host, lab, panel } = context;
  const name = runName ?? `Simulation ${link.seed}`;
  const replaces = lab.runs.all.find(
    (each) => each.name === name && beginsAs(each.run, link, context),
  );
  if (runName !== undefined && replaces !== undefined && hasActionsOf(replaces, link)) {
    panel.showRun(replaces);
    return "kept";
  }
  const start = await startFor(link, replaces, context);
  if (start === undefined) return "failed";
  const { do: actions = [], at } = link;
  const script = { actions, events: typeof at === "object" ? at.seq : 0 };
  const common = { start, script, limits: linkLimits, pauses: at !== undefined, replaces };
  const problem = await host.withProgressIfLong("Opening the link", async (own, reportProgress) => {
    const either = AbortSignal.any([signal, own]);
    const progress = (share: number) => reportProgress(`${Math.floor(100 * share)}%`);
    try {
      return await repeatSimulation({ ...common, signal: either, progress }, context);
    } catch (error) {
      if (either.aborted) return "cancelled";
      throw error;
    }
  });
  if (problem === undefined) return "made";
  if (problem !== "cancelled") {
    host.refuse(linkProblemText(problem === "badStart" ? "branch" : problem));
  }
  return "failed";
}

async function startFor(
  link: Link & { readonly seed: number },
  replaces: ShownRun | undefined,
  context: LinkContext,
): Promise<RepeatSimulationOptions["start"] | undefined> {
  const {
    seed,
    branch: seq,
    unsaved: isExact = false,
    nodes: size = defaultLinkNodeCount,
    timing = null,
    without = [],
  } = link;
  if (seq === undefined) {
    const isUnreliable = link.lossy === true;
    return { kind: "new", seed, size, speed: null, timing, isUnreliable, without };
  }
  if (replaces !== undefined)
    return { kind: "branch", of: rootRunOf(replaces).run, seq, seed, isExact };
  if ((await showWatched(link, context)) === "failed") return undefined;
  const { run, session } = context.panel;
  // The user finds the original run at the place where the branch begins.
  if (session?.seq !== seq) session?.seek(seq);
  return run && { kind: "branch", of: run, seq, seed, isExact };
}

function beginsAs(run: Run, link: Link, context: LinkContext): boolean {
  const { lesson, tour, beat, branch, unsaved, seed, nodes, timing, lossy, without } = link;
  const wanted = { lesson, tour, beat, branch, unsaved, seed, nodes, timing, lossy, without };
  return serializeLink(createLinkToStart(run, context) ?? {}) === serializeLink(wanted);
}

/** The link of a running cluster ends with a pause that the cluster itself never had. */
function hasActionsOf({ running }: ShownRun, { do: wanted = [] }: Link): boolean {
  const done = serializeLink({ do: [...(running?.cluster.recipe?.actions ?? [])] });
  const isRunning = running?.watch.view.paused === false && wanted.at(-1)?.action.kind === "pause";
  return done === serializeLink({ do: isRunning ? wanted.slice(0, -1) : wanted });
}

function isRefused(result: unknown): boolean {
  return typeof result === "object" && result !== null && "refused" in result;
}

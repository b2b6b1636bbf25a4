import type { Millis, NodeId, Term } from "../../../raft/index.ts";
import type { Finding } from "../../../rules/index.ts";
import { Run, type Bookmark } from "../../../run/index.ts";
import { oneLine } from "../../../sources/file-text/index.ts";
import {
  openOwnNodes,
  runSeries,
  seriesStepText,
  type OwnNodesResult,
  type OwnNodesWarning,
  type SeriesResult,
  type SeriesStep,
  type Setup,
} from "../index.ts";
import type { TraceEvent } from "../../../trace/index.ts";
import type { RunArguments } from "./run-arguments.ts";

/** A run of `raft-lab run` whose nodes have ended. */
export interface FinishedOwnNodesRun {
  readonly setup: Setup;
  readonly seed: number;
  readonly run: Run;
  readonly result: OwnNodesResult;
  readonly series: SeriesResult;
  readonly steps: readonly (Bookmark & { readonly seconds: number })[];
  /** A long run forgets its oldest events, but these have all findings, and the first leaders. */
  readonly findings: readonly Finding[];
  readonly leaders: readonly ObservedLeader[];
}

export interface ObservedLeader {
  readonly node: string;
  readonly term: Term;
  /** When its first message as leader was sent. */
  readonly seconds: number;
}

const maxLeaders = 10_000;

/** Nobody looks at the past of a run that is not saved, and it would take most of the memory. */
const fewEvents = 2000;

export interface OwnNodesProgressListener {
  /** Gets the steps and warnings as they come. */
  report(this: void, text: string): void;
  /** Gets the run after each event and each finding. */
  onChange?(this: void, run: Run): void;
}

/** Starts the nodes, runs the series, and ends the nodes. */
export async function executeOwnNodes(
  setup: Setup,
  options: Pick<RunArguments, "seconds" | "hasFaults"> & {
    seed: number;
    name: string;
    out?: string | undefined;
  },
  { report, onChange }: OwnNodesProgressListener,
  signal: AbortSignal,
): Promise<FinishedOwnNodesRun> {
  const { name, seed, seconds, hasFaults } = options;
  const reportWithTime = (text: string) =>
    report(`${secondsText(control.readTime())}  ${oneLine(text)}\n`);
  const onWarning = ({ kind, node, text, lastLines, hasDied }: OwnNodesWarning) => {
    // The summary explains a known error of the library.
    if (kind === "traceback" && node === null) return;
    reportWithTime(text);
    // The finding shows the last lines of a node that has died.
    if (hasDied) return;
    for (const line of lastLines) report(`${" ".repeat(10)}| ${oneLine(line)}\n`);
  };
  const source = await openOwnNodes(setup, { name, seed, onWarning });
  const { control, members } = source;
  const isSaved = options.out !== undefined || control.isScripted === true;
  const run = new Run(source, { retention: isSaved ? {} : { keep: fewEvents } });
  const nameOf = (node: NodeId) => members.find(({ id }) => id === node)?.name ?? node;
  const [steps, findings, leaders]: [
    FinishedOwnNodesRun["steps"][number][],
    Finding[],
    ObservedLeader[],
  ] = [[], [], []];
  const onStep = (step: SeriesStep) => {
    const text = seriesStepText(step, nameOf);
    steps.push({ seq: run.history.count, text, seconds: control.readTime() / 1000 });
    reportWithTime(text);
  };
  const onEvent = (event: TraceEvent) => {
    onChange?.(run);
    if (event.kind !== "roleChanged" || event.role !== "leader") return;
    const leader = { node: nameOf(event.node), term: event.term, seconds: event.time / 1000 };
    if (leaders.length < maxLeaders) leaders.push(leader);
  };
  const ending = new AbortController();
  const drive = async (): Promise<SeriesResult> => {
    try {
      await run.watch.until(({ nodes }) => nodes.size === members.length, signal);
      return await runSeries(control, { seed, seconds, hasFaults, onStep }, signal);
    } finally {
      ending.abort();
    }
  };
  const onFinding = (finding: Finding) => {
    findings.push(finding);
    onChange?.(run);
  };
  const fed = run.start(ending.signal, { onEvent, onFinding });
  const [result, series] = await Promise.all([fed, drive()]);
  return { setup, seed, run, result, series, steps, findings, leaders };
}

function secondsText(time: Millis): string {
  return `${(time / 1000).toFixed(1).padStart(6)} s`;
}

import { getOrInsert } from "../../../../platform/index.ts";
import type { LogIndex } from "../../../../raft/index.ts";
import type { TraceEvent } from "../../../../trace/index.ts";
import { possibleCause } from "../model/clues.ts";
import type { ObservedDetector, ObservedFinding } from "../model/detector.ts";
import type { NodeNumber, TesterComplaint } from "../model/facts.ts";
import { hasCommand } from "../model/log-mistakes.ts";
import { endsWithComplaint, needsWithoutMessages } from "../model/detector-needs.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import type { StartCallFact } from "../model/service-tracker.ts";
import { hasTesterComplaint } from "../model/test-end.ts";

/** What became of a command. The tester may submit it several times, and then it has several indexes. */
interface StartedCommand {
  readonly starts: (StartCallFact & { readonly at: TraceEvent })[];
  /** The indexes at which a node that has accepted the command has applied it. */
  readonly applied: Map<LogIndex, NodeNumber>;
}

/** The test fails soon after a wrong index, so we keep only the last commands. */
const maxCommands = 200;

/** A node may apply a command before `Start` returns. We look for it among this many applied commands. */
const maxEarly = 8;

const starts = { kind: "start" } as const;

/** If the tester misses a command at the index that `Start` returned, says where the command really is. */
export const startReturnsIndex: ObservedDetector = {
  id: "start-returns-index",
  needs: needsWithoutMessages({ ending: endsWithComplaint("wrongIndex", "noAgreement") }),
  watch(cluster) {
    const commands = new Map<string, StartedCommand>();
    /** What each node has applied since its last `Start`, although no `Start` has returned for it. */
    const early = new Map<NodeNumber, readonly Pick<StartCallFact, "command" | "index">[]>();
    function noteStart(start: StartCallFact, at: TraceEvent): void {
      const started = getOrInsert(commands, start.command, () => ({
        starts: [],
        applied: new Map(),
      }));
      started.starts.push({ ...start, at });
      for (const { command, index } of early.get(start.node) ?? []) {
        if (command === start.command) started.applied.set(index, start.node);
      }
      early.delete(start.node);
      const [oldest = ""] = commands.keys();
      if (commands.size > maxCommands) commands.delete(oldest);
    }

    function noteApplied(node: NodeNumber, index: LogIndex, command: string): void {
      const started = commands.get(command);
      if (started === undefined) {
        early.set(node, [...(early.get(node) ?? []).slice(1 - maxEarly), { command, index }]);
      } else if (started.starts.some((start) => start.node === node))
        started.applied.set(index, node);
    }

    return (fact, found, at) => {
      if (fact.kind === "started" && fact.isLeader) noteStart(fact, at);
      if (fact.kind === "applied") noteApplied(fact.node, fact.index, fact.command);
      if (fact.kind !== "testEnded" || !hasTesterComplaint(fact, "wrongIndex", "noAgreement"))
        return;
      const all = [...commands.values()];
      const named = fact.complaints.find((each) => each.kind === "noAgreement")?.command ?? null;
      const suspects = named === null ? all : all.slice(-1);
      const finding =
        suspects.map((started) => misplaced(started, all, cluster)).find(Boolean) ??
        unexpected(fact.complaints, all, cluster);
      if (finding !== undefined) found(finding);
    };
  },
};

/** The node has applied the command at an index that no call of `Start` has returned for it. */
function misplaced(
  started: StartedCommand,
  all: readonly StartedCommand[],
  cluster: ObservedCluster,
): ObservedFinding | undefined {
  const [applied, node] =
    [...started.applied].find(([index]) => started.starts.every((each) => each.index !== index)) ??
    [];
  const start = started.starts
    .filter((each) => each.node === node)
    .toSorted((one, other) => distance(one, applied) - distance(other, applied))[0];
  if (start === undefined || applied === undefined) return undefined;
  const { command, index, term, at } = start;
  const log = cluster.logOf(start.node);
  const holds = (position: LogIndex): boolean => hasCommand(log?.entryAt(position), command);
  const blame = { about: "", call: null, node: start.node, at, certainty: "likely" } as const;
  const returns = `Start on node ${node} returns index ${index} for the command ${command}`;
  // Some programs leave their empty entries out of the indexes that the tester sees.
  const mayHideEntries = Array.from({ length: index }).some(
    (_, each) => log?.entryAt(each + 1)?.kind === "noOp",
  );
  const isStoredAtStartIndex = holds(index) && !holds(applied);
  if (isStoredAtStartIndex && !mayHideEntries) {
    const text = `${returns}, and the log holds it there, but the node applies it with CommandIndex ${applied}`;
    return { ...blame, text, clues: [{ kind: "apply" }] };
  }
  // The other entry may be a copy, or come from a much earlier `Start` with the same random command.
  const own = started.starts.filter((each) => each.node === node);
  if (own.every((each) => started.applied.has(each.index))) return undefined;
  const isOfOlderTerm = own.every((each) => (log?.entryAt(applied)?.term ?? Infinity) < each.term);
  if (isOfOlderTerm && holds(applied)) return undefined;
  const twin = all
    .flatMap((each) => (each === started ? [] : each.starts))
    .find((each) => each.node === node && each.term === term && each.index === index);
  const text = `${returns}, but the node ${holds(applied) ? "stores and applies" : "applies"} it as entry ${applied}`;
  if (twin === undefined) return { ...blame, text, clues: [starts] };
  return {
    ...blame,
    text: `${text}; Start has returned the same index for ${twin.command}`,
    possibleCauses: [
      possibleCause("it does not append the entry and read its index under one lock"),
      possibleCause("it does not take the index from its log"),
    ],
    clues: [starts],
  };
}

function distance({ index }: StartCallFact, applied = 0): number {
  return Math.abs(index - applied);
}

/** `Start` and the applied entries agree with each other, but the tester counts differently. */
function unexpected(
  complaints: readonly TesterComplaint[],
  all: readonly StartedCommand[],
  cluster: ObservedCluster,
): ObservedFinding | undefined {
  const indexes = complaints.find((each) => each.kind === "wrongIndex")?.indexes;
  const start = all.at(-1)?.starts.at(-1);
  if (indexes === undefined || start?.index !== indexes.got) return undefined;
  const { node, command, index, at } = start;
  const returns = `Start on node ${node} returns index ${index} for the command ${command}, but the tester expects ${indexes.expected}`;
  const blame = { about: "", call: null, node, at, certainty: "likely" } as const;
  if (cluster.logOf(node)?.entryAt(indexes.expected)?.kind === "noOp") {
    const cause = "an entry without a command has that index";
    const advice = "The tester does not allow such entries";
    return { ...blame, text: returns, reason: "empty-entry", cause, advice, clues: [] };
  }
  if (indexes.expected !== 1) return undefined;
  return {
    ...blame,
    text: returns,
    advice: "The first entry must have the index 1",
    clues: [starts],
  };
}

import type { FinalNodeLog, FinalNodeLogs } from "../../../rules/index.ts";
import type { RoundTrace } from "./round-trace.ts";
import type { RoutineEvent } from "./summarize-steps.ts";

/**
 * The recorded logs, as far as they agree with the steps; undefined if nothing is left. Our service sees each step
 * for certain. The recording sees a log only now and then, and may misplace it after a snapshot.
 */
export function confirmedLogs(
  logs: FinalNodeLogs,
  { lines }: RoundTrace,
): FinalNodeLogs | undefined {
  const acts = lines.flatMap(({ act }) => act ?? []);
  const nodes = logs.nodes.map((log): FinalNodeLog => {
    const { node, entries } = log;
    if (!fitsSnapshots(log, acts)) return { node, snapshotIndex: 0, entries: [], isUnknown: true };
    const own = acts.filter((act) => act.node === node);
    // A crash loses what was not saved, and the table must show that.
    const lastCrash = logs.source === "saves" ? own.findLastIndex(isCrash) : -1;
    const unknownFrom = Math.min(
      ...own.slice(lastCrash + 1).map((act) => firstUnknownIndex(log, act, acts)),
    );
    if (unknownFrom === Infinity) return log;
    return { ...log, entries: entries.filter(({ index }) => index < unknownFrom), isUnknown: true };
  });
  const isEmpty = nodes.every((log) => log.snapshotIndex === 0 && log.entries.length === 0);
  return isEmpty ? undefined : { ...logs, nodes };
}

function fitsSnapshots(
  { node, snapshotIndex }: FinalNodeLog,
  acts: readonly RoutineEvent[],
): boolean {
  const snapshots = acts.filter(({ verb }) => verb === "snapshots" || verb === "installs");
  const wasTaken = snapshotIndex === 0 || snapshots.some(({ number }) => number === snapshotIndex);
  const isStale = snapshots.some((each) => each.node === node && each.number > snapshotIndex);
  return wasTaken && !isStale;
}

function isCrash({ verb }: RoutineEvent): boolean {
  return verb === "crashes" || verb === "reboots";
}

/** The index from which an act of its node puts a log in doubt; Infinity if the two agree. */
function firstUnknownIndex(
  { entries, snapshotIndex }: FinalNodeLog,
  { verb, number, command }: RoutineEvent,
  acts: readonly RoutineEvent[],
): number {
  const holding = entries.filter((entry) => (entry.command ?? "nil") === command);
  if (verb === "applies") {
    const isShown = number <= snapshotIndex || holding.some(({ index }) => index === number);
    return isShown ? Infinity : number;
  }
  if (verb !== "receives" || holding.length > 0) return Infinity;
  const isInSnapshot = acts.some(
    (each) => each.verb === "applies" && each.command === command && each.number <= snapshotIndex,
  );
  // The node may have appended the command after its log was last seen.
  return isInSnapshot ? Infinity : (entries.at(-1)?.index ?? snapshotIndex) + 1;
}

import { getOrInsert } from "../../../platform/index.ts";
import type { Millis } from "../../../raft/index.ts";
import { processOfSource } from "../lines/prefix.ts";
import { reorderToleranceMillis } from "../lines/timestamps.ts";
import type { LabLog } from "./lab-log.ts";

/** The lines with one number of a process in front. */
interface NumberedProcess {
  readonly label: string;
  readonly sources: Set<string>;
  from: Millis;
  to: Millis;
  starts: boolean;
  namesItself: boolean;
}

/**
 * A node gets a new process with each start. If several nodes print under one label, nothing shows which process
 * follows which. Then a process that never names itself may be of any node. Returns the sources of its lines.
 */
export function unnamedProcessesIn(
  log: Pick<LabLog, "statements" | "healthWarnings">,
): ReadonlySet<string> {
  const unnamed = [...Map.groupBy(processesIn(log), ({ label }) => label).values()]
    .filter((all) => !followEachOther(all))
    .flat()
    .filter(({ namesItself }) => !namesItself);
  return new Set(unnamed.flatMap(({ sources }) => [...sources]));
}

/** In the order of their first lines' times. */
function processesIn({
  statements,
  healthWarnings,
}: Pick<LabLog, "statements" | "healthWarnings">): readonly NumberedProcess[] {
  const labels = new Map<string, ReturnType<typeof processOfSource>>();
  const processes = new Map<string, NumberedProcess>();
  for (const lines of [statements, healthWarnings]) {
    for (const { statement } of lines) {
      const { source, time, node, said, isOfStudent } = statement;
      if (isOfStudent || time === null) continue;
      const { label, id } = getOrInsert(labels, source, () => processOfSource(source));
      if (id === null) continue;
      const process = getOrInsert(processes, `${label} ${id}`, () => {
        return {
          label,
          sources: new Set<string>(),
          from: time,
          to: time,
          starts: false,
          namesItself: false,
        };
      });
      process.sources.add(source);
      process.from = Math.min(process.from, time);
      process.to = Math.max(process.to, time);
      process.starts ||= said.kind === "starts";
      process.namesItself ||= node !== null || said.kind === "isCalled";
    }
  }
  return [...processes.values()].toSorted((one, other) => one.from - other.from);
}

/** True if all may be of one node. Where starts are printed, each restart has one. Elsewhere it takes a moment. */
function followEachOther(all: readonly NumberedProcess[]): boolean {
  const printsStarts = all.some(({ starts }) => starts);
  return all.slice(1).every(({ from, starts }, before) => {
    const pause = from - (all[before]?.to ?? from);
    return printsStarts ? starts && pause >= 0 : pause >= reorderToleranceMillis;
  });
}

import { faultNames, noFaults, type FaultCounts, type FaultName } from "./fault-counts.ts";
import { partitionShapes, type PartitionShape } from "./partition.ts";
import type { SeedReport } from "./run-seed.ts";

/** The results of many seeds, as plain data that one thread can send to another. */
export interface Totals {
  readonly seeds: number;
  readonly events: number;
  readonly faults: FaultCounts;
  readonly partitions: Readonly<Record<PartitionShape, number>>;
  /** How many clients' histories could not be checked within the allowed steps. */
  readonly unknown: number;
  /** One text for each seed with problems, which says what was wrong. */
  readonly troubled: readonly string[];
}

export const emptyTotals: Totals = {
  seeds: 0,
  events: 0,
  faults: noFaults(),
  partitions: { isolated: 0, halves: 0, bridge: 0, ring: 0, oneWay: 0 },
  unknown: 0,
  troubled: [],
};

/** The totals of one seed. `repeat` is the command that runs the seed again. */
export function totalsOf(report: SeedReport, repeat: string): Totals {
  const { events, faults, partitions, findings, failures, unknown } = report;
  const isTroubled = findings.length > 0 || failures.length > 0;
  return {
    seeds: 1,
    events,
    faults,
    partitions,
    unknown,
    troubled: isTroubled ? [failureText(report, repeat)] : [],
  };
}

export function sumOf(one: Totals, other: Totals): Totals {
  return {
    seeds: one.seeds + other.seeds,
    events: one.events + other.events,
    faults: sums<FaultName>(faultNames, one.faults, other.faults),
    partitions: sums<PartitionShape>(partitionShapes, one.partitions, other.partitions),
    unknown: one.unknown + other.unknown,
    troubled: [...one.troubled, ...other.troubled],
  };
}

/** The faults that never happened. The checks were not tested against these. */
export function uncoveredFaults({ faults, partitions }: Totals): readonly string[] {
  return [
    ...faultNames.filter((name) => faults[name] === 0),
    ...partitionShapes.filter((shape) => partitions[shape] === 0),
  ];
}

function sums<Name extends string>(
  names: readonly Name[],
  one: Readonly<Record<Name, number>>,
  other: Readonly<Record<Name, number>>,
): Record<Name, number> {
  const total: Record<Name, number> = { ...one };
  for (const name of names) total[name] = one[name] + other[name];
  return total;
}

function failureText({ seed, size, findings, failures }: SeedReport, repeat: string): string {
  return [
    `seed ${seed} (${size} nodes): repeat with  ${repeat}`,
    ...findings.map(({ code, text, at, because }) => {
      const proof = [...because, at].map(({ seq }) => `#${seq}`).join(", ");
      return `  ${code}: ${text} (events ${proof})`;
    }),
    ...failures.map((failure) => `  ${failure}`),
  ].join("\n");
}

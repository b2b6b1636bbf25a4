import { groupBy } from "../../../platform/index.ts";
import { citeRule } from "../../../rules/index.ts";
import {
  explainedFact,
  findDuplicateCopies,
  findNodeInPath,
  rangeInLine,
  type Problem,
} from "../../text/index.ts";
import type { Document, LogDocument } from "../documents/documents.ts";
import { splitIntoTwoRuns } from "./two-runs.ts";

/** The parts of a folder that are checked apart, because they may be of different clusters or runs. */
export interface FileGroups<Group> {
  /** The group that a report shows. It has all files that are no logs of entries. */
  readonly main: Group;
  readonly others: readonly Group[];
  /** They tell the user what was not compared. */
  readonly notes: readonly Problem[];
}

/** Logs that are known only by their text belong together if their paths differ only in the node. */
export function groupFiles(documents: readonly Document[]): FileGroups<readonly Document[]> {
  const logs = documents.filter((each) => each.kind === "log");
  const copies = findDuplicateCopies(logs.map(({ file }) => file));
  const patternOf = ({ file }: LogDocument) =>
    (copies.has(file) ? undefined : findNodeInPath(file)?.pattern) ?? file;
  const detected = [...groupBy(logs, patternOf).values()]
    .filter((group) => group.every(({ isDetected }) => isDetected))
    .toSorted((one, other) => other.length - one.length);
  const [largest, second] = detected;
  const isLargestMain =
    detected.flat().length === logs.length && largest?.length !== second?.length;
  const apart = detected.slice(isLargestMain ? 1 : 0);
  const apartFiles = new Set<Document>(apart.flat());
  const rest = documents.filter((each) => !apartFiles.has(each));
  const notes = apart.flatMap(([first, ...more]) =>
    first ? noteAt(first, more.length === 0) : [],
  );
  const runs = splitIntoTwoRuns(rest);
  if (runs === undefined) return { main: rest, others: apart, notes };
  return { main: runs.main, others: [runs.other, ...apart], notes: [runs.note, ...notes] };
}

function noteAt({ file }: LogDocument, isAlone: boolean): Problem {
  return {
    ...citeRule("files", "several-clusters"),
    severity: "information",
    certainty: "likely",
    at: { file, range: rangeInLine(0, 0, 0) },
    because: [],
    ...explainedFact(
      isAlone
        ? "This log was checked alone."
        : "This log was compared only with those that are named like it.",
      "Logs are compared if their paths differ only in the node, as node1.log and node2.log do.",
    ),
  };
}

type Problems = ReadonlyMap<string, readonly Problem[]>;

export function mergeProblemsOfGroups({ main, others, notes }: FileGroups<Problems>): Problems {
  const merged = new Map([main, ...others].flatMap((problems) => [...problems]));
  for (const note of notes) merged.set(note.at.file, [note, ...(merged.get(note.at.file) ?? [])]);
  return merged;
}

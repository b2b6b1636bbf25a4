import type { Document, LogDocument, PastedState } from "../documents/documents.ts";
import { isSameStoredEntry } from "../documents/log-line.ts";
import { entryOf, overlap } from "../documents/log-shape.ts";
import { nodeNameOfPart } from "../documents/node-name.ts";
import { shareEntry } from "../documents/shared-entries.ts";
import { isUnplacedExcerpt } from "../documents/part-origin.ts";

export interface PasteRounds {
  /** The logs that were printed together, in the order of the paste. */
  readonly rounds: readonly (readonly LogDocument[])[];
  /** The logs that show nothing but entries of another copy of their file. */
  readonly redundant: readonly LogDocument[];
}

/** Sorts the printed logs of one run into rounds. A round ends where a file is printed again. */
export function sortIntoRounds(parts: readonly LogDocument[]): PasteRounds {
  const redundant = new Set<LogDocument>();
  for (const log of parts) {
    const isOtherCopy = (other: LogDocument) => !redundant.has(other) && areCopies(log, other);
    if (parts.some((other) => isOtherCopy(other) && addsNothingTo(log, other))) redundant.add(log);
  }
  const rounds: LogDocument[][] = [];
  let round: LogDocument[] = [];
  for (const log of parts.filter((each) => !redundant.has(each))) {
    const replaced = round.findLast((old) => areCopies(old, log) && overlap(old.shape, log.shape));
    if (replaced !== undefined) {
      // The logs below the last command that may have changed the files go with the new copy, unless they fit the old one.
      const isNew = (each: LogDocument) =>
        epochOf(each) === epochOf(log) &&
        epochOf(each) !== epochOf(replaced) &&
        !shareEntry(each, replaced, true);
      rounds.push(round.filter((each) => !isNew(each)));
      round = round.filter(isNew);
    }
    round.push(log);
  }
  return { rounds: withLoneCopyInPlace([...rounds, round]), redundant: [...redundant] };
}

/** If only one file is printed again at the end, without a command between, its new copy replaces the old one. */
function withLoneCopyInPlace(rounds: readonly LogDocument[][]): PasteRounds["rounds"] {
  const [before = [], [log, ...others] = []] = [rounds.at(-2), rounds.at(-1)];
  const old = log && before.find((each) => areCopies(each, log) && epochOf(each) === epochOf(log));
  if (log === undefined || old === undefined || others.length > 0) return rounds;
  return [...rounds.slice(0, -2), [old], [...before.filter((each) => each !== old), log]];
}

function areCopies(one: LogDocument, other: LogDocument): boolean {
  return one !== other && one.origin?.name !== undefined && one.origin.name === other.origin?.name;
}

function epochOf({ origin }: LogDocument | PastedState): number | undefined {
  return origin?.epoch;
}

/** A whole copy of another moment is compared with the other logs of that moment, so it adds something. */
function addsNothingTo(log: LogDocument, other: LogDocument): boolean {
  const { entries, firstIndex, isWhole } = log.shape;
  const isOwnCopy = epochOf(log) !== epochOf(other) || other.origin?.coverage !== "whole";
  if (!isWhole || (log.origin?.coverage === "whole" && isOwnCopy)) return false;
  // Without indexes, the output of `tail` ends where the file ends.
  const isUnplaced = isUnplacedExcerpt(log);
  return entries.every((entry, line) => {
    const same = isUnplaced
      ? other.shape.entries.at(line - entries.length)
      : entryOf(other.shape, firstIndex + line);
    return isSameStoredEntry(entry, same) && entry.fields.join() === same?.fields.join();
  });
}

/** A printed `.storage` or `.state_machine`, with the nearest whole copy of its node's log. */
export function withLogOfState(
  state: PastedState,
  parts: readonly LogDocument[],
): readonly Document[] {
  const distanceOf = ({ origin }: LogDocument) =>
    Math.abs((origin?.lines[0] ?? 0) - (state.origin.lines[0] ?? 0));
  const isOfOtherEpoch = (log: LogDocument) => Number(epochOf(log) !== epochOf(state));
  const [log] = parts
    .filter(
      ({ origin }) =>
        origin?.coverage === "whole" && nodeNameOfPart(origin.name ?? "") === state.node,
    )
    .toSorted(
      (one, other) =>
        isOfOtherEpoch(one) - isOfOtherEpoch(other) || distanceOf(one) - distanceOf(other),
    );
  if (log?.origin === undefined) return [state];
  // Each log of a folder needs a `file` of its own.
  const file = `${log.file} (${state.file})`;
  return [state, { ...log, file, node: state.node, origin: { ...log.origin, isRepeat: true } }];
}

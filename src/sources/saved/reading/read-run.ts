import type { Member } from "../../../cluster/index.ts";
import type { History } from "../../../run/history/index.ts";
import { Run, type Bookmark } from "../../../run/index.ts";
import {
  savedSource,
  type RunFile,
  type RunProblem,
  type SavedRunReadResult,
} from "./saved-source.ts";

/** The result of opening a file: the run, or the reason why there is none. */
export type OpenedRun =
  | (Extract<SavedRunReadResult, { readonly kind: "run" }> & {
      readonly run: Run;
      /** The members of the cluster before the first event. */
      readonly members: readonly Member[];
      /** The run's events, with what the checks have found. */
      readonly history: History;
      readonly bookmarks: readonly Bookmark[];
      /** How many more saved runs the report embeds, after this one. */
      readonly otherRuns?: number;
    })
  | { readonly kind: "refused"; readonly problem: RunProblem };

export interface OpenRunOptions {
  /** The name under which views show the run. By default, that of the file. */
  readonly name?: string;
  /** Is called with the part of the file that was read so far, from 0 to 1. */
  readonly progress?: (share: number) => void;
  readonly signal?: AbortSignal;
}

/** Opens a run from bytes that the caller has read already, for example from a zip file. */
export function openRunFromBytes(
  bytes: Uint8Array,
  options: OpenRunOptions = {},
): Promise<OpenedRun> {
  const read: RunFile["read"] = (into, position) => {
    const piece = bytes.subarray(position, position + into.length);
    into.set(piece);
    return Promise.resolve(piece.length);
  };
  return readSavedRun({ size: bytes.length, read }, options);
}

/** Reads a run piece by piece, up to its end or to the first damaged line. */
export async function readSavedRun(
  file: Omit<RunFile, "name">,
  { name = "", progress = () => {}, signal = new AbortController().signal }: OpenRunOptions,
): Promise<OpenedRun> {
  const run = new Run(savedSource({ ...file, name }, progress));
  const read = await run.start(signal);
  if (read.kind === "refused") return read;
  const { members, history, description } = run;
  return { ...read, run, members, history, bookmarks: description.bookmarks ?? [] };
}

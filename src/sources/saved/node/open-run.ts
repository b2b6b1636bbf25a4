import { realpath } from "node:fs/promises";
import { basename } from "node:path";
import type { Member } from "../../../cluster/index.ts";
import { openRegular, readRegular } from "../../../platform/node/index.ts";
import type { History } from "../../../run/history/index.ts";
import { Run, type Bookmark } from "../../../run/index.ts";
import { CannotUnpack, carriedFiles, carriedRun, carryLimits } from "./carried-files.ts";
import { savedSource, type ReadRun, type RunFile, type RunProblem } from "./saved-source.ts";

/** The result of opening a file: the run, or the reason why there is none. */
export type OpenedRun =
  | (Extract<ReadRun, { readonly kind: "run" }> & {
      readonly run: Run;
      /** The members of the cluster before the first event. */
      readonly members: readonly Member[];
      /** The run's events, with what the checks have found. */
      readonly history: History;
      readonly bookmarks: readonly Bookmark[];
    })
  | { readonly kind: "refused"; readonly problem: RunProblem };

export interface OpenRunOptions {
  /** The name under which views show the run. By default, that of the file. */
  readonly name?: string;
  /** Is called with the part of the file that was read so far, from 0 to 1. */
  readonly progress?: (share: number) => void;
  readonly signal?: AbortSignal;
}

/**
 * Opens a saved run, or the run that an HTML report carries. It reads the file up to its end or to the first damaged line.
 *
 * The file may have any size. If it has more events than a History keeps, the oldest are forgotten.
 * The promise rejects if the file cannot be read at all, or if `signal` aborts.
 */
export async function openRun(path: string, options: OpenRunOptions = {}): Promise<OpenedRun> {
  if (/\.html?$/i.test(path)) return await openCarried(path, { name: basename(path), ...options });
  const file = await openRegular(await realpath(path), "read");
  try {
    const { size } = await file.stat();
    const read: RunFile["read"] = async (into, position) =>
      (await file.read(into, 0, into.length, position)).bytesRead;
    return await opened({ size, read }, { name: basename(path), ...options });
  } finally {
    await file.close();
  }
}

async function openCarried(path: string, options: OpenRunOptions): Promise<OpenedRun> {
  const page = await readRegular(await realpath(path), carryLimits.fileBytes);
  const carried = page && carriedFiles(page).find(({ name }) => name === carriedRun);
  if (carried === undefined) {
    const text = "It is not a lab report that contains a run.";
    return { kind: "refused", problem: { kind: "foreign", line: 1, text } };
  }
  try {
    return await openRunIn(await carried.unpack(), options);
  } catch (error) {
    if (!(error instanceof CannotUnpack)) throw error;
    return { kind: "refused", problem: { kind: "damaged", line: 1, text: error.message } };
  }
}

/** Opens a run from bytes that the caller has read already, for example from a zip file. */
export function openRunIn(bytes: Uint8Array, options: OpenRunOptions = {}): Promise<OpenedRun> {
  const read: RunFile["read"] = (into, position) => {
    const piece = bytes.subarray(position, position + into.length);
    into.set(piece);
    return Promise.resolve(piece.length);
  };
  return opened({ size: bytes.length, read }, options);
}

async function opened(
  file: Omit<RunFile, "name">,
  { name = "", progress = () => {}, signal = new AbortController().signal }: OpenRunOptions,
): Promise<OpenedRun> {
  const run = new Run(savedSource({ ...file, name }, progress));
  const read = await run.start(signal);
  if (read.kind === "refused") return read;
  const { members, history, description } = run;
  return { ...read, run, members, history, bookmarks: description.bookmarks ?? [] };
}

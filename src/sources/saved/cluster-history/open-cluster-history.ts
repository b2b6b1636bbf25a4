import { lastIndex } from "../../../raft/index.ts";
import type { History } from "../../../run/history/index.ts";
import { openRunFromBytes, type OpenedRun, type OpenRunOptions } from "../reading/read-run.ts";
import {
  clusterHistoryLimits,
  hasNote,
  type ClusterHistoryFile,
  type StoredFile,
} from "./history-files.ts";

/** All that is left of the runs of one cluster. */
export interface OpenedClusterHistory<File extends StoredFile = StoredFile> {
  /** Oldest first. There may be none, if no file can be read. */
  readonly parts: readonly OpenedHistoryPart<File>[];
  /** True if something came after the last part that can be read. */
  readonly lacksEnd: boolean;
  /** A sentence for each file that was not read whole. */
  readonly problems: readonly string[];
}

export interface OpenedHistoryPart<File extends StoredFile = StoredFile> {
  readonly file: ClusterHistoryFile<File>;
  readonly content: Uint8Array;
  readonly opened: Extract<OpenedRun, { readonly kind: "run" }>;
  /** True if more than heartbeats may be missing before this part. */
  readonly isAfterGap: boolean;
}

/** We never write a longer history, unless the logs are huge. Its newest parts are read. */
const maxBytes = 4 * clusterHistoryLimits.bytes;

/** Reads the parts of a history, and finds its gaps. Rejects only if `signal` aborts. */
export async function openClusterHistory<File extends StoredFile>(
  files: readonly ClusterHistoryFile<File>[],
  options: Omit<OpenRunOptions, "name"> = {},
): Promise<OpenedClusterHistory<File>> {
  const parts: OpenedHistoryPart<File>[] = [];
  const problems: string[] = [];
  const onProblem = (text: string) => void problems.push(text);
  for await (const part of readClusterHistory(files, { ...options, onProblem })) parts.push(part);
  const last = parts.at(-1);
  const lacksEnd =
    last === undefined ||
    last.file !== files.at(-1) ||
    last.opened.problem !== null ||
    hasNote(last.content, "goesOn");
  return { parts, lacksEnd, problems };
}

/** Reads one part after the other, for a caller that need not keep them all. It leaves out those that it cannot read. */
export async function* readClusterHistory<File extends StoredFile>(
  files: readonly ClusterHistoryFile<File>[],
  {
    signal,
    progress,
    onProblem,
  }: Omit<OpenRunOptions, "name"> & { readonly onProblem?: (text: string) => void } = {},
): AsyncGenerator<OpenedHistoryPart<File>> {
  let before: ReadPart | undefined;
  let left = files.reduce((sum, { bytes }) => sum + bytes, 0);
  for (const [at, file] of files.entries()) {
    const isTooMuch = left > maxBytes || files.length - at > 2 * clusterHistoryLimits.parts;
    left -= file.bytes;
    if (isTooMuch) continue;
    const read = await openPart(file, signal);
    const problem = typeof read === "string" ? read : read.opened.problem?.text;
    if (problem !== undefined) onProblem?.(`${file.name}: ${problem}`);
    if (typeof read !== "string") {
      yield { ...read, isAfterGap: !follows(read, before) };
      before = read;
    }
    progress?.((at + 1) / files.length);
  }
}

type ReadPart<File extends StoredFile = StoredFile> = Omit<OpenedHistoryPart<File>, "isAfterGap">;

/** The part, or a sentence that says why it cannot be used. */
async function openPart<File extends StoredFile>(
  file: ClusterHistoryFile<File>,
  signal: AbortSignal | undefined,
): Promise<ReadPart<File> | string> {
  const content = await file.read().catch(() => undefined);
  if (content === undefined) return "The file cannot be read.";
  const opened = await openRunFromBytes(content, { ...(signal && { signal }) });
  if (opened.kind === "refused") return opened.problem.text;
  if (!hasNote(content, "version 1")) return "This release of Raft Lab cannot read the file.";
  // Otherwise a node would seem to be down, only because the file ends before its start.
  const { history, members } = opened;
  const staying = history
    .membersAt(history.count, members)
    .filter((each) => members.includes(each));
  if (history.start.seq === 0 && staying.some(({ id }) => !history.view.nodes.has(id))) {
    return "The file ends before all nodes have started.";
  }
  return { file, content, opened };
}

/** Whether nothing but heartbeats happened between two parts, or before the first one. */
function follows({ file, content, opened }: ReadPart, before: ReadPart | undefined): boolean {
  if (hasNote(content, "afterGap")) return false;
  if (before === undefined) return file.run === 1 && file.part === 1;
  if (before.opened.problem !== null) return false;
  if (file.run === before.file.run) {
    return file.part === before.file.part + 1 && hasNote(before.content, "goesOn");
  }
  const isNextRun = file.run === before.file.run + 1 && file.part === 1;
  return (
    isNextRun &&
    hasNote(before.content, "stopped") &&
    startsAfter(opened.history, before.opened.history)
  );
}

/**
 * Whether the nodes start with no more than they had at the end of a run. If they have more, a run in between left
 * no file, or its file was deleted before the next run took its number.
 */
function startsAfter(history: History, { view }: History): boolean {
  const waiting = new Map(view.nodes);
  for (const event of history.events(0, history.count)) {
    if (event.kind !== "started") continue;
    const node = waiting.get(event.node);
    if (node === undefined) continue;
    const { currentTerm, log } = event.saved;
    if (currentTerm > node.currentTerm || lastIndex(log) > lastIndex(node.log)) return false;
    waiting.delete(event.node);
  }
  return true;
}

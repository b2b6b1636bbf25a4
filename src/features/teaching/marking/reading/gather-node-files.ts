import {
  fileKindOfName,
  findDuplicateCopies,
  findNodeInPath,
  groupLogs,
  nodeOfFileName,
} from "../../../../sources/file-text/index.ts";
import { isOfEarlierAttempt } from "../group-submissions.ts";
import { foldersWithNodes, isDiscardedFile } from "./node-folders.ts";
import {
  folderOf,
  joinSubmissionPath,
  submissionFileName,
  type SubmissionFile,
} from "./submission-file.ts";

export interface GatheredFiles {
  readonly files: readonly SubmissionFile[];
  /** For each file with a new path, the path that it has in the submission. */
  readonly submittedPaths: ReadonlyMap<string, string>;
}

/**
 * The files of a submission as they were before the student renamed the node files, or sorted them into folders.
 * Undefined if no file would change, or if two files would get the same name.
 *
 * Each path must still name its node, as `node2/output.txt` or `8001.log` does. This guess counts only if it earns
 * more points, and a remark then says so.
 */
export function gatherNodeFiles(all: readonly SubmissionFile[]): GatheredFiles | undefined {
  const current = withoutOtherClusters(
    all.filter((file) => !isDiscardedFile(file) && !isOfEarlierAttempt(file.path)),
  );
  const cluster = largestClusterOfLogs(current);
  const nameOf = (file: SubmissionFile) => {
    if (file.contentKind !== "log" || cluster.length === 0) return restoredName(file);
    if (!cluster.includes(file)) return undefined;
    return restoredName(file) ?? `${findNodeInPath(file.path)?.name}.raft.log`;
  };
  const named = current.flatMap((file) => {
    const name = nameOf(file);
    return name === undefined ? [] : { file, name };
  });
  const folder = foldersWithNodes(current)[0]?.path ?? "";
  const outputAndState = Map.groupBy(named, ({ name }) => fileKindOfName(name) === "nodeOutput");
  // If a name comes twice, the folders hold different runs, which must not be mixed.
  const chosen = [...outputAndState.values()].flatMap((group) =>
    hasEqualNames(group) ? group.filter(({ file }) => folderOf(file) === folder) : group,
  );
  const moves = chosen.map(({ file, name }) => ({ file, path: joinSubmissionPath(folder, name) }));
  const submittedPaths = new Map(
    moves.flatMap(({ file, path }) => (path === file.path ? [] : [[path, file.path] as const])),
  );
  if (submittedPaths.size === 0 || hasEqualNames(chosen)) return undefined;
  const others = current.filter((file) => nameOf(file) === undefined);
  return {
    files: [...others, ...moves.map(({ file, path }) => ({ ...file, path }))],
    submittedPaths,
  };
}

/** A folder that has a node file of the first folder again is another cluster, and lends no file to that one. */
function withoutOtherClusters(files: readonly SubmissionFile[]): readonly SubmissionFile[] {
  const [first, ...others] = foldersWithNodes(files);
  const names = new Set(first?.files.flatMap((file) => restoredName(file) ?? []));
  const rivals = others.filter((folder) =>
    folder.files.some((file) => names.has(restoredName(file) ?? "")),
  );
  return files.filter((file) => !rivals.some((folder) => folder.files.includes(file)));
}

/** The logs whose paths differ only in the node. Empty if `restoredName` alone gives as many different logs. */
function largestClusterOfLogs(files: readonly SubmissionFile[]): readonly SubmissionFile[] {
  const logs = files.filter(({ contentKind }) => contentKind === "log");
  const copies = findDuplicateCopies(logs.map(({ path }) => path));
  const ofNodes = logs.filter(
    ({ path }) => !copies.has(path) && findNodeInPath(path) !== undefined,
  );
  // No points rest on a guess.
  const cluster = groupLogs(ofNodes, ({ path }) => path).find(
    (group) => !group.isGuess && group.logs.length > 1,
  );
  const largest = cluster?.logs ?? ofNodes.slice(0, 1);
  const restored = logs.flatMap((file) => restoredName(file) ?? []);
  const count = new Set(restored).size;
  const hasBackups = count === largest.length && restored.length > count;
  return largest.length > count || hasBackups ? largest : [];
}

function hasEqualNames(files: readonly { readonly name: string }[]): boolean {
  return new Set(files.map(({ name }) => name)).size < files.length;
}

/** A name from which our readers get the kind of a node file and its node; undefined for any other file. */
function restoredName(file: SubmissionFile): string | undefined {
  const { path, contentKind } = file;
  const name = submissionFileName(file);
  const node = nodeOfFileName(name);
  const isNamedAsOutput = fileKindOfName(name) === "nodeOutput";
  const isNamedAfterLog = node !== null && fileKindOfName(`${node}.log`) === "log";
  if (isNamedAfterLog || (isNamedAsOutput && contentKind !== "log")) return name;
  const number = nodeNumberOf(file);
  if (contentKind === "nodeOutput") {
    if (number === undefined) return undefined;
    const task = /task[ _-]?(\d)/i.exec(path)?.[1];
    return task === undefined ? `node${number}.log` : `task${task}_node${number}.txt`;
  }
  const ending =
    contentKind === "log" ? "log" : /[._](storage|state_machine)(?:\.txt)?$/.exec(name)?.[1];
  if (ending === undefined) return undefined;
  const port = /(?:^|127\D0\D0\D1\D)(\d{4,5})(?!\d)/.exec(name)?.[1];
  if (port !== undefined) return `127.0.0.1_${port}.${ending}`;
  return number === undefined ? undefined : `node${number}.raft.${ending}`;
}

/** The number in `node 2/output.txt` or `terminal2.txt`. The number of a task or a run names no node. */
function nodeNumberOf(file: SubmissionFile): string | undefined {
  const numbered = /(?:node|server|terminal)[ _-]?(\d{1,4})(?!\d)/i;
  return (numbered.exec(submissionFileName(file)) ?? numbered.exec(file.path))?.[1];
}

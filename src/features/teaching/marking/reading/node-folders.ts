import { isMembersFile } from "../../../../sources/node-files/index.ts";
import {
  isNamedAsLog,
  maxBytesWithoutLogName,
  mayBeLog,
  nodeOfFileName,
} from "../../../../sources/file-text/index.ts";
import { runFolderNumber, runFoldersName } from "../../../../platform/node/index.ts";
import { isGzippedLog, isOtherArchive } from "../file-types.ts";
import { isOfEarlierAttempt } from "../group-submissions.ts";
import { folderOf, submissionFileName, type SubmissionFile } from "./submission-file.ts";

export interface NodeFolder {
  readonly path: string;
  readonly files: readonly SubmissionFile[];
}

/**
 * The folders that hold node files. The folder with the most node files comes first. If numbers are equal,
 * the latest attempt comes first, then the folder that lies less deep, then the newer run of own nodes,
 * and then the larger one.
 *
 * For example, `first/` with the files of three nodes comes before `second/` with those of one.
 */
export function foldersWithNodes(files: readonly SubmissionFile[]): readonly NodeFolder[] {
  const isOfNode = (name: string) => nodeOfFileName(name) !== null;
  const found = foldersBy(files, (name) => isOfNode(name) || isMembersFile(name));
  return found.filter((folder) => folder.files.some((file) => isOfNode(submissionFileName(file))));
}

/** Whether Start Over has moved this file out of the way. */
export function isDiscardedFile({ path }: Pick<SubmissionFile, "path">): boolean {
  return /(?:^|\/)earlier\/\d{4}-\d\d-\d\d [\d -]+\//.test(path);
}

/**
 * The folders with files that may be logs. Students who write their own Raft program may give its logs any
 * name. A text may also hold a student's notes, so folders with a `.log` or an `.out` come first.
 */
export function foldersWithLogs(files: readonly SubmissionFile[]): readonly NodeFolder[] {
  const small = files.filter(
    (file) => file.bytes <= maxBytesWithoutLogName || isNamedAsLog(submissionFileName(file)),
  );
  const rankOf = (folder: NodeFolder) =>
    folder.files.some(({ path }) => /\.(?:log|out)(?:\.gz)?$/i.test(path)) ? 0 : 1;
  const found = foldersBy(
    small,
    (name) => isGzippedLog(name) || (mayBeLog(name) && !isOtherArchive(name)),
  );
  return found.toSorted((one, other) => rankOf(one) - rankOf(other));
}

function foldersBy(
  files: readonly SubmissionFile[],
  isWanted: (name: string) => boolean,
): readonly NodeFolder[] {
  const wanted = files.filter((file) => isWanted(submissionFileName(file)));
  const folders = Map.groupBy(wanted, folderOf);
  const countOf = (folder: NodeFolder) =>
    folder.files.filter((file) => nodeOfFileName(submissionFileName(file)) !== null).length;
  const bytesOf = (folder: NodeFolder) => folder.files.reduce((sum, { bytes }) => sum + bytes, 0);
  const ageOf = ({ path }: NodeFolder) => (isOfEarlierAttempt(path) ? 1 : 0);
  // The top counts as deep as its subfolders, because a student may keep the final work in one of them.
  const depthOf = ({ path }: NodeFolder) => path.split("/").length;
  const runOf = ({ path }: NodeFolder) => {
    const [parent, name = ""] = path.split("/").slice(-2);
    return parent === runFoldersName ? runFolderNumber(name) : 0;
  };
  return Array.from(folders, ([path, held]) => ({ path, files: held })).toSorted(
    (one, other) =>
      countOf(other) - countOf(one) ||
      ageOf(one) - ageOf(other) ||
      depthOf(one) - depthOf(other) ||
      runOf(other) - runOf(one) ||
      bytesOf(other) - bytesOf(one),
  );
}

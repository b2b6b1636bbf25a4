import { storyFolderName } from "../../../cluster/index.ts";
import { runFoldersName } from "../../../platform/node/index.ts";
import { fileKindOfName, isNamedAsLog } from "../../../sources/file-text/index.ts";
import { isMembersFile } from "../../../sources/node-files/index.ts";
import { linesFileName } from "../../../sources/node-files/disk/index.ts";
import { isAnswersFile } from "../answers/index.ts";
import { isDocument, isReportBackup } from "./file-types.ts";
import { isTaskFile } from "./is-task-file.ts";
import { isOfEarlierAttempt, type SubmissionInput } from "./group-submissions.ts";
import { lostPointsReasons, type MarkedSubmission } from "./marked-submission.ts";
import type { SubmissionListing } from "./reading/listing.ts";
import { isDiscardedFile } from "./reading/node-folders.ts";
import {
  folderOf,
  isBelow,
  submissionFileName,
  type SubmissionFile,
} from "./reading/submission-file.ts";
import { formatTruncatedList } from "./reading/unmarkable-reason.ts";
import type { Work } from "./work.ts";

/** The paths of all files with content that were not read whole. Any of them may hold work that a person can mark. */
export function findUnreadWork(
  listing: SubmissionListing,
  read: ReadonlySet<string>,
): readonly string[] {
  const files = listing.files.filter(
    (file) =>
      file.bytes > 0 &&
      !isOurOwn(file) &&
      (!read.has(file.path) || file.contentKind === "pastedLogs"),
  );
  // A row names only a few, and a teacher looks for a report first.
  const paths = files
    .map(({ path }) => path)
    .toSorted((one, other) => Number(isDocument(other)) - Number(isDocument(one)));
  return [...paths, ...findUnopened(listing)];
}

/**
 * Where nobody is named, a work speaks only for the folders above and below it. The only folder of a class may hold the
 * whole class. There, only loose node files speak for their folder, and a report for its PDF. `works` are those of one
 * student, and `unmarked` are the paths of all other files.
 */
export function doubtAboutOwner(
  { isNamed, isOnlyPack }: SubmissionInput,
  works: readonly Pick<Work, "folder" | "hasNodeFiles" | "report">[],
  unmarked: readonly string[],
): string | undefined {
  const isOwn = (path: string) =>
    works.some(({ folder, hasNodeFiles, report }) => {
      if (isOnlyPack !== true) return isBelow(path, folder) || isBelow(folder, folderOf({ path }));
      return report === null
        ? hasNodeFiles && isBelow(path, folder)
        : path === report.replace(/\.html?$/i, ".pdf");
    });
  const ofOthers = unmarked.filter((path) => !isOwn(path));
  return isNamed === true || ofOthers.length === 0
    ? undefined
    : `${formatTruncatedList(ofOthers)} may be the work of other students. If so, mark the folder that contains them. The rest`;
}

/** The archives and folders that nobody has looked into. */
export function findUnopened({ unopened = [] }: SubmissionListing): readonly string[] {
  return unopened.map((path) => path || "the whole zip");
}

/** Raft Lab has written such a file beside the work, or has put it aside, or it is the task. */
function isOurOwn(file: SubmissionFile): boolean {
  const name = submissionFileName(file);
  const isAside =
    isDiscardedFile(file) ||
    isOfEarlierAttempt(file.path) ||
    file.path.split("/").some((step) => step === storyFolderName || step === runFoldersName);
  const isOfCluster =
    isMembersFile(name) ||
    fileKindOfName(name) === "wire" ||
    /_\d{1,5}\.(?:wal|snapshot|\w{1,20}\.differs)\b/.test(name);
  const isOfTask = isTaskFile(name) || name.toLowerCase() === linesFileName || isOfAnswers(file);
  return isAside || isOfCluster || isOfTask || isReportBackup(name);
}

export function isOfAnswers(file: SubmissionFile): boolean {
  return isAnswersFile(submissionFileName(file)) || file.contentKind === "answers";
}

/** The copies of terminals that stand for the node files. The teacher learns what their lines would earn as files. */
export function findLonePastes({ files }: SubmissionListing): readonly SubmissionFile[] {
  if (files.some(({ contentKind }) => contentKind === "log" || contentKind === "nodeOutput"))
    return [];
  const isPaste = ({ contentKind }: SubmissionFile) => contentKind === "pastedLogs";
  const hasOtherLogs = files.some(
    (file) => !isPaste(file) && isNamedAsLog(submissionFileName(file)) && !isText(file),
  );
  return files.filter((file) => isPaste(file) && (!hasOtherLogs || isText(file)));
}

function isText({ path }: SubmissionFile): boolean {
  return /\.txt$/i.test(path);
}

/** A row that is marked by hand because of pastes. `asFiles` is the result for the files that they show. */
export function withPasteRemarks(
  row: MarkedSubmission,
  pastes: readonly string[],
  unread: readonly string[],
  asFiles: MarkedSubmission,
): MarkedSubmission {
  const earned =
    asFiles.problem === null
      ? ` As files, the same lines would earn ${asFiles.points} of ${asFiles.most} points.`
      : "";
  const others = unread.filter((path) => !pastes.includes(path));
  const ofOthers =
    others.length === 0 ? [] : [`Raft Lab cannot read ${formatTruncatedList(others)}.`];
  return {
    ...row,
    problem: `To be marked by hand: the logs were pasted into ${formatTruncatedList(pastes)}.${earned}`,
    remarks: [
      ...(asFiles.problem === null ? lostPointsReasons(asFiles) : []),
      ...asFiles.remarks,
      ...ofOthers,
    ],
  };
}

/** Withholds the mark, and says what is proven. `why` has whole sentences, but the last one lacks its verb. */
export function markedByHand(row: MarkedSubmission, why: string): MarkedSubmission {
  return {
    ...row,
    byHand: true,
    problem: `To be marked by hand: ${why} earns ${row.points} of ${row.most} points.`,
    points: 0,
    requirements: row.requirements.filter(({ id }) => id === "practice"),
    remarks: [
      ...lostPointsReasons({
        ...row,
        requirements: row.requirements.filter(({ id }) => id !== "practice"),
      }),
      ...row.remarks,
    ],
  };
}

/** No file is left out without a word. */
export function withUnreadRemark(
  row: MarkedSubmission,
  unread: readonly string[],
): MarkedSubmission {
  const told = [row.problem, ...row.remarks].join(" ");
  const untold = unread.filter((path) => !told.includes(path));
  if (row.byHand || untold.length === 0) return row;
  return {
    ...row,
    remarks: [...row.remarks, `Raft Lab cannot read ${formatTruncatedList(untold)}.`],
  };
}

import { hasOmittedFiles } from "../../../sources/saved/index.ts";
import {
  answerLimits,
  answersFileName,
  holdsAnswers,
  isAnswersFile,
  readAnswers,
  type PracticeTask,
  type ReadAnswersResult,
} from "../answers/index.ts";
import { markPracticeEvidence, missingPracticeResult } from "./evidence/practice.ts";
import { isJsonName } from "./file-types.ts";
import type { MarkedRequirement } from "./marked-submission.ts";
import {
  submissionFileName,
  UnreadableSubmission,
  type SubmissionFile,
} from "./reading/submission-file.ts";
import type { SubmissionListing } from "./reading/listing.ts";
import { extractReportFiles, findReportCandidates } from "./reading/reports.ts";

export interface PracticeMarkingResult {
  readonly requirement: MarkedRequirement;
  /** Whether the submission has a file with answers at all, and whether one could be read. */
  readonly file: "none" | "unreadable" | "read";
  /** What is damaged in the file that was checked, and why other files could not be read. */
  readonly problems: readonly string[];
}

/** Each file may take seconds to play. docs/marking-reference.md lists this limit, too. */
const maxFiles = 5;

/** So many files with other names are opened, to see whether they hold answers. */
const maxRenamed = 20;

/** Checks each file with answers by itself, also those that reports embed. The best of them counts. */
export async function markPractice(
  listing: SubmissionListing,
  task: PracticeTask,
): Promise<PracticeMarkingResult> {
  const unread: string[] = [];
  let best: Omit<PracticeMarkingResult, "file"> | undefined;
  let count = 0;
  for await (const file of answersFilesIn(listing)) {
    if (++count > maxFiles) {
      unread.push(`Only ${maxFiles} files with answers were read.`);
      break;
    }
    const read = await file.read().then(readAnswers, (error: unknown) => {
      if (error instanceof UnreadableSubmission)
        return { kind: "unreadable", problem: error.message } as const;
      throw error;
    });
    if (read.kind === "unreadable") {
      unread.push(read.problem);
      continue;
    }
    const { problems } = read;
    const requirement = checkPracticeAnswers(read, task, file.path);
    if (requirement.verdict === "met") return { requirement, file: "read", problems };
    if (requirement.points > (best?.requirement.points ?? -1)) best = { requirement, problems };
  }
  if (best !== undefined) return { ...best, file: "read", problems: [...best.problems, ...unread] };
  const [reason = `The submission has no ${answersFileName}.`, ...problems] = unread;
  const file = count === 0 ? "none" : "unreadable";
  return { requirement: missingPracticeResult(reason, task), file, problems };
}

/** Checks one file with answers. `file` is its path inside the submission. */
export function checkPracticeAnswers(
  read: ReadAnswersResult,
  task: PracticeTask,
  file: string = answersFileName,
): MarkedRequirement {
  if (read.kind === "unreadable") return missingPracticeResult(read.problem, task);
  const { answers, problems } = read;
  return markPracticeEvidence({ file, answers, isDamaged: problems.length > 0 }, task);
}

/** Whether the submission has answers at all. Nothing is played. */
export async function hasPractice(listing: SubmissionListing): Promise<boolean> {
  let count = 0;
  for await (const file of answersFilesIn(listing)) {
    if (++count > maxFiles) break;
    const content = await ifReadable(file.read());
    if (content !== undefined && holdsAnswers(content)) return true;
  }
  return false;
}

/** The reports that were written without a cluster. Nobody needs to read them to look for one. */
export async function findPracticeOnlyReports({
  files,
  budget,
}: SubmissionListing): Promise<readonly SubmissionFile[]> {
  const reports: SubmissionFile[] = [];
  for (const page of findReportCandidates(files)) {
    const content = await ifReadable(page.read());
    if (content === undefined || hasOmittedFiles(content)) continue;
    const embedded =
      (await ifReadable(extractReportFiles(withContent(page, content), budget))) ?? [];
    if (embedded.map(submissionFileName).join() === answersFileName) reports.push(page);
  }
  return reports;
}

/** A report is opened only when its turn comes. Files near the top come first: earlier attempts lie deeper. */
async function* answersFilesIn({
  files,
  budget,
}: SubmissionListing): AsyncGenerator<SubmissionFile> {
  const isWanted = (file: SubmissionFile) => isAnswersFile(submissionFileName(file));
  const inOrder = files.toSorted((one, other) => one.path.length - other.path.length);
  yield* inOrder.filter(isWanted);
  for (const page of findReportCandidates(files)) {
    try {
      yield* (await extractReportFiles(page, budget)).filter(isWanted);
    } catch (error) {
      if (!(error instanceof UnreadableSubmission)) throw error;
      // The page may embed answers. So it counts as such a file that cannot be read.
      yield { ...page, read: () => Promise.reject(error) };
    }
  }
  const others = inOrder.filter((file) => !isWanted(file) && mayBeRenamed(file));
  for (const file of others.slice(0, maxRenamed)) {
    const content = await ifReadable(file.read());
    if (content !== undefined && holdsAnswers(content)) yield withContent(file, content);
  }
}

/** Some course sites take no `.json`, so students add `.txt`. */
function mayBeRenamed({ path, bytes, contentKind }: SubmissionFile): boolean {
  return (
    bytes <= answerLimits.fileBytes &&
    (contentKind === "answers" || isJsonName(path) || /\.txt$/i.test(path))
  );
}

/** A second read would count against the limits of the submission again. */
function withContent(file: SubmissionFile, content: Uint8Array): SubmissionFile {
  return { ...file, read: () => Promise.resolve(content) };
}

async function ifReadable<Content>(reading: Promise<Content>): Promise<Content | undefined> {
  try {
    return await reading;
  } catch (error) {
    if (error instanceof UnreadableSubmission) return undefined;
    throw error;
  }
}

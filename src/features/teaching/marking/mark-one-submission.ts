import type { LineForm } from "../../../sources/other-logs/index.ts";
import { isCustomPuzzle } from "../answers/index.ts";
import { checkSubmission } from "./check-submission.ts";
import { chooseWork, withoutHandout, type ChosenWork, type Owner } from "./choose-work.ts";
import type { RunFingerprint } from "./duplicate-runs.ts";
import { readFilledInReports } from "./filled-in-reports.ts";
import { findWorks, type FoundWorks } from "./find-works.ts";
import type { SubmissionInput } from "./group-submissions.ts";
import {
  findPracticeOnlyReports,
  hasPractice,
  markPractice,
  type PracticeMarkingResult,
} from "./mark-practice.ts";
import {
  hasAllPoints,
  showsRuleViolation,
  type MarkedRequirement,
  type MarkedSubmission,
} from "./marked-submission.ts";
import { withSubmission, type SubmissionListing } from "./reading/listing.ts";
import {
  folderOf,
  isBelow,
  problemText,
  SubmissionReadBudget,
  UnreadableSubmission,
} from "./reading/submission-file.ts";
import {
  explainUnmarkable,
  formatTruncatedList,
  linkProblems,
  type UnmarkableReason,
} from "./reading/unmarkable-reason.ts";
import { unpackPastes } from "./reading/unpack-pastes.ts";
import { isPracticeOnly, type Task } from "./task.ts";
import {
  doubtAboutOwner,
  findLonePastes,
  findUnopened,
  findUnreadWork,
  isOfAnswers,
  markedByHand,
  withPasteRemarks,
  withUnreadRemark,
} from "./unread-work.ts";
import { pointsOf } from "./work.ts";

/** A submission, and the folder that holds its uploads. */
export interface StoredSubmissionInput extends SubmissionInput {
  readonly root: string;
}

/** What is the same for all submissions of a class. */
export interface MarkingConfig {
  readonly task: Task;
  /** The forms of log lines that the teacher has taught. */
  readonly forms: readonly LineForm[];
  /** The runs that the teacher has given to everybody. */
  readonly handout?: readonly RunFingerprint[];
}

export interface MarkingResult {
  readonly submission: MarkedSubmission;
  /** One for each work. */
  readonly fingerprints: readonly RunFingerprint[];
}

/** Marks one submission. It never rejects: whatever goes wrong becomes the problem of this submission. */
export async function markOneSubmission(
  input: StoredSubmissionInput,
  config: MarkingConfig,
): Promise<MarkingResult> {
  try {
    const whole = await markWithout([], input, config);
    // An unrelated archive may have used up the limit for files.
    if (!whole.submission.byHand || whole.unopened.length === 0) return whole;
    const { submission, fingerprints } = await markWithout(
      whole.unopened.slice(0, 1),
      input,
      config,
    );
    if (!hasAllPoints(submission)) return whole;
    const leftOut = `Raft Lab left out ${whole.unopened[0]}.`;
    const remarks = [...submission.remarks, [leftOut, ...whole.problems].join(" ")];
    return { submission: { ...submission, remarks }, fingerprints };
  } catch (error) {
    return failedMarkingResult(input, config.task, problemText(error));
  }
}

function markWithout(
  excluded: readonly string[],
  input: StoredSubmissionInput,
  config: MarkingConfig,
): Promise<
  MarkingResult & { readonly unopened: readonly string[]; readonly problems: readonly string[] }
> {
  const isExcluded = (path: string) => excluded.includes(path);
  return withSubmission({ ...input, isExcluded }, async (listing) => {
    const found = await findMarks(listing, config);
    // This comes after the works, because it reads the reports again, and that counts for the limits.
    const { reports, remarks } = await readFilledInReports(listing.files);
    const owner = {
      isNamed: input.isNamed === true,
      isOnlyPack: input.isOnlyPack === true,
      reports,
    };
    const { row, unread, doubt } = await rowFor(input, listing, found, owner, config.task);
    const marked = doubt === undefined ? row : markedByHand(row, doubt);
    const pasted = marked.byHand ? await markPastes(input, listing, config) : undefined;
    const explained = pasted
      ? withPasteRemarks(marked, pasted.paths, unread, pasted.asFiles)
      : marked;
    // Where nobody is named, a file beside full marks may be another student's.
    const isSettled = owner.isNamed && row.points === row.most;
    return {
      submission: withUnreadRemark(
        { ...explained, remarks: [...explained.remarks, ...remarks], reports },
        isSettled ? [] : unread.filter((path) => listing.unopened?.includes(path) !== true),
      ),
      fingerprints: found.works.map(({ fingerprint }) => fingerprint),
      unopened: listing.unopened?.filter((path) => path !== "") ?? [],
      problems: listing.problems,
    };
  });
}

/** Marks the files that lone copies of terminals show. The result is only a remark, and decides no points. */
async function markPastes(
  input: SubmissionInput,
  listing: SubmissionListing,
  config: MarkingConfig,
): Promise<{ readonly paths: readonly string[]; readonly asFiles: MarkedSubmission } | undefined> {
  const pastes = findLonePastes(listing);
  if (pastes.length === 0) return undefined;
  const paths = pastes.map(({ path }) => path);
  try {
    const others = listing.files.filter((file) => !pastes.includes(file));
    const files = [...others, ...(await unpackPastes(pastes))];
    const unpacked = { ...listing, files };
    const found = await findMarks(unpacked, config);
    return { paths, asFiles: (await rowFor(input, unpacked, found, oneStudent, config.task)).row };
  } catch (error) {
    if (!(error instanceof UnreadableSubmission)) throw error;
    return { paths, asFiles: failedMarkingResult(input, config.task, error.message).submission };
  }
}

const oneStudent: Owner = { isNamed: true, reports: [] };

/**
 * The points that an HTML report proves; it need not be on disk. A damaged part could only add to them. The result is
 * empty if the report cannot be marked, or if a person must decide whether its points count.
 */
export async function markReport(
  html: Uint8Array,
  task: Task,
): Promise<readonly MarkedRequirement[]> {
  const path = "report.html";
  const file = { path, bytes: html.length, onDisk: null, read: () => Promise.resolve(html) };
  const listing = { files: [file], problems: [], skipped: [], budget: new SubmissionReadBudget() };
  try {
    const input = { name: path, folder: path, uploads: [] };
    const found = await findMarks(listing, { task, forms: [] });
    if (found.works.some(({ doubt }) => doubt !== undefined)) return [];
    return (await rowFor(input, listing, found, oneStudent, task)).row.requirements;
  } catch (error) {
    if (error instanceof UnreadableSubmission) return [];
    throw error;
  }
}

/** The result for a submission that could not be marked. */
export function failedMarkingResult(
  input: SubmissionInput,
  task: Task,
  problem: string,
): MarkingResult {
  return {
    submission: rowOf(input, task, { problem, byHand: true, remarks: [] }),
    fingerprints: [],
  };
}

export const unassignedPracticeNote =
  "The submission contains practice, but the task asks for none.";

interface FoundMarks extends FoundWorks {
  readonly practice: PracticeMarkingResult | undefined;
}

async function findMarks(
  listing: SubmissionListing,
  { task, forms, handout = [] }: MarkingConfig,
): Promise<FoundMarks> {
  const files = isPracticeOnly(task) ? [] : listing.files;
  const { works, read, damaged, problems } = await findWorks({ ...listing, files }, task, forms);
  const practice = task.practice && (await markPractice(listing, task.practice));
  return {
    works: withoutHandout(works, handout),
    read,
    damaged,
    problems: [...listing.problems, ...linkProblems(listing), ...problems],
    practice,
  };
}

/** The row with the proven points. With a `doubt`, something unread or unchosen could change them. */
async function rowFor(
  input: SubmissionInput,
  listing: SubmissionListing,
  found: FoundMarks,
  owner: Owner,
  task: Task,
): Promise<{
  readonly row: MarkedSubmission;
  readonly unread: readonly string[];
  readonly doubt: string | undefined;
}> {
  const { practice, problems } = found;
  const chosen = chooseWork(found.works, owner);
  const hasAnswers = practice?.file === "read";
  const ofPractice =
    hasAnswers && chosen === undefined ? await findPracticeOnlyReports(listing) : [];
  const answers = practice?.requirement.place?.file ?? "";
  const read = new Set([...found.read, ...ofPractice.map(({ path }) => path), answers]);
  const isOfPractice = (path: string) =>
    (isPracticeOnly(task) && isBelow(answers, path)) ||
    task.practice?.puzzles.some(
      ({ id }) => `/${path}`.endsWith(id.slice(".".length)) && isCustomPuzzle(id),
    );
  const unread = findUnreadWork(listing, read).filter((path) => !isOfPractice(path));
  const otherAnswers = hasAnswers
    ? listing.files.flatMap((file) => (isOfAnswers(file) && file.path !== answers ? file.path : []))
    : [];
  const marked = chosen?.best ?? {
    folder: folderOf({ path: answers }),
    hasNodeFiles: false,
    report: null,
  };
  const wholeReports = found.works.filter(({ isWholeReport }) => isWholeReport);
  const ofOwner =
    chosen !== undefined || hasAnswers
      ? doubtAboutOwner(input, [marked, ...wholeReports], [...unread, ...otherAnswers])
      : undefined;
  if (isPracticeOnly(task) && practice !== undefined) {
    const why =
      practice.file === "read"
        ? { problem: null, byHand: false, remarks: problems }
        : practice.file === "none"
          ? explainUnmarkable(listing, problems, unread, "answers")
          : { problem: practice.requirement.reason, byHand: true, remarks: problems };
    return { row: withPractice(rowOf(input, task, why), practice, task), unread, doubt: ofOwner };
  }
  const onlyPractice = ofPractice.length > 0 &&
    unread.length === 0 && {
      problem: `There is only practice, and no cluster, in ${formatTruncatedList(ofPractice.map(({ path }) => path))}.`,
    };
  const ofCluster = chosen
    ? rowOfWork(input, task, chosen, problems)
    : rowOf(input, task, { ...explainUnmarkable(listing, problems, unread), ...onlyPractice });
  const isUnasked = practice === undefined && chosen === undefined && (await hasPractice(listing));
  const row = practice
    ? withPractice(ofCluster, practice, task)
    : {
        ...ofCluster,
        remarks: [...ofCluster.remarks, ...(isUnasked ? [unassignedPracticeNote] : [])],
      };
  const damaged = [
    ...found.damaged.filter((path) => unread.includes(path)),
    ...findUnopened(listing),
  ];
  const lost = practice?.file === "unreadable" ? [...damaged, "the practice"] : damaged;
  const ofWork = chosen && (chosen.doubt ?? doubtAboutUnread(row, chosen, found, unread, lost));
  return { row, unread, doubt: row.byHand ? undefined : (ofWork ?? ofOwner) };
}

/**
 * An intact report is a whole hand-in. Otherwise an unread file may hold the evidence that a requirement lacks, and a
 * damaged work may be better than the one that was marked.
 */
function doubtAboutUnread(
  { requirements }: MarkedSubmission,
  { best }: ChosenWork,
  { works }: FoundWorks,
  unread: readonly string[],
  damaged: readonly string[],
): string | undefined {
  const open = requirements.filter(({ points, most }) => points < most);
  if (open.length === 0 || works.some(({ isWholeReport }) => isWholeReport)) return undefined;
  const isProvenMiss = (each: MarkedRequirement) =>
    each.verdict === "missed" &&
    (best.isComplete || each.id === "practice" || showsRuleViolation(each));
  const causes = open.every(isProvenMiss) ? damaged : [...new Set([...damaged, ...unread])];
  return causes.length === 0
    ? undefined
    : `Raft Lab cannot read ${formatTruncatedList(causes)}. The rest`;
}

function rowOfWork(
  input: SubmissionInput,
  task: Task,
  { best, remarks }: ChosenWork,
  problems: readonly string[],
): MarkedSubmission {
  const { requirements, uncounted } = best;
  const row = rowOf(input, task, { problem: null, byHand: false, remarks: problems });
  return {
    ...row,
    points: pointsOf(best),
    requirements,
    remarks: [...row.remarks, ...best.remarks, ...remarks],
    uncounted,
  };
}

/** Adds the practice to the result for the cluster. Each earns its points even if the other is missing. */
function withPractice(
  row: MarkedSubmission,
  { requirement, file, problems }: PracticeMarkingResult,
  task: Task,
): MarkedSubmission {
  const { problem, byHand } = row;
  const remarks = [...row.remarks, ...problems];
  if (problem !== null && file !== "read") {
    const isUntold = file === "unreadable" && requirement.reason !== problem;
    return { ...row, remarks: isUntold ? [...remarks, requirement.reason] : remarks };
  }
  const { points, most } = requirement;
  if (byHand) {
    const earned = `The practice earns ${points} of ${most} points.`;
    return { ...row, requirements: [requirement], remarks: [...remarks, earned] };
  }
  const ofCluster =
    problem === null
      ? row.requirements
      : checkSubmission({ lab: null, folder: "", run: null }, task).requirements.map((each) => {
          return { ...each, reason: problem };
        });
  const requirements = [...ofCluster, requirement];
  return { ...row, problem: null, points: row.points + points, requirements, remarks };
}

function rowOf(
  { name, folder, uploads }: SubmissionInput,
  task: Task,
  { problem, byHand, remarks }: Pick<MarkedSubmission, keyof UnmarkableReason>,
): MarkedSubmission {
  const most = task.requirements.reduce((sum, { points }) => sum + points, 0);
  const nothing = { points: 0, requirements: [], uncounted: [], reports: [] };
  return { name, folder, uploads, most, ...nothing, problem, byHand, remarks: fewOf(remarks) };
}

const maxProblems = 5;

/** A submission may have thousands of files that cannot be read. Its row must stay readable. */
function fewOf(problems: readonly string[]): readonly string[] {
  const all = [...new Set(problems)];
  if (all.length <= maxProblems + 1) return all;
  return [...all.slice(0, maxProblems), `${all.length - maxProblems} more files were not read.`];
}

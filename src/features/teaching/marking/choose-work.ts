import { nameKey } from "../answers/index.ts";
import { findDuplicateRuns, isPartOfRuns, type RunFingerprint } from "./duplicate-runs.ts";
import { isGenericName, isOfEarlierAttempt } from "./group-submissions.ts";
import {
  showsRuleViolation,
  type FilledInReport,
  type MarkedRequirement,
} from "./marked-submission.ts";
import { isDiscardedFile } from "./reading/node-folders.ts";
import { folderOf, isBelow, submissionFileName } from "./reading/submission-file.ts";
import { formatTruncatedList } from "./reading/unmarkable-reason.ts";
import { pointsOf, type Work } from "./work.ts";

export interface ChosenWork {
  readonly best: Work;
  /** Why a person must choose instead, as `markedByHand` takes it. */
  readonly doubt: string | undefined;
  readonly remarks: readonly string[];
}

/** What the input says about whose works these are. */
export interface Owner {
  /** True if a course site or the teacher says that the submission is one student's. */
  readonly isNamed: boolean;
  /** True if the submission may hold the whole class. A report then says nothing about the works beside it. */
  readonly isOnlyPack?: boolean;
  readonly reports: readonly FilledInReport[];
}

/** The best work counts, if all are known to be one student's and it has all that the others have. */
export function chooseWork(works: readonly Work[], owner: Owner): ChosenWork | undefined {
  const count = ({ requirements }: Work, verdict: MarkedRequirement["verdict"]) =>
    requirements.filter((each) => each.verdict === verdict).length;
  const ranked = works.toSorted(
    (one, other) =>
      pointsOf(other) - pointsOf(one) ||
      Number(one.doubt !== undefined) - Number(other.doubt !== undefined) ||
      count(other, "met") - count(one, "met") ||
      count(one, "notJudged") - count(other, "notJudged") ||
      Number(isOld(one)) - Number(isOld(other)),
  );
  const [best] = ranked;
  if (best === undefined) return undefined;
  const current = ranked.filter((work) => !isOld(work));
  const others = ranked.filter((work) => work !== best && !isOld(work) && !isSameRun(work, best));
  const remarks = [
    ...(others.length === 0 ? [] : [`The points are for ${best.name}, not for ${listOf(others)}.`]),
    ...hiddenBy(best, works),
  ];
  const doubt = doubtAboutChoice(current, owner);
  return doubt === undefined ? { best, doubt: best.doubt, remarks } : { best, doubt, remarks: [] };
}

/** An untouched copy of the handout is no work. If there is nothing else, the teacher decides. */
export function withoutHandout(
  works: readonly Work[],
  handout: readonly RunFingerprint[],
): readonly Work[] {
  const own = works.filter(({ fingerprint }) => !isPartOfRuns(fingerprint, handout));
  if (own.length > 0) return own;
  return works.map((work) => ({ ...work, doubt: "the marks rest on your handout. It" }));
}

/** `works` begin with the best. An earlier work is not among them, so it raises no doubt even if it counts. */
function doubtAboutChoice(works: readonly Work[], owner: Owner): string | undefined {
  const [best] = works;
  if (best === undefined) return undefined;
  const reports = works.filter(({ report }) => report !== null);
  const [first] = reports;
  const isBesideReport = (work: Work) =>
    reports.some(
      (report) =>
        (isBelow(work.folder, report.folder) &&
          (work.report !== null || owner.isOnlyPack !== true)) ||
        (work.report === null && isSameRun(work, report)),
    );
  const hasOneReport =
    first !== undefined &&
    reports.every((each) => each.folder === first.folder && isSameRun(each, first));
  const names = new Set(
    reports.map(({ report }) =>
      nameKey(owner.reports.find(({ file }) => file === report)?.name ?? ""),
    ),
  );
  const hasOneName = names.size === 1 && !names.has("");
  const isOneStudents =
    owner.isNamed || ((hasOneReport || hasOneName) && works.every(isBesideReport));
  const strangeRuns = works.flatMap((work) => (hasStrangeRun(work) ? (work.run ?? []) : []));
  if (!isOneStudents && works.length + strangeRuns.length > 1)
    return `${listOf(works)} may be the work of several students. If so, mark the folder that contains them. The best one`;
  if (hasOneReport && first.isWholeReport) return undefined;
  const rivals = works.filter(
    ({ requirements, doubt }) =>
      doubt === undefined &&
      requirements.some(({ points }, at) => points > (best.requirements[at]?.points ?? 0)),
  );
  return rivals.length === 0
    ? undefined
    : `${listOf([best, ...rivals])} meet different requirements. The best one`;
}

/** A saved run adds to the node files of its folder. Elsewhere, its name may be that of another student. */
function hasStrangeRun({ run, folder, hasNodeFiles, report }: Work): boolean {
  if (run === null || !hasNodeFiles || report !== null || isBelow(run, folder)) return false;
  return (
    !isBelow(folder, folderOf({ path: run })) || !isGenericName(submissionFileName({ path: run }))
  );
}

function isOld({ folder }: Work): boolean {
  return isOfEarlierAttempt(folder) || isDiscardedFile({ path: `${folder}/` });
}

/** Two students may well submit the same value, so equal logs prove nothing here. */
function isSameRun(one: Work, other: Work): boolean {
  const runs = [one, other].map(
    ({ fingerprint }, at) => [`${at}`, [{ ...fingerprint, log: null }]] as const,
  );
  return one === other || findDuplicateRuns(new Map(runs), []).length > 0;
}

function listOf(works: readonly Work[]): string {
  return formatTruncatedList(works.map((work) => `${work.name} (${pointsOf(work)} points)`));
}

/** Tells the teacher about a finding that costs no points, because something else was checked. */
function hiddenBy(best: Work, works: readonly Work[]): readonly string[] {
  const isHidden = (each: MarkedRequirement) =>
    showsRuleViolation(each) &&
    !best.requirements.some((own) => own.id === each.id && showsRuleViolation(own));
  const [hidden] = works.flatMap(({ requirements }) => requirements.filter(isHidden));
  return hidden === undefined ? [] : [`The rest shows a problem: ${hidden.reason}`];
}

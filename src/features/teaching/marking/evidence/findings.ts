import { leaderHistoriesIn } from "../../../../sources/other-logs/index.ts";
import type { FolderView, LabFolder } from "../../../../sources/node-files/index.ts";
import type { Problem } from "../../../../sources/file-text/index.ts";
import type { Task } from "../task.ts";
import { unreadableLogFormatEvidence } from "./entries.ts";
import {
  requirementMet,
  requirementMissed,
  requirementUnchecked,
  type RequirementEvidence,
} from "./requirement-evidence.ts";

/** Which requirement loses its points because of a problem, and when the problem does not count. */
interface Counting {
  readonly against: "agree" | "rules";
  /**
   * The problem counts only in files that Raft Lab wrote. In files of raftos it may not be the student's
   * mistake: raftos has bugs that forget votes and terms, and that lose entries when a node is killed.
   */
  readonly notOfRaftos?: true;
  /**
   * The problem does not count if the node's log was cut off, by a crash or while it was copied. One can tell
   * this from a last line without an end, or from the log of another node that explains the problem.
   */
  readonly unlessCutOff?: true;
}

/**
 * How the problems of each rule cost points. A rule has null if its problem may be the result of a crash, or of copying
 * a file while its node wrote to it: incomplete lines, empty files, and logs that differ only in uncommitted entries.
 */
export const penalizedRules: Readonly<Record<Problem["rule"], Counting | null>> = {
  "log-matching": { against: "agree" },
  "malformed-line": { against: "agree" },
  "state-not-from-log": { against: "agree", notOfRaftos: true, unlessCutOff: true },
  "storage-behind-log": { against: "agree", notOfRaftos: true },
  "terms-in-order": { against: "rules" },
  "terms-never-go-back": { against: "rules" },
  "index-gap": { against: "rules" },
  "election-safety": { against: "rules" },
  "one-vote-per-term": { against: "rules", notOfRaftos: true },
  "committed-stays": { against: "rules", notOfRaftos: true },
  "commit-never-goes-back": { against: "rules", notOfRaftos: true },
  "votes-of-old-term": { against: "rules" },
  "state-machine-safety": { against: "agree" },
  "applied-in-order": null,
  "term-never-falls": null,
  "entries-lost": null,
  "began-empty": null,
  "logs-diverge": null,
  "election-storm": null,
  "elections-without-leader": null,
  "lost-majority": null,
  "slow-node": null,
  "tester-complaint": null,
  "torn-line": null,
  "blank-last-line": null,
  "entry-not-in-wal": null,
  "differs-from-wal": null,
  "missing-final-newline": null,
  "long-line": null,
  "odd-number": null,
  messagepack: null,
  "malformed-file": null,
  "empty-file": null,
  "empty-storage": null,
  "unknown-lines": null,
  "clocks-differ": null,
  "several-clusters": null,
  "too-many-problems": null,
};

/** All findings decide the points. Their causes only say where to look. */
export interface FolderProblems {
  readonly findings: readonly Problem[];
  readonly causes: readonly Problem[];
}

/** Whether the files of the nodes agree with each other. */
export function checkFilesAgree(view: FolderView, problems: FolderProblems): RequirementEvidence {
  const found = countedIn(view, problems, "agree") ?? unreadableLogFormatEvidence(view);
  if (found !== undefined) return found;
  const logs = view.logs.filter(({ shape }) => shape.entries.length > 0);
  if (view.logs.length < 2)
    return requirementUnchecked("There are fewer than two logs to compare.");
  if (logs.length === 0)
    return requirementUnchecked("All logs are empty, so there is nothing to compare.");
  const differ = problems.findings.some(({ rule }) => rule === "log-matching");
  return (
    doubtIn(view, problems, "agree") ??
    requirementMet(
      differ ? "No difference between the files costs points." : "The files of the nodes agree.",
    )
  );
}

/** Whether the files show that a rule of Raft was broken. */
export function checkRulesInFiles(view: FolderView, problems: FolderProblems): RequirementEvidence {
  const found = countedIn(view, problems, "rules") ?? unreadableLogFormatEvidence(view);
  if (found !== undefined) return found;
  const doubt = doubtIn(view, problems, "rules");
  if (doubt !== undefined) return doubt;
  if (leaderHistoriesIn(view.labLogs).length > 0)
    return requirementMet("No line shows that a rule was broken.");
  if (view.logs.every(({ shape }) => shape.entries.length === 0)) {
    return requirementUnchecked(
      "No log contains an entry, so nothing shows whether a rule was broken.",
    );
  }
  // A conflict between logs breaks a rule, too, but costs the points of the other requirement.
  const hasOtherError = problems.findings.some(
    ({ severity, section }) => severity === "error" && section !== "",
  );
  return requirementMet(
    hasOtherError
      ? "No file shows a broken rule that costs these points."
      : "No file shows that a rule was broken.",
  );
}

/** A finding in another program's log that is too weak to be an error. It leaves the requirement unchecked. */
function doubtIn(
  view: FolderView,
  { findings }: FolderProblems,
  against: Counting["against"],
): RequirementEvidence | undefined {
  const hint = findings.find((problem) => {
    const { rule, at, certainty } = problem;
    const isCompared = problem.costsNoPoints !== true && !restsOnInterpretation(view, problem);
    if (penalizedRules[rule]?.against !== against || !isCompared) return false;
    if (mayBeOfTwoRuns(view, problem)) return false;
    const isHere = ({ file }: { readonly file: string }) => file === at.file;
    return (
      (against === "rules" && view.labLogs.some(isHere)) ||
      (certainty === "likely" && view.logs.some(isHere))
    );
  });
  if (hint === undefined) return undefined;
  const { file, range } = hint.at;
  return requirementUnchecked(`${file}: ${hint.fact}`, { file, line: range.start.line + 1 });
}

/** A conflict between logs that may be of two runs takes no points away. If it could, a person must decide. */
export function doubtAboutRuns(lab: LabFolder, { requirements }: Task): string | undefined {
  const hasPoints = ({ rule }: Problem) =>
    requirements.some(({ id, points }) => id === penalizedRules[rule]?.against && points > 0);
  const note = [...lab.allProblems().values()]
    .flat()
    .find((each) => mayBeOfTwoRuns(lab.view(), each) && !each.costsNoPoints && hasPoints(each));
  if (note === undefined) return undefined;
  const { file, range } = note.at;
  return `${file}, line ${range.start.line + 1}: ${note.fact} Without that, the work`;
}

function mayBeOfTwoRuns({ labLogs }: FolderView, { isUndecided, certainty, at }: Problem): boolean {
  const isInGuessedFolder = labLogs.some(
    ({ file, folderGroup }) => file === at.file && folderGroup?.isGuess === true,
  );
  return isUndecided === true || (certainty === "likely" && isInGuessedFolder);
}

/** Problems that cost no points, but that the teacher may want to know. */
export function listUnpenalizedProblems(
  view: FolderView,
  { findings, causes }: FolderProblems,
): readonly string[] {
  const costsPoints = (problem: Problem) => isCounted(view, problem);
  const arePointsLost = findings.some(costsPoints);
  const left = causes.filter(
    (cause) => cause.severity === "error" && !(arePointsLost && explains(cause, costsPoints)),
  );
  const codes = new Map(left.map((each) => [`${each.code} ${each.at.file}`, each]));
  return [...codes.values()].map(({ code, fact, at }) => {
    return `${at.file}, line ${at.range.start.line + 1}, costs no points (${code}): ${fact}`;
  });
}

function countedIn(
  view: FolderView,
  { findings, causes }: FolderProblems,
  against: Counting["against"],
): RequirementEvidence | undefined {
  const costsPoints = (problem: Problem) =>
    isCounted(view, problem) && penalizedRules[problem.rule]?.against === against;
  const finding = findings.find(costsPoints);
  if (finding === undefined) return undefined;
  const { at, fact } = causes.find((cause) => explains(cause, costsPoints)) ?? finding;
  return requirementMissed(`${at.file}: ${fact}`, { file: at.file, line: at.range.start.line + 1 });
}

/** Whether the cause is such a problem, or has one as a consequence. */
function explains(cause: Problem, matches: (problem: Problem) => boolean): boolean {
  return matches(cause) || (cause.consequences ?? []).some(matches);
}

/** An array, or a log in which an index comes again, is read in a way that the student has not agreed to. */
function restsOnInterpretation({ logs }: FolderView, { at, because }: Problem): boolean {
  return logs.some(
    ({ file, stored }) =>
      (stored?.isArray === true || stored?.isReplayed === true) &&
      [at, ...because].some((location) => location.file === file),
  );
}

function isCounted(view: FolderView, problem: Problem): boolean {
  const { rule, severity, because } = problem;
  const { file } = problem.at;
  const counting = penalizedRules[rule];
  if (severity !== "error" || counting === null || restsOnInterpretation(view, problem))
    return false;
  if (counting.unlessCutOff === true && (because.length > 0 || hasCutLog(view, file))) return false;
  const isOfOther = view.labLogs.some((log) => log.file === file);
  return counting.notOfRaftos !== true || isOfOther || view.isOfRaftLab;
}

function hasCutLog({ states, logOf }: FolderView, file: string): boolean {
  const node = states.find((state) => state.file === file)?.node ?? "";
  return logOf.get(node)?.lines.isEnded === false;
}

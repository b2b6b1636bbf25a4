import {
  leadershipsIn,
  type FolderView,
  type Problem,
  type ProblemCode,
} from "../../../sources/files/index.ts";
import { packedIn } from "./entries.ts";
import { met, missed, untold, type Found } from "./found.ts";

/** A problem in the node files, and the file for which it is reported. */
export interface FileProblem {
  readonly file: string;
  readonly problem: Problem;
}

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
 * The problems that cost points. All others may be the result of a crash, or of copying a file while its node
 * wrote to it: incomplete lines, empty files, and logs that differ only in uncommitted entries.
 */
export const countedProblems: Partial<Record<ProblemCode, Counting>> = {
  "log-matching": { against: "agree" },
  "malformed-line": { against: "agree" },
  "state-not-from-log": { against: "agree", notOfRaftos: true, unlessCutOff: true },
  "storage-behind-log": { against: "agree", notOfRaftos: true },
  "term-decreases": { against: "rules" },
  "index-gap": { against: "rules" },
  "election-safety": { against: "rules" },
  "one-vote-per-term": { against: "rules", notOfRaftos: true },
  "committed-overwritten": { against: "rules", notOfRaftos: true },
  "votes-of-old-term": { against: "rules" },
  "state-machine-safety": { against: "agree" },
};

/** Whether the files of the nodes agree with each other. */
export function agreementIn(view: FolderView, problems: readonly FileProblem[]): Found {
  const found = countedIn(view, problems, "agree") ?? packedIn(view);
  if (found !== undefined) return found;
  const logs = view.logs.filter(({ shape }) => shape.entries.length > 0);
  if (view.logs.length < 2) return untold("There are not two logs to compare.");
  if (logs.length === 0) return untold("All logs are empty, so there is nothing to compare.");
  return met("The files of the nodes agree.");
}

/** Whether the files show that a rule of Raft was broken. */
export function rulesIn(view: FolderView, problems: readonly FileProblem[]): Found {
  const found = countedIn(view, problems, "rules") ?? packedIn(view);
  if (found !== undefined) return found;
  if (leadershipsIn(view.labLogs).length > 0) return met("No line shows that a rule was broken.");
  if (view.logs.every(({ shape }) => shape.entries.length === 0)) {
    return untold("No log holds an entry, so nothing shows whether a rule was broken.");
  }
  return met("No file shows that a rule was broken.");
}

/** Problems that cost no points, but that the teacher may want to know. */
export function uncountedIn(view: FolderView, problems: readonly FileProblem[]): readonly string[] {
  const left = problems.filter(
    (each) => each.problem.severity === "error" && !isCounted(view, each),
  );
  const codes = new Map(
    left.map(({ file, problem }) => [`${problem.code} ${file}`, { file, problem }]),
  );
  return [...codes.values()].map(({ file, problem }) => {
    const line = problem.range.start.line + 1;
    return `${file}, line ${line}, takes no points (${problem.code}): ${problem.message}`;
  });
}

function countedIn(
  view: FolderView,
  problems: readonly FileProblem[],
  against: Counting["against"],
): Found | undefined {
  // If the logs hold different versions of an entry, the version on the fewest nodes is usually the wrong
  // one.
  const [first] = problems
    .filter(
      (each) => isCounted(view, each) && countedProblems[each.problem.code]?.against === against,
    )
    .map((each) => ({ ...each, holders: holdersOf(view, each) }))
    .toSorted((one, other) => one.holders - other.holders);
  if (first === undefined) return undefined;
  const { file, problem } = first;
  return missed(`${file}: ${problem.message}`, { file, line: problem.range.start.line + 1 });
}

/**
 * How many logs hold the entry that the problem is about. If it is about no entry, this is the number of all
 * logs.
 */
function holdersOf({ logs }: FolderView, { file, problem }: FileProblem): number {
  const { line } = problem.range.start;
  const own = logs.find((log) => log.file === file)?.shape;
  const entry = own?.entries[line];
  if (own === undefined || entry === undefined) return logs.length;
  return logs.filter(({ shape }) => {
    const other = shape.entries[line + own.firstIndex - shape.firstIndex];
    return other?.hash === entry.hash && other.term === entry.term;
  }).length;
}

function isCounted(view: FolderView, { file, problem }: FileProblem): boolean {
  const { code, severity, related } = problem;
  const counting = countedProblems[code];
  if (severity !== "error" || counting === undefined) return false;
  if (counting.unlessCutOff === true && (related.length > 0 || hasCutLog(view, file))) return false;
  const isOfOther = view.labLogs.some((log) => log.file === file);
  return counting.notOfRaftos !== true || isOfOther || isOfRaftLab(view);
}

function hasCutLog({ states, logOf }: FolderView, file: string): boolean {
  const node = states.find((state) => state.file === file)?.node ?? "";
  return logOf.get(node)?.lines.isEnded === false;
}

/** Whether Raft Lab wrote the files. With raftos there is no cluster.json, and the scripts print no terms. */
export function isOfRaftLab({ members, accounts }: FolderView): boolean {
  return (
    members !== undefined ||
    accounts.some(({ lines }) => lines.lines.some(({ term }) => term !== null))
  );
}

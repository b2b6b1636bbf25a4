import type { LogLag } from "../report/index.ts";
import {
  showsRuleViolation,
  type MarkedRequirement,
  type RequirementId,
  type Task,
} from "../marking/index.ts";
import type { CatchUp } from "./catch-up.ts";
import type { QuestionFacts } from "./question-facts.ts";

/** How far a student has come, according to the checker of `raft-lab mark`. */
export interface LabProgress {
  readonly task: Task;
  /** Null if the workspace has no task file. If the file has a problem, `task` is the default one. */
  readonly taskFile: {
    readonly path: string;
    readonly name: string;
    readonly problem: string | null;
  } | null;
  /** False if no node has written a file yet. */
  readonly hasBegun: boolean;
  readonly requirements: readonly MarkedRequirement[];
  /** The id of the cluster in the folder of the nodes. Nodes of another program have none. */
  readonly cluster?: string | undefined;
  /** The names of the nodes' replicated logs. */
  readonly logs: readonly string[];
  /** The logs that are behind. Undefined if the logs differ in more than their lengths. */
  readonly lags: readonly LogLag[] | undefined;
  /** Undefined if no question asks about it, or if the runs cannot show it. */
  readonly catchUp: CatchUp | undefined;
  /** Only the history of a cluster of our own nodes has them. */
  readonly facts?: QuestionFacts | undefined;
  /** The first error in the nodes' files, as they are saved. */
  readonly fileError: FileError | undefined;
  /** True if the library has broken a rule in a run of the student's scripts. */
  readonly isRaftosAtFault: boolean;
  /** Null if there is no report yet, or only a draft. */
  readonly report: ReportProgress | null;
  /** The answers in the report or its draft. */
  readonly answers: readonly LabAnswer[];
}

export interface LabAnswer {
  readonly question: string;
  readonly answer: string;
  /** The cluster that the answer is about. Without one, it holds for any. */
  readonly cluster?: string | undefined;
}

/** Whether the student must confirm an answer before it counts for this cluster. */
export function isOfOtherCluster(
  answer: Pick<LabAnswer, "cluster">,
  cluster: string | undefined,
): boolean {
  return answer.cluster !== undefined && answer.cluster !== cluster;
}

/** Only the teacher's task tells how a report is marked. Without it, the list speaks of steps and not of points. */
export function hasTeachersTask({ taskFile }: LabProgress): boolean {
  return taskFile?.problem === null;
}

export function sumOf(
  marked: readonly Pick<MarkedRequirement, "points" | "most">[],
  field: "points" | "most",
): number {
  return marked.reduce((sum, each) => sum + each[field], 0);
}

export interface FileError {
  /** A name in the folder of the nodes. */
  readonly file: string;
  /** Counted from 1. */
  readonly line: number;
  readonly text: string;
}

/**
 * Files that were read while the nodes wrote them may seem to disagree, so a later look decides. A finding about a
 * student's own nodes is part of their run, and no later look takes it back.
 */
export function needsRecheck(
  { requirements, fileError }: Pick<LabProgress, "requirements" | "fileError">,
  isOwnProgram: boolean,
): boolean {
  return !isOwnProgram && (fileError !== undefined || requirements.some(showsRuleViolation));
}

export interface ReportProgress {
  readonly name: string;
  /** The points that the report gets if it is handed in alone. */
  readonly points: number;
  /** The requirements that it meets. Some give no points. */
  readonly met: readonly RequirementId[];
  /** True if its runs show that no crashed node has caught up, although a question asks about that. */
  readonly lacksCatchUp: boolean;
  /** True if the folder of the nodes now has another cluster, as after Start Over. */
  readonly isOfEarlierCluster: boolean;
  /** True if the student has changed an answer that the report does not get by itself, as in the web page. */
  readonly lacksEdits?: boolean;
  readonly hasName: boolean;
  readonly unanswered: number;
  /** False if the report lacks one of the teacher's questions. */
  readonly hasQuestions: boolean;
  /** The answers that are about another cluster than the report. Their numbers count from 1. */
  readonly unconfirmed: readonly { readonly number: number; readonly question: string }[];
}

/** A student's own Raft in the workspace: the Go lab of MIT 6.5840, or nodes with a `raft-nodes.jsonc`. */
export type ProjectKind = "goLab" | "ownNodes";

/** What the window knows, and the files do not. */
export interface LabWindowState {
  readonly isTourTaken: boolean;
  /** For each chapter of the tour, whether the student has finished it. Empty until they have finished one. */
  readonly tourChapters?: readonly boolean[];
  /** True if the student does the lab with nodes of their own program. */
  readonly isOwnProgram?: boolean;
  /** Only if the student's own nodes are scripts of raftos. Nobody can submit an entry to those. */
  readonly scripts?: LabScripts | undefined;
  /** True if the workspace has node files that raftos wrote without Raft Lab. */
  readonly hasFinishedFiles?: boolean;
  readonly projects?: readonly ProjectKind[];
  /** True if a node of the latest cluster got an entry from a client. */
  readonly hasSubmitted?: boolean;
  /** The logs that the student has looked at. */
  readonly seenLogs?: readonly string[];
  readonly editorError?: FileError | undefined;
  /** True if the window has no folder, so that the lab is in VS Code's storage. */
  readonly lacksFolder?: boolean;
  /** If the workspace has several folders: the name of the one that gets the lab. */
  readonly rootName?: string | undefined;
  /** True in VS Code's Restricted Mode. */
  readonly isUntrusted?: boolean;
  /** `hidden`: a simulation is in front, and would get the commands for the cluster. */
  readonly cluster: LiveClusterStatus | "none" | "busy" | "hidden";
  /** The name of that simulation. */
  readonly simulation?: string | undefined;
  /** True if the cluster has changed since the files were checked. */
  readonly isCheckBehind?: boolean;
}

/** Whether the cluster has changed in a way that may complete a step. */
export function isCheckBehind(
  checked: LabWindowState["cluster"],
  now: LabWindowState["cluster"],
): boolean {
  if (typeof now !== "object") return false;
  return (
    typeof checked !== "object" ||
    checked.leader !== now.leader ||
    checked.hasCutLinks !== now.hasCutLinks ||
    checked.down.join() !== now.down.join()
  );
}

export interface LabScripts {
  /** The numbers of the tasks in rising order; empty if the scripts are those of one task. */
  readonly tasks: readonly number[];
  /** The task that was started last, or else the first. */
  readonly task?: number | undefined;
}

export interface LiveClusterStatus {
  readonly isPaused: boolean;
  readonly hasCutLinks: boolean;
  /** Whether a majority of the nodes runs, and whether it still would without the leader. */
  readonly hasMajority: boolean;
  readonly canLoseNode: boolean;
  /** How many nodes are running. */
  readonly running: number;
  /** How many voters must still crash to leave no majority running. */
  readonly crashesToLoseMajority: number;
  /** The names of nodes. */
  readonly leader: string | null;
  readonly down: readonly string[];
  /** Any running node but the leader. */
  readonly follower?: string | undefined;
}

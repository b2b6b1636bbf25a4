import type {
  LabChecklist,
  LabProgress,
} from "../../../../../src/features/teaching/checklist/index.ts";
import type { Report } from "../../../../../src/features/teaching/report/model.ts";
import type { ReportOptions } from "../../../../../src/features/teaching/report/report-of-run.ts";
import type { Network, Program, StudentCluster } from "./student-cluster.ts";

/** What a list needs to know about the student in front of it. */
export interface Viewer {
  readonly cluster: StudentCluster;
  readonly seenLogCount: number;
  readonly isTourTaken: boolean;
  readonly tourChapters: readonly boolean[];
}

/** Where a student does the lab: in VS Code, or in the web page. */
export interface LabPlace {
  /** The page shows all logs at once, cannot stop its cluster, and cannot change a report that it has written. */
  readonly isWebPage: boolean;
  readonly program: Program;
  readonly network: Network;
  /** The number of entries that a teacher's task asks for; undefined without a task. */
  readonly entriesOfTask: number | undefined;
  readonly reportFile: string;
  open(): Promise<void>;
  newCluster(size: number, seed: number): StudentCluster;
  startOver(): Promise<void>;
  list(viewer: Viewer): Promise<LabChecklist & { readonly progress: LabProgress }>;
  writeReport(viewer: Viewer): Promise<void>;
  /** The report that was just written. */
  reportAsData(options: ReportOptions): Promise<Report>;
  saveAnswer(question: string, text: string, cluster: StudentCluster): Promise<void>;
  saveName(name: string): Promise<void>;
}

export type LabPlaceKind = new (seed: number, workspace: string) => LabPlace;

/** The task of every seventh student. */
export function teachersTaskOf(seed: number) {
  const points = { leader: 2, crash: 2, partition: 2, entries: 2, agree: 2 };
  return seed % 7 === 6 ? { nodes: 4, entries: 2, points } : undefined;
}

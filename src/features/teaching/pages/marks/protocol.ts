/** An update from the extension host to the page. */
export type MarksUpdate = {
  readonly kind: "marked";
  readonly marks: Marks;
};

export interface Marks {
  /** The name of the folder with the submissions. */
  readonly folder: string;
  /** The name of the file with the task; null for the default task. */
  readonly task: string | null;
  /** How many nodes and entries the task asks for. */
  readonly nodes: number;
  readonly entries: number;
  readonly requirements: readonly { readonly id: MarksColumnId; readonly most: number }[];
  readonly submissions: readonly MarkedRow[];
  readonly likenesses: readonly { readonly folders: readonly string[]; readonly reason: string }[];
  /** Other notes about the class, as sentences. */
  readonly notes: readonly string[];
  readonly answers: ClassAnswers;
}

export interface ClassAnswers {
  readonly questions: readonly string[];
  readonly rows: readonly {
    readonly person: string;
    readonly folder: string;
    /** The report; "" if the submission has none. */
    readonly file: string;
    readonly studentNumber: string;
    /** What the report says about its run; "" if it shows none. */
    readonly summary: string;
    /** The people who have handed in the same run. */
    readonly sameRunAs: readonly string[];
    /** One for each question; "" if there is none. */
    readonly answers: readonly string[];
  }[];
}

export const marksColumnIds = [
  "leader",
  "crash",
  "majority",
  "partition",
  "entries",
  "agree",
  "rules",
  "practice",
] as const;

export type MarksColumnId = (typeof marksColumnIds)[number];

export interface MarkedRow {
  readonly name: string;
  readonly folder: string;
  readonly points: number;
  readonly most: number;
  /** Why the submission could not be checked; null if it could. */
  readonly problem: string | null;
  /** True if a person must mark it. Then it has no points yet. */
  readonly byHand: boolean;
  readonly remarks: readonly string[];
  /** Problems in the files that cost no points. */
  readonly uncounted: readonly string[];
  readonly requirements: readonly MarkedCell[];
  readonly reports: readonly {
    readonly file: string;
    readonly name: string;
    readonly asked: number;
    readonly answered: number;
  }[];
}

export interface MarkedCell {
  readonly id: MarksColumnId;
  readonly verdict: "met" | "missed" | "notJudged";
  readonly points: number;
  readonly most: number;
  readonly reason: string;
  readonly place: { readonly file: string; readonly line: number | null } | null;
  /** The reason for the practice, as one sentence for each thing that is missing. */
  readonly practice?: { readonly missing: readonly string[] } | undefined;
}

/**
 * A lab report as data. All texts in it are plain text. The code that writes HTML or Markdown must escape
 * them, so that readers see exactly these characters.
 */
export interface Report {
  readonly title: string;
  /** The name of the student; null for an empty line to fill in. */
  readonly name: string | null;
  /** The date of the run as text; null for an empty line to fill in. */
  readonly date: string | null;
  /** A few short sentences about the run; empty if the source does not tell enough. */
  readonly summary: string;
  readonly labels: Labels;
  readonly sections: readonly Section[];
}

/** Fixed words that the HTML or Markdown needs in addition, such as “Figure”. */
export interface Labels {
  readonly language: string;
  readonly name: string;
  readonly date: string;
  /** The word before the number of a figure. */
  readonly figure: string;
  /** Screen readers say this for the sign that marks an important line of an account. */
  readonly important: string;
  readonly answer: string;
  /** Tells students how to fill in the report in a browser. */
  readonly hint: string;
}

export interface Section {
  readonly heading: string;
  readonly blocks: readonly Block[];
}

export type Block =
  | { readonly kind: "paragraph"; readonly text: string }
  | { readonly kind: "list"; readonly items: readonly string[] }
  | Figure
  | Table
  | AccountExcerpt
  | FileComparison
  | { readonly kind: "questions"; readonly questions: readonly string[] };

export interface Figure {
  readonly kind: "figure";
  /** Figures are numbered through the whole report, from 1 on. */
  readonly number: number;
  readonly caption: string;
  /** Says what kind of picture it is, for people who cannot see it. The caption says what it shows. */
  readonly alternative: string;
  readonly picture: Picture;
}

/** A picture as a complete SVG document. Its sizes are in CSS pixels. */
export interface Picture {
  readonly svg: string;
  readonly width: number;
  readonly height: number;
}

export interface Table {
  readonly kind: "table";
  readonly caption: string;
  readonly columns: readonly Column[];
  /** Each row has one cell for each column. */
  readonly rows: readonly (readonly string[])[];
}

export interface Column {
  readonly title: string;
  /** Numbers are aligned to the right. Commands and addresses are set in the font for code. */
  readonly looks?: "number" | "code";
}

/** Lines from the accounts of several nodes, in order of time. */
export interface AccountExcerpt {
  readonly kind: "account";
  readonly caption: string;
  readonly lines: readonly ExcerptLine[];
}

export type ExcerptLine =
  | {
      readonly kind: "line";
      /** Empty where the account has no times. */
      readonly time: string;
      readonly node: string;
      /** Empty where the account has no terms. */
      readonly standing: string;
      readonly text: string;
      readonly isImportant: boolean;
    }
  /** A note that lines are left out here. */
  | { readonly kind: "gap"; readonly text: string };

/** Compares one kind of file between all nodes, side by side. */
export interface FileComparison {
  readonly kind: "files";
  /** The ending of the file names, such as `.log`. */
  readonly file: string;
  /** Sentences that compare the versions. */
  readonly text: string;
  /** For each version, the names of the nodes that have it. They are the heading of its column. */
  readonly versions: readonly string[];
  readonly rows: readonly FileRow[];
}

export type FileRow =
  /** The line is the same in all versions. */
  | { readonly kind: "same"; readonly text: string }
  /** One text for each version; null if the version has no such line. */
  | { readonly kind: "different"; readonly texts: readonly (string | null)[] }
  | { readonly kind: "gap"; readonly text: string };

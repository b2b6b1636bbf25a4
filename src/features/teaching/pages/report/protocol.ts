/** An update from the host to the page. */
export type ReportUpdate =
  | ShownReport
  /** The file has all changes up to this one. */
  | { readonly kind: "saved"; readonly turn: number }
  | { readonly kind: "notSaved"; readonly text: string }
  | ShownHandIn
  | { readonly kind: "download"; readonly name: string; readonly base64: string };

/** What the checklist says about handing in this report. Only the lab's own report gets it. */
export interface ShownHandIn {
  readonly kind: "handIn";
  readonly state: "noReport" | "stale" | "incomplete" | "earlier" | "ready";
  readonly text: string;
  /** True if the text names a step of the checklist. */
  readonly namesStep: boolean;
  /** The questions whose answers are about another cluster. */
  readonly unconfirmed: readonly string[];
}

export interface ShownReport {
  readonly kind: "report";
  /** HTML that can neither run nor load anything. The element of a field has its number in `data-field`. */
  readonly body: string;
  readonly styles: string;
  readonly fields: readonly { readonly key: FieldName; readonly text: string }[];
  readonly actions: readonly ReportAction[];
  readonly isReadOnly: boolean;
  /** Whether the file embeds a run, node files or practice, so that it can be marked alone. */
  readonly carries: boolean;
}

export const fieldKinds = ["name", "date", "studentNumber", "answer", "earlierAnswer"] as const;

export interface FieldName {
  readonly kind: (typeof fieldKinds)[number];
  readonly label: string;
  readonly repeats: number;
}

/**
 * What a button can ask for. `openPage` and `downloadPage` let the user print in their own browser.
 * `step` opens the step of the checklist that the report lacks.
 */
export const reportActions = [
  "pdf",
  "openPage",
  "downloadPage",
  "anew",
  "run",
  "showFile",
  "downloadFile",
  "other",
  "step",
] as const;

export type ReportAction = (typeof reportActions)[number];

/** The bar says nothing about handing in. */
export const unknownHandIn: ShownHandIn = {
  kind: "handIn",
  state: "noReport",
  text: "",
  namesStep: false,
  unconfirmed: [],
};

/** The lab as a list. The page only draws its texts. */
export interface Checklist {
  /** Only if the workspace needs trust, or has a Raft of the student's own. That comes first, and the list gets a heading. */
  readonly lead?: { readonly projects: readonly ChecklistProject[]; readonly heading: string };
  /** A sentence above the list: whose task this is, or what is wrong with it. */
  readonly note: ChecklistNote | null;
  readonly items: readonly ChecklistItem[];
  /** The id of the step that is to be done next. */
  readonly current: string;
  /** The keys of the buttons that are disabled, because the list does not show their result yet. */
  readonly pressed?: readonly string[];
  /** The id of a step that the student has asked for. The page opens it, and replies with `opened`. */
  readonly opens?: string;
  readonly labels: Readonly<
    Record<"next" | "answer" | "noAnswer" | "unconfirmed" | "keep", string>
  >;
}

export interface ChecklistProject {
  readonly title: string;
  readonly text: string;
  readonly buttons: readonly ChecklistButton[];
}

export interface ChecklistNote {
  readonly text: string;
  readonly isProblem: boolean;
  readonly button: ChecklistButton | null;
}

export interface ChecklistItem {
  readonly id: string;
  readonly title: string;
  /** `broken`: the files show a fault. The other steps are only still to do. */
  readonly state: "done" | "open" | "broken";
  /** The state in words, for screen readers. */
  readonly stateText: string;
  /** What the step is about; empty if the title says enough. */
  readonly hint: string;
  /** The step's question, and its answer in the report. An unconfirmed answer is about an earlier cluster. */
  readonly question: {
    readonly text: string;
    readonly answer: string;
    readonly isUnconfirmed?: boolean;
  } | null;
  /** What is missing, or what was seen; empty if the title says enough. */
  readonly text: string;
  readonly button: ChecklistButton | null;
  /** Shows more of what the step is about, before and after it is done. It never leads on. */
  readonly link?: ChecklistButton;
}

export interface ChecklistButton {
  /** Names the button's command. A click on a button that has changed meanwhile does nothing. */
  readonly key: string;
  readonly label: string;
  /** True for the one button that leads on. */
  readonly isPrimary: boolean;
}

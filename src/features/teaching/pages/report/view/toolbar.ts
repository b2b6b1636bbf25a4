import { html, nothing, type TemplateResult } from "lit";
import { unreachable } from "../../../../../raft/index.ts";
import type { ReportAction, ShownHandIn, ShownReport } from "../protocol.ts";

/** Whether the file has what was typed. */
export type SaveStatus =
  | { readonly kind: "untouched" | "saving" | "saved" }
  | { readonly kind: "failed"; readonly text: string };

export interface ReportToolbarOptions {
  readonly report: ShownReport;
  readonly saving: SaveStatus;
  /** Undefined until the checklist has checked the report, and for any report but the lab's. */
  readonly handIn: ShownHandIn | undefined;
  readonly answers: { readonly all: number; readonly done: number };
  readonly press: (action: ReportAction) => void;
  readonly goToQuestion: () => void;
}

/** The buttons above the report, and what the student still has to do. */
export function reportToolbarView({
  report,
  saving,
  handIn,
  answers,
  press,
  goToQuestion,
}: ReportToolbarOptions): TemplateResult {
  const buttons = report.actions.map((action) => {
    const [icon, label, tip] = buttonOf(action);
    // With this label, the buttons would need a second row on a laptop.
    const text = action === "other" ? html`<span class="visually-hidden">${label}</span>` : label;
    return html`<button class="button" title=${tip} @click=${() => press(action)}>
      <span class="codicon codicon-${icon}" aria-hidden="true"></span>${text}
    </button>`;
  });
  return html`<div class="tools">
      <button class="button primary" title="Go to the questions" @click=${goToQuestion}>
        <span
          class="codicon codicon-${answers.done === answers.all ? "check" : "edit"}"
          aria-hidden="true"
        ></span>
        ${`Answers: ${answers.done} of ${answers.all}`}
      </button>
      ${buttons}
      <span class="saving" role="status">${savingText(saving, report)}</span>
    </div>
    ${saving.kind === "failed" ? html`<p class="failure" role="alert">${saving.text}</p>` : nothing}
    ${handInView(report, handIn, press)}`;
}

function handInView(
  { carries, isReadOnly }: ShownReport,
  handIn: ShownHandIn | undefined,
  press: ReportToolbarOptions["press"],
) {
  if (handIn?.state === "stale")
    return html`<p class="failure" role="status">
      ${handIn.text} ${"Press Update before you hand it in."}
    </p>`;
  if (handIn?.state === "incomplete") {
    const [, label, tip] = buttonOf("step");
    return html`<p class="lack" role="status">
      ${handIn.text}
      ${handIn.namesStep ? html`<button class="link" title=${tip} @click=${() => press("step")}>${label}</button>` : nothing}
    </p>`;
  }
  if (!carries || isReadOnly) return nothing;
  return html`<p class="advice" role="status">
    <b>${handIn?.text}</b>
    ${"The HTML file contains your work, so it can be marked automatically. A PDF is marked by hand."}
  </p>`;
}

function savingText({ kind }: SaveStatus, { isReadOnly }: ShownReport): string {
  if (isReadOnly) return "Read-only";
  if (kind === "saving") return "Saving…";
  return kind === "saved" ? "Saved" : "";
}

function buttonOf(action: ReportAction): readonly [icon: string, label: string, tip: string] {
  const noBrowser = "Chrome, Edge or Chromium was not found. Print the page in your own browser.";
  switch (action) {
    case "pdf":
      return ["file-pdf", "Save as PDF", "Save a PDF beside this file"];
    case "openPage":
      return ["link-external", "Open in Browser to Print", noBrowser];
    case "downloadPage":
      return ["file-pdf", "Download to Print", noBrowser];
    case "anew":
      return [
        "refresh",
        "Update",
        "Write the report again from your latest run. Your name and answers are kept.",
      ];
    case "run":
      return ["play", "Open Run", "Show this report's run on the cluster panel"];
    case "showFile":
      return ["folder-opened", "Show File", "Show this file in its folder"];
    case "downloadFile":
      return ["desktop-download", "Download", "Download this file to your computer"];
    case "step":
      return ["checklist", "Go to the Missing Step", "Open this step in the checklist"];
    case "other":
      return ["ellipsis", "Other Report", "Write Markdown, or a report about another run"];
    default:
      return unreachable(action);
  }
}

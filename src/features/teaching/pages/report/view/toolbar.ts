import { html, nothing, type TemplateResult } from "lit";
import { unreachable } from "../../../../../raft/index.ts";
import { createTranslator, type Translate } from "../../../../../views/wording/index.ts";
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
  const t = createTranslator(report.strings);
  const buttons = report.actions.map((action) => {
    const [icon, label, tip] = buttonOf(action, t);
    // With this label, the buttons would need a second row on a laptop.
    const text = action === "other" ? html`<span class="visually-hidden">${label}</span>` : label;
    return html`<button class="button" title=${tip} @click=${() => press(action)}>
      <span class="codicon codicon-${icon}" aria-hidden="true"></span>${text}
    </button>`;
  });
  return html`<div class="tools">
      <button class="button primary" title=${t("Go to the questions")} @click=${goToQuestion}>
        <span
          class="codicon codicon-${answers.done === answers.all ? "check" : "edit"}"
          aria-hidden="true"
        ></span>
        ${t("Answers: {0} of {1}", answers.done, answers.all)}
      </button>
      ${buttons}
      <span class="saving" role="status">${savingText(saving, report, t)}</span>
    </div>
    ${saving.kind === "failed" ? html`<p class="failure" role="alert">${saving.text}</p>` : nothing}
    ${handInView(report, handIn, press, t)}`;
}

function handInView(
  { carries, isReadOnly }: ShownReport,
  handIn: ShownHandIn | undefined,
  press: ReportToolbarOptions["press"],
  t: Translate,
) {
  if (handIn?.state === "stale")
    return html`<p class="failure" role="status">
      ${handIn.text} ${t("Press Update before you hand it in.")}
    </p>`;
  if (handIn?.state === "incomplete") {
    const [, label, tip] = buttonOf("step", t);
    return html`<p class="lack" role="status">
      ${handIn.text}
      ${handIn.namesStep ? html`<button class="link" title=${tip} @click=${() => press("step")}>${label}</button>` : nothing}
    </p>`;
  }
  if (!carries || isReadOnly) return nothing;
  return html`<p class="advice" role="status">
    <b>${handIn?.text}</b>
    ${t("The HTML file contains your work, so it can be marked automatically. A PDF is marked by hand.")}
  </p>`;
}

function savingText({ kind }: SaveStatus, { isReadOnly }: ShownReport, t: Translate): string {
  if (isReadOnly) return t("Read-only");
  if (kind === "saving") return t("Saving…");
  return kind === "saved" ? t("Saved") : "";
}

function buttonOf(
  action: ReportAction,
  t: Translate,
): readonly [icon: string, label: string, tip: string] {
  const noBrowser = t(
    "Chrome, Edge or Chromium was not found. Print the page in your own browser.",
  );
  switch (action) {
    case "pdf":
      return ["file-pdf", t("Save as PDF"), t("Save a PDF beside this file")];
    case "openPage":
      return ["link-external", t("Open in Browser to Print"), noBrowser];
    case "downloadPage":
      return ["file-pdf", t("Download to Print"), noBrowser];
    case "anew":
      return [
        "refresh",
        t("Update"),
        t("Write the report again from your latest run. Your name and answers are kept."),
      ];
    case "run":
      return ["play", t("Open Run"), t("Show this report's run on the cluster panel")];
    case "showFile":
      return ["folder-opened", t("Show File"), t("Show this file in its folder")];
    case "downloadFile":
      return ["desktop-download", t("Download"), t("Download this file to your computer")];
    case "step":
      return ["checklist", t("Go to the Missing Step"), t("Open this step in the checklist")];
    case "other":
      return ["ellipsis", t("Other Report"), t("Write Markdown, or a report about another run")];
    default:
      return unreachable(action);
  }
}

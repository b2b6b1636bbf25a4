import { html, nothing, type TemplateResult } from "lit";
import { unreachable } from "../../../raft/index.ts";
import { sayIn, type Say } from "../../wording/index.ts";
import type { ReportAction, ShownReport } from "../protocol.ts";

/** Whether the file has what was typed. */
export type Saving =
  | { readonly kind: "untouched" | "saving" | "saved" }
  | { readonly kind: "failed"; readonly text: string };

export interface Bar {
  readonly report: ShownReport;
  readonly saving: Saving;
  readonly answers: { readonly all: number; readonly done: number };
  readonly press: (action: ReportAction) => void;
  readonly goToQuestion: () => void;
}

/** The buttons above the report, and what the student still has to do. */
export function barView({ report, saving, answers, press, goToQuestion }: Bar): TemplateResult {
  const say = sayIn(report.strings);
  const buttons = report.actions.map((action) => {
    const [icon, label, tip] = buttonOf(action, say);
    return html`<button class="button" title=${tip} @click=${() => press(action)}>
      <span class="codicon codicon-${icon}" aria-hidden="true"></span>${label}
    </button>`;
  });
  return html`<div class="tools">
      <button class="button primary" title=${say("Go to the questions")} @click=${goToQuestion}>
        <span
          class="codicon codicon-${answers.done === answers.all ? "check" : "edit"}"
          aria-hidden="true"
        ></span>
        ${say("Answers: {0} of {1}", answers.done, answers.all)}
      </button>
      ${buttons}
      <span class="saving" role="status">${savingText(saving, report, say)}</span>
    </div>
    ${saving.kind === "failed" ? html`<p class="failure" role="alert">${saving.text}</p>` : nothing}
    ${
      report.carries && !report.isReadOnly
        ? html`<p class="advice">
            ${say(
              "Hand in this HTML file: it contains your work, so it can be marked automatically. A PDF is marked by hand.",
            )}
          </p>`
        : nothing
    }`;
}

function savingText({ kind }: Saving, { isReadOnly }: ShownReport, say: Say): string {
  if (isReadOnly) return say("Read-only");
  if (kind === "saving") return say("Saving…");
  return kind === "saved" ? say("Saved") : "";
}

function buttonOf(
  action: ReportAction,
  say: Say,
): readonly [icon: string, label: string, tip: string] {
  const noBrowser = say(
    "Chrome, Edge or Chromium was not found. Print the page in your own browser.",
  );
  switch (action) {
    case "pdf":
      return ["file-pdf", say("Save as PDF"), say("Save a PDF beside this file")];
    case "openPage":
      return ["link-external", say("Open in Browser to Print"), noBrowser];
    case "downloadPage":
      return ["file-pdf", say("Download to Print"), noBrowser];
    case "anew":
      return [
        "refresh",
        say("Update"),
        say("Write the report again from your latest run. Your name and answers are kept."),
      ];
    case "run":
      return ["play", say("Open Run"), say("Show this report's run on the cluster panel")];
    case "showFile":
      return ["folder-opened", say("Show File"), say("Show this file in its folder")];
    case "downloadFile":
      return ["desktop-download", say("Download"), say("Download this file to your computer")];
    case "other":
      return [
        "ellipsis",
        say("Other Report"),
        say("Write Markdown, or a report about another run"),
      ];
    default:
      return unreachable(action);
  }
}

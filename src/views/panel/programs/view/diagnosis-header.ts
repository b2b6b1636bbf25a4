import { html, nothing, type TemplateResult } from "lit";
import type { Diagnosis } from "../../../../rules/index.ts";
import { causeHeading, diagnosisHeadline, violationTitle } from "../../../wording/index.ts";
import { isMomentKept } from "../../cluster/shown-diagnosis.ts";
import type { PanelAction } from "../../cluster/panel-action.ts";
import { closeButton } from "../../drawing/view/close-button.ts";
import { canBeDebugged, type SourceInfo } from "../../protocol/source-info.ts";
import { hostSupports } from "../../protocol/commands.ts";
import { traitsOf } from "../../protocol/run-traits.ts";
import { diagnosisFolds, type DiagnosisFold } from "./diagnosis-folds.ts";
import { momentLink, renderSourceLocation, type DiagnosisViewContext } from "./diagnosis-links.ts";
import { problemLine, rerunButton, testTitle } from "./run-header.ts";

/** The fold that the user has opened, if any, and how to open another. Undefined before the first choice. */
export interface OpenFold {
  readonly name: string | null | undefined;
  readonly open: (name: string | null) => void;
}

/** The header of a run that has failed: one sentence, its line, and one main button. All else unfolds. */
export function diagnosisHeader(
  diagnosis: Diagnosis,
  fold: OpenFold,
  context: DiagnosisViewContext,
): TemplateResult {
  const { picture, send } = context;
  const { source } = picture;
  const { cause } = diagnosis;
  const icon = cause === null ? "question" : cause.isHint ? "warning" : "error";
  const [location] = cause?.places ?? [];
  const summaryFold = source.summary === undefined ? null : "missing";
  // The calls are the diagnosis of a service, so they are in sight at first.
  const { name = diagnosis.service?.requests.length ? "calls" : summaryFold } = fold;
  const close = source.file === undefined ? "Close the Test" : "Close the Run";
  return html`<section class="scenario diagnosis" aria-label="Diagnosis">
    <div class="diagnosis-title">
      <i class=${`codicon codicon-${icon}`} aria-hidden="true"></i>
      <div>
        <h2>${titleOf(diagnosis, source)}</h2>
        <span class="muted">${outcomeOf(diagnosis, source)} ${causeHeading(diagnosis)}</span>
      </div>
      ${source.hasControl ? nothing : closeButton(close, () => send({ kind: "run", command: "closeRun" }))}
    </div>
    <p class="diagnosis-cause">${diagnosisHeadline(diagnosis)}</p>
    ${cause === null ? momentLine(diagnosis, context) : location && renderSourceLocation(location, context)}
    <div class="diagnosis-buttons">
      ${mainButton(nextStep(diagnosis, context), context)} ${rerunButton(source, context)}
    </div>
    ${problemLine(source.file)} ${foldsPart(diagnosisFolds(diagnosis, context), { ...fold, name })}
  </section>`;
}

function titleOf({ test, harm }: Diagnosis, { file, about, group }: SourceInfo): string {
  if (harm !== undefined) return file?.name ?? "Short test";
  return file?.name ?? (about?.kind === "ownNodes" ? about.name : testTitle(test, group));
}

/** The words after the title. In virtual time, a broken rule has a diagnosis even if the tester passes. */
function outcomeOf({ test, harm }: Diagnosis, source: SourceInfo): string {
  if (traitsOf(source).isOwnProject) return "·";
  if (harm !== undefined) return `· ${violationTitle(harm)}`;
  if (source.file !== undefined) return `· ${test} failed.`;
  return source.verdict?.outcome === "passed" ? "passed, but broke a rule." : "failed.";
}

/** Without a cause there is no line, so the head leads to the moment at which to begin. */
function momentLine(diagnosis: Diagnosis, context: DiagnosisViewContext): TemplateResult {
  const { picture } = context;
  if (!isMomentKept(diagnosis.seq, picture)) {
    return html`<p class="diagnosis-place">
      ${"The recording does not have the end of this test."}
    </p>`;
  }
  const finding = picture.findings.find(({ seq, isHint }) => seq === diagnosis.seq && !isHint);
  const text =
    finding === undefined
      ? "Begin at the last message of the test, and step back"
      : `Start where the bug first appears: ${finding.text}`;
  return html`<p class="diagnosis-place">${momentLink(diagnosis, text, context)}</p>`;
}

function nextStep({ test, seq, cause }: Diagnosis, { picture }: DiagnosisViewContext): PanelAction {
  const step = (command: PanelAction["command"], icon: string, text: string, target = {}) => {
    return { command, icon, text, target, isEnabled: true };
  };
  if (canBeDebugged(picture.source) && seq > 0) {
    return step("debugMoment", "debug-alt", "Debug This Moment", { diagnosis: test });
  }
  const [location] = cause?.places ?? [];
  if (location !== undefined) {
    const { file, line } = location;
    return step("goToCode", "go-to-file", "Go to Code", { file, line });
  }
  // Only a seed has prints, variables and the debugger.
  return traitsOf(picture.source).isOwnProject
    ? step("followAccounts", "output", "Show Node Output")
    : step("findFailure", "search", "Find a Failure in Virtual Time");
}

function mainButton(
  { command, icon, text, target }: PanelAction,
  { picture, send }: DiagnosisViewContext,
): TemplateResult | typeof nothing {
  if (!hostSupports(picture.source, command)) return nothing;
  return html`<button
    class="button primary"
    data-command=${command}
    @click=${() => send({ kind: "run", command, ...target })}
  >
    <i class=${`codicon codicon-${icon}`} aria-hidden="true"></i>${text}
  </button>`;
}

/** The titles keep their positions, and the one open fold stands below them all. */
function foldsPart(folds: readonly DiagnosisFold[], { name, open }: OpenFold): TemplateResult {
  const opened = folds.find((each) => each.name === name);
  const title = (fold: DiagnosisFold) =>
    html`<button
      class="link-button"
      data-fold=${fold.name}
      aria-expanded=${String(fold === opened)}
      aria-controls="diagnosis-fold"
      @click=${() => open(fold === opened ? null : fold.name)}
    >
      <i
        class=${`codicon codicon-chevron-${fold === opened ? "down" : "right"}`}
        aria-hidden="true"
      ></i
      >${fold.title}
      ${fold.icon && html`<i class=${`codicon codicon-${fold.icon}`} aria-hidden="true"></i>`}
    </button>`;
  return html`<div class="diagnosis-folds">${folds.map(title)}</div>
    <div
      id="diagnosis-fold"
      class="diagnosis-fold"
      role="group"
      tabindex="0"
      aria-label=${opened?.title ?? nothing}
      ?hidden=${opened === undefined}
    >
      ${opened?.content}
    </div>`;
}

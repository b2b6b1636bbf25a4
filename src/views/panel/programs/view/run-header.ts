import { html, type TemplateResult } from "lit";
import { unreachable } from "../../../../raft/index.ts";
import { timeText } from "../../../wording/index.ts";
import { seedOf, type RunOrigin } from "../../../../trace/index.ts";
import { hostSupports } from "../../protocol/commands.ts";
import {
  virtualSeedOf,
  type FilePicture,
  type SourceInfo,
  type VerdictPicture,
} from "../../protocol/source-info.ts";
import { closeButton } from "../../drawing/view/close-button.ts";
import { isolateButtonKeys } from "../../drawing/view/roving-tabindex.ts";
import { splitAtLogReferences, type SentenceSegment } from "../quoted-lines.ts";
import { renderUncheckedNotes } from "./own-nodes-header.ts";
import { renderIgnoredRules } from "../../headers/view/scenario-header.ts";
import type { ViewContext } from "../../drawing/view/view.ts";

/**
 * The header of a saved run: its name, what kind of run it is, when it took place, and what is
 * missing.
 */
export function savedRunHeader(
  source: SourceInfo,
  file: FilePicture,
  context: ViewContext,
): TemplateResult {
  const { about: of, without, isObserved, missing = [], logSummary } = source;
  const { name } = file;
  const about = describeSavedRun(of, file);
  const content = html`
    ${about === "" ? null : html`<p class="muted">${about}${renderSeed(of)}</p>`}
    ${rerunButton(source, context)} ${renderIgnoredRules(without)}
    ${isObserved && logSummary === undefined ? unrecorded(of) : null}
    ${logSummary && renderLogResult(logSummary.answer, source, context)}
    ${renderUncheckedNotes(missing)} ${problemLine(file)} ${differenceLine(file)}
  `;
  return renderHeader({ label: "Saved Run", name, content, close: "Close the Run" }, context);
}

function differenceLine({ differsFrom }: FilePicture): TemplateResult | null {
  if (differsFrom === undefined) return null;
  const text = `From ${timeText(differsFrom)} on, the nodes of this version would act differently. Terms, votes, roles, logs, commit indexes and members are shown as recorded. Timers, nextIndex, matchIndex and forecasts are estimates, and steps are not explained.`;
  return html`<p class="muted">${text}</p>`;
}

/** Who led in a played log, in the words of `raft-lab leaders`. */
function renderLogResult(
  lines: readonly string[],
  { logFiles = [] }: SourceInfo,
  { send }: ViewContext,
): TemplateResult {
  // A button would not break with its line, and would leave the bracket behind it alone on the next one.
  const shown = ({ text, location }: SentenceSegment) => {
    if (location === undefined) return text;
    const open = () => send({ kind: "run", command: "goToCode", ...location });
    return html`<a
      role="link"
      tabindex="0"
      title="Open this line of the log"
      .textContent=${text}
      @click=${open}
      @keydown=${(event: KeyboardEvent) => {
        isolateButtonKeys(event);
        if (event.key === "Enter") open();
      }}
    ></a>`;
  };
  return html`<div class="log-answer" role="group" tabindex="0" aria-label="Summary">
    ${lines.map((line) => {
      const end = line.indexOf(":") + 1;
      const parts = splitAtLogReferences(line.slice(end), logFiles).map(shown);
      return html`<p><b>${line.slice(0, end)}</b>${parts}</p>`;
    })}
  </div>`;
}

/** What kind of run a file holds, and when it took place. Empty if the file says neither. */
export function describeSavedRun(of: RunOrigin | null, { date }: FilePicture): string {
  return [...(of ? [ofText(of)] : []), ...(date === null ? [] : [whenText(date)])].join(" · ");
}

export function problemLine(file: FilePicture | undefined): TemplateResult | null {
  if (file?.problem == null) return null;
  return html`<p class="run-problem">
    <i class="codicon codicon-warning" aria-hidden="true"></i>${file.problem}
  </p>`;
}

export function testTitle(test: string, group: string | undefined): string {
  return group === undefined ? test : `${test} · Group ${group}`;
}

/** Shows the name and the result of the recorded test. */
export function recordingHeader(
  source: SourceInfo,
  { outcome, complaint }: VerdictPicture,
  context: ViewContext,
): TemplateResult {
  const { about, group, remarks = [] } = source;
  const name = about?.kind === "recording" ? about.test : "";
  const details = html`${complaint === undefined ? null : html`<p>${complaint}</p>`}
  ${unrecorded(about)}`;
  const content = html`<p class="muted">${outcomeText(outcome)}${renderSeed(about)}</p>
    ${outcome === null ? null : rerunButton(source, context)} ${details} ${remarks.map(remarkLine)}`;
  const close = "Close the Test";
  const title = testTitle(name, group);
  return renderHeader({ label: "Recording", name: title, content, close }, context);
}

interface Header {
  readonly label: string;
  readonly name: string;
  readonly content: TemplateResult;
  readonly close: string;
}

function renderHeader(
  { label, name, content, close }: Header,
  { send }: ViewContext,
): TemplateResult {
  return html`<section class="scenario" aria-label=${label}>
    <div class="scenario-words">
      <h2>${name}</h2>
      ${content}
    </div>
    ${closeButton(close, () => send({ kind: "run", command: "closeRun" }))}
  </section>`;
}

/** Says that a test ran in virtual time. One click selects the whole seed, so that it is easy to copy. */
export function renderSeed(of: RunOrigin | null): TemplateResult | null {
  const seed = virtualSeedOf(of);
  if (seed === undefined) return null;
  const why = "The times are those of a virtual clock. The same seed reproduces the run.";
  return html` ·
    <span title=${why}>${"virtual time, seed"} <span class="seed mono">${seed}</span></span>`;
}

function remarkLine(remark: string): TemplateResult {
  return html`<p class="seed-remark">
    <i class="codicon codicon-info" aria-hidden="true"></i><span>${remark}</span>
  </p>`;
}

export function rerunButton(source: SourceInfo, { send }: ViewContext): TemplateResult | null {
  if (virtualSeedOf(source.about) === undefined || !hostSupports(source, "runSeedAgain"))
    return null;
  return html`<button
    class="link-button seed-again"
    title="Saves your files, and reproduces this run with your new prints"
    @click=${() => send({ kind: "run", command: "runSeedAgain" })}
  >
    <i class="codicon codicon-debug-restart" aria-hidden="true"></i>${"Run This Seed Again"}
  </button>`;
}

function unrecorded(of: RunOrigin | null): TemplateResult | null {
  const text = unrecordedText(of);
  return text === undefined ? null : html`<p class="muted">${text}</p>`;
}

/** Says which values are missing, so that nobody takes this for a mistake of the program. */
export function unrecordedText(of: RunOrigin | null): string | undefined {
  // Only the timers are missing, and the header needs its room for the seed.
  if (virtualSeedOf(of) !== undefined) return undefined;
  return of?.kind === "logs"
    ? "The panel shows only what appears in the logs."
    : "Timers and nextIndex are not shown: they were not recorded.";
}

function outcomeText(outcome: VerdictPicture["outcome"]): string {
  switch (outcome) {
    case "passed":
      return "Recorded test · passed";
    case "failed":
      return "Recorded test · failed";
    case "unfinished":
      return "Recorded test · ended without a verdict";
    case null:
      return "Recorded test · still running";
    default:
      return unreachable(outcome);
  }
}

function ofText(of: RunOrigin): string {
  switch (of.kind) {
    case "live":
      return "Cluster run";
    case "simulation": {
      const seed = seedOf(of);
      return seed === null ? "Simulation" : `Simulation, seed ${seed}`;
    }
    case "scenario":
      return `Lesson: ${of.name}`;
    case "recording":
      return `Recording of ${of.test}`;
    case "logs":
      return "Read from logs";
    case "ownNodes":
      return `Your own nodes: ${of.name}`;
    default:
      return unreachable(of);
  }
}

/** Writes a date in the language of the page and in the user's time zone. */
function whenText(date: number): string {
  const { lang } = document.documentElement;
  const format = { dateStyle: "medium", timeStyle: "short" } as const;
  return new Intl.DateTimeFormat(lang === "" ? undefined : lang, format).format(date);
}

import { html, type TemplateResult } from "lit";
import { unreachable } from "../../../../raft/index.ts";
import type { Say } from "../../../wording/index.ts";
import { seedOf, type About } from "../../../../trace/index.ts";
import {
  hostHas,
  virtualSeedOf,
  type FilePicture,
  type Source,
  type VerdictPicture,
} from "../../protocol/protocol.ts";
import { closeButton } from "../../drawing/view/close-button.ts";
import { keepForButton } from "../../drawing/view/rove.ts";
import { quotedParts, type QuotedPart } from "../quoted-lines.ts";
import { missingPart } from "./own-nodes-head.ts";
import { rulesLeftOut } from "./scenario-head.ts";
import type { ViewContext } from "../../drawing/view/view.ts";

/**
 * The head of a saved run: its name, what kind of run it is, when it took place, and what is
 * missing.
 */
export function runHead(
  source: Source,
  file: FilePicture,
  say: Say,
  surroundings: ViewContext,
): TemplateResult {
  const { about: of, without, isObserved, missing = [], story } = source;
  const { name } = file;
  const about = savedText(of, file, say);
  const words = html`
    ${about === "" ? null : html`<p class="muted">${about}${seedPart(of, say)}</p>`}
    ${againButton(source, say, surroundings)} ${rulesLeftOut(without, say)}
    ${isObserved && story === undefined ? unrecorded(say, of) : null}
    ${story && answerPart(story.answer, source, say, surroundings)} ${missingPart(missing, say)}
    ${problemLine(file)}
  `;
  return headOf(
    { label: say("Saved Run"), name, words, close: say("Close the Run") },
    surroundings,
  );
}

/** Who led in a played log, in the words of `raft-lab leaders`. */
function answerPart(
  answer: readonly string[],
  { logFiles = [] }: Source,
  say: Say,
  { send }: ViewContext,
): TemplateResult {
  // A button would not break with its line, and would leave the bracket behind it alone on the next one.
  const shown = ({ text, place }: QuotedPart) => {
    if (place === undefined) return text;
    const open = () => send({ kind: "run", command: "goToCode", ...place });
    return html`<a
      role="link"
      tabindex="0"
      title=${say("Open this line of the log")}
      .textContent=${text}
      @click=${open}
      @keydown=${(event: KeyboardEvent) => {
        keepForButton(event);
        if (event.key === "Enter") open();
      }}
    ></a>`;
  };
  return html`<div class="log-answer" role="group" tabindex="0" aria-label=${say("Summary")}>
    ${answer.map((line) => {
      const end = line.indexOf(":") + 1;
      const parts = quotedParts(line.slice(end), logFiles).map(shown);
      return html`<p><b>${line.slice(0, end)}</b>${parts}</p>`;
    })}
  </div>`;
}

/** What kind of run a file holds, and when it took place. Empty if the file says neither. */
export function savedText(of: About | null, { date }: FilePicture, say: Say): string {
  return [...(of ? [ofText(of, say)] : []), ...(date === null ? [] : [whenText(date)])].join(" · ");
}

export function problemLine(file: FilePicture | undefined): TemplateResult | null {
  if (file?.problem == null) return null;
  return html`<p class="run-problem">
    <i class="codicon codicon-warning" aria-hidden="true"></i>${file.problem}
  </p>`;
}

export function testTitle(test: string, group: string | undefined, say: Say): string {
  return group === undefined ? test : `${test} · ${say("Group {0}", group)}`;
}

/** Shows the name and the result of the recorded test. */
export function recordingHead(
  source: Source,
  { outcome, complaint }: VerdictPicture,
  say: Say,
  surroundings: ViewContext,
): TemplateResult {
  const { about, group, remarks = [] } = source;
  const name = about?.kind === "recording" ? about.test : "";
  const told = html`${complaint === undefined ? null : html`<p>${complaint}</p>`}
  ${unrecorded(say, about)}`;
  const words = html`<p class="muted">${outcomeText(outcome, say)}${seedPart(about, say)}</p>
    ${outcome === null ? null : againButton(source, say, surroundings)} ${told}
    ${remarks.map(remarkLine)}`;
  const close = say("Close the Test");
  const title = testTitle(name, group, say);
  return headOf({ label: say("Recording"), name: title, words, close }, surroundings);
}

interface Head {
  readonly label: string;
  readonly name: string;
  readonly words: TemplateResult;
  readonly close: string;
}

function headOf({ label, name, words, close }: Head, { send }: ViewContext): TemplateResult {
  return html`<section class="scenario" aria-label=${label}>
    <div class="scenario-words">
      <h2>${name}</h2>
      ${words}
    </div>
    ${closeButton(close, () => send({ kind: "run", command: "closeRun" }))}
  </section>`;
}

/** Says that a test ran in virtual time. One click selects the whole seed, so that it is easy to copy. */
export function seedPart(of: About | null, say: Say): TemplateResult | null {
  const seed = virtualSeedOf(of);
  if (seed === undefined) return null;
  const why = say("The times are those of a virtual clock. The same seed reproduces the run.");
  return html` ·
    <span title=${why}>${say("virtual time, seed")} <span class="seed mono">${seed}</span></span>`;
}

function remarkLine(remark: string): TemplateResult {
  return html`<p class="seed-remark">
    <i class="codicon codicon-info" aria-hidden="true"></i><span>${remark}</span>
  </p>`;
}

export function againButton(
  source: Source,
  say: Say,
  { send }: ViewContext,
): TemplateResult | null {
  if (virtualSeedOf(source.about) === undefined || !hostHas(source, "runSeedAgain")) return null;
  return html`<button
    class="link-button seed-again"
    title=${say("Saves your files, and reproduces this run with your new prints")}
    @click=${() => send({ kind: "run", command: "runSeedAgain" })}
  >
    <i class="codicon codicon-debug-restart" aria-hidden="true"></i>${say("Run This Seed Again")}
  </button>`;
}

function unrecorded(say: Say, of: About | null): TemplateResult | null {
  const text = unrecordedText(of, say);
  return text === undefined ? null : html`<p class="muted">${text}</p>`;
}

/** Says which values are missing, so that nobody takes this for a mistake of the program. */
export function unrecordedText(of: About | null, say: Say): string | undefined {
  // Only the timers are missing, and the head needs its room for the seed.
  if (virtualSeedOf(of) !== undefined) return undefined;
  return of?.kind === "logs"
    ? say("The panel shows only what appears in the logs.")
    : say("Timers and nextIndex are not shown: they were not recorded.");
}

function outcomeText(outcome: VerdictPicture["outcome"], say: Say): string {
  switch (outcome) {
    case "passed":
      return say("Recorded test · passed");
    case "failed":
      return say("Recorded test · failed");
    case "unfinished":
      return say("Recorded test · ended without a verdict");
    case null:
      return say("Recorded test · still running");
    default:
      return unreachable(outcome);
  }
}

function ofText(of: About, say: Say): string {
  switch (of.kind) {
    case "live":
      return say("Cluster run");
    case "simulation": {
      const seed = seedOf(of);
      return seed === null ? say("Simulation") : say("Simulation, seed {0}", seed);
    }
    case "scenario":
      return say("Lesson: {0}", of.name);
    case "recording":
      return say("Recording of {0}", of.test);
    case "logs":
      return say("Read from logs");
    case "ownNodes":
      return say("Your own nodes: {0}", of.name);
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

import { html, nothing, type TemplateResult } from "lit";
import type { OwnNodesSummary } from "../../../../rules/index.ts";
import { rowStatusText, unobservedStateNote } from "../../../wording/index.ts";
import { hostSupports } from "../../protocol/commands.ts";
import type { GuessedMessageKind, SourceInfo, WarningPicture } from "../../protocol/source-info.ts";
import type { ViewContext } from "../../drawing/view/view.ts";

/** Says whose nodes run, how their messages are read, what is not checked, and what went wrong. */
export function ownNodesHeader(
  source: SourceInfo,
  { name, wire }: { readonly name: string; readonly wire: string },
  context: ViewContext,
): TemplateResult {
  const { guesses = [], missing = [], summary, warnings = [] } = source;
  const tested =
    summary === undefined
      ? renderUncheckedNotes([...missing, unobservedStateNote()])
      : html`<details class="head-fold missing" open>
          <summary>What works</summary>
          ${renderOwnNodesSummary(summary)}
        </details>`;
  return html`<section class="scenario" aria-label="Your Own Nodes">
    <div class="scenario-words">
      <h2>${name}</h2>
      <p class="muted">${"Your own nodes"} · ${wire} · ${nodesFileLink(source, context)}</p>
      ${guesses.length === 0 ? nothing : guessesPart(guesses)} ${tested} ${warningsPart(warnings)}
    </div>
  </section>`;
}

const statusIcons = { yes: "pass", no: "error", notTested: "circle-large" };

export function renderOwnNodesSummary({
  rows,
  result,
  notes,
  details,
}: OwnNodesSummary): TemplateResult {
  const unchecked = html`<details class="summary-details">
    <summary>What was not checked</summary>
    ${summaryParagraphs(details)}
  </details>`;
  return html`<table class="summary-rows">
      ${rows.map(
        (row) =>
          html`<tr>
            <th scope="row">${row.title}</th>
            <td class="summary-status">
              <i class=${`codicon codicon-${statusIcons[row.status]}`} aria-hidden="true"></i>
              ${rowStatusText(row)}
            </td>
            <td>${row.text}</td>
          </tr>`,
      )}
    </table>
    ${summaryParagraphs([result.join(" "), ...notes])} ${details.length === 0 ? nothing : unchecked}`;
}

/** An indented line of a summary belongs to the line above it, and may be meant for the user's file. */
function summaryParagraphs(lines: readonly string[]): readonly TemplateResult[] {
  return lines
    .join("\n")
    .split(/\n(?! )/)
    .map((part) => {
      const [first, ...below] = part.split("\n");
      return warningLines({ text: first ?? "", lastLines: below });
    });
}

export function nodesFileLink(source: SourceInfo, { send }: ViewContext): TemplateResult {
  if (!hostSupports(source, "openNodesFile")) return html`raft-nodes.jsonc`;
  const open = () => send({ kind: "run", command: "openNodesFile" });
  return html`<button class="link-button" @click=${open}>raft-nodes.jsonc</button>`;
}

function guessesPart(guesses: readonly GuessedMessageKind[]): TemplateResult {
  return html`<details class="head-fold guesses">
    <summary>How messages are read</summary>
    ${renderGuessedMessageKinds(guesses)}
  </details>`;
}

export function renderGuessedMessageKinds(guesses: readonly GuessedMessageKind[]): TemplateResult {
  return html`<p class="muted">
      ${'Raft Lab guesses this from the fields. If a guess is wrong, correct it under "messages" in raft-nodes.jsonc.'}
    </p>
    <dl>
      ${guesses.map(
        ({ name, kind, isCorrected }) =>
          html`<dt class="mono">${name}</dt>
            <dd>
              <span class="muted">is read as</span>
              ${kind} ${isCorrected ? html`<span class="muted">as the file says</span>` : nothing}
            </dd>`,
      )}
    </dl>`;
}

/** What could not be read or checked. Without it, "no findings" would sound like "no faults". */
export function renderUncheckedNotes(missing: readonly string[]): TemplateResult | typeof nothing {
  if (missing.length === 0) return nothing;
  // A bare number would read as a number of rules.
  const count = missing.length === 1 ? "1 note" : `${missing.length} notes`;
  return html`<details class="head-fold missing">
    <summary>${`What is not checked (${count})`}</summary>
    <ul>
      ${missing.map((sentence) => html`<li>${sentence}</li>`)}
    </ul>
  </details>`;
}

/** The first warning stays in sight, because later ones often follow from it. */
function warningsPart([first, ...others]: readonly WarningPicture[]):
  | TemplateResult
  | typeof nothing {
  if (first === undefined) return nothing;
  const more = others.length === 1 ? "1 more warning" : `${others.length} more warnings`;
  return html`<div class="node-warning">
    <i class="codicon codicon-warning" aria-hidden="true"></i>
    <div>
      <p>${first.text}</p>
      <div class="head-folds">
        ${
          first.lastLines.length === 0
            ? nothing
            : html`<details class="head-fold">
                <summary>Its last lines</summary>
                ${linesOf(first)}
              </details>`
        }
        ${
          others.length === 0
            ? nothing
            : html`<details class="head-fold">
                <summary>${more}</summary>
                ${others.map(warningLines)}
              </details>`
        }
      </div>
    </div>
  </div>`;
}

export function warningLines(warning: WarningPicture): TemplateResult {
  return html`<p>${warning.text}</p>
    ${linesOf(warning)}`;
}

function linesOf({ lastLines }: WarningPicture): TemplateResult | typeof nothing {
  return lastLines.length === 0 ? nothing : html`<pre class="mono">${lastLines.join("\n")}</pre>`;
}

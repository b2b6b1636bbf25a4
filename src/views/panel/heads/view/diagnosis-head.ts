import { html, type TemplateResult } from "lit";
import type { Diagnosis, SupportingLine, SourcePlace } from "../../../../rules/index.ts";
import {
  causeHeading,
  causeText,
  earlierLabel,
  endingText,
  placeText,
  relatedText,
  type Say,
} from "../../../wording/index.ts";
import type { ViewContext } from "../../drawing/view/view.ts";

/**
 * Says why the tests have failed. Only the first diagnosis is open, so that the picture keeps its room. A
 * diagnosis names its test unless that is the `title` above it.
 */
export function diagnosesHead(
  [first, ...others]: readonly Diagnosis[],
  title: string,
  say: Say,
  surroundings: ViewContext,
): TemplateResult | null {
  if (first === undefined) return null;
  const more =
    others.length === 1 ? say("1 more test failed") : say("{0} more tests failed", others.length);
  return html`${diagnosisPart(first, title, say, surroundings)}
  ${
    others.length === 0
      ? null
      : html`<details class="diagnosis-more">
          <summary>${more}</summary>
          ${others.map((each) => diagnosisPart(each, "", say, surroundings))}
        </details>`
  }`;
}

function diagnosisPart(
  diagnosis: Diagnosis,
  title: string,
  say: Say,
  surroundings: ViewContext,
): TemplateResult {
  const { test, cause, earlier, lastEvents, evidence = [] } = diagnosis;
  const ending = endingText(diagnosis, say);
  const icon = cause === null ? "question" : cause.isHint ? "warning" : "error";
  return html`<div class="diagnosis">
    <i class=${`codicon codicon-${icon}`} aria-hidden="true"></i>
    <div>
      <p class="diagnosis-cause">
        ${test === title ? null : say("{0} failed.", test)} <b>${causeHeading(diagnosis, say)}</b>
        ${cause && causeText(cause, say)}
      </p>
      ${cause?.places.map((place) => placeLine(place, say, surroundings))}
      ${ending === undefined ? null : html`<p class="muted">${ending}</p>`}
      ${
        earlier &&
        html`<p class="diagnosis-cause">
            <b>${earlierLabel(earlier, say)}</b> ${causeText(earlier, say)}
          </p>
          ${earlier.places.slice(0, 1).map((place) => placeLine(place, say, surroundings))}`
      }
      ${
        lastEvents.length === 0
          ? null
          : html`<details class="diagnosis-more">
              <summary>${say("The last events")}</summary>
              ${lastEvents.map((sentence) => html`<p>${sentence}</p>`)}
            </details>`
      }
      ${
        evidence.length === 0
          ? null
          : html`<details class="diagnosis-more">
              <summary>${say("When the test failed")}</summary>
              ${evidence.map(({ text, place }) => {
                const link = place && codeLink(place, placeText(place, say), say, surroundings);
                return html`<p>${text} ${link}</p>`;
              })}
            </details>`
      }
    </div>
  </div>`;
}

function placeLine(place: SourcePlace, say: Say, surroundings: ViewContext): TemplateResult {
  const lineOf = ({ file, line, code }: SourcePlace | SupportingLine, text: string, kind = "") =>
    html`<p class=${`diagnosis-place${kind}`}>
      ${codeLink({ file, line }, text, say, surroundings)}
      ${place.precision === "function" ? null : html`<span class="mono muted">${code}</span>`}
    </p>`;
  return html`${lineOf(place, placeText(place, say))}
  ${place.related?.map((each) => lineOf(each, relatedText(each, say), " is-related"))}`;
}

function codeLink(
  { file, line }: Pick<SourcePlace, "file" | "line">,
  text: string,
  say: Say,
  { send }: ViewContext,
): TemplateResult {
  return html`<button
    class="link-button"
    title=${say("Go to Code")}
    @click=${() => send({ kind: "run", command: "goToCode", file, line })}
  >
    ${text}
  </button>`;
}

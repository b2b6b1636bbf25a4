import { html, type TemplateResult } from "lit";
import { hostSupports, type LessonPicture, type PanelPicture } from "../../protocol/protocol.ts";
import type { CitedSentence } from "../../../wording/index.ts";
import { paperSectionBadge } from "../../drawing/view/paper-section-badge.ts";
import { closeButton } from "../../drawing/view/close-button.ts";
import type { Send, ViewContext } from "../../drawing/view/view.ts";

/** The name of the scenario that is played. A lesson with beats says at its end what it shows. */
export function scenarioHeader(
  { source, beat, clock, findings }: PanelPicture,
  lesson: LessonPicture,
  { send }: ViewContext,
): TemplateResult {
  const { about, without } = source;
  const { shows, total } = lesson;
  const close = "Close the Lesson";
  // If a line has failed, the user is writing the scenario, and wants to correct it.
  const isOver = clock.seq === clock.count && findings.every(({ check }) => check !== "scenario");
  return html`<section
    class="scenario ${beat === null ? "" : "has-beats"}"
    .style=${beat?.chapters.length === 0 ? `--done: ${(100 * (beat.at + 1)) / beat.count}%` : ""}
    aria-label="Lesson"
  >
    <div class="scenario-words">
      <h2>${about?.kind === "scenario" ? about.name : null}</h2>
      ${beat === null ? html`<p>${shows}</p>` : null} ${renderIgnoredRules(without)}
      ${
        total === null
          ? null
          : html`<p class="muted">${`Only some of its ${total} events are kept.`}</p>`
      }
      ${isOver && hostSupports(source, "practise") ? practiseButton(send) : null}
    </div>
    ${closeButton(close, () => send({ kind: "run", command: "closeScenario" }))}
  </section>`;
}

function practiseButton(send: Send): TemplateResult {
  return html`<button
    class="link-button scenario-practise"
    @click=${() => send({ kind: "run", command: "practise" })}
  >
    ${"Practise with Questions and Puzzles"}
    <i class="codicon codicon-arrow-right" aria-hidden="true"></i>
  </button>`;
}

/** The rules of the paper that the nodes ignore. */
export function renderIgnoredRules(without: readonly CitedSentence[]): readonly TemplateResult[] {
  return without.map(
    ({ text, section }) =>
      html`<p class="scenario-without">
        <b>Left out:</b> <span>${text}</span> ${paperSectionBadge(section)}
      </p>`,
  );
}

import { html, type TemplateResult } from "lit";
import { startClusterCommand } from "../../cluster/available-commands.ts";
import type { Send } from "../../drawing/view/view.ts";
import { hostSupports, type PanelCommand } from "../../protocol/commands.ts";
import type { ReaderGuess, TourEndPicture } from "../../protocol/beat-picture.ts";
import type { SourceInfo } from "../../protocol/source-info.ts";

/** The last page of the tour. Courses ask for a picture of it, so it fits on one screen. */
export function endPage(
  title: string,
  { points, guesses }: TourEndPicture,
  limits: SourceInfo,
  send: Send,
): TemplateResult {
  const start =
    limits.hiddenCluster === undefined
      ? startClusterCommand(limits)
      : ({ command: "endTour", title: "Go to Your Cluster" } as const);
  const commandButton = (label: string, command: PanelCommand, more = {}) =>
    hostSupports(limits, command)
      ? html`<button
          class="button ${command === start.command ? "primary" : ""}"
          @click=${() => send({ kind: "run", command, ...more })}
        >
          ${label}
        </button>`
      : null;
  const right = guesses.filter(({ chosen, answer }) => chosen === answer).length;
  return html`<div class="end-page" tabindex="0" role="group" aria-label=${title}>
    <h2><i class="codicon codicon-pass-filled" aria-hidden="true"></i>${title}</h2>
    <div class="end-columns">
      <section>
        <h3>You now know</h3>
        <ul>
          ${points.map((point) => html`<li>${point}</li>`)}
        </ul>
      </section>
      ${
        guesses.length === 0
          ? null
          : html`<section>
              <h3>${`Your guesses: ${right} of ${guesses.length} right`}</h3>
              <ul class="end-guesses">
                ${guesses.map((guess) => guessItem(guess))}
              </ul>
            </section>`
      }
    </div>
    <div class="buttons">
      ${commandButton(start.title, start.command)} ${commandButton("Solve a Puzzle", "practise")}
      ${commandButton("See the Details", "startTour", { inPapersWords: true })}
    </div>
  </div>`;
}

function guessItem({ question, chosen, answer }: ReaderGuess): TemplateResult {
  const isRight = chosen === answer;
  return html`<li class=${isRight ? "is-right" : ""}>
    <i
      class="codicon codicon-${isRight ? "check" : "close"}"
      role="img"
      aria-label=${isRight ? "right" : "wrong"}
    ></i>
    <span>${question} ${isRight ? null : html`<s>${chosen}</s>`} <b>${answer}</b></span>
  </li>`;
}

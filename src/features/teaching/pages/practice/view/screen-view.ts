import { html, nothing, type TemplateResult } from "lit";
import type { PracticeScreen } from "../protocol.ts";
import { iconView } from "./controls.ts";
import type { PracticeViewContext } from "./context.ts";
import { filmView } from "./film-view.ts";
import { puzzleView } from "./puzzle-view.ts";
import { questionView } from "./question-view.ts";

export function screenView(screen: PracticeScreen, context: PracticeViewContext): TemplateResult {
  const { coursePosition, lesson, warning, exercise, film } = screen;
  const { send } = context;
  return html`
    <div class="place">
      <span class="where">${coursePosition}</span>
      <span class="keys"
        >${film === null ? "Tab: next group · Arrow keys: within a group · Enter: press" : "← →: previous or next move · Escape: back"}</span
      >
      ${
        lesson === null
          ? nothing
          : html`<button class="link" data-name="lesson" @click=${() => send({ kind: "lesson" })}>
              ${iconView("book")}<span>${`Lesson: ${lesson}`}</span>
            </button>`
      }
    </div>
    ${warning === null ? nothing : html`<p class="warning" role="alert">${iconView("warning")}${warning}</p>`}
    ${
      film !== null
        ? filmView(film, screen, context)
        : exercise.kind === "puzzle"
          ? puzzleView(exercise, screen, context)
          : questionView(exercise, screen, context)
    }
  `;
}

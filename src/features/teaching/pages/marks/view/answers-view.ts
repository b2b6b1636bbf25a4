import { html, nothing, type TemplateResult } from "lit";
import type { MarksRequest } from "../decode-request.ts";
import type { ClassAnswers } from "../protocol.ts";

export interface AnswersViewContext {
  /** The question whose answers are shown, counted from 0. */
  readonly question: number;
  readonly ask: (question: number) => void;
  readonly send: (request: MarksRequest) => void;
}

/** All answers to one question, by student. */
export function answersView(
  { questions, rows }: ClassAnswers,
  { question, ask, send }: AnswersViewContext,
): TemplateResult {
  const shown = Math.min(question, questions.length - 1);
  const choice = (text: string, at: number) =>
    html`<button
      class="choice"
      title=${text}
      aria-pressed=${String(at === shown)}
      @click=${() => ask(at)}
    >
      ${at + 1}
    </button>`;
  const answerView = (row: ClassAnswers["rows"][number]) => {
    const { person, folder, file, studentNumber, answers, summary, sameRunAs } = row;
    const hasSeveral = rows.some((other) => other !== row && other.folder === folder);
    const answer = answers[shown] ?? "";
    return html`<div class="submission answered">
      <dt>
        <button class="name" title=${folder} @click=${() => send({ kind: "look", folder })}>
          ${person}
        </button>
        ${studentNumber === "" ? nothing : html`<span class="remark">${studentNumber}</span>`}
        ${hasSeveral ? html`<span class="remark">${file}</span>` : nothing}
        ${sameRunAs.length === 0 ? nothing : html`<span class="remark">${`Possible copy: the same run as ${sameRunAs.join(", ")}.`}</span>`}
      </dt>
      ${
        answer === ""
          ? html`<dd class="none">${file === "" ? "No HTML report" : "No answer"}</dd>`
          : html`<dd class="answer" dir="auto" .textContent=${answer}></dd>`
      }
      ${summary === "" ? nothing : html`<dd class="remark run">${`The run: ${summary}`}</dd>`}
    </div>`;
  };
  return html`<div class="question">
      <div class="choices" role="group" aria-label="Questions">${questions.map(choice)}</div>
      <h2 aria-live="polite">${questions[shown]}</h2>
    </div>
    <dl>${rows.map(answerView)}</dl>`;
}

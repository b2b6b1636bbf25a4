import { html, nothing, type TemplateResult } from "lit";
import { icon } from "../../../../hosts/web/ui/icon.ts";
import { answerLimits } from "../../answers/index.ts";
import { reportFileName } from "./page-lab-state.ts";
import { labLimits } from "./stored-lab.ts";

export interface ReportForm {
  readonly name: string;
  readonly studentNumber: string;
  readonly answers: readonly {
    readonly question: string;
    readonly answer: string;
    /** True if the answer is about an earlier cluster. */
    readonly isUnconfirmed: boolean;
  }[];
  readonly labels: { readonly unconfirmed: string; readonly keep: string };
  /** What the last download lacks, or that it can be handed in. */
  readonly status: string;
  readonly isWriting: boolean;
}

export interface ReportFormActions {
  typeName(name: string): void;
  typeStudentNumber(number: string): void;
  typeAnswer(question: string, answer: string): void;
  download(): void;
}

/** What the student types into the report, and the button that downloads it. */
export function reportSheet(form: ReportForm, actions: ReportFormActions): TemplateResult {
  const { name, studentNumber, labels } = form;
  const answers = form.answers.map(({ question, answer, isUnconfirmed }) => {
    const keep = () => actions.typeAnswer(question, answer);
    return html`<li>
      <label
        >${question}<textarea
          rows="3"
          maxlength=${labLimits.answerLength}
          .value=${answer}
          @input=${typed((text) => actions.typeAnswer(question, text))}
        ></textarea>
      </label>
      ${isUnconfirmed ? html`<p>${labels.unconfirmed} <button type="button" class="button" @click=${keep}>${labels.keep}</button></p>` : nothing}
    </li>`;
  });
  // A sandboxed frame may forbid forms, and then fires no `submit`.
  const submit = (event: Event) => {
    event.preventDefault();
    if (
      event.currentTarget instanceof HTMLButtonElement &&
      event.currentTarget.form?.reportValidity() === true
    )
      actions.download();
  };
  return html`<form class="report-form">
    <h2>Your report</h2>
    <div class="report-names">
      <label
        >Name<input
          required
          autocomplete="name"
          maxlength=${answerLimits.name}
          .value=${name}
          @input=${typed((text) => actions.typeName(text))}
      /></label>
      <label
        >Student number<input
          maxlength="100"
          .value=${studentNumber}
          @input=${typed((text) => actions.typeStudentNumber(text))}
      /></label>
    </div>
    <ol>
      ${answers}
    </ol>
    <div class="report-foot">
      <button class="button primary" aria-busy=${form.isWriting} @click=${submit}>
        ${icon("desktop-download")}${`Download ${reportFileName}`}
      </button>
      <p role="status">
        ${form.status || "This page sends nothing to your teacher. To go on in another browser, pick your report there with Load My Answers in the menu."}
      </p>
    </div>
  </form>`;
}

function typed(take: (text: string) => void): (event: Event) => void {
  return ({ target }) => {
    if (target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement)
      take(target.value);
  };
}

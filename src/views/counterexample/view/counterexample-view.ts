import { html, nothing, type TemplateResult } from "lit";
import type {
  FormattedCounterexample,
  FormattedLocation,
  FormattedLogs,
  FormattedStep,
} from "../../wording/index.ts";

/** The steps and the logs, without the title. `linkTo` draws the link that opens the line of the mistake. */
export function counterexampleView(
  { steps, logs }: FormattedCounterexample,
  linkTo: (location: FormattedLocation) => unknown,
): TemplateResult {
  const stepView = ({ text, label, location, reasons }: FormattedStep) => {
    if (label === "") return html`<li>${text}</li>`;
    return html`<li class="is-mistake">
      <b>${label}</b> ${text} ${location && causeLocationView(location, linkTo)}
      ${reasons.map((reason) => html`<div>${reason}</div>`)}
    </li>`;
  };
  return html`<div class="counterexample">
    <ol>
      ${steps.map(stepView)}
    </ol>
    ${logs && logsView(logs)}
  </div>`;
}

export function causeLocationView(
  location: FormattedLocation,
  linkTo: (location: FormattedLocation) => unknown,
): TemplateResult {
  const { label, quote } = location;
  return html`<div>
    ${label} ${linkTo(location)} ${quote === "" ? nothing : html`<code>${quote}</code>`}
  </div>`;
}

function logsView({ caption, head, rows }: FormattedLogs): TemplateResult {
  const rowView = ({ name, cells }: FormattedLogs["rows"][number]) =>
    html`<tr>
      <th scope="row">${name}</th>
      ${cells.map((cell) => html`<td>${cell}</td>`)}
    </tr>`;
  return html`<p>${caption}</p>
    <div class="counterexample-logs">
      <table aria-label=${caption}>
        <tbody>
          <tr>
            ${head.map((text) => html`<th scope="col">${text}</th>`)}
          </tr>
          ${rows.map(rowView)}
        </tbody>
      </table>
    </div>`;
}

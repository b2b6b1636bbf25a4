import { html, nothing, type TemplateResult } from "lit";
import type { FormattedCounterexample, FormattedLogs, FormattedStep } from "../../wording/index.ts";

/** The steps and the logs, without the title. `linkTo` draws the link that opens the line of the mistake. */
export function counterexampleView(
  { steps, logs }: FormattedCounterexample,
  linkTo: (location: NonNullable<FormattedStep["location"]>) => unknown,
): TemplateResult {
  const stepView = ({ text, label, location }: FormattedStep) => {
    if (label === "") return html`<li>${text}</li>`;
    const code = location?.quote ? html`<code>${location.quote}</code>` : nothing;
    return html`<li class="is-mistake">
      <b>${label}</b> ${text} ${location && html`<div>${linkTo(location)} ${code}</div>`}
    </li>`;
  };
  return html`<div class="counterexample">
    <ol>
      ${steps.map(stepView)}
    </ol>
    ${logs && logsView(logs)}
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

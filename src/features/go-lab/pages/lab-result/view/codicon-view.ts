import { html, type TemplateResult } from "lit";

export function codiconView(name: string): TemplateResult {
  return html`<span class="codicon codicon-${name}" aria-hidden="true"></span>`;
}

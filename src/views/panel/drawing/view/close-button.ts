import { html, type TemplateResult } from "lit";

/** A button with a cross. `title` says what it closes. */
export function closeButton(title: string, close: () => void): TemplateResult {
  return html`<button class="tool" title=${title} aria-label=${title} @click=${close}>
    <i class="codicon codicon-close" aria-hidden="true"></i>
  </button>`;
}

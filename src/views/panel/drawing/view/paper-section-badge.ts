import { html, nothing, type TemplateResult } from "lit";

/** A section of the paper. */
export function paperSectionBadge(section: string): TemplateResult | typeof nothing {
  return section === "" ? nothing : html`<span class="section">${section}</span>`;
}

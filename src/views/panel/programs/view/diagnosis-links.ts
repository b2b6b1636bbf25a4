import { html, nothing, type TemplateResult } from "lit";
import type { Cause, SourceLocation, SupportingLine } from "../../../../rules/index.ts";
import { formatSourceLocation, formatSupportingLine } from "../../../wording/index.ts";
import { isMomentKept, nodeAtFault } from "../../cluster/shown-diagnosis.ts";
import type { ViewContext } from "../../drawing/view/view.ts";
import { hostSupports } from "../../protocol/commands.ts";
import type { PanelPicture } from "../../protocol/protocol.ts";

/** What the parts of a diagnosis need to draw themselves. */
export interface DiagnosisViewContext extends ViewContext {
  readonly picture: PanelPicture;
}

/** A location as a link, with its code. */
export function renderSourceLocation(
  location: SourceLocation,
  context: DiagnosisViewContext,
): TemplateResult {
  const code = location.precision === "function" ? "" : location.code;
  return codeLine({ ...location, code }, formatSourceLocation(location), context);
}

/** The condition around a location, and its caller. */
export function renderRelatedLines(
  { related = [] }: SourceLocation,
  context: DiagnosisViewContext,
): unknown {
  return related.map((each) => codeLine(each, formatSupportingLine(each), context));
}

function codeLine(
  line: SourceLocation | SupportingLine,
  text: string,
  context: DiagnosisViewContext,
): TemplateResult {
  const { code } = line;
  return html`<p class="diagnosis-place">
    ${codeLink(line, text, context)}
    ${code === "" ? nothing : html`<span class="mono" title=${code}>${code}</span>`}
  </p>`;
}

/** A link to a line of the program, or only its text if the host has no editor. */
export function codeLink(
  { file, line }: Pick<SourceLocation, "file" | "line">,
  text: string,
  { picture, send }: DiagnosisViewContext,
): TemplateResult {
  if (!hostSupports(picture.source, "goToCode")) return html`${text}`;
  return html`<button
    class="link-button"
    title="Go to Code"
    @click=${() => send({ kind: "run", command: "goToCode", file, line })}
  >
    ${text}
  </button>`;
}

/** A link to the moment of a mistake, which also selects its node. There is none if the moment is not kept. */
export function momentLink(
  { seq, cause }: { readonly seq: number; readonly cause: Cause | null },
  text: string,
  { picture, send, select }: DiagnosisViewContext,
): TemplateResult | typeof nothing {
  if (!isMomentKept(seq, picture)) return nothing;
  const go = () => {
    const node = nodeAtFault(cause, picture);
    if (node !== undefined) select(node);
    send({ kind: "seek", seq });
  };
  return html`<button class="link-button" @click=${go}>${text}</button>`;
}

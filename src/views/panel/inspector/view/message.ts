import { html, nothing, type TemplateResult } from "lit";
import { momentTime } from "../../cluster/moment-time.ts";
import { formatMessageStatus } from "../model.ts";
import { canBeDebugged, traitsOf, type SelectionDetail } from "../../protocol/protocol.ts";
import {
  actionButtons,
  goToCodeAction,
  hint,
  nodeLink,
  renderFields,
  renderReasons,
  termChip,
} from "./widgets.ts";
import type { InspectorContext } from "../../drawing/view/inspector-context.ts";

type MessageDetail = Extract<SelectionDetail, { readonly kind: "message" }>;

/** A message with its fields as Figure 2 names them. */
export function renderMessageDetails(
  detail: MessageDetail | null,
  context: InspectorContext,
): TemplateResult {
  const { picture } = context;
  if (detail === null) return hint("Select a message on the ring to see its fields.");
  const { flight, fields, original, effects, whySent, reply } = detail;
  const own = traitsOf(picture.source).isOwnProject ? original : undefined;
  const paperTitle = own === undefined ? "Fields, as named in Figure 2" : `Read as ${flight.kind}`;
  return html`<h2>${own?.method ?? flight.kind} ${termChip(flight.term)}</h2>
    <p class="lead">
      ${nodeLink(flight.from, context)} → ${nodeLink(flight.to, context)} ·
      ${statusOf(detail, context)}
      ${reply === undefined ? nothing : html`· <button class="link-button" @click=${() => context.select({ kind: "message", id: reply })}>${"its reply"}</button>`}
    </p>
    ${
      whySent.length > 0
        ? html`<h3>${`Why ${context.nameOf(flight.from)} replied so`}</h3>
            ${renderReasons(whySent)}`
        : nothing
    }
    ${effects.length > 0 ? receipt(detail, context) : nothing}
    ${original === undefined ? nothing : originalPart(original, flight.id, context)}
    <h3>${original === undefined ? "Fields" : paperTitle}</h3>
    ${fieldList(fields)}
    <h3>Delivery</h3>
    ${renderFields([
      { name: "sent", value: momentTime(picture.source, flight.sent), isCode: false },
      {
        name: flight.end === null ? "arrives" : "ended",
        value:
          flight.end !== null
            ? momentTime(picture.source, flight.end.time)
            : flight.arrival === null
              ? "–"
              : momentTime(picture.source, flight.arrival),
        isCode: false,
      },
    ])}`;
}

/** Afterwards, the status leads back to the moment of the receipt. */
function statusOf(
  { flight, receipt: at }: MessageDetail,
  { picture, time, send }: InspectorContext,
): unknown {
  const text = formatMessageStatus(flight, time);
  if (at === undefined || at.seq === picture.clock.seq) return text;
  return html`<button
    class="link-button"
    title="Go to that moment"
    @click=${() => send({ kind: "seek", seq: at.seq })}
  >
    ${text}
  </button>`;
}

/** A message as the student's program sent it, with buttons that lead to its handler in a lab in Go. */
function originalPart(
  { method, fields }: NonNullable<MessageDetail["original"]>,
  message: number,
  context: InspectorContext,
): TemplateResult {
  const { picture } = context;
  const debug = { command: "debugMoment", icon: "debug-alt", isEnabled: true } as const;
  const debugging = canBeDebugged(picture.source) ? [{ ...debug, text: "Debug This Moment" }] : [];
  const head = traitsOf(picture.source).isOwnProject
    ? html`<h3>Fields</h3>`
    : html`${actionButtons([goToCodeAction(), ...debugging], { message }, context)}
        <h3 class="mono">${method}</h3>`;
  return html`${head} ${fields.length === 0 ? hint("It has no fields.") : fieldList(fields)}`;
}

function fieldList(fields: MessageDetail["fields"]): TemplateResult {
  return renderFields(
    fields.map(([name, value]) => ({ name, value: html`<span class="mono">${value}</span>` })),
  );
}

/** What the receiver did with a message, and why. */
function receipt(
  { flight, why, effects }: MessageDetail,
  { nameOf }: InspectorContext,
): TemplateResult {
  return html`<h3>${`What ${nameOf(flight.to)} did with it`}</h3>
    ${why.length > 0 ? renderReasons(why) : nothing}
    ${renderFields(effects.map(([name, value]) => ({ name, value })))}`;
}

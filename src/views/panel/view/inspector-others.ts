import { html, nothing, type TemplateResult } from "lit";
import type { LogIndex } from "../../../raft/index.ts";
import { timeText, type Say } from "../../wording/index.ts";
import { isSavingKnown } from "../node-look.ts";
import { flightStanding } from "../inspector-model.ts";
import type { PanelAction } from "../panel-action.ts";
import {
  isObserved,
  type Detail,
  type EntryCopy,
  type FindingLine,
  type Why,
} from "../protocol.ts";
import { messageFaults } from "../fault-actions.ts";
import { outlookBox } from "./inspector-outlook.ts";
import {
  actionButtons,
  factList,
  hint,
  nodeLink,
  sectionMark,
  termChip,
  whyList,
  type InspectorScene,
} from "./inspector-parts.ts";

type EntryDetail = Extract<Detail, { readonly kind: "entry" }>;
type MessageDetail = Extract<Detail, { readonly kind: "message" }>;

/** An entry that only snapshots have. */
export function replacedPart(index: LogIndex, { say }: InspectorScene): TemplateResult {
  return html`<h2>${say("Entry {0}", index)}</h2>
    ${hint(
      say("It is committed. A snapshot has replaced it, so its command is no longer known."),
    )}`;
}

/** The entry at one index in all logs: whether it is committed, why, and which nodes hold it. */
export function entryPart(detail: EntryDetail | null, scene: InspectorScene): TemplateResult {
  const { say } = scene;
  if (detail === null)
    return hint(
      say("Select a column of the ledger to read why its entry is committed, or why not."),
    );
  const { index, copies, why } = detail;
  const committed = copies.find(({ isCommitted, entry }) => isCommitted && entry !== null);
  const shown = committed ?? copies.find(({ entry }) => entry !== null);
  const question =
    committed === undefined
      ? say("Why is entry {0} not committed?", index)
      : say("Why is entry {0} committed?", index);
  // The first sentence says which nodes hold the entry. The second one says what follows, so it
  // stands out.
  const deciding = why.length > 1 ? 1 : 0;
  return html`<h2>${question}</h2>
    ${
      shown?.entry == null
        ? nothing
        : html`<p class="lead">
            <span class="mono">${shown.entry.text}</span> ${termChip(shown.entry.term)}
          </p>`
    }
    ${whyList(why, deciding)} ${outlookBox("entry", scene)}
    <h3>${say("Where it stands")}</h3>
    <table class="grid">
      <thead>
        <tr>
          <th scope="col">${say("node")}</th>
          <th scope="col">${say("term")}</th>
          <th scope="col">${say("standing")}</th>
        </tr>
      </thead>
      <tbody>
        ${copies.map(
          (copy) =>
            html`<tr>
              <td>${nodeLink(copy.node, scene)}</td>
              <td>
                ${copy.entry === null ? html`<span class="muted">–</span>` : termChip(copy.entry.term)}
              </td>
              <td>${standingOf(copy, scene)}</td>
            </tr>`,
        )}
      </tbody>
    </table>`;
}

function standingOf(
  { entry, isUp, isSaved, isCommitted, isApplied }: EntryCopy,
  { picture, say }: InspectorScene,
): unknown {
  if (entry === null) return html`<span class="muted">${say("missing")}</span>`;
  return [
    isCommitted ? say("committed") : say("not committed"),
    ...(isApplied ? [say("applied")] : []),
    ...(isUp ? [] : [say("on disk")]),
    ...(isSaved || !isSavingKnown(picture) ? [] : [say("not durable")]),
  ].join(", ");
}

/** A message with its fields as Figure 2 names them. */
export function messagePart(detail: MessageDetail | null, scene: InspectorScene): TemplateResult {
  const { say, time, picture } = scene;
  if (detail === null) return hint(say("Select a message on the ring to read its fields."));
  const { flight, fields, original, why } = detail;
  return html`<h2>${flight.kind} ${termChip(flight.term)}</h2>
    <p class="lead">
      ${nodeLink(flight.from, scene)} → ${nodeLink(flight.to, scene)} ·
      ${flightStanding(flight, time, say)}
    </p>
    ${actionButtons(messageFaults(flight, picture, time, say), {}, scene)}
    ${original === undefined ? nothing : originalPart(original, flight.id, scene)}
    <h3>${original === undefined ? say("Fields") : say("With the names of Figure 2")}</h3>
    ${fieldList(fields)}
    ${
      flight.end?.how === "received" && original === undefined
        ? receipt(flight.to, why, scene)
        : nothing
    }
    <h3>${say("Way")}</h3>
    ${factList([
      { name: say("sent"), value: timeText(flight.sent), isCode: false },
      {
        name: flight.end === null ? say("arrives") : say("ended"),
        value:
          flight.end !== null
            ? timeText(flight.end.time)
            : flight.arrival === null
              ? "–"
              : timeText(flight.arrival),
        isCode: false,
      },
    ])}`;
}

/** A message as the student's program sent it, with a button that opens its handler. */
function originalPart(
  { method, fields }: NonNullable<MessageDetail["original"]>,
  message: number,
  scene: InspectorScene,
): TemplateResult {
  return html`${actionButtons([toCode(scene.say)], { message }, scene)}
    <h3 class="mono">${method}</h3>
    ${fields.length === 0 ? hint(scene.say("It has no fields.")) : fieldList(fields)}`;
}

function toCode(say: Say): PanelAction {
  return { command: "goToCode", icon: "go-to-file", text: say("Go to Code"), isEnabled: true };
}

function fieldList(fields: MessageDetail["fields"]): TemplateResult {
  return factList(
    fields.map(([name, value]) => ({ name, value: html`<span class="mono">${value}</span>` })),
  );
}

/** What the receiver did with a message. */
function receipt(
  receiver: string,
  why: readonly Why[],
  { say, nameOf }: InspectorScene,
): TemplateResult {
  return html`<h3>${say("What {0} did then", nameOf(receiver))}</h3>
    ${why.length > 0 ? whyList(why) : hint(say("Nothing new: it is routine."))}`;
}

/** The findings of the checks, with buttons that lead to the moments that prove them. */
export function findingsPart(chosen: number | null, scene: InspectorScene): TemplateResult {
  const { picture, say } = scene;
  if (picture.findings.length === 0 && isObserved(picture.source)) {
    return html`<h2>${say("No findings")}</h2>
      ${hint(say("The recorded events break no rule of the paper. Raft Lab cannot judge events that were not recorded."))}`;
  }
  if (picture.findings.length === 0) {
    return html`<h2>${say("No findings")}</h2>
      ${hint(say("Every event is checked against the properties of Figure 3 and more. So far all of them hold."))}`;
  }
  return html`<ul class="findings">
    ${picture.findings.map((finding) => findingItem(finding, finding.seq === chosen, scene))}
  </ul>`;
}

function findingItem(
  finding: FindingLine,
  isChosen: boolean,
  scene: InspectorScene,
): TemplateResult {
  const { say, send, select } = scene;
  const { check, text, details, section, seq, because, isHint = false, method } = finding;
  const go = () => {
    select({ kind: "finding", seq, check });
    send({ kind: "seek", seq });
  };
  return html`<li class=${`finding${isChosen ? " is-chosen" : ""}`}>
    <h2>
      <i class=${`codicon codicon-${isHint ? "warning" : "error"}`} aria-hidden="true"></i>${text}
    </h2>
    <p class="lead">
      ${isHint ? html`<b>${say("likely, not certain")}</b>` : nothing}
      <span class="mono">${check}</span> ${sectionMark(section)}
    </p>
    ${details === "" ? nothing : html`<p>${details}</p>`}
    ${
      because.length === 0
        ? nothing
        : html`<ol class="why">
            ${because.map(
              (event, at) =>
                html`<li>
                  <span class="why-number" aria-hidden="true">${at + 1}</span>
                  <button
                    class="link-button"
                    @click=${() => send({ kind: "seek", seq: event.seq })}
                  >
                    ${event.text}
                  </button>
                </li>`,
            )}
          </ol>`
    }
    <div class="buttons">
      <button class="button small" @click=${go}>
        <i class="codicon codicon-history" aria-hidden="true"></i>${say("Go to the moment")}
      </button>
      ${method === undefined ? nothing : actionButtons([toCode(say)], { method }, scene)}
    </div>
  </li>`;
}

import { html, nothing, type TemplateResult } from "lit";
import type { LogIndex } from "../../../../raft/index.ts";
import { isPersistenceKnown } from "../../cluster/node-status.ts";
import { traitsOf, type EntryCopy, type SelectionDetail } from "../../protocol/protocol.ts";
import { forecastBox } from "./forecast.ts";
import { hint, nodeLink, renderReasons, termChip } from "./widgets.ts";
import type { InspectorContext } from "../../drawing/view/inspector-context.ts";

type EntryDetail = Extract<SelectionDetail, { readonly kind: "entry" }>;

/** The entry at one index in all logs: whether it is committed, why, and which nodes hold it. */
export function renderEntryDetails(
  detail: EntryDetail | null,
  context: InspectorContext,
): TemplateResult {
  if (detail === null)
    return hint("Select a column in the logs to see why its entry is committed, or why it is not.");
  const { index, term, isCommitUnknown, copies, why } = detail;
  const shown = copies.find(({ entry }) => entry?.term === term);
  // A log shows only some of the copies and commits, so it cannot answer the question.
  const isLog = !traitsOf(context.picture.source).areCopiesKnown;
  const isDisputed = copies.some(({ entry }) => entry !== null && entry.term !== term);
  const name = isDisputed ? `${index} of term ${term}` : index;
  const question =
    shown?.isCommitted === true
      ? `Why is entry ${name} committed?`
      : `Why is entry ${name} not committed?`;
  // The first sentence says which nodes hold the entry. The second one says what follows, so it
  // stands out.
  const deciding = why.length > 1 ? 1 : 0;
  return html`<h2>${isLog || isCommitUnknown ? `Entry ${index}` : question}</h2>
    ${
      shown?.entry == null
        ? nothing
        : html`<p class="lead">
            <span class="mono">${shown.entry.text}</span> ${termChip(shown.entry.term)}
          </p>`
    }
    ${isLog ? nothing : renderReasons(why, deciding)} ${forecastBox("entry", context)}
    <h3>Copies</h3>
    <table class="grid">
      <thead>
        <tr>
          <th scope="col">node</th>
          <th scope="col">term</th>
          <th scope="col">status</th>
        </tr>
      </thead>
      <tbody>
        ${copies.map(
          (copy) =>
            html`<tr>
              <td>${nodeLink(copy.node, context)}</td>
              <td>
                ${copy.entry === null ? html`<span class="muted">–</span>` : termChip(copy.entry.term)}
              </td>
              <td>${statusOf(copy, isCommitUnknown, context)}</td>
            </tr>`,
        )}
      </tbody>
    </table>`;
}

function statusOf(
  { entry, isUp, isSaved, isCommitted, isApplied }: EntryCopy,
  isCommitUnknown: boolean,
  { picture }: InspectorContext,
): unknown {
  const { areCopiesKnown, isReadFromMessages } = traitsOf(picture.source);
  if (entry === null)
    return html`<span class="muted">${areCopiesKnown ? "missing" : "unknown"}</span>`;
  const isUnsaved = !isSaved && isPersistenceKnown(picture);
  return [
    isCommitted
      ? "committed"
      : areCopiesKnown && !isCommitUnknown
        ? "not committed"
        : "no commit seen",
    ...(isApplied ? ["applied"] : []),
    ...(isUp || isUnsaved || !areCopiesKnown || isReadFromMessages ? [] : ["on disk"]),
    ...(isUnsaved ? ["not durable"] : []),
  ].join(", ");
}

/** An entry before the known part of every log. */
export function renderCompactedEntry(
  index: LogIndex,
  { picture }: InspectorContext,
): TemplateResult {
  const text = traitsOf(picture.source).isReadFromMessages
    ? "No message has shown it. It may be in a snapshot, or from an earlier run."
    : "It is committed. A snapshot has replaced it, so its command is no longer known.";
  return html`<h2>${`Entry ${index}`}</h2>
    ${hint(text)}`;
}

import { html, nothing, type TemplateResult } from "lit";
import { guard } from "lit/directives/guard.js";
import { bareTimeText, timeText } from "../../../wording/index.ts";
import { diffValue } from "../diff-value.ts";
import { printedAfterCrashText, printLocation } from "../../events/print-list.ts";
import { debugButton } from "../../drawing/view/debug-button.ts";
import { canBeDebugged } from "../../protocol/source-info.ts";
import { hostSupports } from "../../protocol/commands.ts";
import type { NodePicture } from "../../protocol/protocol.ts";
import type {
  OmittedVariableChanges,
  PrintLine,
  ProgramDetail,
  VariableHistoryPage,
  VariableLine,
} from "../../protocol/program-pictures.ts";
import {
  consumeEvent,
  hasModifier,
  isolateButtonKeys,
} from "../../drawing/view/roving-tabindex.ts";
import type { InspectorContext } from "../../drawing/view/inspector-context.ts";

/** The student's own variables of a node, and what the node has printed last. */
export function renderProgramDetails(
  node: NodePicture,
  program: ProgramDetail,
  context: InspectorContext,
): TemplateResult {
  return html`<div class="program" @keydown=${isolateButtonKeys}>
    ${program.variables.length === 0 ? nothing : html`<div>${variablesPart(node, program, context)}</div>`}
    ${
      program.prints.length === 0
        ? nothing
        : html`<div class="program-prints">
            <h3>Last prints</h3>
            <ul class="last-prints">
              ${program.prints.map((print) => printItem(print, context))}
            </ul>
          </div>`
    }
  </div>`;
}

/** The keys up and down go through the variables and the changes of the chosen one. Tab reaches their lines. */
function moveFocus(event: KeyboardEvent): void {
  const { key, currentTarget: list, target } = event;
  if ((key !== "ArrowDown" && key !== "ArrowUp") || !(list instanceof Element)) return;
  if (hasModifier(event)) return;
  consumeEvent(event);
  const buttons = [
    ...list.querySelectorAll<HTMLElement>("button:not(.change-line, .debug-moment)"),
  ];
  const row = target instanceof Element ? target.closest(".change-row") : null;
  const at = buttons.findIndex((button) => button === target || button.parentElement === row);
  buttons[at + (key === "ArrowDown" ? 1 : -1)]?.focus();
}

function variablesPart(
  node: NodePicture,
  { variables, changed, past }: ProgramDetail,
  context: InspectorContext,
): TemplateResult {
  const { send } = context;
  return html`<div class="program-head">
      <h3>${node.life === "running" ? "Your variables" : "Before the crash"}</h3>
      ${
        changed === null
          ? nothing
          : html`<button
              class="link-button"
              title="Go to the last change"
              @click=${() => send({ kind: "seek", seq: changed.seq })}
            >
              <span class="last-change-words">${`last change at ${timeText(changed.time)}`}</span>
              <span class="last-change-time"
                ><i class="codicon codicon-history" aria-hidden="true"></i
                >${timeText(changed.time)}</span
              >
            </button>`
      }
    </div>
    <ul class="variables" @keydown=${moveFocus}>
      ${variables.map((variable) =>
        variableItem(node, variable, past?.name === variable.name ? past : null, context),
      )}
    </ul>`;
}

function variableItem(
  node: NodePicture,
  { name, value, before }: VariableLine,
  past: VariableHistoryPage | null,
  context: InspectorContext,
): TemplateResult {
  const { send, select } = context;
  const choose = () => {
    send({ kind: "chooseVariable", name: past === null ? name : null });
    // Otherwise the inspector would show the leader of the moment to which the user travels.
    select({ kind: "node", node: node.id });
  };
  return html`<li>
    <button
      class=${`variable mono${before === null ? "" : " is-changed"}`}
      aria-expanded=${String(past !== null)}
      title=${`Show when ${name} changed`}
      @click=${choose}
    >
      <i
        class=${`codicon codicon-chevron-${past === null ? "right" : "down"}`}
        aria-hidden="true"
      ></i>
      <span class="variable-name">${name}</span>
      <span class="variable-values">
        <span>${valueText(value, before)}</span>
        ${before === null ? nothing : html`<span class="variable-before">${`was ${before}`}</span>`}
      </span>
    </button>
    ${past === null ? nothing : pastPart(past, context)}
  </li>`;
}

/** A value in which the parts that have changed stand out. */
function valueText(value: string, before: string | null): unknown {
  if (before === null) return value;
  return diffValue(value, before).map(({ text, isChanged }) =>
    isChanged ? html`<b>${text}</b>` : text,
  );
}

function pastPart(
  { name, changes, earlier, later }: VariableHistoryPage,
  context: InspectorContext,
): TemplateResult {
  const { picture, send } = context;
  const { seq: shown } = picture.clock;
  const now = changes.findLast(({ seq }) => seq <= shown);
  // A button without further changes stays, because it may have the focus.
  const more = (others: OmittedVariableChanges | null, text: string) =>
    html`<button
      class="link-button"
      aria-disabled=${String(others === null)}
      @click=${() => others !== null && send({ kind: "seek", seq: others.seq })}
    >
      ${text}
    </button>`;
  return html`<div class="changes" role="group" aria-label=${`Changes of ${name}`}>
    ${
      earlier === null && later === null
        ? nothing
        : html`<div class="changes-more">
            ${more(earlier, earlier ? `${earlier.count} earlier` : "none earlier")}
            ${more(later, later ? `${later.count} later` : "none later")}
          </div>`
    }
    ${changes.length === 0 ? html`<p class="muted">${"Its last change is no longer kept."}</p>` : nothing}
    ${changes.map((change) => changeRow(change, change === now, context))}
  </div>`;
}

function changeRow(
  { seq, time, value, before, lines }: VariableHistoryPage["changes"][number],
  isNow: boolean,
  context: InspectorContext,
): TemplateResult {
  const { picture, send } = context;
  return html`<div class="change-row">
    <button
      class=${`change mono${seq > picture.clock.seq ? " is-future" : ""}`}
      aria-current=${isNow ? "true" : nothing}
      @click=${() => send({ kind: "seek", seq })}
    >
      <span class="change-time">${bareTimeText(time)}</span>
      <span>${value === null ? "no value" : valueText(value, before)}</span>
    </button>
    <div class="change-lines">
      ${lines.map((location) => lineLink(location, "change-line", "Go to the line that made this change", context))}
    </div>
    ${canBeDebugged(picture.source) ? guard([seq], () => debugButton(seq, send)) : nothing}
  </div>`;
}

function printItem(print: PrintLine, context: InspectorContext): TemplateResult {
  const { send } = context;
  const { seq, time, text, file, isLeftOver } = print;
  return html`<li>
    <div class="last-print-head">
      <button
        class="link-button mono"
        title="Go to that moment"
        @click=${() => send({ kind: "seek", seq })}
      >
        ${timeText(time)}
      </button>
      <span class="grow muted">${isLeftOver ? printedAfterCrashText() : nothing}</span>
      ${file === "" ? nothing : lineLink(print, "", "Go to Code", context)}
    </div>
    <p class="mono">${text}</p>
  </li>`;
}

/** A link to a line of the program, or only its location if the host has no editor. */
function lineLink(
  { file, line }: Pick<PrintLine, "file" | "line">,
  look: string,
  title: string,
  { picture, send }: InspectorContext,
): TemplateResult {
  const location = printLocation({ file, line });
  if (!hostSupports(picture.source, "goToCode"))
    return html`<span class="muted ${look}">${location}</span>`;
  return html`<button
    class="link-button ${look}"
    title=${title}
    @click=${() => send({ kind: "run", command: "goToCode", file, line })}
  >
    ${location}
  </button>`;
}

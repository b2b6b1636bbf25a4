import { html as template, nothing, render, type TemplateResult } from "lit";
import { unreachable } from "../../../../raft/index.ts";
import { closeButton } from "../../drawing/view/close-button.ts";
import { inspectedNode, inspectorTabs, tabAfterKey, tabOf, type InspectorTab } from "../model.ts";
import { isCompacted } from "../../log-table/model.ts";
import type { PanelModel } from "../../model.ts";
import { isDebuggingLayout, type PanelPicture } from "../../protocol/protocol.ts";
import { nodeNameLookup } from "../../cluster/node-status.ts";
import { html } from "../../drawing/view/html.ts";
import { fitPane, showRest } from "./fit-pane.ts";
import { renderLinkDetails } from "./link.ts";
import { renderNodeDetails } from "./node.ts";
import { renderCompactedEntry, renderEntryDetails } from "./entry.ts";
import { renderFindings } from "./findings.ts";
import { renderMessageDetails } from "./message.ts";
import { renderRestartDetails } from "./restart.ts";
import { renderSummary } from "./summary.ts";
import { renderFigure2Rules } from "./rules.ts";
import {
  consumeEvent,
  hasModifier,
  isolateButtonKeys,
} from "../../drawing/view/roving-tabindex.ts";
import type { ViewContext, View } from "../../drawing/view/view.ts";
import type { InspectorContext } from "../../drawing/view/inspector-context.ts";

/**
 * While time goes on by itself, the inspector is drawn at this interval of real time. Nobody can
 * read faster.
 */
const redrawMillis = 150;

/** Shows all that is known about the selected thing. */
export class InspectorView implements View {
  readonly element = html("div", "inspector");
  readonly #context: ViewContext;
  readonly #showWhole: () => void;
  #tab: InspectorTab = "node";
  #selection: PanelModel["selection"] = null;
  #drawn: {
    readonly model: PanelModel;
    readonly tab: InspectorTab | null;
    readonly at: number;
  } | null = null;
  #last: { readonly model: PanelModel; readonly time: number } | null = null;
  #asked = "";
  #followed = "";
  #variable: string | undefined;
  #isSeen = false;
  /** There is room for only two lines. */
  isLow = false;

  /** `raise` makes room for the whole card. */
  constructor(context: ViewContext, raise: () => void) {
    this.#showWhole = () => {
      raise();
      // The button leaves with the short card.
      this.element.focus({ preventScroll: true });
    };
    this.#context = context;
    const resized = new ResizeObserver(() => {
      this.#isSeen = this.element.clientHeight > 0;
      if (this.#last !== null) this.draw(this.#last.model, this.#last.time);
      fitPane(this.element);
    });
    resized.observe(this.element);
    this.element.addEventListener("scroll", () => fitPane(this.element), { capture: true });
    this.element.addEventListener("keydown", (event) => {
      if (event.target instanceof HTMLButtonElement) isolateButtonKeys(event);
    });
  }

  draw(model: PanelModel, time: number): void {
    const { picture, selection } = model;
    if (picture === null) return;
    this.#last = { model, time };
    if (!this.#isSeen) return;
    if (selection !== this.#selection) {
      this.#selection = selection;
      this.#asked = "";
      if (selection !== null) this.#tab = tabOf(selection);
    }
    if (!model.showsDetails) this.#tab = tabOf(selection);
    this.#askForNode(model);
    const before = this.#drawn;
    const { runs } = picture.clock;
    const tab = this.isLow ? null : this.#tab;
    if (before?.model === model && before.tab === tab && !runs) return;
    const isSame = before?.tab === tab && before.model.selection === selection;
    if (isSame && runs && performance.now() - before.at < redrawMillis) return;
    this.#drawn = { model, tab, at: performance.now() };
    const context: InspectorContext = {
      ...this.#context,
      picture,
      time,
      nameOf: nodeNameLookup(picture),
    };
    if (this.isLow)
      return void render(
        [selection && renderSummary(selection, context, this.#showWhole)],
        this.element,
      );
    const rest = template`<button class="link-button show-rest" @click=${() => showRest(this.element)}>${"Show the rest"}</button>`;
    render([this.#page(model, context), rest], this.element);
    fitPane(this.element);
    if (this.#tab === "rules") this.#showFollowed(picture);
    this.#showChanges(picture);
  }

  /**
   * While nothing is selected, the inspector shows the leader, and must ask the host for the
   * leader's log.
   */
  #askForNode({ picture, selection }: PanelModel): void {
    if (picture === null || selection !== null) return;
    const node = inspectedNode(picture, null);
    if (node === undefined || this.#asked === node.id) return;
    this.#asked = node.id;
    this.#context.send({ kind: "inspect", node: node.id });
  }

  /** Scrolls to a rule that is followed, because the list is longer than its pane. */
  #showFollowed({ rules, clock }: PanelPicture): void {
    const followed = rules.followed.join();
    if (followed === this.#followed || clock.runs) return;
    this.#followed = followed;
    this.element.querySelector(".rule.is-followed")?.scrollIntoView({ block: "nearest" });
  }

  /** Scrolls to the changes of a variable that was just chosen. They may open below the edge. */
  #showChanges({ detail }: PanelPicture): void {
    const variable = detail?.kind === "node" ? detail.program?.past?.name : undefined;
    if (variable === this.#variable) return;
    this.#variable = variable;
    this.element.querySelector("li:has(> .changes)")?.scrollIntoView({ block: "nearest" });
  }

  #page(model: PanelModel, context: InspectorContext): TemplateResult {
    const tab = this.#tab;
    const close =
      model.selection === null || isDebuggingLayout(context.picture.source)
        ? nothing
        : closeButton("Close", () => this.#context.select(null));
    if (!model.showsDetails) {
      return template`${close}<div class="pane" role="group" tabindex="0" aria-label=${"Inspector"}>
        ${this.#pane(model, context)}
      </div>`;
    }
    return template`<div class="tabs">
        <div class="tablist" role="tablist" aria-label=${"Inspector"} @keydown=${(event: KeyboardEvent) => this.#key(event)}>
        ${inspectorTabs.map(
          (each) =>
            template`<button role="tab" id=${`tab-${each}`} class=${`tab${each === tab ? " is-chosen" : ""}`}
              aria-selected=${String(each === tab)} aria-controls="inspector-pane" tabindex=${each === tab ? 0 : -1}
              @click=${() => this.#open(each)}>${tabText(each, model.selection, context)}${badge(each, context)}</button>`,
        )}
        </div>
        <span class="grow"></span>
        ${close}
      </div>
      <div class="pane" role="tabpanel" id="inspector-pane" tabindex="0" aria-labelledby=${`tab-${tab}`}>
        ${this.#pane(model, context)}
      </div>`;
  }

  #pane({ selection }: PanelModel, context: InspectorContext): TemplateResult {
    const { picture } = context;
    const { detail } = picture;
    switch (this.#tab) {
      case "node": {
        if (selection?.kind === "restart") return renderRestartDetails(context);
        const node = inspectedNode(picture, selection);
        if (node === undefined) return template``;
        const known = detail?.kind === "node" && detail.node === node.id ? detail : null;
        return renderNodeDetails(node, known, selection?.kind === "node", context);
      }
      case "entry":
        if (selection?.kind === "entry" && isCompacted(picture.logTable, selection.index)) {
          return renderCompactedEntry(selection.index, context);
        }
        return renderEntryDetails(detail?.kind === "entry" ? detail : null, context);
      case "message":
        if (selection?.kind === "link") return renderLinkDetails(selection, context);
        return renderMessageDetails(detail?.kind === "message" ? detail : null, context);
      case "findings":
        return renderFindings(selection?.kind === "finding" ? selection.seq : null, context);
      case "rules":
        return renderFigure2Rules(context);
      default:
        return unreachable(this.#tab);
    }
  }

  #open(tab: InspectorTab): void {
    this.#tab = tab;
    if (this.#last !== null) this.draw(this.#last.model, this.#last.time);
    const pane = this.element.querySelector(".pane");
    if (pane !== null) pane.scrollTop = 0;
  }

  #key(event: KeyboardEvent): void {
    const isTab = event.target instanceof Element && event.target.getAttribute("role") === "tab";
    const next = isTab ? tabAfterKey(this.#tab, event.key) : undefined;
    if (next === undefined || hasModifier(event)) return;
    consumeEvent(event);
    this.#open(next);
    this.element.querySelector<HTMLElement>(`#tab-${next}`)?.focus();
  }
}

function tabText(
  tab: InspectorTab,
  selection: PanelModel["selection"],
  context: InspectorContext,
): string {
  const { picture, nameOf } = context;
  switch (tab) {
    case "node": {
      // Beside the prints, the variables need the room of a heading.
      const node = isDebuggingLayout(picture.source)
        ? inspectedNode(picture, selection)
        : undefined;
      return node === undefined ? "Node" : nameOf(node.id);
    }
    case "entry":
      return "Entry";
    case "message":
      return selection?.kind === "link" ? "Link" : "Message";
    case "findings":
      return "Findings";
    case "rules":
      return "Rules";
    default:
      return unreachable(tab);
  }
}

function badge(tab: InspectorTab, { picture }: InspectorContext): unknown {
  const count = picture.findings.length;
  return tab === "findings" && count > 0 ? template`<span class="badge">${count}</span>` : nothing;
}

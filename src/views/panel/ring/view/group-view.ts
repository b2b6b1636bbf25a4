import { html as template, render } from "lit";
import {
  canBePartitioned,
  groupLabel,
  selectedMembers,
  toggleInGroup,
} from "../group-selection.ts";
import { nodeNameLookup } from "../../cluster/node-status.ts";
import type { PanelModel } from "../../model.ts";
import { html } from "../../drawing/view/html.ts";
import { consumeEvent } from "../../drawing/view/roving-tabindex.ts";
import type { ViewContext, View } from "../../drawing/view/view.ts";

/**
 * Lets the user choose several nodes and cut them off from the others. The user clicks with Shift,
 * Ctrl or Cmd, or presses Shift and the space bar. This works wherever the page shows a node.
 */
export class GroupView implements View {
  readonly element = html("div", "group-bar");
  readonly #context: ViewContext;
  readonly #stage: HTMLElement;
  #model: PanelModel | null = null;

  /** `stage` holds all nodes of the page. */
  constructor(context: ViewContext, stage: HTMLElement) {
    this.#context = context;
    this.#stage = stage;
    this.element.hidden = true;
    this.element.setAttribute("role", "group");
    this.element.addEventListener("keydown", (event) => {
      if (event.key === " " || event.key === "Enter") event.stopPropagation();
    });
    // These handlers run before those of the page's parts, where the same keys mean something else.
    stage.addEventListener("click", (event) => this.#onClick(event), { capture: true });
    stage.addEventListener("keydown", (event) => this.#onKeyDown(event), { capture: true });
  }

  draw(model: PanelModel): void {
    if (model === this.#model) return;
    this.#model = model;
    const group = this.#group();
    const count = model.picture?.members.length ?? 0;
    for (const node of this.#stage.querySelectorAll("[data-node]")) {
      node.toggleAttribute("data-chosen", group.includes(node.getAttribute("data-node") ?? ""));
    }
    const hadFocus = this.element.contains(document.activeElement);
    const isNew = this.element.hidden && group.length > 0;
    this.element.hidden = group.length === 0;
    this.element.setAttribute("aria-label", "Selected nodes");
    const isWhole = group.length === count;
    const names = model.picture === null ? [] : group.map(nodeNameLookup(model.picture));
    render(
      template`<b role="status" title=${names.join(", ")}>${groupLabel(names)}</b>
        <button class="tool is-button is-primary" data-command="partition" title=${`Cut them off from the others (Enter)`}
          ?disabled=${isWhole} @click=${() => this.#cutOff()}>${"Cut Off"}</button>
        <button class="tool is-button" title=${`Clear the selection (Escape)`} @click=${() => this.#choose([])}>${"Cancel"}</button>`,
      this.element,
    );
    // After a lasso, the bar gets the keyboard focus. When the bar disappears, a node gets the
    // focus back.
    if (isNew && document.activeElement === document.body) this.#focus(this.element, "button");
    if (hadFocus && this.element.hidden) this.#focus(this.#stage, "[data-node][tabindex='0']");
  }

  #focus(within: HTMLElement, selector: string): void {
    within.querySelector<HTMLElement | SVGElement>(selector)?.focus();
  }

  #group(): readonly string[] {
    const { picture, group } = this.#model ?? { picture: null, group: [] };
    return picture !== null && canBePartitioned(picture) ? selectedMembers(picture, group) : [];
  }

  #choose(group: readonly string[]): void {
    // The next key may come before the next frame, so the model must change at once.
    if (this.#model !== null) this.#model = { ...this.#model, group };
    this.#context.choose(group);
  }

  #cutOff(): void {
    const nodes = this.#group();
    if (nodes.length === 0 || nodes.length === this.#model?.picture?.members.length) return;
    this.#context.send({ kind: "run", command: "partition", nodes });
    this.#choose([]);
  }

  #onClick(event: MouseEvent): void {
    const node = this.#nodeOf(event);
    if (node === null || !(event.shiftKey || event.ctrlKey || event.metaKey)) return;
    consumeEvent(event);
    // As in a list, the group begins with the node that is selected already.
    const [group, selection] = [this.#group(), this.#model?.selection];
    const isSecond = group.length === 0 && selection?.kind === "node" && selection.node !== node;
    this.#choose(toggleInGroup(isSecond ? [selection.node] : group, node));
  }

  #onKeyDown(event: KeyboardEvent): void {
    const node = this.#nodeOf(event);
    if (event.key === " " && event.shiftKey && node !== null) {
      consumeEvent(event);
      return this.#choose(toggleInGroup(this.#group(), node));
    }
    if (this.#group().length === 0) return;
    if (event.key === "Escape") {
      consumeEvent(event);
      this.#choose([]);
    } else if (event.key === "Enter" && !isOnFormControl(event)) {
      consumeEvent(event);
      this.#cutOff();
    }
  }

  /** The node on which the event happened; null if the user may not choose it. */
  #nodeOf({ target }: Event): string | null {
    const picture = this.#model?.picture;
    if (picture == null || !canBePartitioned(picture) || !(target instanceof Element)) return null;
    return target.closest("[data-node]")?.getAttribute("data-node") ?? null;
  }
}

/**
 * True if the focus is on a button or an input field, which need the Enter key themselves. Marks in
 * the picture do not.
 */
function isOnFormControl({ target }: Event): boolean {
  return target instanceof HTMLElement && target.matches("button, input");
}

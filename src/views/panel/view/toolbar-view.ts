import { html as template, render, type TemplateResult } from "lit";
import type { Model } from "../model.ts";
import type { Picture } from "../protocol.ts";
import { sayIn, timeText, type Say } from "../../wording/index.ts";
import { html } from "./html.ts";
import { used } from "./rove.ts";
import type { Tool } from "./tool.ts";
import { toolsOf } from "./toolbar-tools.ts";
import type { Surroundings, View } from "./view.ts";

/**
 * The commands as buttons: first those for the time, then those for the cluster, as in VS Code's
 * own debug toolbar.
 */
export class ToolbarView implements View {
  readonly element = html("div", "toolbar");
  readonly #send: Surroundings["send"];
  readonly #select: Surroundings["select"];
  #drawn = "";
  #isMenuOpen = false;

  constructor({ send, select }: Surroundings) {
    this.#send = send;
    this.#select = select;
    this.element.setAttribute("role", "toolbar");
    this.element.addEventListener("keydown", (event) => this.#key(event));
    this.element.addEventListener("focusout", ({ relatedTarget }) => {
      const isInside = relatedTarget instanceof Node && this.element.contains(relatedTarget);
      if (!isInside) this.#close();
    });
  }

  draw(model: Model, time: number): void {
    const { picture, selection } = model;
    if (picture === null) return;
    const say = sayIn(model.strings);
    const selected = selection?.kind === "node" ? selection.node : undefined;
    const node = picture.nodes.find(({ id }) => id === selected);
    const groups = toolsOf(picture, node, say);
    const clock = clockText(picture, time, say);
    const key = JSON.stringify([groups, this.#isMenuOpen, selection?.kind === "rules"]);
    if (key !== this.#drawn) {
      this.#drawn = key;
      this.element.setAttribute("aria-label", say("Cluster"));
      const isListed = ({ isMinor, isRare }: Tool) => isMinor === true || isRare === true;
      const last = new Set(groups.at(-1));
      const listed = groups.flat().filter(isListed);
      render(
        template`${groups.map(
          (tools) =>
            template`${tools.filter(({ isRare }) => isRare !== true).map((tool) => this.#button(tool, last.has(tool)))}<span class="separator"></span>`,
        )}
          ${this.#rulesButton(selection?.kind === "rules", say)}
          <span class="grow"></span>
          <span class="clock mono"><b></b><span></span></span>
          <button class="tool more" title=${say("More Actions…")} aria-label=${say("More Actions…")}
            aria-haspopup="menu" aria-expanded=${String(this.#isMenuOpen)} @click=${() => this.#toggle(model, time)}>
            <i class="codicon codicon-ellipsis" aria-hidden="true"></i>
          </button>
          <div class="menu" role="menu" ?hidden=${!this.#isMenuOpen}>${listed.map((tool) => this.#item(tool, last.has(tool)))}</div>`,
        this.element,
      );
    }
    const { now, place } = clock;
    const [moment, event] = this.element.querySelectorAll(".clock > *");
    if (moment !== undefined && moment.textContent !== now) moment.textContent = now;
    if (event !== undefined && event.textContent !== place) event.textContent = place;
  }

  #button(tool: Tool, isLast: boolean): TemplateResult {
    const title = tool.key === "" ? tool.title : `${tool.title} (${tool.key})`;
    const { words = "" } = tool;
    const label = title.includes(words) ? title : `${words}, ${title}`;
    return template`<button
      class=${`tool${placeOf(tool, isLast)}${tool.words === undefined ? "" : " wordy"}`}
      data-command=${tool.command} title=${title} aria-label=${label} ?disabled=${!tool.isEnabled}
      @click=${() => this.#run(tool)}
    ><i class=${`codicon codicon-${tool.icon}`} aria-hidden="true"></i>${tool.words === undefined ? null : template`<span>${tool.words}</span>`}</button>`;
  }

  /** Opens the list of rules in the inspector. The page does that without the host. */
  #rulesButton(isOpen: boolean, say: Say): TemplateResult {
    const title = say("Rules of Figure 2");
    return template`<button class="tool minor" data-rules title=${title} aria-label=${title}
      aria-pressed=${String(isOpen)} @click=${() => this.#select(isOpen ? null : { kind: "rules" })}
    ><i class="codicon codicon-law" aria-hidden="true"></i></button>`;
  }

  #item(tool: Tool, isLast: boolean): TemplateResult {
    return template`<button class=${`item${placeOf(tool, isLast)}`} role="menuitem" ?disabled=${!tool.isEnabled}
      @click=${() => this.#run(tool)}
    ><i class=${`codicon codicon-${tool.icon}`} aria-hidden="true"></i>${tool.title}</button>`;
  }

  #run({ command, node }: Tool): void {
    this.#close();
    this.#send({ kind: "run", command, ...(node === undefined ? {} : { node }) });
  }

  #toggle(model: Model, time: number): void {
    this.#isMenuOpen = !this.#isMenuOpen;
    this.draw(model, time);
    if (this.#isMenuOpen) this.element.querySelector<HTMLElement>(".item:not([disabled])")?.focus();
  }

  #close(): void {
    this.#isMenuOpen = false;
    this.#drawn = "";
    const menu = this.element.querySelector<HTMLElement>(".menu");
    if (menu !== null) menu.hidden = true;
  }

  /** The space bar and the Enter key press a button. VS Code must not use them too. */
  #key(event: KeyboardEvent): void {
    if (event.key === " " || event.key === "Enter") return event.stopPropagation();
    if (event.key === "Escape" && this.#isMenuOpen) {
      used(event);
      this.#close();
      this.element.querySelector<HTMLElement>(".more")?.focus();
      return;
    }
    const step = event.key === "ArrowRight" ? 1 : event.key === "ArrowLeft" ? -1 : 0;
    if (step === 0) return;
    const all = [...this.element.querySelectorAll<HTMLElement>("button.tool:not([disabled])")];
    const shown = all.filter(({ offsetParent }) => offsetParent !== null);
    const at = shown.findIndex((button) => button === event.target);
    if (at === -1) return;
    used(event);
    shown.at((at + step) % shown.length)?.focus();
  }
}

/** The class names by which the style sheet decides at which width a tool moves into the menu. */
function placeOf({ isMinor }: Tool, isLast: boolean): string {
  return isMinor === true ? ` minor${isLast ? " last" : ""}` : "";
}

/** The time, and the number of the event. If time stands still, it is exact to the millisecond. */
function clockText(
  { clock }: Picture,
  time: number,
  say: Say,
): { readonly now: string; readonly place: string } {
  return {
    now: timeText(time, clock.runs ? 100 : 1),
    place: say(" · event {0} of {1}", clock.seq, clock.count),
  };
}

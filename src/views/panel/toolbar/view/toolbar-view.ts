import { html as template, nothing, render, type TemplateResult } from "lit";
import { momentTime } from "../../cluster/moment-time.ts";
import { nodeMenuContext } from "../../cluster/node-status.ts";
import { breakpoints, maxRunChipWidth, maxTargetNameWidth } from "../../drawing/sizes.ts";
import { fonts } from "../../drawing/fonts.ts";
import { html } from "../../drawing/view/html.ts";
import { consumeEvent, hasModifier } from "../../drawing/view/roving-tabindex.ts";
import { setText } from "../../drawing/view/svg.ts";
import { textWidth } from "../../drawing/view/text-size.ts";
import type { ViewContext, View } from "../../drawing/view/view.ts";
import { runChip, type RunChip } from "../../headers/view/run-chip.ts";
import type { PanelModel } from "../../model.ts";
import type { NodePicture, PanelPicture, SourceInfo } from "../../protocol/protocol.ts";
import { backAction, type BackAction } from "../back-action.ts";
import { selectionTools, type SelectionTools } from "../selection-tools.ts";
import {
  buttonWidth,
  hasWayBackInPlayer,
  isBranchShown,
  toolbarLayout,
  type ToolbarLayout,
} from "../toolbar-layout.ts";
import { hasToolsInHeadline, toolsOf, type Tool, type Tools } from "../toolbar-tools.ts";
import { DropDown, moveFocus } from "./drop-down.ts";
import { playerEnd } from "./player-end.ts";
import { chipContent } from "./status-chip.ts";
import { SubmitBox } from "./submit-box.ts";
import { menuItem, toolButton, toolIcon } from "./tool-button.ts";
import { wayBackButton } from "./way-back-button.ts";

/** In a narrower panel, the name of a run takes the place of Details, which moves into the menu. */
const minWidthForNameAndDetails = 480;
/** From this width, the usual title has room beside Details and a chip that is only an icon. */
const minWidthForIconAndDetails = 370;
/** The room that the button of the menu takes, with its gap. */
const menuButtonWidth = 30;

interface ToolbarOptions {
  readonly toggleDetails: () => void;
  /** The bar of the nodes that the user has chosen. It takes the place of the other actions. */
  readonly groupBar: HTMLElement;
}

/** All buttons of the panel: the actions, those of the player, and Details with the menu of all other commands. */
export class ToolbarView implements View {
  readonly element = html("div", "toolbar actions");
  readonly player = html("div", "toolbar player-tools");
  /** They stand in the headline if the run has a fixed one, and else after the actions. */
  readonly switches = html("div", "toolbar switches");
  readonly #context: ViewContext;
  readonly #options: ToolbarOptions;
  readonly #submitBox: SubmitBox;
  readonly #menu = new DropDown("tool more");
  readonly #runs = new DropDown("chip run-chip");
  readonly #now = html("b");
  readonly #position = html("span");
  /** The button that has the focus only because the user has clicked it. */
  #clicked: Element | null = null;
  #width = 0;
  #model: PanelModel | null = null;
  #drawn = "";

  constructor(context: ViewContext, options: ToolbarOptions) {
    this.#context = context;
    this.#options = options;
    this.#submitBox = new SubmitBox(context.send);
    for (const bar of [this.element, this.player, this.switches]) {
      bar.role = "toolbar";
      bar.addEventListener("keydown", (event) => this.#key(event, bar));
    }
    this.element.addEventListener("pointerdown", ({ target }) => {
      this.#clicked = target instanceof Element ? target.closest(".tool[data-command]") : null;
    });
    this.element.addEventListener("keyup", ({ key }) => {
      if (/^(?:Tab|Arrow.*|Home|End)$/.test(key)) this.#clicked = null;
    });
  }

  resize(width: number): void {
    if (width === this.#width) return;
    this.#width = width;
    this.#drawTools();
  }

  draw(model: PanelModel, time: number): void {
    const { picture } = model;
    if (picture === null) return;
    if (model !== this.#model) {
      this.#model = model;
      this.#drawTools();
    }
    if (hasClock(model)) this.#drawClock(picture, time);
  }

  #drawTools(): void {
    if (this.#model?.picture == null) return;
    const model = this.#model;
    const { selection, showsDetails } = model;
    const { picture } = this.#model;
    this.#submitBox.draw(model, picture);
    const selected = selectionTools(selection, picture);
    const tools = toolsOf(picture, selection, selected);
    const back = backAction(picture);
    const { runs, source } = picture;
    const isInHeadline = hasToolsInHeadline(picture);
    const state = [this.#width, showsDetails, selection?.kind, hasClock(model), isInHeadline];
    const key = JSON.stringify([
      tools,
      selected?.name,
      back,
      runs,
      source.state,
      source.wayBack,
      ...state,
    ]);
    if (key === this.#drawn) return;
    this.#drawn = key;
    const focused = [this.element, this.player].map((bar) => bar.querySelector(":focus"));
    const focusedDetails = this.switches.querySelector(".tool.details:focus");
    const chip = runChip(picture, this.#context.send);
    const hasDetailsButton = this.#width >= minWidthForDetails(chip);
    const measure = { width: this.#width, textWidth: labelWidth };
    // Heal has its room while the network is whole, too. Otherwise a fault would push a button away. A tiny panel
    // needs that room for Crash or Restart.
    const hasRoomForHeal =
      tools.cluster.length > 0 && (this.#width >= breakpoints.tiny || tools.heal !== undefined);
    const { wayBack } = source;
    const switchedBack = hasWayBackInPlayer(this.#width) ? undefined : wayBack;
    const widths = [
      selected === undefined
        ? 0
        : Math.min(maxTargetNameWidth, textWidth(selected.name, fonts.boldLabel)) + 14,
      hasRoomForHeal ? buttonWidth("Heal", measure) : 0,
      back === undefined ? 0 : buttonWidth(back.longestText, measure) + 16,
      isInHeadline ? 0 : menuButtonWidth + (chip === undefined ? 0 : maxRunChipWidth),
      isInHeadline || switchedBack === undefined ? 0 : buttonWidth(switchedBack.label, measure),
      isInHeadline || !hasDetailsButton ? 0 : buttonWidth("Details", measure),
    ];
    const takenWidth = widths.reduce((sum, width) => sum + width);
    const hasActionsBand = tools.cluster.length > 0 || !isInHeadline;
    this.element.hidden = !hasActionsBand;
    const branch = isBranchShown(picture) ? { wayBack: wayBack?.label } : undefined;
    const layout = toolbarLayout(tools, {
      ...measure,
      takenWidth,
      hasActionsBand,
      showsDetails,
      branch,
    });
    this.#drawSwitches(layout, { chip, wayBack: switchedBack, hasDetailsButton });
    this.#drawActions(layout, tools, { selected, back, isInHeadline });
    this.#drawPlayer(layout, tools);
    // Heal and Return to Live leave when they have done their job.
    const [action, step] = focused;
    if (action?.isConnected === false) this.#toolsIn(this.element).at(-1)?.focus();
    if (step?.isConnected === false) this.#toolsIn(this.player)[0]?.focus();
    if (focusedDetails?.isConnected === false) this.#menu.button.focus();
  }

  #drawActions(
    { client, actions, hasMoreActions, restart }: ToolbarLayout,
    { heal }: Tools,
    parts: {
      readonly selected: SelectionTools | undefined;
      readonly back: BackAction | undefined;
      readonly isInHeadline: boolean;
    },
  ): void {
    const { selected, back, isInHeadline } = parts;
    const hasBox = client[0]?.command === "submitEntry";
    const more = template`<button class="tool is-button" aria-haspopup="menu" @click=${() => this.#menu.open()}>${"More…"}</button>`;
    this.element.ariaLabel = "Cluster";
    render(
      template`<div class="client" ?hidden=${client.length === 0}>
          ${hasBox ? this.#submitBox.element : nothing}${client.map((tool) => toolButton(tool, this.#run))}
          ${hasBox ? this.#submitBox.error : nothing}
        </div>
        <div class="targets">
          ${this.#options.groupBar}
          <span class="target-tools">
            ${selected === undefined ? nothing : this.#nameButton(selected.name)}
            ${actions.map((tool) => toolButton(tool, this.#run))}
            ${selected?.node === undefined ? (hasMoreActions ? more : nothing) : nodeMenuButton(selected.node)}
            ${restart.map((tool) => toolButton(tool, this.#run))}
          </span>
          ${heal === undefined ? nothing : toolButton({ ...heal, label: heal.title }, this.#run)}
          ${back === undefined ? nothing : this.#backButton(back)}
          ${isInHeadline ? nothing : this.switches}
        </div>`,
      this.element,
    );
  }

  #drawPlayer({ player }: ToolbarLayout, { time }: Tools): void {
    if (this.#model?.picture == null) return;
    const goLive = time.find(({ command, isEnabled }) => command === "goLive" && isEnabled);
    const { send } = this.#context;
    const end = playerEnd(this.#model.picture, {
      goLive,
      width: this.#width,
      run: this.#run,
      send,
    });
    this.player.ariaLabel = "Time";
    render(
      template`<span class="tools">${player.map((tool) => toolButton(tool, this.#run))}</span>
        <span class="clock mono">${hasClock(this.#model) ? [this.#now, this.#position] : nothing}</span>
        ${end}`,
      this.player,
    );
  }

  #drawSwitches(
    { menu }: ToolbarLayout,
    parts: {
      readonly chip: RunChip | undefined;
      readonly wayBack: SourceInfo["wayBack"];
      readonly hasDetailsButton: boolean;
    },
  ): void {
    const { chip, wayBack, hasDetailsButton } = parts;
    const { showsDetails = false, selection } = this.#model ?? {};
    const { toggleDetails } = this.#options;
    const hasRules = selection?.kind === "rules";
    const toggleRules = () => this.#context.select(hasRules ? null : { kind: "rules" });
    // A long title may then take the room of the button (`fitHeadline`), so the menu has Details too.
    const isTight =
      chip !== undefined && hasDetailsButton && this.#width < minWidthForNameAndDetails;
    const switches = [
      ...(hasDetailsButton && !isTight
        ? []
        : [checkItem("details", "Details", showsDetails, toggleDetails)]),
      ...(showsDetails || hasRules
        ? [checkItem("rules-item", "Rules of Figure 2", hasRules, toggleRules)]
        : []),
    ];
    const groups = menu.map((group) => group.map((tool) => menuItem(tool, this.#run)));
    this.#menu.button.ariaLabel = "More Actions…";
    this.#menu.draw(
      "More Actions…",
      toolIcon("ellipsis"),
      [...groups, switches].filter(({ length }) => length > 0),
    );
    if (chip !== undefined) {
      this.#runs.button.classList.toggle("is-marked", chip.isMarked);
      this.#runs.button.classList.toggle("is-icon", isTight);
      const label = template`${chipContent(chip.icon, chip.name)}${toolIcon("chevron-down")}`;
      this.#runs.draw("Runs", label, chip.groups);
      if (isTight) this.#runs.button.title = chip.name;
    }
    this.switches.ariaLabel = "View";
    const details = template`<button class="tool details" aria-pressed=${String(showsDetails)}
      title=${"Show messages, timers and indexes"} @click=${toggleDetails}>${"Details"}</button>`;
    const back = wayBack && wayBackButton(wayBack, wayBack.label, this.#context.send);
    render(
      template`${back}${chip === undefined ? nothing : this.#runs.element}${hasDetailsButton ? details : nothing}${this.#menu.element}`,
      this.switches,
    );
  }

  /** The time, and the number of the event. If time stands still, it is exact to the millisecond. */
  #drawClock({ source, clock }: PanelPicture, time: number): void {
    setText(this.#now, momentTime(source, time, clock.runs ? 100 : 1));
    setText(this.#position, ` · event ${clock.seq} of ${clock.count}`);
  }

  /** Names the selection, and ends it. The keyboard has Escape for that. */
  #nameButton(name: string): TemplateResult {
    return template`<button class="target-name" tabindex="-1" title=${`Deselect ${name} (Escape)`}
      @click=${() => this.#context.select(null)}><b>${name}</b></button>`;
  }

  /** At the moment itself, the button stays, so that it keeps the focus. */
  #backButton({ seq, node, text, isThere }: BackAction): TemplateResult {
    const go = () => {
      if (node !== undefined) this.#context.select(node);
      this.#context.send({ kind: "seek", seq });
    };
    return template`<button class=${`tool wordy to-diagnosis${isThere ? "" : " is-away"}`} @click=${go}
    >${toolIcon(isThere ? "location" : "discard")}<span>${text}</span></button>`;
  }

  readonly #run = ({ command, target }: Tool): void => {
    if (command === "submitEntry") return this.#submitBox.submit();
    if (command === "submitEntryToNode" && this.#submitBox.element.isConnected)
      return this.#submitBox.submit(target?.node);
    const seq = this.#model?.picture?.clock.seq ?? 0;
    this.#context.send({
      kind: "run",
      command,
      ...(command === "debugMoment" && { seq }),
      ...target,
    });
    // The details of a dead message would cover the events that follow.
    if (command === "dropMessage") this.#context.select(null);
  };

  #toolsIn(bar: HTMLElement): readonly HTMLElement[] {
    const all = bar.querySelectorAll<HTMLElement>(":is(.tool, .run-chip):enabled");
    return [...all].filter((tool) => tool.getClientRects().length > 0);
  }

  /**
   * The space bar and the Enter key press a button. VS Code must not use them too. After a click on an action, the
   * space bar still pauses, as it does after a click on a node.
   */
  #key(event: KeyboardEvent, bar: HTMLElement): void {
    if (event.target === this.#submitBox.element || hasModifier(event)) return;
    if (event.key === " " && event.target === this.#clicked) {
      consumeEvent(event);
      return this.#context.send({ kind: "run", command: "playOrPause" });
    }
    if (event.key === " " || event.key === "Enter") return event.stopPropagation();
    moveFocus(event, this.#toolsIn(bar), ["ArrowLeft", "ArrowRight"]);
  }
}

function minWidthForDetails(chip: RunChip | undefined): number {
  if (chip === undefined) return breakpoints.tiny;
  return chip.isOwn ? minWidthForIconAndDetails : minWidthForNameAndDetails;
}

/** An item that the page handles without the host. */
function checkItem(look: string, text: string, isOn: boolean, toggle: () => void): TemplateResult {
  return template`<button class="item ${look}" role="menuitemcheckbox" tabindex="-1"
    aria-checked=${String(isOn)} @click=${toggle}>${toolIcon(isOn ? "check" : "blank")}${text}</button>`;
}

/** Opens the same menu as a right click on the node. */
function nodeMenuButton(node: NodePicture): TemplateResult {
  const open = (event: Event) => {
    const button = event.currentTarget;
    if (!(button instanceof Element)) return;
    event.stopPropagation();
    const { left: clientX, bottom: clientY } = button.getBoundingClientRect();
    button.dispatchEvent(new MouseEvent("contextmenu", { bubbles: true, clientX, clientY }));
  };
  return template`<button class="tool is-button node-menu" aria-haspopup="menu"
    data-vscode-context=${nodeMenuContext(node)} @click=${open}>${"More…"}</button>`;
}

function hasClock({ showsDetails, picture }: PanelModel): boolean {
  return showsDetails || picture?.clock.position === "past" || picture?.clock.runs === false;
}

function labelWidth(label: string): number {
  return textWidth(label, fonts.label);
}

import { html, nothing, type TemplateResult } from "lit";
import { live } from "lit/directives/live.js";
import type {
  Confirmation,
  PickItem,
  PickOptions,
  PickOrTypeOptions,
  TextInputOptions,
  TextInputResult,
} from "../../../commands/index.ts";
import { showDialog } from "./dialog.ts";
import { icon } from "./icon.ts";
import { headingRow, matchingItems, moveInList, rowTexts } from "./pick-list.ts";

// Questions to the user. Each returns undefined if the user closes it without an answer.

/** A list with more items has a field that filters it. */
const maxWithoutFilter = 10;

export function chooseOne<Item extends PickItem>(
  options: PickOptions<Item>,
): Promise<Item | undefined> {
  const { items } = options;
  return chooseFrom(options, items.length > maxWithoutFilter, (text) => matchingItems(items, text));
}

export function chooseOrType<Item extends PickItem>(
  options: PickOrTypeOptions<Item>,
): Promise<Item | undefined> {
  const { items, typed } = options;
  return chooseFrom({ ...options, active: undefined }, true, (text) => {
    if (text === "") return items;
    const first = items.find(({ label }) => label === text) ?? typed(text);
    return [first, ...matchingItems(items, text).filter((item) => item !== first)];
  });
}

function chooseFrom<Item extends PickItem>(
  { title, placeholder, active }: PickOptions<Item>,
  hasField: boolean,
  itemsFor: (text: string) => readonly Item[],
): Promise<Item | undefined> {
  let text = "";
  // On a touch screen, a field with the focus opens a keyboard that covers the list.
  const beginsInField = hasField && !matchMedia("(pointer: coarse)").matches;
  return showDialog(title, (answer, draw) => {
    const shown = itemsFor(text.trim());
    const first = (text === "" ? active : undefined) ?? shown.find((item) => !item.isHeading);
    const row = (item: Item) =>
      html`<button
        class=${item === first ? "row is-active" : "row"}
        tabindex=${item === first ? 0 : -1}
        ?autofocus=${item === first && !beginsInField}
        @click=${() => answer(item)}
      >
        ${rowTexts(item)}
      </button>`;
    const change = (value: string) => {
      text = value;
      draw();
    };
    const accept = () => first && answer(first);
    const filter = { label: placeholder, placeholder, value: text, change, accept };
    return html`<div class="pick" @keydown=${moveInList}>
      ${hasField ? field(filter, beginsInField) : html`<p class="prompt">${placeholder}</p>`}
      <div class="rows">
        ${shown.map((item) => (item.isHeading ? headingRow(item) : row(item)))}
      </div>
      <p class="prompt" role="status">${first === undefined ? "Nothing matches." : nothing}</p>
    </div>`;
  });
}

export function chooseSome<Item extends PickItem>(
  options: Omit<PickOptions<Item>, "active">,
): Promise<readonly Item[] | undefined> {
  const { title, placeholder, items } = options;
  const ticked = new Set<Item>();
  const first = items.find((item) => !item.isHeading);
  return showDialog(title, (answer) => {
    const accept = () => answer(items.filter((item) => ticked.has(item)));
    const key = (event: KeyboardEvent) => {
      if (event.key !== "Enter") return moveInList(event);
      // Otherwise the same key would press the button that gets the focus back.
      event.preventDefault();
      accept();
    };
    const row = (item: Item) =>
      html`<label class="row">
        <input
          type="checkbox"
          ?autofocus=${item === first}
          @change=${() => ticked.delete(item) || ticked.add(item)}
        />
        ${rowTexts(item)}
      </label>`;
    return html`<div class="pick" @keydown=${key}>
        <p class="prompt">${placeholder}</p>
        <div class="rows">
          ${items.map((item) => (item.isHeading ? headingRow(item) : row(item)))}
        </div>
      </div>
      <div class="buttons">
        <button class="button primary" @click=${accept}>OK</button>
      </div>`;
  });
}

export function enterText(options: TextInputOptions): Promise<TextInputResult | undefined> {
  const { title, prompt, placeholder, value, validate, button } = options;
  let [text, wasRefused] = [value, false];
  const answered = showDialog<TextInputResult>(title, (answer, draw) => {
    const { isAcceptable, message, refusal } = validate(text);
    const change = (next: string) => {
      [text, wasRefused] = [next, false];
      draw();
    };
    const accept = () => {
      wasRefused = !isAcceptable;
      if (isAcceptable) answer({ kind: "text", text });
      else draw();
    };
    const remark = (wasRefused ? refusal : undefined) ?? message?.message ?? prompt;
    const isWrong = wasRefused || message?.severity === "error";
    const other = () => answer({ kind: "button", text });
    return html`${field({ label: prompt, placeholder, value: text, change, accept, isWrong }, true)}
      <p class="prompt" role="status">${isWrong ? icon("error") : nothing}${remark}</p>
      <div class="buttons">
        ${button && html`<button class="button" @click=${other}>${icon(button.icon)}${button.tooltip}</button>`}
        <button class="button primary" @click=${accept}>OK</button>
      </div>`;
  });
  // The user can copy the given text, or type over it.
  if (document.activeElement instanceof HTMLInputElement) document.activeElement.select();
  return answered;
}

export async function showConfirmDialog({ question, detail, yes }: Confirmation): Promise<boolean> {
  const answered = await showDialog<true>(question, (answer) => {
    return html`<p class="prompt">${detail}</p>
      <div class="buttons">
        <button class="button" @click=${() => answer()}>Cancel</button>
        <button class="button primary" autofocus @click=${() => answer(true)}>${yes}</button>
      </div>`;
  });
  return answered === true;
}

interface TextField {
  readonly label: string;
  readonly placeholder: string;
  readonly value: string;
  readonly isWrong?: boolean;
  readonly change: (text: string) => void;
  readonly accept: () => void;
}

function field(
  { label, placeholder, value, isWrong = false, change, accept }: TextField,
  hasFocus: boolean,
): TemplateResult {
  const typed = ({ target }: Event) => target instanceof HTMLInputElement && change(target.value);
  // A form would not work in another site's frame that forbids forms.
  const key = (event: KeyboardEvent) => {
    if (event.key !== "Enter" || event.isComposing) return;
    event.preventDefault();
    accept();
  };
  return html`<input
    class="field"
    aria-label=${label}
    aria-invalid=${isWrong}
    placeholder=${placeholder}
    autocapitalize="off"
    autocomplete="off"
    spellcheck="false"
    enterkeyhint="go"
    ?autofocus=${hasFocus}
    .value=${live(value)}
    @input=${typed}
    @keydown=${key}
  />`;
}

import {
  window,
  type InputBoxValidationMessage,
  type QuickInputButton,
  type QuickPick,
  type QuickPickItem,
} from "vscode";
import { choose } from "./notifications.ts";
import { plainText } from "./plain-text.ts";

// Questions to the user. Each answers undefined if the user closes it without an answer.

export interface PickOptions<Item extends QuickPickItem> {
  readonly title: string;
  readonly placeholder: string;
  readonly items: readonly Item[];
  /** The item that Enter chooses; the first one if this is undefined. */
  readonly active: Item | undefined;
}

export function pickOne<Item extends QuickPickItem>(
  options: PickOptions<Item>,
): Promise<Item | undefined> {
  const pick = window.createQuickPick<Shown<Item>>();
  pick.title = options.title;
  pick.placeholder = options.placeholder;
  pick.items = options.items.map(shown);
  pick.matchOnDescription = true;
  const active = pick.items.find(({ item }) => item === options.active);
  if (active !== undefined) pick.activeItems = [active];
  return chosen(pick);
}

/** Lets the user tick several items, or none. */
export function pickSome<Item extends QuickPickItem>(
  options: Omit<PickOptions<Item>, "active">,
): Promise<readonly Item[] | undefined> {
  const pick = window.createQuickPick<Shown<Item>>();
  pick.title = options.title;
  pick.placeholder = options.placeholder;
  pick.items = options.items.map(shown);
  pick.canSelectMany = true;
  pick.matchOnDescription = true;
  return accepted(pick, () => pick.selectedItems.map(({ item }) => item));
}

export interface PickOrTypeOptions<Item extends QuickPickItem> {
  readonly title: string;
  readonly placeholder: string;
  readonly items: readonly Item[];
  /** Makes an item from a typed text that is none of the items. It stands first in the list. */
  readonly typed: (text: string) => Item;
}

/** Lets the user choose an item or type another text. */
export function pickOrType<Item extends QuickPickItem>(
  options: PickOrTypeOptions<Item>,
): Promise<Item | undefined> {
  const { title, placeholder, items, typed } = options;
  const pick = window.createQuickPick<Shown<Item>>();
  pick.title = title;
  pick.placeholder = placeholder;
  const known = items.map(shown);
  pick.items = known;
  pick.onDidChangeValue((value) => {
    const text = value.trim();
    const isKnown = text === "" || items.some(({ label }) => label === text);
    pick.items = isKnown ? known : [shown(typed(text)), ...known];
  });
  return chosen(pick);
}

/** An item as VS Code gets it, together with the original item. */
type Shown<Item> = QuickPickItem & { readonly item: Item };

/** Makes VS Code show `$(name)` in a text as text, not as an icon. An icon is given as `iconPath`. */
function shown<Item extends QuickPickItem>(item: Item): Shown<Item> {
  const { label, description, detail } = item;
  return {
    ...item,
    label: plainText(label),
    ...(description === undefined ? {} : { description: plainText(description) }),
    ...(detail === undefined ? {} : { detail: plainText(detail) }),
    item,
  };
}

/** Shows the list and answers the chosen item, or undefined if the user closes the list. */
function chosen<Item>(pick: QuickPick<Shown<Item>>): Promise<Item | undefined> {
  return accepted(pick, () => pick.selectedItems[0]?.item);
}

/**
 * Shows the list. Calls `answer` when the user accepts, and answers its result. Answers undefined if the
 * user closes the list.
 */
function accepted<Item extends QuickPickItem, Answer>(
  pick: QuickPick<Item>,
  answer: () => Answer,
): Promise<Answer | undefined> {
  return new Promise((resolve) => {
    pick.onDidAccept(() => {
      const given = answer();
      // No item matches the text that the user has typed.
      if (given === undefined) return;
      resolve(given);
      pick.hide();
    });
    pick.onDidHide(() => {
      resolve(undefined);
      pick.dispose();
    });
    pick.show();
  });
}

export interface TextOptions {
  readonly title: string;
  readonly prompt: string;
  readonly placeholder: string;
  readonly value: string;
  /** Judges the text while the user types. Enter works only if the text is acceptable. */
  readonly judge: (text: string) => Judgement;
  /** A button beside the title, or null. */
  readonly button: QuickInputButton | null;
}

export interface Judgement {
  readonly isAcceptable: boolean;
  readonly message: InputBoxValidationMessage | undefined;
  /** What is wrong, for a text that is no mistake until the user presses Enter: an empty one. */
  readonly refusal?: string;
}

export type TextAnswer =
  | { readonly kind: "text"; readonly text: string }
  /** The user pressed the button. `text` is what they had typed by then. */
  | { readonly kind: "button"; readonly text: string };

export function askText(options: TextOptions): Promise<TextAnswer | undefined> {
  const box = window.createInputBox();
  box.title = options.title;
  box.prompt = plainText(options.prompt);
  box.placeholder = options.placeholder;
  box.value = options.value;
  box.ignoreFocusOut = true;
  if (options.button !== null) box.buttons = [options.button];
  const judge = () => {
    const judgement = options.judge(box.value);
    const { message: told } = judgement;
    box.validationMessage = told && { ...told, message: plainText(told.message) };
    return judgement;
  };
  judge();
  return new Promise((resolve) => {
    const answer = (kind: TextAnswer["kind"]) => {
      resolve({ kind, text: box.value });
      box.hide();
    };
    box.onDidChangeValue(judge);
    box.onDidTriggerButton(() => answer("button"));
    box.onDidAccept(() => {
      const { isAcceptable, refusal } = judge();
      if (isAcceptable) answer("text");
      else if (refusal !== undefined) box.validationMessage = plainText(refusal);
    });
    box.onDidHide(() => {
      resolve(undefined);
      box.dispose();
    });
    box.show();
  });
}

export interface Confirmation {
  readonly question: string;
  /** Tells what happens if the user confirms. */
  readonly detail: string;
  /** The label of the button that confirms. */
  readonly yes: string;
}

/** Asks the user to confirm something that cannot be undone. Answers true if they do. */
export async function confirmed({ question, detail, yes }: Confirmation): Promise<boolean> {
  const answer = await choose("warning", question, [{ label: yes }], { modal: true, detail });
  return answer !== undefined;
}

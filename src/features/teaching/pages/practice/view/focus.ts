// Elements tell this file about themselves:
// - `data-name`: the same element has the same name on every screen.
// - `data-group`: its buttons are one stop of the Tab key, and the arrow keys go between them.
// - `data-line`: a node or a message in a group. It takes the focus when its button goes away.
// - `data-harmful`: a button that the keys lead to only if its line has no other one, or by the arrows.

/**
 * Draws the page, and gives the focus to the element with the wanted name. Without one, the focus stays. If
 * its button has gone, it goes to the line of a new message or to the button's line. It never goes to
 * another button, so that a second Enter makes no move that nobody wanted.
 */
export function keepingFocus(
  main: HTMLElement,
  wanted: string | undefined,
  draw: () => void,
): void {
  const active = document.activeElement;
  const line = active?.closest("[data-line]");
  const group = active?.closest("[data-group]");
  const index = group && line ? linesOf(group).findIndex((each) => each === line) : 0;
  const hadFocus = main.contains(active);
  const names = [active, line].map((element) => element?.getAttribute("data-name"));
  draw();
  const named = (name: string | null | undefined) =>
    [...main.querySelectorAll<HTMLElement>("[data-name]")].find(
      (each) => each.dataset["name"] === name,
    );
  const sameGroup = named(group?.getAttribute("data-name"));
  const lines = sameGroup === undefined ? [] : linesOf(sameGroup);
  const target =
    named(wanted) ??
    named(names[0]) ??
    lines.find((each) => each.matches(".is-new")) ??
    named(names[1]) ??
    lines[index] ??
    lines.at(-1) ??
    sameGroup ??
    named("title");
  // A page that does not have the focus must not take it from an editor or from the side bar.
  if (
    document.hasFocus() &&
    (hadFocus || wanted !== undefined) &&
    target !== document.activeElement
  )
    target?.focus();
  for (const each of main.querySelectorAll("[data-group]")) chooseTabStop(each);
}

/** Of the buttons of a group, Tab reaches one: at the focus, or else the one that had the focus last. */
export function chooseTabStop(group: Element): void {
  const buttons = buttonsOf(group);
  const active = group.contains(document.activeElement) ? document.activeElement : null;
  const stop =
    (active === null ? undefined : mainButtonOf(active)) ??
    buttons.find((button) => button.getAttribute("tabindex") === "0") ??
    mainButtonOf(group);
  for (const button of buttons) button.tabIndex = button === stop ? 0 : -1;
}

/** The button to which a key leads from the focus; undefined if the key does not move the focus. */
export function buttonAfterKey(
  group: Element,
  active: Element,
  key: string,
): HTMLElement | undefined {
  const buttons = buttonsOf(group);
  const at = buttons.findIndex((button) => button === active);
  const own = buttonsOf(active)[0];
  switch (key) {
    case "Enter":
      // A line or a group has nothing to press, so the key leads to the nearest move.
      return at >= 0 ? undefined : (mainButtonOf(active) ?? mainButtonOf(group) ?? firstMove());
    case "Home":
      return buttons[0];
    case "End":
      return buttons.at(-1);
    case "ArrowRight":
      return own ?? buttons[(at + 1) % buttons.length];
    case "ArrowLeft":
      return own ?? buttons.at(Math.max(at, 0) - 1);
    case "ArrowDown":
      return inOtherLine(group, active, 1) ?? buttonAfterKey(group, active, "ArrowRight");
    case "ArrowUp":
      return inOtherLine(group, active, -1) ?? buttonAfterKey(group, active, "ArrowLeft");
    default:
      return undefined;
  }
}

function inOtherLine(group: Element, active: Element, step: 1 | -1): HTMLElement | undefined {
  const lines = linesOf(group).filter(
    (line) => line.contains(active) || buttonsOf(line).length > 0,
  );
  const at = lines.findIndex((line) => line.contains(active));
  const [here, there] = [lines[at], lines.at((at + step) % lines.length)];
  if (here === undefined || there === undefined || here === there) return undefined;
  const column = buttonsOf(here).findIndex((button) => button === active);
  return buttonsOf(there)[Math.max(column, 0)] ?? buttonsOf(there).at(-1);
}

/** The element itself if it is a button. */
function mainButtonOf(element: Element): HTMLElement | undefined {
  if (element instanceof HTMLButtonElement) return element;
  const buttons = buttonsOf(element);
  return buttons.find((button) => !button.hasAttribute("data-harmful")) ?? buttons[0];
}

function firstMove(): HTMLElement | undefined {
  return document.querySelector<HTMLElement>(".move:not([data-harmful])") ?? undefined;
}

function buttonsOf(within: Element): readonly HTMLElement[] {
  return [...within.querySelectorAll("button")];
}

function linesOf(group: Element): readonly HTMLElement[] {
  return [...group.querySelectorAll<HTMLElement>("[data-line]")];
}

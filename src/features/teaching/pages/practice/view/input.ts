import { buttonAfterKey, chooseTabStop } from "./focus.ts";
import { scrollIntoList } from "./message-list.ts";

/** The keys of the page, and what the pointer and the focus point at. */
export function listenToInput(main: HTMLElement): void {
  document.addEventListener("keydown", (event) => {
    if (!handleKey(main, event)) return;
    // VS Code would use the key too.
    event.preventDefault();
    event.stopPropagation();
  });
  // The second half of a double click would hit the button that has come in place of the first one.
  main.addEventListener(
    "click",
    (event) => {
      if (event.detail === 2 && closest(event, "[data-repeats]") === null) event.stopPropagation();
    },
    { capture: true },
  );
  main.addEventListener("pointerover", (event) => point(main, event));
  main.addEventListener("focusin", (event) => {
    const group = closest(event, "[data-group]");
    if (group !== null) chooseTabStop(group);
    point(main, event);
  });
}

/** Returns whether the key was used. */
function handleKey(main: HTMLElement, event: KeyboardEvent): boolean {
  const { key, ctrlKey, metaKey, altKey, shiftKey, repeat } = event;
  if (altKey || shiftKey) return false;
  // The slider of a film uses the arrow keys itself.
  if (key.startsWith("Arrow") && event.target instanceof HTMLInputElement) return false;
  if (ctrlKey || metaKey) return key.toLowerCase() === "z" && press(main, "Control+Z");
  if (key === "Enter" && repeat) return closest(event, "[data-repeats]") === null;
  const group = closest(event, "[data-group]");
  const next =
    group && event.target instanceof Element ? buttonAfterKey(group, event.target, key) : undefined;
  next?.focus();
  return next !== undefined || press(main, key);
}

/** Presses the button that has this shortcut, if there is one. */
function press(main: HTMLElement, shortcut: string): boolean {
  const button = [...main.querySelectorAll("button")].find(
    (each) => each.ariaKeyShortcuts === shortcut,
  );
  button?.click();
  return button !== undefined;
}

/** A node or a message is both in the picture and in a list. Pointing at one of the two lights both. */
function point(main: HTMLElement, event: Event): void {
  const source = closest(event, "[data-spot]");
  for (const each of main.querySelectorAll("[data-spot]")) {
    const isPointed = each.getAttribute("data-spot") === source?.getAttribute("data-spot");
    each.toggleAttribute("data-pointed", isPointed);
    if (isPointed && each.matches(".letter") && source?.matches(".token")) scrollIntoList(each);
  }
}

function closest({ target }: Event, selector: string): Element | null {
  return target instanceof Element ? target.closest(selector) : null;
}

/**
 * Makes many elements a single stop of the Tab key. The arrow keys go from one element to the next.
 * Elements that match the first part of the selector come first.
 *
 * Keys that are used here do not reach VS Code, which would use them too.
 */
export function enableRovingTabindex(
  within: Element,
  selector: string,
  onFocus: (element: Element) => void = () => {},
): void {
  within.addEventListener("keydown", (event) => {
    if (!(event instanceof KeyboardEvent) || !(event.target instanceof Element)) return;
    const here = event.target.closest(selector);
    if (here === null) return;
    // After a click on a node, the space bar must still pause the cluster, as the README says.
    if (event.key === " " && here.getAttribute("aria-pressed") === "true") return;
    if (event.key === "Enter" || event.key === " ") {
      consumeEvent(event);
      here.dispatchEvent(new MouseEvent("click", { bubbles: true }));
      return;
    }
    const next = stepFrom(event.key);
    if (next === null || hasModifier(event)) return;
    const all = selector
      .split(", ")
      .flatMap((each) => [...within.querySelectorAll(each)])
      .filter(isFocusable)
      .filter(isShown);
    const at = all.findIndex((element) => element === here);
    const target = all.at(next === "first" ? 0 : next === "last" ? -1 : (at + next) % all.length);
    if (target === undefined) return;
    consumeEvent(event);
    for (const element of all) element.setAttribute("tabindex", element === target ? "0" : "-1");
    target.focus();
  });
  within.addEventListener("focusin", ({ target }) => {
    const element = target instanceof Element ? target.closest(selector) : null;
    if (element !== null) onFocus(element);
  });
}

function stepFrom(key: string): 1 | -1 | "first" | "last" | null {
  switch (key) {
    case "ArrowRight":
    case "ArrowDown":
      return 1;
    case "ArrowLeft":
    case "ArrowUp":
      return -1;
    case "Home":
      return "first";
    case "End":
      return "last";
    default:
      return null;
  }
}

function isShown(element: SVGElement | HTMLElement): boolean {
  return element.style.display !== "none" && getComputedStyle(element).visibility !== "hidden";
}

function isFocusable(element: Element): element is SVGElement | HTMLElement {
  return element instanceof SVGElement || element instanceof HTMLElement;
}

/** Such a key belongs to VS Code. For example, Ctrl+Alt+Right moves the panel's tab. */
export function hasModifier({ ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
  return ctrlKey || metaKey || altKey;
}

export function consumeEvent(event: Event): void {
  event.preventDefault();
  event.stopPropagation();
}

/** Keeps the keys that press a button from VS Code, which would also play or pause the run. */
export function isolateButtonKeys(event: KeyboardEvent): void {
  if (event.key === " " || event.key === "Enter") event.stopPropagation();
}

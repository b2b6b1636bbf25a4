import { html, render } from "lit";
import type { MenuItem } from "./contributions.ts";

/** The least distance between the menu and the edge of its page, in pixels. */
const edge = 4;

/**
 * Shows a menu at a point of the panel's page, and returns the chosen command. The menu is a dialog, so the
 * browser closes it on Escape, gives the focus back, and keeps a click beside it from the page.
 */
export function chooseInMenu(
  page: Document,
  { x, y }: { readonly x: number; readonly y: number },
  groups: readonly (readonly MenuItem[])[],
): Promise<string | undefined> {
  const dialog = page.body.appendChild(page.createElement("dialog"));
  dialog.className = "menu context-menu";
  dialog.ariaLabel = "Actions";
  // The end of the long press that has opened the menu may be a click too. A key's click has no `detail`.
  let isPressed = false;
  const choose = (command: string) => (event: MouseEvent) => {
    if (isPressed || event.detail === 0) dialog.close(command);
  };
  const item = ({ command, title, isEnabled }: MenuItem) =>
    html`<button class="item" role="menuitem" ?disabled=${!isEnabled} @click=${choose(command)}>
      ${title}
    </button>`;
  render(
    html`<div role="menu" aria-label=${dialog.ariaLabel}>
      ${groups.map((items) => html`<div role="group">${items.map(item)}</div>`)}
    </div>`,
    dialog,
  );
  dialog.addEventListener("pointerdown", ({ target, button }) => {
    isPressed = true;
    // A right click beside the menu goes on to open another one.
    if (target === dialog && button !== 0) dialog.close();
  });
  dialog.addEventListener("click", (event) => event.target === dialog && choose("")(event));
  dialog.addEventListener("contextmenu", (event) => event.preventDefault());
  dialog.addEventListener("keydown", (event) => moveFocus(event, dialog));
  const closing = new AbortController();
  for (const kind of ["blur", "resize"]) {
    page.defaultView?.addEventListener(kind, () => dialog.close(), { signal: closing.signal });
  }
  dialog.showModal();
  const { clientWidth, clientHeight } = page.documentElement;
  dialog.style.left = `${fitted(x, dialog.offsetWidth, clientWidth)}px`;
  dialog.style.top = `${fitted(y, dialog.offsetHeight, clientHeight)}px`;
  return new Promise((resolve) => {
    dialog.addEventListener("close", () => {
      closing.abort();
      dialog.remove();
      resolve(dialog.returnValue === "" ? undefined : dialog.returnValue);
    });
  });
}

/** Where the menu begins along one axis: after the point, or else before it, or else as near as it fits. */
function fitted(point: number, size: number, room: number): number {
  const last = room - size - edge;
  if (point <= last) return point;
  return point - size >= edge ? point - size : Math.max(edge, last);
}

/** The arrow keys go through the items, and a letter to the next item that begins with it. */
function moveFocus(event: KeyboardEvent, dialog: HTMLDialogElement): void {
  const { key, target } = event;
  if (event.ctrlKey || event.altKey || event.metaKey) return;
  const all = [...dialog.querySelectorAll<HTMLElement>(".item:enabled")];
  const at = all.findIndex((each) => each === target);
  const onward = [...all.slice(at + 1), ...all];
  const next =
    { ArrowDown: onward[0], ArrowUp: all.at(at - 1), Home: all[0], End: all.at(-1) }[key] ??
    onward.find(({ innerText }) => innerText.charAt(0).toLowerCase() === key.toLowerCase());
  if (next !== undefined || key === "Tab") event.preventDefault();
  if (key === "Tab") dialog.close();
  next?.focus();
}

/**
 * Tells whether the page has the keyboard focus. For VS Code, the panel is the active editor even
 * while the user types elsewhere. The panel must not take those keys for its own.
 */
export function watchFocus(onChange: (hasFocus: boolean) => void): void {
  window.addEventListener("focus", () => onChange(true));
  window.addEventListener("blur", () => onChange(false));
  if (document.hasFocus()) onChange(true);
}

/**
 * Gives the focus back to the element that had it last. The browser forgets this element while the user
 * types in one of VS Code's lists, and the arrow keys would then lead nowhere.
 */
export function restoreFocusOnReturn(): void {
  let last: HTMLElement | SVGElement | undefined;
  document.addEventListener("focusin", ({ target }) => {
    if (target instanceof HTMLElement || target instanceof SVGElement) last = target;
  });
  window.addEventListener("focus", () => {
    if (document.activeElement === document.body) last?.focus({ preventScroll: true });
  });
}

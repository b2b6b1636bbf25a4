/** The arrows, Home and End go from one submission to the next. */
export function listenToMarksKeys(main: HTMLElement): void {
  main.addEventListener("keydown", (event) => {
    const { key, target, ctrlKey, metaKey, altKey, shiftKey } = event;
    if (!(target instanceof HTMLElement) || ctrlKey || metaKey || altKey || shiftKey) return;
    const row = target.closest(".submission");
    if (row === null) return;
    const names = [...main.querySelectorAll<HTMLElement>(".submission .name")];
    const at = names.findIndex((name) => row.contains(name));
    const steps: Readonly<Record<string, number>> = {
      ArrowDown: at + 1,
      ArrowUp: at - 1,
      Home: 0,
      End: names.length - 1,
    };
    const next = names[steps[key] ?? -1];
    if (!(key in steps)) return;
    event.preventDefault();
    next?.focus();
  });
}

/** Whether a press begins a drag. On a Mac, Ctrl+click is a press of the main button, but opens the context menu. */
export function beginsDrag({ button, ctrlKey }: PointerEvent): boolean {
  return button === 0 && !(ctrlKey && navigator.platform.startsWith("Mac"));
}

/**
 * Whether a pointer moves without its main button. A drag must end then: a native menu or dialog can take the
 * release, and no `pointerup` arrives.
 */
export function isReleased({ buttons }: PointerEvent): boolean {
  return (buttons & 1) === 0;
}

import { isReleased } from "./drag.ts";

/**
 * Gives an element all events of a pointer until the user lets go. No text is selected meanwhile: WebKit would
 * begin a selection as soon as the pointer leaves the element, even if that has `user-select: none`.
 */
export function capturePointer(element: Element, { pointerId }: PointerEvent): void {
  element.setPointerCapture(pointerId);
  const drag = new AbortController();
  const options = { capture: true, signal: drag.signal };
  document.addEventListener("selectstart", (event) => event.preventDefault(), options);
  document.addEventListener("pointermove", (event) => isReleased(event) && drag.abort(), options);
  for (const end of ["pointerup", "pointercancel"]) {
    document.addEventListener(end, () => drag.abort(), options);
  }
}

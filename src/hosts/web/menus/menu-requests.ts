import { argumentFields } from "../../../commands/index.ts";
import type { ContextValues } from "../../../commands/index.ts";

/** The user asks for the menu of something, at a point of its page. */
export interface MenuRequest {
  /** What the element and those around it say of themselves, in `data-vscode-context`. */
  readonly about: ContextValues;
  readonly x: number;
  readonly y: number;
}

/** A finger that rests this long, and moves less than this many pixels, asks for the menu. */
const longPress = { millis: 500, slack: 10 };

/** Listens for a right click, the menu key and a long press. `open` returns false if there is no menu. */
export function onMenuRequest(page: Document, open: (request: MenuRequest) => boolean): void {
  page.addEventListener("contextmenu", (event) => {
    const about = aboutOf(eventTargetElement(event, page));
    // Selected words keep the browser's menu, which can copy them.
    if (about["preventDefaultContextMenuItems"] === false) return;
    if (open({ about, x: event.clientX, y: event.clientY })) event.preventDefault();
  });
  // A Mac sends no `contextmenu` for these keys.
  page.addEventListener("keydown", (event) => {
    const element = eventTargetElement(event, page);
    const isMenuKey = event.key === "ContextMenu" || (event.key === "F10" && event.shiftKey);
    if (!isMenuKey || element === null) return;
    const { left, top, width, height } = element.getBoundingClientRect();
    const middle = { x: left + width / 2, y: top + height / 2 };
    if (open({ about: aboutOf(element), ...middle })) event.preventDefault();
  });
  // Safari sends none for a finger.
  page.addEventListener("pointerdown", (down) => {
    const element = eventTargetElement(down, page);
    if (down.pointerType === "mouse" || !down.isPrimary || element === null) return;
    // A message may have arrived before the press is long.
    const about = aboutOf(element);
    afterLongPress(down, page, () => {
      if (!open({ about, x: down.clientX, y: down.clientY })) return;
      // The press must not go on as a lasso, or as a drag of the playhead.
      element.dispatchEvent(new PointerEvent("pointercancel", { bubbles: true }));
    });
  });
}

function afterLongPress(down: PointerEvent, page: Document, pressed: () => void): void {
  const ending = new AbortController();
  const end = () => {
    clearTimeout(timer);
    ending.abort();
  };
  const timer = setTimeout(() => {
    end();
    pressed();
  }, longPress.millis);
  const moved = ({ clientX: x, clientY: y }: PointerEvent) => {
    if (Math.hypot(x - down.clientX, y - down.clientY) > longPress.slack) end();
  };
  const options = { capture: true, signal: ending.signal };
  page.addEventListener("pointermove", moved, options);
  for (const kind of ["pointerup", "pointercancel", "pointerdown"]) {
    page.addEventListener(kind, end, options);
  }
}

/** The target of an event. A frame has its own class of elements. */
export function eventTargetElement(
  { target }: Event,
  { defaultView: view }: Document,
): Element | null {
  return view !== null && target instanceof view.Element ? target : null;
}

/** As in VS Code, an element's own values win over those of the elements around it. */
function aboutOf(element: Element | null): ContextValues {
  if (element === null) return {};
  const own: unknown = JSON.parse(element.getAttribute("data-vscode-context") ?? "{}");
  return { ...aboutOf(element.parentElement), ...argumentFields(own) };
}

import { html, render, type TemplateResult } from "lit";
import { icon } from "./icon.ts";

/** What a dialog shows below its title. `draw` shows it again after a change. */
export type DialogContent<Answer> = (
  answer: (given?: Answer) => void,
  draw: () => void,
) => TemplateResult;

/**
 * Shows a dialog until it has an answer. Returns undefined if the user closes it. The element with `autofocus`
 * gets the focus.
 */
export function showDialog<Answer>(
  title: string,
  content: DialogContent<Answer>,
): Promise<Answer | undefined> {
  const focused = focusedElements(document);
  const dialog = document.body.appendChild(document.createElement("dialog"));
  dialog.ariaLabel = title;
  let given: Answer | undefined;
  const answer = (value?: Answer) => {
    given = value;
    dialog.close();
  };
  const draw = () => {
    const view = html`<div class="dialog-head">
        <h2>${title}</h2>
        <button class="plain" aria-label="Close" @click=${() => answer()}>${icon("close")}</button>
      </div>
      ${content(answer, draw)}`;
    render(view, dialog);
  };
  closeByBackdrop(dialog);
  draw();
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.addEventListener("close", () => {
      dialog.remove();
      // The browser gives the focus back only to a frame, and not to the element in it.
      for (const element of focused) element.focus({ preventScroll: true });
      resolve(given);
    });
  });
}

/** The element that has the focus, after the frame around it. */
function focusedElements(page: Document | null): readonly HTMLOrSVGElement[] {
  const focused = page?.querySelector<HTMLElement>(":focus");
  const { activeElement } = page ?? {};
  if (activeElement instanceof HTMLIFrameElement) {
    return [activeElement, ...focusedElements(activeElement.contentDocument)];
  }
  return focused == null ? [] : [focused];
}

function closeByBackdrop(dialog: HTMLDialogElement): void {
  // A user who selects a text may let go outside the dialog. That is a click too.
  let wasOutside = false;
  const isOutside = ({ clientX: x, clientY: y }: MouseEvent) => {
    const { left, right, top, bottom } = dialog.getBoundingClientRect();
    return x < left || x > right || y < top || y > bottom;
  };
  dialog.addEventListener("pointerdown", (event) => (wasOutside = isOutside(event)));
  dialog.addEventListener("click", ({ target }) => {
    if (wasOutside && target === dialog) dialog.close();
  });
}

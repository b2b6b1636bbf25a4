import { html, nothing, render } from "lit";
import { icon } from "./icon.ts";

export interface NoticeButton {
  readonly label: string;
  readonly press: () => void;
}

/** A notice that is on the screen. */
export interface ShownNotice {
  change(text: string): void;
  close(): void;
}

const icons = {
  information: "info",
  warning: "warning",
  error: "error",
  done: "check",
  progress: "loading codicon-modifier-spin",
};

/** A further notice takes the place of the oldest one. */
const maxNotices = 3;

const container = document.body.appendChild(document.createElement("aside"));
container.className = "notices";
container.ariaLabel = "Notifications";
container.ariaLive = "polite";

/** Shows a text until the user closes it, or presses one of its buttons. The same text is shown only once. */
export function showNotice(
  kind: keyof typeof icons,
  first: string,
  buttons: readonly NoticeButton[],
): ShownNotice {
  makeRoomFor(first);
  const notice = container.appendChild(document.createElement("div"));
  notice.className = `notice ${kind}`;
  const close = () => notice.remove();
  notice.addEventListener("keydown", ({ key }) => key === "Escape" && close());
  const button = ({ label, press }: NoticeButton) => {
    const pressed = () => {
      close();
      press();
    };
    return html`<button class="button" @click=${pressed}>${label}</button>`;
  };
  const change = (text: string) => {
    const view = html`${icon(icons[kind])}
      <p>${text}</p>
      <button class="plain" aria-label="Close" @click=${close}>${icon("close")}</button>
      ${buttons.length === 0 ? nothing : html`<div class="buttons">${buttons.map(button)}</div>`}`;
    render(view, notice);
  };
  change(first);
  return { change, close };
}

/** A warning is about what the page showed at the time, so it must not cover what a later link opens. */
export function closeWarnings(): void {
  for (const notice of container.querySelectorAll(".notice.warning")) notice.remove();
}

/** The notice of a running task stays, because it has the button that cancels the task. */
function makeRoomFor(text: string): void {
  const shown = [...container.querySelectorAll(".notice:not(.progress)")];
  const same = shown.find((notice) => notice.querySelector("p")?.textContent === text);
  (same ?? shown.at(-maxNotices))?.remove();
}

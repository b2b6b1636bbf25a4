import { render } from "lit";
import { connectToHost } from "../../../../views/frame/view/index.ts";
import { ListState } from "./list-state.ts";
import type { Checklist } from "./protocol.ts";
import { checklistView, type ListActions } from "./view/checklist-view.ts";
import type { ChecklistRequest } from "./decode-request.ts";

const host = connectToHost<ChecklistRequest, Checklist>();
const main = document.createElement("main");
main.className = "checklist";
document.body.append(main);

const state = new ListState(host.savedState);
let shown: Checklist | undefined;
let drawnHeight = 0;

const actions: ListActions = {
  press(key) {
    if (shown === undefined || shown.pressed?.includes(key) === true) return;
    shown = { ...shown, pressed: [...(shown.pressed ?? []), key] };
    state.press(key);
    host.send({ kind: "press", key });
    draw();
  },
  open(id) {
    state.open(id);
    draw();
  },
  next() {
    state.next();
    draw();
    revealStart(main.querySelector(".is-opened"));
  },
  type(id, question, answer) {
    state.type(id, answer);
    host.send({ kind: "typed", question, answer });
    const hasGrown = main.scrollHeight > drawnHeight;
    draw();
    if (hasGrown) revealEnd(main.querySelector(".is-opened"), main.querySelector("label"));
  },
};

host.listen((checklist) => {
  shown = checklist;
  state.take(checklist, document.hasFocus() && main.querySelector("textarea:focus") !== null);
  if (checklist.opens !== undefined) {
    state.open(checklist.opens);
    host.send({ kind: "opened" });
  }
  draw();
});

// A zoom makes the open step higher and the list lower.
window.addEventListener("resize", () =>
  revealEnd(main.querySelector(".is-opened:has(.primary)"), main.querySelector("label")),
);

function draw(): void {
  if (shown === undefined) return;
  host.saveState(state.saved);
  const focused = document.activeElement;
  const hadFocus = document.hasFocus() && main.contains(focused);
  const before = main.querySelector(".is-opened");
  const wasDone = before?.matches(".is-done");
  render(checklistView(shown, state, actions), main);
  drawnHeight = main.scrollHeight;
  const opened = main.querySelector(".is-opened:has(.primary)");
  if (opened !== before) revealEnd(opened);
  else if (!wasDone && opened?.matches(".is-done"))
    revealEnd(opened, opened.querySelector("label"));
  // A button goes away when its step is done. The keyboard then goes on with its question, or the next step.
  if (hadFocus && focused?.isConnected === false)
    main.querySelector<HTMLElement>("textarea, .primary")?.focus();
}

/**
 * Scrolls down to the end of a step, but keeps the start of `question` in sight. `scrollIntoView` would also scroll
 * the parts of VS Code around this page.
 */
function revealEnd(step: Element | null, question?: Element | null): void {
  const below = (step?.getBoundingClientRect().bottom ?? 0) - main.clientHeight;
  const distance = Math.min(below, question?.getBoundingClientRect().top ?? Infinity);
  if (distance > 0) main.scrollBy(0, Math.floor(distance));
}

/** Scrolls up to the start of a step, but keeps its end in sight. */
function revealStart(step: Element | null): void {
  const { top = 0, bottom = 0 } = step?.getBoundingClientRect() ?? {};
  const distance = Math.max(top, bottom - main.clientHeight);
  if (distance < 0) main.scrollBy(0, Math.ceil(distance));
}

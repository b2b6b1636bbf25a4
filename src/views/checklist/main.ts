import { render } from "lit";
import { decodeChecklist } from "./decode-checklist.ts";
import type { ChecklistRequest } from "./protocol.ts";
import { checklistView } from "./view/checklist-view.ts";

declare function acquireVsCodeApi(): { postMessage(message: ChecklistRequest): void };

const host = acquireVsCodeApi();
const main = document.createElement("main");
main.className = "checklist";
document.body.append(main);

window.addEventListener("message", ({ data }) => {
  const checklist = decodeChecklist(data);
  if (checklist === undefined) return;
  const focused = document.activeElement;
  const hadFocus = document.hasFocus() && main.contains(focused);
  render(
    checklistView(checklist, (key) => host.postMessage({ kind: "press", key })),
    main,
  );
  // A button goes away when its step is done. The keyboard then goes on with the next step.
  if (hadFocus && focused?.isConnected === false)
    main.querySelector<HTMLElement>(".primary")?.focus();
});
host.postMessage({ kind: "ready" });

import { render } from "lit";
import { connectToHost } from "../frame/view/index.ts";
import type { Checklist } from "./protocol.ts";
import { checklistView } from "./view/checklist-view.ts";
import type { ChecklistRequest } from "./decode-request.ts";

const host = connectToHost<ChecklistRequest, Checklist>();
const main = document.createElement("main");
main.className = "checklist";
document.body.append(main);

host.listen((checklist) => {
  const focused = document.activeElement;
  const hadFocus = document.hasFocus() && main.contains(focused);
  render(
    checklistView(checklist, (key) => host.send({ kind: "press", key })),
    main,
  );
  // A button goes away when its step is done. The keyboard then goes on with the next step.
  if (hadFocus && focused?.isConnected === false)
    main.querySelector<HTMLElement>(".primary")?.focus();
});

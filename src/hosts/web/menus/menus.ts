import { html } from "lit";
import { currentContextKeys, type ContextValues } from "../../../commands/index.ts";
import { showDialog } from "../ui/dialog.ts";
import type { WebContext } from "../window/web-context.ts";
import { chooseInMenu } from "./context-menu.ts";
import {
  findKeybinding,
  listKeybindings,
  menuGroups,
  type PanelContributions,
} from "./contributions.ts";
import { eventTargetElement, onMenuRequest, type MenuRequest } from "./menu-requests.ts";

/** tools/build/web-page.ts puts the value into the script. */
declare const contributedToPanel: PanelContributions;

/** Gives the panel the context menus and the keys that it has in VS Code. */
export function installMenusAndKeys(context: WebContext): void {
  const { host, panel, shell } = context;
  shell.add({
    area: "menu",
    label: "Leave Out a Rule of Raft…",
    icon: "law",
    press: () => host.execute("raftLab.leaveOutRule"),
  });
  const label = "Menus and Keys";
  const press = () => showDialog(label, () => keyTable(context));
  shell.add({ area: "menu", label, icon: "record-keys", press });
  listenForKeys(document, context);
  void panel.frame.loaded.then((page) => {
    listenForKeys(page, context);
    return onMenuRequest(page, (request) => openMenu(request, page, context));
  });
}

/** Only the commands that this page has. */
function offered({ host }: WebContext): PanelContributions {
  const { items, keys } = contributedToPanel;
  const isHere = ({ command }: { readonly command: string }) => host.has(command);
  return { items: items.filter(isHere), keys: keys.filter(isHere) };
}

function contextsOfPage({ lab, panel }: WebContext): ContextValues {
  // A simulation nearly always waits behind a lesson or a saved run. Its commands would only be refused.
  const behind = ["running", "hasRunning", "hasCrashed", "hasFaults"];
  return {
    ...currentContextKeys(lab, panel, true),
    ...(panel.otherRun && Object.fromEntries(behind.map((name) => [`raftLab.${name}`, false]))),
    webviewId: "raftLab.panel",
    activeWebviewPanelId: "raftLab.panel",
  };
}

function openMenu(request: MenuRequest, page: Document, context: WebContext): boolean {
  const { about } = request;
  // Android reports a long press as a right click too.
  if (page.querySelector("dialog[open]") !== null) return true;
  const groups = menuGroups(offered(context), { ...about, ...contextsOfPage(context) });
  if (groups.length === 0) return false;
  void chooseInMenu(page, request, groups).then(
    (command) => command && context.host.execute(command, about),
  );
  return true;
}

function listenForKeys(page: Document, context: WebContext): void {
  page.addEventListener("keydown", (event) => {
    const isCovered = [document, page].some((each) =>
      each.querySelector("dialog[open], :popover-open"),
    );
    const field = "input, textarea, select";
    // The space bar presses a button.
    const taker = event.key === " " ? `${field}, button, summary` : field;
    if (event.defaultPrevented || isCovered || eventTargetElement(event, page)?.closest(taker))
      return;
    if (event.key === "Escape") context.shell.showAsSlide(false);
    const bound = findKeybinding(event, offered(context), contextsOfPage(context));
    if (bound === undefined) return;
    event.preventDefault();
    const { command, args } = bound;
    void context.host.execute(command, ...(args === undefined ? [] : [args]));
  });
}

function keyTable(context: WebContext) {
  const rows = listKeybindings(offered(context)).map(({ title, keys }) => {
    return html`<div>
      <dt>${title}</dt>
      <dd>${keys.map((key) => html`<kbd>${key}</kbd>`)}</dd>
    </div>`;
  });
  return html`<div class="key-list" tabindex="0" autofocus>
    <p>
      ${"Each node, link, message, entry and bookmark has a menu. Right-click it, hold a finger on it, or press Shift+F10."}
    </p>
    <dl>${rows}</dl>
  </div>`;
}

import { html, nothing, type TemplateResult } from "lit";
import { isPrimaryTool, type ToolButton } from "../toolbar-layout.ts";
import type { Tool } from "../toolbar-tools.ts";

/** The buttons of the player have their icons beside their words. */
const withIcon: ReadonlySet<Tool["command"]> = new Set(["playOrPause"]);

const submitting: ReadonlySet<Tool["command"]> = new Set(["submitEntry", "submitEntryToNode"]);

/** With the attribute `disabled`, Restart would lose the focus as soon as it has been pressed. */
export function toolButton(button: ToolButton, run: (tool: Tool) => void): TemplateResult {
  const { command, icon, label, key, isEnabled } = button;
  const title = key === "" ? button.title : `${button.title} (${key})`;
  const isMain = isPrimaryTool(button) || command === "healEverything" || command === "goLive";
  const sign = label === "" || withIcon.has(command) ? toolIcon(icon) : nothing;
  // The box has proposed the next entry by the second click of a double click.
  const click = ({ detail }: MouseEvent) => {
    if (isEnabled && !(detail === 2 && submitting.has(command))) run(button);
  };
  return html`<button
    class=${isMain ? "tool is-button is-primary" : "tool is-button"}
    data-command=${command}
    title=${title}
    aria-label=${title.includes(label) ? title : `${label}, ${title}`}
    aria-disabled=${String(!isEnabled)}
    @click=${click}
  >
    ${sign}${label}
  </button>`;
}

export function menuItem(tool: Tool, run: (tool: Tool) => void): TemplateResult {
  return html`<button
    class="item"
    role="menuitem"
    tabindex="-1"
    data-command=${tool.command}
    @click=${() => run(tool)}
  >
    ${toolIcon(tool.icon)}<span>${tool.title}</span>${tool.key ? html`<kbd>${tool.key}</kbd>` : null}
  </button>`;
}

export function toolIcon(name: string): TemplateResult {
  return html`<i class=${`codicon codicon-${name}`} aria-hidden="true"></i>`;
}

import manifest from "../../package.json" with { type: "json" };
import texts from "../../package.nls.json" with { type: "json" };
import type { PanelContributions } from "../../src/hosts/web/menus/contributions.ts";

/** The panel's context menus and keys in package.json, for the web page. */
export function contributedToPanel(): PanelContributions {
  const { commands, menus, keybindings } = manifest.contributes;
  const titles = new Map(Object.entries(texts).map(([name, text]) => [`%${name}%`, text]));
  const described = <Entry extends { readonly command: string }>(entry: Entry) => {
    const command = commands.find((each) => each.command === entry.command);
    const title = titles.get(command?.title ?? "");
    if (typeof title !== "string") throw new Error(`${entry.command} has no title`);
    return { ...entry, title, enablement: command?.enablement ?? "true" };
  };
  return {
    items: menus["webview/context"].map(described),
    // The other keys work in all of VS Code, and need Ctrl.
    keys: keybindings.filter(({ when }) => when.includes("raftLab.panel.focused")).map(described),
  };
}

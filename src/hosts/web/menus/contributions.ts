import { clauseHolds, type ContextValues } from "../../../commands/index.ts";

/** What package.json contributes to the panel. tools/build/web-menus.ts takes it from there. */
export interface PanelContributions {
  readonly items: readonly ContributedItem[];
  readonly keys: readonly ContributedKey[];
}

interface ContributedCommand {
  readonly command: string;
  readonly title: string;
  readonly when: string;
  readonly enablement: string;
}

interface ContributedItem extends ContributedCommand {
  /** The group's name and the item's position in it, such as `1_life@2`. */
  readonly group: string;
}

interface ContributedKey extends ContributedCommand {
  readonly key: string;
  readonly args?: unknown;
}

export interface MenuItem {
  readonly command: string;
  readonly title: string;
  readonly isEnabled: boolean;
}

/** The groups of a context menu, in VS Code's order. */
export function menuGroups(
  { items }: PanelContributions,
  contexts: ContextValues,
): readonly (readonly MenuItem[])[] {
  const shown = items
    .filter(({ when }) => clauseHolds(when, contexts))
    .toSorted((one, other) => one.group.localeCompare(other.group, "en", { numeric: true }));
  return [...Map.groupBy(shown, ({ group }) => group.split("@")[0]).values()].map((group) =>
    group.map(({ command, title, enablement }) => {
      return { command, title, isEnabled: clauseHolds(enablement, contexts) };
    }),
  );
}

/** The parts of a keyboard event that say which key it is. */
export type PressedKey = Readonly<
  Record<"key" | "code", string> & Record<"shiftKey" | "ctrlKey" | "altKey" | "metaKey", boolean>
>;

/** What a key does now. With Ctrl, Alt or the command key, it is the browser's. */
export function findKeybinding(
  pressed: PressedKey,
  { keys }: PanelContributions,
  contexts: ContextValues,
): ContributedKey | undefined {
  if (pressed.ctrlKey || pressed.altKey || pressed.metaKey) return undefined;
  const name = nameOf(pressed);
  return keys.findLast(
    ({ key, when, enablement }) =>
      key === name && clauseHolds(when, contexts) && clauseHolds(enablement, contexts),
  );
}

/** The name of a key in package.json. */
function nameOf({ key, code, shiftKey }: PressedKey): string {
  // Keyboards differ in which signs need Shift, so the sign alone counts.
  if (key === ":") return "shift+;";
  if (key !== " " && key.toLowerCase() === key.toUpperCase()) return key;
  // A keyboard of another alphabet has our letters in their usual positions.
  const letter = key > "z" && code.startsWith("Key") ? code.slice("Key".length) : key;
  return `${shiftKey ? "shift+" : ""}${key === " " ? "space" : letter.toLowerCase().replace("arrow", "")}`;
}

/** Each command with its keys, as the user reads them. */
export function listKeybindings({ keys }: PanelContributions) {
  const capital = (part: string) => part.charAt(0).toUpperCase() + part.slice(1);
  const spelt = (key: string) => (key === "shift+;" ? ":" : key.split("+").map(capital).join("+"));
  return [...Map.groupBy(keys, ({ title }) => title)].map(([title, same]) => {
    return { title, keys: same.map(({ key }) => spelt(key)) };
  });
}

import { commands, debug, window } from "vscode";
import {
  calledBy,
  clauseHolds,
  type ContextValues,
  type PickItem,
} from "../../../commands/index.ts";
import { pickOne } from "../ui/ask.ts";
import { inMoreKey } from "../ui/manifest.ts";

/** The parts of package.json that More… reads, as VS Code has loaded them. */
export interface PaletteContributions {
  readonly commands: readonly {
    readonly command: string;
    /** A translated title comes with its original. */
    readonly title: string | { readonly value: string };
    readonly enablement?: string;
  }[];
  readonly menus: {
    readonly commandPalette: readonly {
      readonly command: string;
      readonly when: string;
      readonly group?: string;
    }[];
  };
}

interface MoreItem extends PickItem {
  /** Missing in a heading. */
  readonly command?: string;
  readonly argument?: unknown;
}

/** Lets the user choose one of the commands that would crowd the palette, and runs it. */
export async function showMore(
  contributions: PaletteContributions,
  contexts: ContextValues,
): Promise<unknown> {
  const items = moreItems(contributions, {
    ...contexts,
    editorLangId: window.activeTextEditor?.document.languageId,
    debugType: debug.activeDebugSession?.type,
  });
  const chosen = await pickOne({
    title: "More Commands of Raft Lab",
    placeholder: "Type to search the commands that you can use now",
    items,
    active: undefined,
  });
  return chosen?.command === undefined
    ? undefined
    : await commands.executeCommand(chosen.command, chosen.argument, calledBy("more"));
}

/** The palette's entries that have a group, and whose conditions hold once `inMoreKey` is true. */
export function moreItems(
  contributions: PaletteContributions,
  contexts: ContextValues,
): readonly MoreItem[] {
  const holds = (clause: string) => clauseHolds(clause, { ...contexts, [inMoreKey]: true });
  return Object.entries(groupHeadings()).flatMap(([group, heading]) => {
    const items: MoreItem[] = contributions.menus.commandPalette
      .filter((entry) => entry.group === group && holds(entry.when))
      .flatMap((entry) => contributions.commands.filter(({ command }) => command === entry.command))
      .filter(({ enablement = "true" }) => holds(enablement))
      .map(({ command, title }) => ({
        command,
        label: typeof title === "string" ? title : title.value,
      }));
    if (group === "cluster" && holds("raftLab.running && !raftLab.ownNodes && !raftLab.simulation"))
      items.push({
        label: "Start Over…",
        command: "raftLab.startCluster",
        argument: { isAgain: true },
      });
    return items.length === 0 ? [] : [{ label: heading, isHeading: true }, ...items];
  });
}

/** In the order of the list: first the groups that appear only while the user works with them. */
function groupHeadings(): Readonly<Record<string, string>> {
  return {
    shown: "On the panel",
    cluster: "Cluster",
    go: "Your Go lab",
    learn: "Learn and teach",
    run: "Runs",
    logs: "Logs",
    ownNodes: "Your own nodes",
    help: "Troubleshooting",
  };
}

import { commands, l10n, QuickPickItemKind, Uri, type QuickPickItem } from "vscode";
import { rules, type RuleId } from "../../../raft/index.ts";
import type { Played, Simulated } from "../ui/api.ts";
import { ruleArgument } from "../ui/arguments.ts";
import { pickOne } from "../ui/ask.ts";
import type { CommandId } from "../ui/manifest.ts";
import { refuse, type Refused } from "../ui/notifications.ts";
import type { ClusterPanel } from "../window/panel.ts";
import type { Parts } from "../window/parts.ts";
import { experiments } from "./experiments.ts";
import { isRule } from "./simulation-choices.ts";
import { startSimulation } from "./start-simulation.ts";

/**
 * Shows what goes wrong without a rule of Raft. If the user can cause the harm, this starts a simulation that
 * says how. Otherwise it plays the rule's scenario.
 */
export async function leaveOutRule(
  raw: unknown,
  parts: Pick<Parts, "lab"> & {
    readonly extension: Pick<Parts["extension"], "extensionUri">;
    readonly panel: Pick<ClusterPanel, "show">;
  },
): Promise<Simulated | Played | Refused | undefined> {
  const rule = ruleArgument(raw) ?? (await askRule());
  if (rule === undefined) return undefined;
  if (!isRule(rule)) return refuse(l10n.t("There is no rule {0}.", rule));
  if (experiments()[rule].moves !== undefined) {
    return startSimulation({ size: 5, without: [rule] }, parts);
  }
  const scenario = Uri.joinPath(parts.extension.extensionUri, "scenarios", `without-${rule}.raft`);
  return commands.executeCommand("raftLab.playScenario" satisfies CommandId, scenario);
}

interface RuleItem extends QuickPickItem {
  /** Missing in the heading of a group. */
  readonly id?: RuleId;
}

async function askRule(): Promise<RuleId | undefined> {
  const all = experiments();
  const group = (label: string, hasMoves: boolean): readonly RuleItem[] => [
    { label, kind: QuickPickItemKind.Separator },
    ...rules
      .filter(({ id }) => (all[id].moves !== undefined) === hasMoves)
      .map(({ id, section }) => {
        const { name, harm } = all[id];
        return { id, label: name, description: section, detail: l10n.t("Without it, {0}", harm) };
      }),
  ];
  const chosen = await pickOne({
    title: l10n.t("Leave Out a Rule of Raft"),
    placeholder: l10n.t("Which rule should the nodes ignore?"),
    items: [...group(l10n.t("Try it yourself"), true), ...group(l10n.t("Watch it happen"), false)],
    active: undefined,
  });
  return chosen?.id;
}

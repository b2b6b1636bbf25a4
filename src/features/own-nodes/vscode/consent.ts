import { l10n, workspace, type Memento, type Uri } from "vscode";
import { visible } from "../../../cluster/index.ts";
import { commandLinesOf, setupName, type Setup } from "../index.ts";
import { notifyWithButtons } from "../../../hosts/vscode/ui/notifications.ts";

/**
 * Shows what would run, unless the user has agreed to exactly that before. `edit`: they want to change the
 * file first. Undefined: they have cancelled.
 */
export async function askConsentToRun(
  setup: Setup,
  file: Uri,
  memento: Memento,
): Promise<"start" | "edit" | undefined> {
  const task = setup.tasks === undefined ? "" : ` task ${setup.tasks.chosen}`;
  const key = `raftLab.ownNodes.agreed ${file.fsPath}${task}`;
  const [agreed, text] = [memento.get(key), launchText(setup)];
  if (agreed === text) return "start";
  const name = workspace.asRelativePath(file);
  const question =
    agreed === undefined
      ? l10n.t("Start the nodes of {0}?", name)
      : l10n.t("{0} has changed. Start its nodes?", name);
  const buttons = [
    { label: l10n.t("Start"), answer: "start" },
    { label: l10n.t("Edit {0}", setupName), answer: "edit" },
  ] as const;
  const detail = `${text}\n\n${l10n.t("These programs run with your permissions on this computer.")}`;
  const chosen = await notifyWithButtons("information", question, buttons, { modal: true, detail });
  if (chosen?.answer === "start") await memento.update(key, text);
  return chosen?.answer;
}

/** All of a setup that decides what runs. Nothing is shortened, because the user agrees to this text. */
function launchText(setup: Setup): string {
  const { wire, nodes, project, folder, copy, files } = setup;
  const ids = nodes.flatMap(({ id }) => id ?? []);
  const lines = [
    l10n.t("The nodes run:"),
    ...commandLinesOf(setup),
    "",
    copy ? l10n.t("Each in its own copy of {0}", project) : l10n.t("Project: {0}", project),
    ...(folder === "." ? [] : [l10n.t("Working folder: {0}", folder)]),
    l10n.t("Wire: {0}", wire),
    ...(ids.length === 0 ? [] : [l10n.t("Ids: {0}", ids.join(", "))]),
    ...Object.entries(files).map(([name, text]) =>
      l10n.t("Each node gets the file {0}: {1}", name, text),
    ),
  ];
  // A line break in a word could push the rest of a command out of sight.
  return lines.map(visible).join("\n");
}

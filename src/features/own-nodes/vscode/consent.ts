import { workspace, type Memento, type Uri } from "vscode";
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
    agreed === undefined ? `Start the nodes of ${name}?` : `${name} has changed. Start its nodes?`;
  const buttons = [
    { label: "Start", answer: "start" },
    { label: `Edit ${setupName}`, answer: "edit" },
  ] as const;
  const detail = `${text}\n\nThese programs run with your permissions on this computer.`;
  const chosen = await notifyWithButtons("information", question, buttons, { modal: true, detail });
  if (chosen?.answer === "start") await memento.update(key, text);
  return chosen?.answer;
}

/** All of a setup that decides what runs. Nothing is shortened, because the user agrees to this text. */
function launchText(setup: Setup): string {
  const { wire, nodes, project, folder, copy, files } = setup;
  const ids = nodes.flatMap(({ id }) => id ?? []);
  const lines = [
    "The nodes run:",
    ...commandLinesOf(setup),
    "",
    copy ? `Each in its own copy of ${project}` : `Project: ${project}`,
    ...(folder === "." ? [] : [`Working folder: ${folder}`]),
    `Wire: ${wire}`,
    ...(ids.length === 0 ? [] : [`Ids: ${ids.join(", ")}`]),
    ...Object.entries(files).map(([name, text]) => `Each node gets the file ${name}: ${text}`),
  ];
  // A line break in a word could push the rest of a command out of sight.
  return lines.map(visible).join("\n");
}

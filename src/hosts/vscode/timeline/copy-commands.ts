import { env, l10n } from "vscode";
import { entryArgument, nodeArgument } from "../ui/arguments.ts";
import { refuse } from "../ui/notifications.ts";
import type { Parts } from "../window/parts.ts";
import { selectedEntry, selectedNode } from "../ui/selected.ts";

/** Copies the state of a node as text, with the names of Figure 2. */
export async function copyNodeState(raw: unknown, { panel }: Parts): Promise<unknown> {
  const { session } = panel;
  const node = nodeArgument(raw) ?? selectedNode(session);
  const text = node === null ? undefined : session?.textOf(node);
  if (text === undefined) return refuse(l10n.t("Select a node in the cluster panel first."));
  await env.clipboard.writeText(text);
  return { text };
}

/** Copies the command of an entry. */
export async function copyEntry(raw: unknown, { panel }: Parts): Promise<unknown> {
  const { session } = panel;
  const index = entryArgument(raw) ?? selectedEntry(session);
  const text = index === null ? undefined : session?.commandAt(index);
  if (text === undefined) return refuse(l10n.t("Select an entry in the cluster panel first."));
  await env.clipboard.writeText(text);
  return { text };
}

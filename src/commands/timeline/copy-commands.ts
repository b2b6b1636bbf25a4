import { entryArgument, nodeArgument } from "../host/arguments.ts";
import type { CommandParts } from "../lab/command.ts";
import { selectedEntry, selectedNode } from "../lab/selected.ts";

/** Copies the state of a node as text, with the names of Figure 2. */
export async function copyNodeState(raw: unknown, { host, panel }: CommandParts): Promise<unknown> {
  const { session } = panel;
  const node = nodeArgument(raw) ?? selectedNode(session);
  const text = node === null ? undefined : session?.textOf(node);
  if (text === undefined) return host.refuse(host.say("Select a node in the cluster panel first."));
  await host.copy(text);
  return { text };
}

/** Copies the command of an entry. */
export async function copyEntry(raw: unknown, { host, panel }: CommandParts): Promise<unknown> {
  const { session } = panel;
  const index = entryArgument(raw) ?? selectedEntry(session);
  const text = index === null ? undefined : session?.commandAt(index);
  if (text === undefined) {
    return host.refuse(host.say("Select an entry in the cluster panel first."));
  }
  await host.copy(text);
  return { text };
}

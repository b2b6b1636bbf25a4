import type { Setup } from "./setup/index.ts";
import type { WireNode } from "./wire.ts";

/** Replaces the ports and folders that we have made. An address of the setup stays: the student may have to change it. */
export function withNodeNames(
  text: string,
  setup: Pick<Setup, "copy"> & { readonly nodes: readonly { readonly address?: unknown }[] },
  nodes: readonly WireNode[],
  folders: readonly string[],
): string {
  // Backwards, because the folder of node 10 begins like that of node 1.
  for (const [node, { id, environment }] of [...nodes.entries()].toReversed()) {
    const [folder, shim] = [folders[node], environment?.["PYTHONPATH"]];
    if (folder) text = text.replaceAll(folder, () => `<${id}'s ${setup.copy ? "copy" : "folder"}>`);
    if (shim) text = text.replaceAll(shim, "<Raft Lab>");
  }
  return text.replaceAll(/\b(?:127\.0\.0\.1|localhost):(\d{1,5})\b/g, (found, port: string) => {
    const isIt = (address = "") => address.endsWith(`:${port}`);
    const own = nodes.findIndex(({ address }) => isIt(address));
    if (own !== -1) return setup.nodes[own]?.address === undefined ? `${nodes[own]?.id}` : found;
    return nodes.find((_, to) => nodes.some(({ reaches }) => isIt(reaches[to])))?.id ?? found;
  });
}

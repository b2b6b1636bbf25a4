import { commands } from "vscode";
import { accountsView } from "../ui/manifest.ts";

/** Brings the output of all nodes to the front. */
export async function showNodeOutput(): Promise<void> {
  await commands.executeCommand(`${accountsView}.focus`);
}

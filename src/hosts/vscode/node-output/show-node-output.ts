import { commands } from "vscode";
import { nodeOutputViewId } from "../ui/manifest.ts";

/** Brings the output of all nodes to the front. */
export async function showNodeOutput(): Promise<void> {
  await commands.executeCommand(`${nodeOutputViewId}.focus`);
}

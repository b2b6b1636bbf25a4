import { commands } from "vscode";
import { accountsView } from "../ui/manifest.ts";

/** Brings the accounts of all nodes to the front. */
export async function followAccounts(): Promise<void> {
  await commands.executeCommand(`${accountsView}.focus`);
}

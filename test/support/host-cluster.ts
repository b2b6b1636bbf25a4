/** Runs Raft Lab's commands from a test in the extension host, as a program does. */
import assert from "node:assert/strict";
import * as vscode from "vscode";
import type { RaftLabApi, Started } from "../../src/hosts/vscode/ui/api.ts";

/** @throws if the command does nothing, or is refused */
export async function run<T extends object>(command: string, argument?: unknown): Promise<T> {
  const answer = await vscode.commands.executeCommand<T | { refused: string } | undefined>(
    `raftLab.${command}`,
    argument,
  );
  assert(answer !== undefined, `${command} did nothing`);
  assert(
    !("refused" in answer),
    `${command} was refused: ${"refused" in answer && answer.refused}`,
  );
  return answer;
}

/** Starts a new cluster, and its first election. */
export async function startCluster(size: number): Promise<Started> {
  const extension = vscode.extensions.getExtension<RaftLabApi>("raft-lab.raft-lab");
  assert(extension, "VS Code does not know the extension");
  let hasElection = false;
  const listening = (await extension.activate()).onEvent(({ kind, seq }) => {
    hasElection = seq > 0 && (hasElection || kind === "roleChanged");
  });
  try {
    const started = await run<Started>("startCluster", { size, startAnew: true });
    // The command may return after the first election. A timeout would then depose the leader.
    if (!hasElection) await hastenElection();
    return started;
  } finally {
    listening.dispose();
  }
}

/** Saves the seconds until a timer runs out. A node may be faster and lead already, so a refusal is fine. */
export async function hastenElection(crashed?: string): Promise<void> {
  await vscode.commands.executeCommand("raftLab.timeOutNode", crashed === "n1" ? "n2" : "n1");
}

/** Changes a user setting of Raft Lab. `undefined` restores its default. */
export function changeSetting(name: string, value: unknown): Thenable<void> {
  return vscode.workspace
    .getConfiguration("raftLab")
    .update(name, value, vscode.ConfigurationTarget.Global);
}

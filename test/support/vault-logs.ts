import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join, sep } from "node:path";
import type { TestContext } from "node:test";
import { runCommandLine } from "../../src/entries/cli/command-line.ts";

/** A line of one of three nodes of Vault. Most such lines do not name their node. */
export interface VaultLine {
  readonly node: string;
  readonly time: Date;
  readonly text: string;
}

const address = (node: number) => `10.4.0.${node}:8201`;
const servers = [1, 2, 3].map((node) => `{Suffrage:Voter ID:n${node} Address:${address(node)}}`);
const starts = `initial configuration: index=1 servers="[${servers.join(" ")}]"`;
const enters = (node: number, role: string, more = "") =>
  `entering ${role.toLowerCase()} state: node="Node at ${address(node)} [${role}]"${more}`;

/** n1 leads, n3 starts again meanwhile, and then n2 replaces n1. The oldest line is first. */
export const vaultLines: readonly VaultLine[] = (
  [
    [0, 1, starts],
    [0.001, 1, enters(1, "Follower")],
    [0.5, 2, starts],
    [0.501, 2, enters(2, "Follower")],
    [1, 3, starts],
    [1.001, 3, enters(3, "Follower")],
    [6.001, 1, enters(1, "Candidate", " term=2")],
    [6.02, 1, "election won: term=2 tally=2"],
    [6.021, 1, enters(1, "Leader")],
    [30, 3, starts],
    [30.001, 3, enters(3, "Follower")],
    [90, 2, `heartbeat timeout reached, starting election: last-leader-addr=${address(1)}`],
    [90.001, 2, enters(2, "Candidate", " term=3")],
    [90.02, 2, "election won: term=3 tally=2"],
    [90.021, 2, enters(2, "Leader")],
    [91, 1, enters(1, "Follower", ` leader-address=${address(2)}`)],
  ] as const
).map(([seconds, node, sentence]) => {
  const time = new Date(Date.UTC(2025, 4, 6, 9) + Math.round(seconds * 1000));
  return {
    node: `n${node}`,
    time,
    text: `${time.toISOString()} [INFO]  storage.raft: ${sentence}`,
  };
});

export function vaultLogOf(node: string): string {
  return vaultLines.flatMap((line) => (line.node === node ? `${line.text}\n` : [])).join("");
}

/** A new folder with these files, which lasts until the test ends. */
export async function folderWith(
  t: TestContext,
  files: Readonly<Record<string, string | Buffer>>,
): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  for (const [name, content] of Object.entries(files)) {
    await mkdir(dirname(join(folder, name)), { recursive: true });
    await writeFile(join(folder, name), content);
  }
  return folder;
}

/** Writes files into a new folder, and runs a command on paths in it. The result does not name the folder. */
export async function runCommandOnFiles(
  t: TestContext,
  files: Readonly<Record<string, string | Buffer>>,
  command: string,
  ...paths: readonly string[]
): Promise<{ readonly code: number; readonly printed: string; readonly folder: string }> {
  const folder = await folderWith(t, files);
  let printed = "";
  const print = (text: string) =>
    (printed += text.replaceAll(folder + sep, "").replaceAll(sep, "/"));
  const words = [...command.split(" "), ...paths.map((path) => join(folder, path))];
  const code = await runCommandLine(words, {
    out: print,
    err: print,
    version: () => Promise.resolve("0"),
  });
  return { code, printed, folder };
}

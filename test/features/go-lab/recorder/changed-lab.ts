import assert from "node:assert/strict";
import { cp, mkdtemp, readFile, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** A file of the lab, a piece of its code, and what replaces the piece. `$&` stands for the piece itself. */
export type Change = readonly [file: string, piece: string, changed: string];

/** Copies the stand-in lab into a new folder, changes it, and adds these files to the package of Raft. */
export async function changedLab(
  changes: readonly Change[],
  added: readonly string[],
): Promise<string> {
  const root = await mkdtemp(join(tmpdir(), "raft-lab-changed-"));
  await cp(join(import.meta.dirname, "lab"), root, { recursive: true });
  for (const name of added) await cp(join(import.meta.dirname, name), join(root, "raft", name));
  for (const [file, piece, changed] of changes) {
    const text = await readFile(join(root, file), "utf8");
    assert(text.includes(piece), `${file} has no ${piece}`);
    await writeFile(join(root, file), text.replace(piece, changed));
  }
  return root;
}

export function raftFileChanges(pieces: readonly (readonly [string, string])[]): readonly Change[] {
  return pieces.map((piece) => ["raft/raft.go", ...piece]);
}

/** The changes that script_test.go needs: the nodes have no timers, and a test can wait for all that they do. */
export const scriptedTestChanges: readonly Change[] = [
  ["labrpc/labrpc.go", "rand.Intn(30)", "0"],
  ["raft/inside.go", "[]byte(fmt.Sprint(m.Command)))\n\t\t}", "$&\napplying.Done()"],
  ...raftFileChanges([
    ["go rf.tick()", ""],
    ["go func(i int) {", "busy.Add(1)\n$&\ndefer busy.Done()"],
    ["go func() {", "busy.Add(1)\n$&\ndefer busy.Done()"],
    [
      "go rf.sendSnapshot(i, args)",
      "busy.Add(1)\ngo func() {\ndefer busy.Done()\nrf.sendSnapshot(i, args)\n}()",
    ],
    ["rf.matchIndex[i]+1)\n\t\t\trf.send(i)", "rf.matchIndex[i]+1)"],
    ["message := ApplyMsg{}", "applying.Add(1)\n$&"],
  ]),
];

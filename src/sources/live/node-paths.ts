import { basename, dirname, join } from "node:path";
import type { Member } from "../../cluster/index.ts";
import { fileStem } from "./cluster-file.ts";

/** The files of one node, as absolute paths. */
export interface NodePaths {
  /** The node's output, in which it tells what it saw. */
  readonly nodeOutput: string;
  /** Everything that the node has saved, except the snapshot. The node starts from this file. */
  readonly wal: string;
  /** The snapshot, which replaces the entries that are gone from the wal. The file may not exist. */
  readonly snapshot: string;
  // We write the next three files from the wal, in the formats of raftos.
  readonly log: string;
  readonly storage: string;
  readonly stateMachine: string;
}

export function pathsOf(folder: string, member: Member): NodePaths {
  const stem = join(folder, fileStem(member));
  return {
    nodeOutput: join(folder, `${member.name}.log`),
    wal: `${stem}.wal`,
    snapshot: snapshotBeside(`${stem}.wal`),
    log: `${stem}.log`,
    storage: `${stem}.storage`,
    stateMachine: `${stem}.state_machine`,
  };
}

/** The path of the snapshot that belongs to a wal. */
export function snapshotBeside(wal: string): string {
  return join(dirname(wal), `${basename(wal, ".wal")}.snapshot`);
}

import { sep } from "node:path";
import {
  groupNodeFolders,
  logsOfNodeGroup,
  mayHoldOneNode,
  type InputDoubt,
  type LabLog,
} from "../../other-logs/index.ts";
import { inputDoubtsIn, withInputDoubts } from "./input-doubts.ts";
import { FoundFiles, logsFromAbove, type Search } from "./found-files.ts";

/** Passes the folders on, but holds back the logs of those that each hold one node. These come last, a cluster at a time. */
export async function* withNodesTogether(
  folders: AsyncIterable<FoundFiles>,
  { budget, isOneCluster }: Search,
): AsyncGenerator<FoundFiles> {
  const held: { path: string; logs: readonly LabLog[] }[] = [];
  /** A folder of which no log could be read may be that of another node. */
  const unread: InputDoubt[] = [];
  for await (const found of folders) {
    if (found.logs.length === 0) unread.push(...inputDoubtsIn(found));
    // On Windows, the user may have named the archive with backslashes.
    const below = found.below.replaceAll(sep, "/");
    // An archive of one node usually holds a folder of its own name: `n1.tar.gz/n1`.
    const path = below.replace(/(?<=^|\/)([^/]{1,255})(\.[a-z.]{3,6})\/\1(?=\/|$)/, "$1$2");
    if (found.texts.size === 0 && mayHoldOneNode({ path, logs: found.logs })) {
      held.push({ path, logs: logsFromAbove(found) });
      found.logs = [];
    }
    yield found;
  }
  if (budget.isExceeded) return;
  for (const group of groupNodeFolders(held, isOneCluster)) {
    const found = new FoundFiles("", null);
    const logs = isOneCluster ? group.flatMap((each) => each.logs) : logsOfNodeGroup(group);
    found.logs = logs.map((log) => withInputDoubts(log, unread));
    yield found;
  }
}

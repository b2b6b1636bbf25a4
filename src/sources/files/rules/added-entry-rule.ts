import type { Findings, ProblemKind } from "../../text/index.ts";
import type { LogDocument, NodeOutputDocument } from "../documents/documents.ts";
import { logOfName, type FolderView } from "../documents/folder-view.ts";
import { endIndexOf, entryOf } from "../documents/log-shape.ts";
import { commonEnd } from "./comparison.ts";
import { wholeLine } from "./log-lines-rule.ts";

const added: ProblemKind = {
  rule: "entry-not-from-leader",
  severity: "warning",
  certainty: "likely",
};

/**
 * Reports an entry of a leader's term that a follower has beyond the end of that leader's log.
 *
 * The logs alone prove nothing, because a leader sends an entry before it has saved it. So the output of both nodes
 * must show that they were idle before this entry, and no third log may have it.
 */
export function checkAddedEntries(view: FolderView, found: Findings): void {
  const nodes = view.nodeOutputs.flatMap((output) => idleNode(output, view) ?? []);
  for (const leader of nodes.filter(({ output, term }) => output.facts.ledAt.has(term))) {
    const { shape } = leader.log;
    const index = leader.lastIndex + 1;
    if (!shape.isWhole || endIndexOf(shape) !== index) continue;
    const holders = view.logs.filter((log) => entryOf(log.shape, index)?.term === leader.term);
    const follower = nodes.find(({ log }) => log === holders[0]);
    if (holders.length > 1 || follower?.lastIndex !== leader.lastIndex) continue;
    const { log } = follower;
    if (commonEnd(log, leader.log) !== index) continue;
    found.add(log.file, added, () => ({
      range: wholeLine(log, index - log.shape.firstIndex),
      text: `Entry ${index} has term ${leader.term}, but the log of ${leader.output.node}, the leader of that term, ends with entry ${leader.lastIndex}, and neither node's output mentions a later one. Was this line added? If not, the nodes had not finished writing their files.`,
      because: [
        {
          file: leader.log.file,
          range: wholeLine(leader.log, Math.max(0, shape.entries.length - 1)),
          message: "The leader's log ends here.",
        },
      ],
    }));
  }
}

/** A node whose output ends with all its entries committed. */
interface IdleNode {
  readonly output: NodeOutputDocument;
  readonly log: LogDocument;
  /** The term in which it committed the last one. */
  readonly term: number;
  readonly lastIndex: number;
}

function idleNode(output: NodeOutputDocument, view: FolderView): IdleNode | undefined {
  const { committed } = output.facts;
  const log = logOfName(view, output.node);
  if (committed === null || log === undefined) return undefined;
  const { index, term } = committed;
  const hasHadMore = output.lines.lines.some(({ term: current, said }) => {
    if (current === null || current < term) return false;
    return said.kind === "stores"
      ? said.last > index
      : said.kind === "started" && said.entries > index;
  });
  return hasHadMore ? undefined : { output, log, term, lastIndex: index };
}

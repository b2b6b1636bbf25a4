import { getOrInsert } from "../../../platform/index.ts";
import { isAddress } from "./member-names.ts";
import { nodeNameFromFileName, type LabLog } from "./lab-log.ts";
import { reorderToleranceMillis } from "../lines/timestamps.ts";
import { unnamedProcessesIn } from "./unnamed-processes.ts";
import type { StatementAtLine } from "../lines/statement.ts";

/** Gives a log its parts, if it is the logs of several nodes one after the other, as `cat` joins them. */
export function splitConcatenatedLog(log: LabLog): LabLog {
  const { file, statements, healthWarnings, silences = [], counts } = log;
  // The text in front of a line, such as a host or a pod, tells the nodes apart by itself.
  const isBare = ({ statement }: StatementAtLine) =>
    !statement.isOfStudent && !/[a-z]/i.test(statement.source);
  if (statements.filter(isBare).length * 2 <= statements.length) return log;
  const blocks = blocksIn(
    [...statements, ...healthWarnings].toSorted((one, other) => one.line - other.line),
  );
  // `sort` makes a block of each process, and the next block may be of any node.
  if (blocks.length < 2 || unnamedProcessesIn(log).size > 0) return log;
  const parts = blocks.map((lines, at) => {
    const [from, to] = [lines[0]?.line ?? 0, blocks[at + 1]?.[0]?.line ?? Infinity];
    const isOwn = ({ line }: { readonly line: number }) => line >= from && line < to;
    const [lastLine, lastTime] = [lines.at(-1)?.line ?? 0, timeOf(lines.at(-1))];
    return {
      ownFile: `${nodeNameFromFileName(file)} (from line ${from + 1}).log`,
      statements: statements.filter(isOwn),
      healthWarnings: healthWarnings.filter(isOwn),
      counts: counts && {
        ...counts,
        unread: { ...counts.unread, wins: counts.unread.wins.filter((line) => isOwn({ line })) },
      },
      // The first lines of the next file may say nothing about Raft.
      silences: silences.filter(
        (silence) => isOwn(silence) && (silence.line <= lastLine || silence.from >= lastTime),
      ),
    };
  });
  return { ...log, parts };
}

type Block = StatementAtLine[];

/** If the time goes back more often, the lines of the nodes are mixed. */
const maxBlocks = 30;

/** Cuts where the time goes back, or where another node starts. Empty if the nodes take turns. */
function blocksIn(lines: Block): readonly Block[] {
  const [cuts, current] = [[0], new Map<string, string[]>()];
  /** The last line that names a node. */
  let named = 0;
  for (const [at, placed] of lines.entries()) {
    if (
      timeOf(placed) < timeOf(lines[at - 1]) - reorderToleranceMillis &&
      cuts.push(at) > maxBlocks
    )
      return [];
    const { node, group } = placed.statement;
    if (node === null) continue;
    const names = getOrInsert(current, group, () => [node]);
    const before = names.at(-1) ?? node;
    if (before !== node && (names.includes(node) || names.push(node) > maxBlocks)) return [];
    if (before !== node && (cuts.at(-1) ?? 0) <= named) {
      const start = lines.slice(named + 1, at + 1).findIndex(isStart);
      // A node may come back with a new address, or by its id. Of another node, the lines before have spoken.
      const mentions = ({ statement }: StatementAtLine) =>
        Object.values(statement.said).flat().includes(node);
      const isOther =
        isAddress(before) === isAddress(node) && lines.slice(0, named + 1).some(mentions);
      if (start !== -1 && isOther) cuts.push(named + 1 + start);
    }
    named = at;
  }
  const isNewestFirst =
    lines.filter((each, at) => timeOf(each) > timeOf(lines[at - 1])).length < cuts.length;
  if (isNewestFirst) return [];
  const blocks: Block[] = [];
  for (const next of cuts.map((cut, at) => lines.slice(cut, cuts[at + 1]))) {
    const last = blocks.at(-1);
    if (last !== undefined && isOfSameNode(last, next)) blocks.splice(-1, 1, [...last, ...next]);
    else blocks.push(next);
  }
  return blocks;
}

/** A clock may be set back. Without names, only a step back over most of the block shows another file. */
function isOfSameNode(before: Block, next: Block): boolean {
  const first = next.find(({ statement }) => statement.node !== null)?.statement;
  const last = before.findLast(
    ({ statement: { node, group } }) => node !== null && group === first?.group,
  );
  if (last !== undefined) return last.statement.node === first?.node;
  return !(timeOf(next[0]) < (timeOf(before[0]) + timeOf(before.at(-1))) / 2);
}

function isStart({ statement: { said } }: StatementAtLine): boolean {
  return said.kind === "starts" || (said.kind === "follows" && said.term === 0);
}

function timeOf(placed: StatementAtLine | undefined): number {
  return placed?.statement.time ?? NaN;
}

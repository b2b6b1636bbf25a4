import { parseRotatedLogName } from "../../file-text/index.ts";
import type { LabLog } from "./lab-log.ts";
import { withoutUnattributedLines } from "./unattributed-lines.ts";
import { groupRotatedLogs, type RotatedLog } from "./rotated-logs.ts";

/**
 * Joins rotated files, and splits those that hold several nodes: an export, or files that were joined with `cat`.
 * Most lines do not name their node, so the log of each node must be read by itself.
 */
export function logsOfNodes(logs: readonly LabLog[]): readonly RotatedLog[] {
  const nameOf = (log?: LabLog) => parseRotatedLogName(log?.file ?? "").whole;
  const isQuiet = (log: LabLog) => log.statements.length === 0 && log.healthWarnings.length > 0;
  const quiet = Map.groupBy(logs.filter(isQuiet), nameOf);
  const wholes = groupRotatedLogs(logs.filter((log) => !isQuiet(log)));
  const byName = Map.groupBy(wholes, ({ files }) => nameOf(files[0]));
  return wholes.flatMap(({ files, mayFollow }): RotatedLog | RotatedLog[] => {
    const split = files
      .flatMap((whole) => whole.parts?.map((part) => ({ ...whole, ...part, whole })) ?? whole)
      .map(withoutUnattributedLines);
    if (split.length > files.length)
      return split.map((log) => ({ files: [log], mayFollow: undefined }));
    const [first] = split;
    const quietParts = byName.get(nameOf(first))?.length === 1 && quiet.get(nameOf(first));
    return {
      files: first && quietParts ? split.with(0, { ...first, quietParts }) : split,
      mayFollow,
    };
  });
}

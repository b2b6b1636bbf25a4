import { nodeInName, runNamesIn } from "../../file-text/index.ts";
import { hasTermWonTwice } from "./new-runs.ts";
import { isGloballyUniqueName, NameUnionFind } from "./split-by-members.ts";
import { hasDate } from "./merge-logs.ts";
import { termOf, type NodeStatement } from "./node-statement.ts";
import { nodeIdentityOf } from "./node-name-spellings.ts";

/** The statements of one log, in order, and the nodes that speak in it. */
interface LogWithNodes {
  readonly statements: readonly NodeStatement[];
  readonly speakers: ReadonlySet<string>;
  /** The speakers whose names come again in every run, each in one spelling. */
  readonly recurringNames: ReadonlySet<string>;
}

/**
 * Groups logs that may be of one cluster. The logs in a folder are often of several programs, or of several
 * runs of one program. Checked together, two runs would seem to have two leaders in term 1.
 */
export function splitByRuns(
  logs: readonly (readonly NodeStatement[])[],
  isOfStudent: (log: readonly NodeStatement[]) => boolean,
): readonly (readonly (readonly NodeStatement[])[])[] {
  if (logs.length < 2) return [logs];
  const withNodes = logs.map((statements): LogWithNodes => {
    const speakers = new Set(statements.map(({ node }) => node));
    const recurringNames = isOfStudent(statements)
      ? [...speakers].map(nodeIdentityOf)
      : [...speakers].filter((node) => !isGloballyUniqueName(node));
    // A file without terms, wins and entries, such as a node's saved state, does not show a second run.
    const showsRun = statements.some(
      (each) => termOf(each) !== null || each.said.kind === "leads" || "index" in each.said,
    );
    return { statements, speakers, recurringNames: new Set(showsRun ? recurringNames : []) };
  });
  const ofFolders = Map.groupBy(
    withNodes,
    ({ statements }) => statements[0]?.log.folderGroup?.number,
  );
  const runs = [...ofFolders.values()]
    .flatMap(splitByPrograms)
    .flatMap(splitByNamedRuns)
    .flatMap(splitByNodes);
  return runs.map((run) => run.map(({ statements }) => statements));
}

/** A program writes the names of its nodes in one way. So `S1` and `node 1` are nodes of two programs. */
function splitByPrograms(logs: readonly LogWithNodes[]): readonly (readonly LogWithNodes[])[] {
  const linked = new NameUnionFind();
  const namingStylesOf = ({ speakers }: LogWithNodes) =>
    [...speakers].flatMap((node) => namingStyleOf(node) ?? []);
  for (const [style = "", ...others] of logs.map(namingStylesOf)) {
    for (const other of others) linked.link(style, other);
  }
  const named = logs.filter((log) => namingStylesOf(log).length > 0);
  const unnamed = logs.filter((log) => namingStylesOf(log).length === 0);
  const programs = Map.groupBy(named, (log) => linked.of(namingStylesOf(log)[0] ?? ""));
  // The lines of some programs name no node. If the folder has logs of one program only, they belong to it.
  return programs.size < 2 ? [logs] : [...programs.values(), ...unnamed.map((log) => [log])];
}

/** `run1-node1.log` and `run2-node3.log` may be one cluster before and after a restart, unless a term is won twice. */
function splitByNamedRuns(logs: readonly LogWithNodes[]): readonly (readonly LogWithNodes[])[] {
  const runs = Map.groupBy(logs, ({ statements }) => {
    const name = statements[0]?.log.file.split("/").at(-1) ?? "";
    return nodeInName.test(name) ? runNamesIn(name).join() : "";
  });
  const isNamed = runs.size > 1 && !runs.has("") && !overlapInTime([...runs.values()]);
  return isNamed && hasTermWonTwice(logs.flatMap(({ statements }) => statements))
    ? [...runs.values()]
    : [logs];
}

/** A clock without a date may begin again with each run. */
function overlapInTime(runs: readonly (readonly LogWithNodes[])[]): boolean {
  const spans = runs
    .map((run) => run.filter(({ statements }) => hasDate(statements)))
    .map((run) => ({
      from: Math.min(...run.map(({ statements }) => statements[0]?.time ?? Infinity)),
      to: Math.max(...run.map(({ statements }) => statements.at(-1)?.time ?? -Infinity)),
    }));
  return spans.some((one, at) =>
    spans.slice(at + 1).some(({ from, to }) => one.from <= to && from <= one.to),
  );
}

function namingStyleOf(node: string): string | undefined {
  if (isGloballyUniqueName(node)) return /[.:]/.test(node) ? "address" : "id";
  return /^(?:S|node )(?=\d)/.exec(node)?.[0];
}

/**
 * Each run has its own `S1`. If `S1` speaks in two logs, these are of two runs. It is not known to which of
 * them a third log belongs, so they are checked alone. A log with several nodes usually has all of them. Logs of
 * one node each stay together if they have dates, because their times and terms then show the runs.
 */
function splitByNodes(logs: readonly LogWithNodes[]): readonly (readonly LogWithNodes[])[] {
  const ofSeveral = new Set(
    speakingElsewhere(logs).filter(({ recurringNames }) => recurringNames.size > 1),
  );
  const others = logs.filter((log) => !ofSeveral.has(log));
  const areDated = others.every(
    ({ statements, recurringNames }) => recurringNames.size < 2 && hasDate(statements),
  );
  const ofOne = new Set(areDated ? [] : speakingElsewhere(others));
  const together = others.filter((log) => !ofOne.has(log));
  const alone = [...ofSeveral, ...ofOne].map((log) => [log]);
  return together.length === 0 ? alone : [together, ...alone];
}

/** The logs of which a node speaks in another of these logs, too. */
function speakingElsewhere(logs: readonly LogWithNodes[]): readonly LogWithNodes[] {
  const nodes = logs.flatMap(({ recurringNames }) => [...recurringNames]);
  const counts = Map.groupBy(nodes, (node) => node);
  return logs.filter(({ recurringNames }) =>
    [...recurringNames].some((node) => counts.get(node)?.length !== 1),
  );
}

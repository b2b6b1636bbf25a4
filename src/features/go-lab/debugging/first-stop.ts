import { unreachable } from "../../../raft/index.ts";
import type { ProbedStatement } from "../lines/probed-statement.ts";
import type { DebugLocation, NodeActivityFilter } from "./debug-location.ts";
import { scanRunWithoutDelve, type DebugProgram } from "./debug-program.ts";
import {
  foundStatementSchema,
  type Halt,
  type StatementPattern,
  type StopRequest,
} from "./debuggee-protocol.ts";

/** The request that takes a new run to a location. Undefined if the run has no such location. */
export async function stopRequestFor(
  location: DebugLocation,
  built: DebugProgram,
  signal: AbortSignal,
): Promise<StopRequest | undefined> {
  const { statements } = built.program;
  switch (location.kind) {
    case "start":
      return stopRequestForStart(built);
    case "step":
      return { statement: location.step };
    case "nextStep":
      return { afterStep: location.step };
    case "handler":
      return { call: location.call };
    case "call": {
      const sites = firstSitesOf(statements, location.method);
      const next = { node: location.node, sites: sites.length > 0 ? sites : undefined };
      return { after: location.after, next };
    }
    case "last": {
      const { node, until, work } = location;
      for (const each of work.kind === "step" ? [work] : [work, { kind: "step" } as const]) {
        const statement = await lastStatementOf(built, { node, until, work: each }, signal);
        if (statement !== undefined) return { statement };
      }
      return undefined;
    }
    default:
      return unreachable(location);
  }
}

/** Other goroutines work while a step waits for a lock. The search ends after so many statements of them all. */
const maxStatementsPerStep = 100_000;

/**
 * The way from the first stop to the line that a diagnosis shows: the last statement at that line in the step,
 * or before it for an assignment. Otherwise the debugger stays, and a sentence says why.
 */
export async function findTargetLineStatement(
  location: DebugLocation,
  halt: Halt,
  built: DebugProgram,
  signal: AbortSignal,
): Promise<{ readonly statement: number; readonly warning?: string }> {
  const [{ shown }, { statement, site }, { node }] = [location, halt, halt.thread];
  if (shown === undefined) return { statement };
  const { statements } = built.program;
  const { sites = [] } = patternOf({ ...shown, kind: "line" }, statements);
  const at = `${shown.file}:${shown.line}`;
  const staying = (why: string) => {
    return { statement, warning: `The debugger has not stopped at ${at}, because ${why}.` };
  };
  const isFunction = shown.precision === "function";
  const hasStatement = sites.some(
    (each) => isFunction || (statements[each]?.line ?? 0) <= shown.line,
  );
  if (!hasStatement) return staying("it can stop only at a statement of your own code");
  if (sites.includes(site)) return { statement };
  const [what, who] = [isFunction ? "function" : "line", node === null ? "" : ` on node ${node}`];
  if (location.kind === "last" && location.work.kind === "line") {
    return staying(`that ${what} had not run${who} by then`);
  }
  const steps = [statement, shown.laterStep ?? statement];
  const request = { last: { node, sites }, end: Math.max(...steps) + maxStatementsPerStep };
  const found = await scanRunWithoutDelve(built, request, foundStatementSchema, signal, (each) => {
    return each.statement < statement ? shown.isAssignment : steps.includes(each.step);
  });
  return found ?? staying(`that ${what} does not run${who} in the step that shows the mistake`);
}

/** For the student, a run starts in `Make`. Package variables and helpers of the tester may run before that. */
export function stopRequestForStart({ program }: DebugProgram): StopRequest {
  const sites = firstSitesOf(program.statements, "Make");
  return sites.length > 0 ? { next: { node: null, sites } } : { statement: 1 };
}

/** Runs the seed to find the statement. Undefined if the node has never done that work. */
export async function lastStatementOf(
  built: DebugProgram,
  { node, until, work }: Omit<Extract<DebugLocation, { readonly kind: "last" }>, "kind">,
  signal: AbortSignal,
): Promise<number | undefined> {
  const pattern = patternOf(work, built.program.statements);
  if ((pattern.sites ?? pattern.entries)?.length === 0) return undefined;
  const request = { last: { node, ...pattern }, end: until === null ? null : until + 1 };
  const found = await scanRunWithoutDelve(built, request, foundStatementSchema, signal);
  return work.kind === "line" ? found?.statement : found?.step;
}

function patternOf(
  work: NodeActivityFilter,
  statements: readonly ProbedStatement[],
): Omit<StatementPattern, "node"> {
  const sitesOf = (isWanted: (statement: ProbedStatement) => boolean) =>
    statements.flatMap((statement, site) => (isWanted(statement) ? [site] : []));
  switch (work.kind) {
    case "step":
      // The tester calls these two all the time, and at the end.
      return {
        entries: sitesOf((each) => each.function !== "GetState" && each.function !== "Kill"),
      };
    case "apply":
      return { sites: sitesOf(({ kind }) => kind === "apply") };
    case "handler":
      return { entries: firstSitesOf(statements, work.method) };
    case "line": {
      const inFile = sitesOf(({ file, lastLine }) => file === work.file && lastLine >= work.line);
      const inLine = inFile.filter((site) => (statements[site]?.line ?? 0) <= work.line);
      // The line may be the head of a function, or that of a `case`.
      return { sites: inLine.length > 0 ? inLine : inFile.slice(0, 1) };
    }
    default:
      return unreachable(work);
  }
}

/** The first statement of each function with this name. */
function firstSitesOf(
  statements: readonly ProbedStatement[],
  name: string | null,
): readonly number[] {
  return statements.flatMap((statement, site) => {
    return statement.function === name && statements[site - 1]?.function !== name ? [site] : [];
  });
}

import type { NodeId } from "../../../raft/index.ts";
import type { RecognisedVariables, TraceEvent } from "../../../trace/index.ts";
import { goStatementsIn } from "../lab/statements.ts";
import type { StudentCode } from "../lab/student-code.ts";
import type { GoStatement } from "../lab/student-function.ts";
import {
  isWriteOf,
  type ExecutedLines,
  type NodeSideEffect,
  type NodeVariableWrite,
} from "./executed-lines.ts";
import { witnessOfWrite, type Witness } from "./witnesses.ts";

/** What one node has done since its start and up to an event, and which statements have run on any node. */
export class NodeExecutionHistory {
  readonly node: NodeId;
  readonly at: TraceEvent;
  readonly lines: ExecutedLines;
  readonly code: StudentCode;
  readonly writes: readonly NodeVariableWrite[];
  readonly acts: readonly NodeSideEffect[];

  constructor(node: NodeId, at: TraceEvent, lines: ExecutedLines, code: StudentCode) {
    [this.node, this.at, this.lines, this.code] = [node, at, lines, code];
    const { writes = [], acts = [] } = lines.livesOf(node, at.seq).at(-1) ?? {};
    this.writes = writes.filter(({ seq }) => seq <= at.seq);
    this.acts = acts.filter(({ seq }) => seq <= at.seq);
  }

  lastWrite(meaning: keyof RecognisedVariables): Witness | undefined {
    return witnessOfWrite(this.writes.findLast((each) => isWriteOf(meaning, each)));
  }

  lastSave(): Witness | undefined {
    const last = this.acts.findLast(({ act }) => act === "saved");
    return last && { kind: "saved", sites: last.sites };
  }

  /** The probe of a statement. A field of a literal shares that of the statement around it. */
  siteOf({ owner, line }: GoStatement): number | undefined {
    return this.lines.sitesAt({ file: owner.file, line: line.number })[0];
  }

  /** Undefined if the statement has not run. */
  ranSiteOf(statement: GoStatement): number | undefined {
    const site = this.siteOf(statement);
    return site !== undefined && this.lines.hasRun(site) ? site : undefined;
  }

  /**
   * The first fitting statement that has run. Undefined if several functions have one, unless only one of them is
   * in `stack`.
   */
  onlySite(
    fits: (statement: GoStatement) => boolean,
    stack: readonly number[] = [],
  ): number | undefined {
    const functionOf = (site: number) => this.lines.statements[site]?.function;
    const ran = goStatementsIn(this.code)
      .filter(fits)
      .flatMap((each) => this.ranSiteOf(each) ?? []);
    const inStack = ran.filter((site) => stack.map(functionOf).includes(functionOf(site)));
    const sites = inStack.length > 0 ? inStack : ran;
    return new Set(sites.map(functionOf)).size === 1 ? sites[0] : undefined;
  }
}

import { addToGroup } from "../../../platform/index.ts";
import type { Term } from "../../../raft/index.ts";
import type { LabLog, LabLogLine } from "./document.ts";
import { EarlierLines } from "./earlier-lines.ts";
import { statementsInStep, termOf, type NodeStatement } from "./node-statement.ts";
import type { Complaint, Statement } from "../lines/statement.ts";
import { Writers } from "./writers.ts";
import type { Years } from "./years.ts";

export interface Test extends LabLogLine {
  readonly name: string;
  /** Null if the log does not say how the test ended. */
  hasPassed: boolean | null;
  /** How many nodes the cluster of the test has; null if the log does not say it. */
  nodes: number | null;
  readonly complaints: { readonly line: number; readonly complaint: Complaint }[];
}

/** Statements by their group. */
type Grouped = Map<string, NodeStatement[]>;

/** Gives each statement of a log its node, and sorts it into its test and its group. */
export class LogParts {
  readonly tests: { readonly test: Test; readonly groups: Grouped }[] = [];
  /** The statements outside of tests. */
  readonly outside: Grouped = new Map();
  readonly writers: Writers;
  readonly #files: readonly LabLog[];
  readonly #years: Years;
  readonly #earlier = new EarlierLines();
  /** The lines of nodes that have started after the end of the last test. */
  readonly #early: Grouped = new Map();

  /** `files` is one log, or the files of a rotated log with the oldest first. */
  constructor(files: readonly LabLog[], years: Years) {
    this.#files = files;
    this.#years = years;
    this.writers = new Writers({
      file: files.at(-1)?.file ?? "",
      statements: files.flatMap(({ statements }) => statements),
    });
  }

  /** Reads the log in steps of some milliseconds. */
  *read(): Generator<void, void> {
    yield* this.writers.survey();
    for (const log of this.#files) {
      for (const [at, { line, statement }] of log.statements.entries()) {
        this.#take(log, line, statement);
        if (at % statementsInStep === statementsInStep - 1) yield;
      }
    }
  }

  #take(log: LabLog, line: number, statement: Statement): void {
    const said = this.#earlier.complete(statement);
    if (said === null) return;
    const last = this.tests.at(-1);
    switch (said.kind) {
      case "testBegins":
        return this.#begin(said.name, log, line);
      case "testEnds":
        // The failure of the whole package says nothing about its last test.
        if (last === undefined || (said.name === null && !said.hasPassed)) return;
        last.test.hasPassed = said.hasPassed;
        last.test.nodes ??= said.nodes;
        return;
      case "complains":
        last?.test.complaints.push({ line, complaint: said.complaint });
        return;
      default:
    }
    const written = this.writers.of(statement, said);
    if (written === null) return;
    const { group, offset } = statement;
    const time = this.#years.complete(statement.time);
    const { node, ownTerm, isGuess } = written;
    // With a spread, each of these many objects would take more memory.
    const placed = { log, line, time, offset, node, ownTerm, isGuess, said: written.said };
    // The next test starts its nodes before it prints its name.
    const isOfNext =
      last?.test.hasPassed != null && (isOfNewNode(placed) || isOfElection(placed, 1));
    const groups = isOfNext ? this.#early : (last?.groups ?? this.outside);
    addToGroup(groups, group, placed);
  }

  /** Begins a test. `go test -v` and the tester both print the name of the same test, one after the other. */
  #begin(name: string, log: LabLog, line: number): void {
    const last = this.tests.at(-1);
    // A node may stand for election at once. Some programs begin in term 1, so their first election is in term 2.
    const isOpening = (groups: Grouped) =>
      every(
        groups,
        (each) =>
          isBeforeTest(each) || (isOfElection(each, 2) && line - each.line <= linesBeforeName),
      );
    const isSecondName =
      last !== undefined && /^Test\w+$/.test(last.test.name) && name.includes(" ");
    const isSame =
      last?.test.hasPassed === null &&
      (isSecondName ? isOpening(last.groups) : every(last.groups, isBeforeTest));
    if (isSame) this.tests.pop();
    const early = isSame ? last.groups : last === undefined ? this.outside : this.#early;
    const groups: Grouped = new Map(early === this.#early || isOpening(early) ? early : []);
    if (groups.size > 0) early.clear();
    const test = { name, log, line, hasPassed: null, nodes: null, complaints: [] };
    this.tests.push({ test, groups });
  }
}

/** The nodes of a test print at most this many lines before the tester prints its name. */
const linesBeforeName = 30;

function every(groups: Grouped, holds: (statement: NodeStatement) => boolean): boolean {
  return [...groups.values()].every((statements) => statements.every(holds));
}

/** True for a line of an election that nobody has won yet, in this term or an earlier one. */
function isOfElection(statement: NodeStatement, lastTerm: Term): boolean {
  const { kind } = statement.said;
  const isOfVote = kind === "stands" || kind === "votes" || kind === "refuses";
  return isOfVote && (termOf(statement) ?? Infinity) <= lastTerm;
}

function isBeforeTest(statement: NodeStatement): boolean {
  const { kind } = statement.said;
  const isIdle = kind === "stops" || (kind === "follows" && termOf(statement) === null);
  return isIdle || isOfNewNode(statement);
}

function isOfNewNode(statement: NodeStatement): boolean {
  const { kind } = statement.said;
  if (kind === "starts" || kind === "restores") return true;
  return kind !== "stands" && kind !== "leads" && termOf(statement) === 0;
}

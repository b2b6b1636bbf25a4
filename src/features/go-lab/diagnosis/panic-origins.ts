import type { Finding } from "../../../rules/index.ts";
import { isPanicOnIndex } from "../../message-checks/index.ts";
import { structsIn } from "../lab/go-declarations.ts";
import { childByField } from "../lab/go-syntax.ts";
import { goStatementsIn, statementsBefore } from "../lab/statements.ts";
import { isHandler } from "../lab/student-code.ts";
import { normalizeNames, type GoStatement } from "../lab/student-function.ts";
import { isLogVariable } from "./executed-lines.ts";
import { nodeNumberOf } from "./last-events.ts";
import type { NodeExecutionHistory } from "./node-execution-history.ts";
import { findRequestBuildWitness } from "./request-witnesses.ts";
import { resolveLineClue } from "./source-locations.ts";
import { findValueOrigin, type MomentInLife, type ValueOrigin } from "./value-origins.ts";
import { witnessOfWrite, type Witness } from "./witnesses.ts";

/** Where the values come from that a panic has used. The line that panics is often right. */
export function panicOrigins(finding: Finding, history: NodeExecutionHistory): readonly Witness[] {
  const { panic = "" } = finding;
  const stack = stackOf(finding, history);
  const unset = /\bnil\b|with length 0/.test(panic) ? unsetField(stack, history) : undefined;
  if (unset !== undefined) return [unset];
  return isPanicOnIndex(finding) ? indexOrigins(finding, history) : [];
}

function stackOf({ clues = [] }: Finding, { code }: NodeExecutionHistory): readonly GoStatement[] {
  return clues.flatMap((clue) => {
    if (clue.kind !== "line" || clue.isGuess === true) return [];
    const { file, line } = resolveLineClue(clue, code);
    const { statements = [] } = code.functionAt(file, line) ?? {};
    return statements.filter(({ lines }) => lines.includes(line));
  });
}

/** A pointer, slice or map of the node that the statements use, although no statement that sets it has run. */
function unsetField(
  stack: readonly GoStatement[],
  history: NodeExecutionHistory,
): Witness | undefined {
  const { code } = history;
  const isUsed = (word: string) =>
    stack.some(({ words }) => words.includes(`rf.${word}.`) || words.includes(`rf.${word}[`));
  const field = code.roots
    .flatMap(structsIn)
    .flatMap(({ name, fields }) => (name === stack.at(-1)?.owner.type ? fields : []))
    .filter(({ parent }) =>
      /^(?:pointer|slice|map)_type$/.test(childByField(parent, "type")?.type ?? ""),
    )
    .map(({ text }) => text)
    .filter((name) => isUsed(normalizeNames(name)))
    .find(
      (name) =>
        !goStatementsIn(code).some((each) => maySet(each, name) && !isSkipped(each, history)),
    );
  const first = code.make?.statements[0];
  const site = first && history.ranSiteOf(first);
  return field === undefined || site === undefined
    ? undefined
    : { kind: "leftUnset", name: field, site };
}

function isSkipped({ owner, line }: GoStatement, { lines }: NodeExecutionHistory): boolean {
  return lines.isSkipped({ file: owner.file, line: line.number });
}

/** By an assignment, in a literal, or through its address. */
function maySet({ code }: GoStatement, field: string): boolean {
  const [targets = ""] = code.split("=", 1);
  const isAssigned = code.includes("=") && `${targets},`.includes(`.${field},`);
  const isPassed = /[(,=]&/.test(code) && code.includes(`.${field}`);
  return isAssigned || isPassed || code.startsWith(`${field}:`);
}

/** The indexes and the log that the statements of a panic read, as they were then. The newest write comes first. */
export function valuesUsedByPanic(
  finding: Finding,
  history: NodeExecutionHistory,
): readonly ValueOrigin[] {
  const { node, at, lines } = history;
  const names = new Set(withDefinitions(stackOf(finding, history)).flatMap(namesReadBy));
  // A deferred Unlock lets other goroutines write before the program ends.
  const { statement: end = Infinity } =
    history.acts.findLast(({ act }) => act === "panicked") ?? {};
  const moment: MomentInLife = { node, seq: at.seq, isPast: ({ statement }) => statement <= end };
  // Local variables are not recorded. The item that is farthest out is the likeliest one.
  const farthest = (items: readonly number[]) => {
    const sign = isPanicBelowZero(finding) ? -1 : 1;
    const ofPeers = items.map((each, item) =>
      item === nodeNumberOf(node) ? -Infinity : sign * each,
    );
    return ofPeers.indexOf(Math.max(...ofPeers));
  };
  return [...lines.variablesOf(node)]
    .filter(([name]) => names.has(normalizeNames(name.slice(name.lastIndexOf(".") + 1))))
    .filter(([name, text]) => isLogVariable(name, text) || text === "[]" || /^\[?-?\d/.test(text))
    .filter(([name]) => !/term$/i.test(name) && name !== "me")
    .flatMap(([name]) => findValueOrigin(name, moment, lines, farthest) ?? [])
    .toSorted((one, other) => (other.write?.statement ?? 0) - (one.write?.statement ?? 0));
}

export function isPanicBelowZero({ panic = "" }: Finding): boolean {
  return /[[: =]-\d/.test(panic);
}

/** The request that a handler has read, and the last writes of the values that were used. */
function indexOrigins(finding: Finding, history: NodeExecutionHistory): readonly Witness[] {
  const stack = stackOf(finding, history);
  const names = new Set(withDefinitions(stack).flatMap(namesReadBy));
  const writes = valuesUsedByPanic(finding, history).map(({ write }) => write);
  const handler = stack.map(({ owner }) => owner).find(isHandler);
  const readsRequest = handler && names.has(normalizeNames(handler.parameters[0]?.name ?? ""));
  const request = readsRequest ? findRequestBuildWitness(history, handler.name) : undefined;
  return [request, ...writes.map(witnessOfWrite)].filter((each) => each !== undefined);
}

/** Adds the earlier statements that have set their local variables, and the loops that count them. */
function withDefinitions(statements: readonly GoStatement[]): readonly GoStatement[] {
  const all = new Set(statements);
  for (const statement of all) {
    const names = namesReadBy(statement);
    const loop = statement.heads.find(({ words }) => words.startsWith("for "));
    if (loop !== undefined) all.add(loop);
    for (const each of statementsBefore(statement)) if (names.includes(each.target)) all.add(each);
  }
  return [...all];
}

function namesReadBy({ code, target }: GoStatement): readonly string[] {
  const read = target === "" || target.includes("[") ? code : code.slice(code.search(/[:=]/));
  return read.match(/\w+/g)?.map(normalizeNames) ?? [];
}

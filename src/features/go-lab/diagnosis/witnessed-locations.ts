import type { Finding, SourceLocation, SupportingLine } from "../../../rules/index.ts";
import type { StudentCode } from "../lab/student-code.ts";
import type { ProbedStatement } from "../lines/probed-statement.ts";
import { clueWitnesses } from "./clue-witnesses.ts";
import type { ExecutedLines } from "./executed-lines.ts";
import { distinctLocations, functionLocation, shortenedCode } from "./source-locations.ts";
import { witnessesOf, type Witness } from "./witnesses.ts";

/** The statements that were seen to do what a finding states. */
export function witnessedLocations(
  finding: Finding,
  lines: ExecutedLines,
  code: StudentCode,
): readonly SourceLocation[] {
  return witnessesOf(finding, lines, code).flatMap(
    (each) => locationOf(each, lines.statements, code) ?? [],
  );
}

/** A student reads every location, and each further one is less often right. */
const maxClueLocations = 2;

/** The statements that were seen to do the jobs that a finding is about. */
export function clueLocations(
  finding: Finding,
  lines: ExecutedLines,
  code: StudentCode,
): readonly SourceLocation[] {
  const { statements } = lines;
  const locations = clueWitnesses(finding, lines, code).flatMap((each) => {
    return locationOf(each, statements, code) ?? wholeFunctionOf(each, statements, code) ?? [];
  });
  return distinctLocations(locations).slice(0, maxClueLocations);
}

/** A handler that has run to its end has decided in no single line, and a missing statement has none. */
function wholeFunctionOf(
  witness: Witness,
  statements: readonly ProbedStatement[],
  code: StudentCode,
): SourceLocation | undefined {
  const inside = "site" in witness ? statements[witness.site] : undefined;
  const owner = inside && code.functionAt(inside.file, inside.line);
  return owner && { ...functionLocation(owner), did: actOf(witness) };
}

function actOf(witness: Witness): NonNullable<SourceLocation["did"]> {
  if (witness.kind === "leftUnset") return { kind: "leftUnset", name: witness.name };
  if (witness.kind !== "wrote") return { kind: witness.kind };
  return { kind: "wrote", name: witness.name, value: witness.write.text };
}

function sitesOf(witness: Witness): readonly number[] {
  if (witness.kind === "wrote") return witness.write.sites;
  return "sites" in witness ? witness.sites : [witness.site];
}

/** A function such as `becomeLeader` only carries out the write that its caller has decided. */
function decidingDepth(stack: readonly ProbedStatement[], isMisplaced = false): number {
  const decides = stack.findIndex(
    ({ guard, kind }) => (isMisplaced || guard !== undefined) && kind !== "setter",
  );
  return decides === -1 ? stack.length - 1 : decides;
}

function locationOf(
  witness: Witness,
  statements: readonly ProbedStatement[],
  code: StudentCode,
): SourceLocation | undefined {
  const stack = callChain(sitesOf(witness), statements, code);
  const at = witness.kind === "wrote" ? decidingDepth(stack, witness.isMisplaced) : 0;
  const [innermost, statement, caller] = [stack[0], stack[at], stack[at + 1]];
  if (innermost === undefined || statement === undefined) return undefined;
  const { guard } = statement;
  const isDecidingReturn = statement.kind === "return" && (guard ?? caller) !== undefined;
  if (witness.kind === "leftUnset" || (witness.kind === "returned" && !isDecidingReturn))
    return undefined;
  const lineOf = ({ file, line, function: name }: ProbedStatement) => {
    return { file, line, function: name, code: shortenedCode(code.textAt(file, line)) };
  };
  const related: SupportingLine[] = [];
  const unreached = "unreached" in witness ? statements[witness.unreached] : undefined;
  if (unreached !== undefined) related.push({ role: "unreached", ...lineOf(unreached) });
  else if (guard !== undefined) {
    const role = guard.isElse ? "else" : "condition";
    related.push({ role, ...lineOf({ ...statement, line: guard.line }) });
  }
  if (at > 0) related.push({ role: "write", ...lineOf(innermost) });
  if (caller !== undefined) related.push({ role: "caller", ...lineOf(caller) });
  return { ...lineOf(statement), precision: "exact", did: actOf(witness), related };
}

/**
 * The statements of a stack, as long as each calls the function of the one before by its name. A deferred
 * call, or one in the condition of a loop, runs while its caller is at another statement.
 */
function callChain(
  sites: readonly number[],
  statements: readonly ProbedStatement[],
  code: StudentCode,
): readonly ProbedStatement[] {
  const chain: ProbedStatement[] = [];
  for (const site of sites) {
    const [statement, callee] = [statements[site], chain.at(-1)];
    if (statement === undefined || (callee !== undefined && !calls(statement, callee, code))) break;
    chain.push(statement);
  }
  return chain;
}

function calls(caller: ProbedStatement, callee: ProbedStatement, code: StudentCode): boolean {
  const { file, line, lastLine } = caller;
  const texts = Array.from({ length: lastLine - line + 1 }, (_, at) =>
    code.textAt(file, line + at),
  );
  return callee.function !== "" && texts.some((text) => text.includes(`${callee.function}(`));
}

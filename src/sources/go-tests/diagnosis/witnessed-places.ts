import type { Finding, SupportingLine, SourcePlace } from "../../../rules/index.ts";
import type { StudentCode } from "../lab/student-code.ts";
import type { ProbedStatement } from "../lines/probed-statement.ts";
import type { LinesThatRan } from "./lines-that-ran.ts";
import { shortenedCode } from "./source-places.ts";
import { witnessesOf, type Witness } from "./witnesses.ts";

/** The statements that were seen to do what a finding states. */
export function witnessedPlaces(
  finding: Finding,
  lines: LinesThatRan,
  code: StudentCode,
): readonly SourcePlace[] {
  return witnessesOf(finding, lines, code).flatMap(
    (each) => placeOf(each, lines.statements, code) ?? [],
  );
}

function placeOf(
  witness: Witness,
  statements: readonly ProbedStatement[],
  code: StudentCode,
): SourcePlace | undefined {
  const sites = witness.kind === "wrote" ? witness.write.sites : [witness.site];
  const stack = callChain(sites, statements, code);
  // A function such as `becomeLeader` only carries out what its caller has decided.
  const decides = stack.findIndex(({ guard, kind }) => guard !== undefined && kind !== "setter");
  const at = decides === -1 ? stack.length - 1 : decides;
  const [innermost, statement, caller] = [stack[0], stack[at], stack[at + 1]];
  if (innermost === undefined || statement === undefined) return undefined;
  const { guard } = statement;
  const isEarlyReturn = statement.kind === "return" && guard !== undefined;
  if (witness.kind === "returned" && !isEarlyReturn) return undefined;
  const lineOf = ({ file, line, function: name }: ProbedStatement) => {
    return { file, line, function: name, code: shortenedCode(code.textAt(file, line)) };
  };
  const related: SupportingLine[] = [];
  if (guard !== undefined) {
    const role = guard.isElse ? "else" : "condition";
    related.push({ role, ...lineOf({ ...statement, line: guard.line }) });
  }
  if (at > 0) related.push({ role: "write", ...lineOf(innermost) });
  if (caller !== undefined) related.push({ role: "caller", ...lineOf(caller) });
  const did =
    witness.kind === "wrote"
      ? ({ kind: "wrote", name: witness.name, value: witness.write.text } as const)
      : { kind: witness.kind };
  return { ...lineOf(statement), precision: "exact", did, related };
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

import type { Finding, SupportingLine, SourcePlace } from "../../../rules/index.ts";
import { isPanicOnIndex } from "../../../rules/observed/index.ts";
import type { StudentCode } from "../lab/student-code.ts";
import type { ProbedStatement } from "../lines/probed-statement.ts";
import type { LinesThatRan } from "./lines-that-ran.ts";
import { shortenedCode } from "./source-places.ts";
import {
  namedWrites,
  sceneOf,
  witnessRules,
  type Witness,
  type WitnessedScene,
} from "./witnesses.ts";

/**
 * Corrects the guessed places of a finding by the lines that ran. It drops the guesses that did not run, and
 * adds the statements that did what the finding states.
 */
export function witnessedPlaces(
  finding: Finding,
  guesses: readonly SourcePlace[],
  lines: LinesThatRan,
  code: StudentCode,
): readonly SourcePlace[] {
  const withoutSkipped = (sites?: ReadonlySet<number>) =>
    guesses.filter((guess) => guess.precision !== "probable" || !lines.isSkipped(guess, sites));
  if (isPanicOnIndex(finding)) return withoutSkipped();
  const written = namedWrites(finding, lines).flatMap(
    (each) => placeOf(each, lines.statements, code) ?? [],
  );
  if (written.length > 0) return written;
  const rule = finding.rule === null ? undefined : witnessRules[finding.rule];
  const scene = sceneOf(finding, lines, code);
  // After a restart, a node may act wrongly because it did not save or read something.
  const isAboutDisk = finding.clues?.some(({ kind }) => kind === "save" || kind === "restart");
  if (rule === undefined || scene === undefined || isAboutDisk === true) return guesses;
  const witnesses = rule.find.flatMap((find) => find(scene) ?? []);
  const seen = witnesses.flatMap((each) => placeOf(each, lines.statements, code) ?? []);
  const isWrongItself = witnesses.some((each) => each.isWrong);
  const sites = seen.length > 0 ? sitesOfHandler(scene) : undefined;
  const possible = rule.node === "did" || isWrongItself ? withoutSkipped(sites) : guesses;
  const left = possible.filter((guess) => !seen.some((place) => replaces(place, guess)));
  const staysFirst = !isWrongItself && left[0] === guesses[0];
  const shown = seen.map((place) => withoutRepeats(place, left));
  return left.toSpliced(staysFirst ? 1 : 0, 0, ...shown);
}

/** The statements of the handler, if all guesses are about it. One that waits may let another goroutine work. */
function sitesOfHandler({ finding, handling }: WitnessedScene): ReadonlySet<number> | undefined {
  const isOnlyOfHandler = (finding.clues ?? []).every(({ kind }) => kind === "handler");
  const hasWaited = handling?.first !== handling?.step;
  return handling !== undefined && isOnlyOfHandler && !hasWaited
    ? new Set(handling.sites)
    : undefined;
}

/** Whether a place that was seen makes a guess needless. A whole function is worth less than any line. */
function replaces(seen: SourcePlace, guess: SourcePlace): boolean {
  if (guess.precision === "function") return true;
  const writes = seen.related?.filter(({ role }) => role === "write") ?? [];
  return [seen, ...writes].some((each) => isSameLine(each, guess));
}

function withoutRepeats(place: SourcePlace, others: readonly SourcePlace[]): SourcePlace {
  const related = place.related?.filter((each) => !others.some((one) => isSameLine(one, each)));
  return { ...place, related: related ?? [] };
}

function isSameLine(
  one: SupportingLine | SourcePlace,
  other: SupportingLine | SourcePlace,
): boolean {
  return one.file === other.file && one.line === other.line;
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
      : ({ kind: "returned" } as const);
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

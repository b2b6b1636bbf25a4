import type { ProgramLine, RestartFlaw } from "../../message-checks/index.ts";
import { statementsAfter } from "../lab/statements.ts";
import type { StudentCode } from "../lab/student-code.ts";
import type { GoStatement, StudentFunction } from "../lab/student-function.ts";

/** What the source shows that a node loses when it restarts from a snapshot. */
export function restartFlawIn(code: StudentCode): RestartFlaw | undefined {
  const { make } = code;
  if (make === undefined) return undefined;
  const readers = code.functions.filter((each) => {
    return each !== make && (each.name === "readPersist" || each.code.includes(".Decode("));
  });
  return unsaved(make, readers, code) ?? overwritten(make, readers);
}

/** The field in which Snapshot keeps its index is neither saved nor worked out again at a restart. */
function unsaved(
  make: StudentFunction,
  readers: readonly StudentFunction[],
  code: StudentCode,
): RestartFlaw | undefined {
  const [snapshot] = code.named("Snapshot");
  const savers = code.functions.filter((each) => each.code.includes(".Encode("));
  const last = savers[0]?.statements.findLast(({ calls }) => calls.includes("Encode"));
  if (snapshot === undefined || last === undefined) return undefined;
  const fields = assignmentsIn(snapshot)
    .filter(({ value }) => value === snapshot.parameters[0]?.name)
    .map(({ field }) => field)
    .filter((field) => !/applied|commit/i.test(field));
  const restoring = [make, ...readers].flatMap((each) => [each, ...code.calledIn(each.statements)]);
  const isKept = (field: string) =>
    // Go encodes a field with a capital letter as part of its struct, without naming it.
    /^[A-Z]/.test(field) ||
    [...savers, ...readers].some((each) => each.code.includes(field)) ||
    restoring.flatMap(assignmentsIn).some((each) => {
      return each.field === field && !isInitial(each.value);
    });
  const [field] = fields;
  if (field === undefined || fields.some(isKept)) return undefined;
  return { kind: "unsaved", fields: [field], at: lineOf(last) };
}

/** Make gives fields their first values only after it has read their saved values. */
function overwritten(
  make: StudentFunction,
  readers: readonly StudentFunction[],
): RestartFlaw | undefined {
  const read = make.statements.findLast(({ calls }) => {
    return readers.some(({ name }) => calls.includes(name));
  });
  if (read === undefined) return undefined;
  // A lost vote or term is a mistake, too, but it leads to no wrong index.
  const restored = readers.flatMap(assignmentsIn).filter(({ field, value }) => {
    return !isInitial(value) && !/vote|^(?:current)?term$/i.test(field);
  });
  const later = assignmentsIn({ statements: statementsAfter(read) });
  const lost = later.filter(({ field, value, statement }) => {
    // A first value under a condition is meant for a node that has saved nothing.
    if (statement.heads.length > 0) return false;
    const isSetAgain = later.some((each) => each.field === field && !isInitial(each.value));
    return isInitial(value) && !isSetAgain && restored.some((each) => each.field === field);
  });
  const [first] = lost;
  const fields = [...new Set(lost.map(({ field }) => field))];
  return first && { kind: "overwritten", fields, at: lineOf(first.statement) };
}

/** The statements such as `rf.field = value`. */
function assignmentsIn({ statements }: Pick<StudentFunction, "statements">) {
  return statements.flatMap((statement) => {
    const [, field, value = ""] = /^\w+\.(\w+)=([^=].*)/.exec(statement.code) ?? [];
    return field === undefined ? [] : [{ field, value, statement }];
  });
}

function isInitial(value: string): boolean {
  return value === "0" || value === "-1";
}

function lineOf({ owner, line }: GoStatement): ProgramLine {
  return { name: owner.name, file: owner.file, line: line.number };
}

import type { ProgramLine, RestartFlaw } from "../../../rules/observed/index.ts";
import type { StudentCode, StudentFunction, StudentLine } from "../lab/student-code.ts";

/** What the source shows that a node loses when it restarts from a snapshot. */
export function restartFlawIn(code: StudentCode): RestartFlaw | undefined {
  const make = code.functions.find(({ name }) => name === "Make");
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
  const snapshot = code.functions.find(({ name }) => name === "Snapshot");
  const saver = code.functions.find((each) => each.code.includes(".Encode("));
  const head = saver?.lines.findLast((line) => line.code.includes(".Encode("));
  if (snapshot === undefined || saver === undefined || head === undefined) return undefined;
  const fields = assignmentsIn(snapshot)
    .filter(({ value }) => value === snapshot.parameters[0]?.name)
    .map(({ field }) => field)
    .filter((field) => !/applied|commit/i.test(field));
  const restoring = [make, ...readers].flatMap((each) => [each, ...code.calledBy(each)]);
  const isKept = (field: string) =>
    // Go encodes a field with a capital letter as part of its struct, without naming it.
    /^[A-Z]/.test(field) ||
    saver.code.includes(field) ||
    readers.some((each) => each.code.includes(field)) ||
    restoring.flatMap(assignmentsIn).some((each) => {
      return each.field === field && !isInitial(each.value);
    });
  const [field] = fields;
  if (field === undefined || fields.some(isKept)) return undefined;
  return { kind: "unsaved", fields: [field], at: lineOf(saver, head) };
}

/** Make gives fields their first values only after it has read their saved values. */
function overwritten(
  make: StudentFunction,
  readers: readonly StudentFunction[],
): RestartFlaw | undefined {
  const read = make.lines.findLast(({ code }) => {
    return readers.some(({ name }) => code.includes(`${name}(`));
  });
  if (read === undefined) return undefined;
  // A lost vote or term is a mistake, too, but it leads to no wrong index.
  const restored = readers.flatMap(assignmentsIn).filter(({ field, value }) => {
    return !isInitial(value) && !/vote|^(?:current)?term$/i.test(field);
  });
  const later = assignmentsIn(make).filter(({ line }) => line.number > read.number);
  const lost = later.filter(({ field, value }) => {
    const isSetAgain = later.some((each) => each.field === field && !isInitial(each.value));
    return isInitial(value) && !isSetAgain && restored.some((each) => each.field === field);
  });
  const [first] = lost;
  const fields = [...new Set(lost.map(({ field }) => field))];
  return first && { kind: "overwritten", fields, at: lineOf(make, first.line) };
}

/** The statements such as `rf.field = value`. */
function assignmentsIn({ lines }: StudentFunction) {
  return lines.flatMap((line) => {
    const [, field, value = ""] = /^\w+\.(\w+) ?=([^=].*)/.exec(line.code.trim()) ?? [];
    return field === undefined ? [] : [{ field, value: value.trim(), line }];
  });
}

function isInitial(value: string): boolean {
  return value === "0" || value === "-1";
}

function lineOf({ name, file }: StudentFunction, { number }: StudentLine): ProgramLine {
  return { name, file, line: number };
}

import { partOf, type UnwrittenPart } from "../../../rules/lab-check/index.ts";
import { isHandler, type StudentCode } from "../lab/student-code.ts";
import type { GoStatement, StudentFunction } from "../lab/student-function.ts";

/**
 * The parts of the Raft lab that are plainly not written, in their order. A part that is only begun is not
 * among them: its tests say what it lacks.
 */
export function unwrittenParts(
  { declared }: StudentCode,
  tests: readonly string[],
): readonly UnwrittenPart[] {
  const own = declared.filter(({ type }) => type === "Raft");
  // A student may have left the skeleton's function empty, and do its work in another one.
  const hasHandler = own.some((each) => isHandler(each) && !isEmpty(each));
  const saves = declared.some(({ statements }) => statements.some(isSave));
  const signs = [
    { letter: "A", name: "RequestVote", isUnwritten: () => !hasHandler },
    { letter: "B", name: "Start", isUnwritten: keepsNothing },
    {
      letter: "C",
      name: "persist",
      isUnwritten: (each: StudentFunction) => isEmpty(each) && !saves,
    },
    { letter: "D", name: "Snapshot", isUnwritten: isEmpty },
  ];
  return signs.flatMap(({ letter, name, isUnwritten }) => {
    const part = tests.map(partOf).find((each) => each.endsWith(letter));
    const found = own.find((each) => each.name === name);
    return part !== undefined && found && isUnwritten(found) ? [{ part, function: name }] : [];
  });
}

const locking = /^R?(?:Lock|Unlock)$/;

function isEmpty({ statements }: StudentFunction): boolean {
  return statements.every(({ code, calls }) => {
    return code === "return" || (calls.length > 0 && calls.every((name) => locking.test(name)));
  });
}

function isSave({ calls }: GoStatement): boolean {
  return calls.some((name) => /^Save(?:RaftState|StateAndSnapshot)?$/.test(name));
}

/** A `Start` that never names its command cannot put it into the log. */
function keepsNothing({ parameters: [command], statements }: StudentFunction): boolean {
  const name = command?.name ?? "";
  return !statements.some(({ code }) => code.split(/[^\p{L}\p{N}_]+/u).includes(name));
}

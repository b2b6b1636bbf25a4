import { labPartOfTest, type LabCheck, type WaitingTests } from "../lab-check/index.ts";
import { readPackage } from "../lab/go-package.ts";
import type { GoLab } from "../lab/lab.ts";
import { isHandler, readStudentCode, type StudentCode } from "../lab/student-code.ts";
import type { GoStatement, StudentFunction } from "../lab/student-function.ts";
import { partLettersOfTests } from "./part-letters.ts";

type Unwritten = Pick<LabCheck, "unwritten" | "waiting">;

export async function findUnwritten(lab: GoLab, tests: readonly string[]): Promise<Unwritten> {
  const raft = await readStudentCode([lab.raftFolder], lab.folder);
  if (lab.folder === lab.raftFolder) {
    const source = await readPackage(lab.folder);
    return unwrittenParts(raft, tests, `${source.tests}\n${source.text}`);
  }
  const service = await readStudentCode(lab.serviceFolders, lab.folder);
  return unwrittenServiceParts(raft, service, tests, lab.groups.length > 0);
}

/** The letters of the unwritten parts of a Raft, even if no test has them in its name. */
export async function unwrittenPartLetters(lab: GoLab): Promise<readonly string[]> {
  return idleFunctionsIn(await readStudentCode([lab.raftFolder], lab.folder)).map(
    ({ letter }) => letter,
  );
}

/**
 * The parts of the Raft lab that are plainly not written, in their order. A part that is only begun is not
 * among them: its tests say what it lacks. `source` has the tests and their tester.
 */
export function unwrittenParts(
  raft: StudentCode,
  tests: readonly string[],
  source: string,
): Unwritten {
  const idle = idleFunctionsIn(raft);
  const unwritten = idle.flatMap(({ letter, name }) => {
    const part = tests.map(labPartOfTest).find((each) => each.endsWith(letter));
    return part === undefined ? [] : [{ part, function: name }];
  });
  const [first] = idle;
  if (first === undefined) return { unwritten };
  const letters = partLettersOfTests(source);
  const needing = tests.filter((test) => (letters.get(test) ?? "A") >= first.letter);
  return { unwritten, ...waitingFor(first.name, needing) };
}

/** A test with a part in its name waits with that part. */
function waitingFor(name: string, needing: readonly string[]): { readonly waiting?: WaitingTests } {
  const tests = needing.filter((test) => labPartOfTest(test) === "");
  return tests.length === 0 ? {} : { waiting: { function: name, tests } };
}

function idleFunctionsIn({ declared }: StudentCode) {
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
  return signs.filter(({ name, isUnwritten }) => {
    const found = own.find((each) => each.name === name);
    return found !== undefined && isUnwritten(found);
  });
}

/**
 * The same for a lab on top of Raft. Its first part needs a Raft and a service that take commands. A lab that is
 * not sharded has a later part for snapshots.
 */
export function unwrittenServiceParts(
  raft: StudentCode,
  service: StudentCode,
  tests: readonly string[],
  isSharded: boolean,
): Unwritten {
  const own = service.declared.filter(({ file }) => !/(?:^|\/)(?:config|test)\.go$/.test(file));
  const parts = tests.map(labPartOfTest);
  const [first = ""] = parts.filter((part) => part !== "").toSorted();
  const idle = [
    ...raft.declared.filter(
      (each) => each.type === "Raft" && each.name === "Start" && keepsNothing(each),
    ),
    ...own.filter((each) => each.type === "RSM" && each.name === "Submit" && keepsNothing(each)),
    ...own.filter((each) => isIdleHandler(each, own)),
  ].map(({ type, name }) => `${type}.${name}`)[0];
  if (idle !== undefined) {
    // The tests whose names have no part need it, too.
    const lacking = new Set([...(parts.includes("") ? [""] : []), first]);
    return { unwritten: [...lacking].map((part) => ({ part, function: idle })) };
  }
  const name = isSharded ? undefined : idleSnapshotFunctionIn(own);
  if (name === undefined) return { unwritten: [] };
  const needing = tests.filter((test) => test.startsWith("TestSnapshot"));
  const part = labPartOfTest(needing[0] ?? "");
  return {
    unwritten: part > first ? [{ part, function: name }] : [],
    ...waitingFor(name, needing),
  };
}

/** Undefined if the service takes snapshots. Empty if it takes none, and has no function for that. */
function idleSnapshotFunctionIn(own: readonly StudentFunction[]): string | undefined {
  const empty = own.find(
    (each) => each.type === "KVServer" && each.name === "Snapshot" && isEmpty(each),
  );
  const isCalled = own.some(({ statements }) =>
    statements.some(({ calls }) => calls.some((name) => /snapshot/i.test(name))),
  );
  const isOfRsm = own.some(({ type }) => type === "RSM");
  if (empty !== undefined && isOfRsm) return "KVServer.Snapshot";
  return isCalled ? undefined : "";
}

/** A student may have left `Get` empty, and serve all requests in another handler. */
function isIdleHandler(handler: StudentFunction, all: readonly StudentFunction[]): boolean {
  if (!isHandler(handler) || !["Get", "Query"].includes(handler.name)) return false;
  return all.every((each) => each.type !== handler.type || !isHandler(each) || isEmpty(each));
}

const locking = /^R?(?:Lock|Unlock)$/;

function isEmpty({ statements }: StudentFunction): boolean {
  return statements.every(({ code, calls }) => {
    return (
      ["return", "return nil"].includes(code) ||
      (calls.length > 0 && calls.every((name) => locking.test(name)))
    );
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

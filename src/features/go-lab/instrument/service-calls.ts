import {
  findClosingBracket,
  goFunctionsIn,
  type GoFunction,
  type Insertions,
} from "../lab/go-source.ts";

/**
 * Adds the recorder to the functions of the student that the service calls: `Make`, `Start`, `Snapshot` and
 * `CondInstallSnapshot`. `field` is the field of `Raft` that holds the persister. A function with another
 * signature than the lab's stays as it is. `hasService` is true in a lab on top of Raft.
 */
export function addServiceCalls(
  insertions: Insertions,
  code: string,
  field: string,
  hasService = false,
): void {
  for (const each of goFunctionsIn(code)) {
    const results = (types: readonly string[]) => resultAddressesOf(each, types, insertions, code);
    const call = callFor(each, field, results, hasService);
    if (call !== undefined) insertions.add(each.body + 1, ` ${call};`);
    if (call !== undefined && each.name === "Make") addAddress(each, insertions, code);
  }
}

/** Records the address of the node as early as we can, because `Make` itself may hang or panic. */
function addAddress(
  { body, end, parameters }: GoFunction,
  insertions: Insertions,
  code: string,
): void {
  const inside = code.slice(body, end);
  const call = (node = "") => `raftlab.RaftLabMade(${parameters[2]?.name}, ${node})`;
  const made = /^(?:\t| {2,4})(\w+) := &Raft\{/m.exec(inside);
  const returned = /^(?:\t| {2,4})return (&?\w+)$/m.exec(inside);
  if (made !== null) {
    insertions.add(
      findClosingBracket(code, body + made.index + made[0].length - 1) + 1,
      `; ${call(made[1])}`,
    );
  } else if (returned !== null) insertions.add(body + returned.index, `${call(returned[1])};`);
}

/** The name of the field that holds the persister; undefined if the code has no such struct `Raft`. */
export function persisterFieldIn(code: string): string | undefined {
  const struct = /^type Raft struct ?\{/m.exec(code);
  if (struct === null) return undefined;
  const open = struct.index + struct[0].length - 1;
  const lines = code.slice(open + 1, findClosingBracket(code, open)).split("\n");
  return lines.map(wordsOf).find(([, type = ""]) => isPersister(type))?.[0];
}

export function isPersister(type: string): boolean {
  return type === "*Persister" || (type.startsWith("*") && type.endsWith(".Persister"));
}

function callFor(
  { self, type, hasPointer, name, parameters }: GoFunction,
  field: string,
  results: (types: readonly string[]) => string | undefined,
  hasService: boolean,
): string | undefined {
  if (self === "_" || parameters.some((each) => each.name === "_" || each.type === "")) {
    return undefined;
  }
  const [first, second, third, fourth] = parameters;
  if (type === undefined && name === "Make" && isPersister(third?.type ?? "")) {
    const isChannel = fourth?.type.startsWith("chan") === true;
    return isChannel ? `raftlab.RaftLabMake(${third?.name}, ${fourth.name})` : undefined;
  }
  if (type !== "Raft") return undefined;
  const [node, types] = [`${self}.${field}`, parameters.map((each) => each.type).join()];
  // The tester of 2021 may call a crashed node, which is nil. A method that uses no field survives that.
  const unlessNil = (call: string) => (hasPointer ? `if ${self} != nil { ${call} }` : call);
  if (name === "Snapshot" && types === "int,[]byte") {
    return unlessNil(`raftlab.RaftLabSnapshot(${node}, ${first?.name}, ${second?.name})`);
  }
  if (name === "Start" && parameters.length === 1) {
    const named = results(["int", "int", "bool"]);
    // The rules about Start need the complaints of Raft's own tester. Under a service, it only ties requests to entries.
    const call = hasService
      ? `RaftLabProposed(${node}, raftlab.RaftLabCommand(${first?.name})`
      : `RaftLabStart(${node}, ${first?.name}`;
    return named && `defer raftlab.${call}, ${named})`;
  }
  if (name === "CondInstallSnapshot" && types === "int,int,[]byte") {
    const named = results(["bool"]);
    return (
      named && unlessNil(`defer raftlab.RaftLabCondInstall(${node}, ${second?.name}, ${named})`)
    );
  }
  return undefined;
}

/**
 * The addresses of the function's results, which get names if they have none. Undefined if the results do
 * not have these types. Without `types`, any results will do.
 */
export function resultAddressesOf(
  { name, body }: GoFunction,
  types: readonly string[] | undefined,
  insertions: Insertions,
  code: string,
): string | undefined {
  const header = code.lastIndexOf("\nfunc", body);
  const begin =
    findClosingBracket(code, code.indexOf("(", code.indexOf(name, code.indexOf(")", header)))) + 1;
  const list = code.slice(begin, body);
  const parts = list.replace("(", " ").replace(")", " ").split(",");
  const words = parts.map(wordsOf);
  if (types === undefined && list.trim() === "") return "";
  if (types !== undefined && words.length !== types.length) return undefined;
  if (words.some((each) => each.length > 1)) {
    const fits = words.every(
      ([own, type = "int"], at) => own !== "_" && type === (types?.[at] ?? type),
    );
    return fits ? words.map(([own]) => `&${own}`).join(", ") : undefined;
  }
  if (types !== undefined && words.join() !== types.join()) return undefined;
  const isBare = !list.includes("(");
  let at = begin;
  for (const [number, part] of parts.entries()) {
    insertions.add(at + part.search(/\S/), `${isBare ? "(" : ""}raftlab${number} `);
    at += part.length + 1;
  }
  if (isBare) insertions.add(body, ") ");
  return parts.map((_, number) => `&raftlab${number}`).join(", ");
}

function wordsOf(text: string): readonly string[] {
  return text.trim().split(/\s+/);
}

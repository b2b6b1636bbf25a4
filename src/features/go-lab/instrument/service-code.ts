import { findClosingBracket, goFunctionsIn, type Insertions } from "../lab/go-source.ts";
import { isPersister } from "./service-calls.ts";

/** Adds the recorder to a file of the student's service: where it is made, and where it reads applyCh. */
export function addServiceCode(insertions: Insertions, code: string): void {
  addAddresses(insertions, code);
  addReceives(insertions, code);
}

/** A function that takes the persister and returns a new struct makes the service of that node. */
function addAddresses(insertions: Insertions, code: string): void {
  for (const { type, parameters, body, end } of goFunctionsIn(code)) {
    const persister = parameters.find((each) => isPersister(each.type))?.name ?? "_";
    if (type !== undefined || persister === "_") continue;
    const inside = code.slice(body, end);
    const returned = /^(?:\t| {2,4})return (.*)/m.exec(inside)?.[1]?.split(/\W/) ?? [];
    for (const found of inside.matchAll(/^(?:\t| {2,4})(\w+) := (new\(|&?\w+\{)/gm)) {
      const [head, name = "", maker = ""] = found;
      if (!returned.includes(name)) continue;
      const address = maker === "new(" || maker.startsWith("&") ? name : `&${name}`;
      // The recorder knows the persister only after Make, so the call is deferred.
      const call = `; defer raftlab.RaftLabMade(${persister}, ${address})`;
      insertions.add(findClosingBracket(code, body + found.index + head.length - 1) + 1, call);
    }
  }
}

/** Each has the message and the channel. The recorder's call can stand right after it. */
const receives = [
  /^[ \t]+for (\w+) := range ([\w.]+) ?\{/gm,
  /^[ \t]+case (\w+)(?:, \w+)? :?= <- ?([\w.]+):/gm,
  /^[ \t]+(\w+)(?:, \w+)? :?= <- ?([\w.]+)(?=[ \t\r]*$)/gm,
];

function addReceives(insertions: Insertions, code: string): void {
  for (const found of receives.flatMap((form) => [...code.matchAll(form)])) {
    const [statement, message, channel = ""] = found;
    if (message === "_" || !/apply/i.test(channel)) continue;
    const call = `raftlab.RaftLabReceive(${message}, ${channel});`;
    insertions.add(
      found.index + statement.length,
      /[{:]$/.test(statement) ? ` ${call}` : `; ${call}`,
    );
  }
}

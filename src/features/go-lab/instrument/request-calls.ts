import {
  blankCommentsAndStrings,
  findBodyStart,
  findClosingBracket,
  goFunctionsIn,
  Insertions,
  type GoFunction,
} from "../lab/go-source.ts";
import { isHandler } from "../lab/student-code.ts";
import { readGoRecorder } from "./go-recorder.ts";
import { resultAddressesOf } from "./service-calls.ts";

/** The methods of a clerk that the testers call. */
const clerkMethods = ["Get", "Put", "Append", "Join", "Leave", "Move", "Query"];

/** Takes labrpc.go with the recorder in it, and adds the part that follows requests. */
export async function withRequestRecorder(text: string): Promise<string> {
  const code = blankCommentsAndStrings(text);
  const insertions = new Insertions(text);
  const beginnings: Readonly<Record<string, string>> = {
    raftlabCall: " defer raftlabTry(req);",
    raftlabHandle: " defer raftlabEndWork(raftlabServe(req));",
    raftlabMayHang: " if stacks != nil && raftlabHasOldWork() { return true };",
  };
  for (const { type, name, body } of goFunctionsIn(code)) {
    const beginning = type === undefined ? beginnings[name] : undefined;
    if (beginning !== undefined) insertions.add(body + 1, beginning);
  }
  for (const { index } of code.matchAll(/\bmake\(chan replyMsg\b/g)) {
    insertions.add(index, "raftlabSentBy(");
    insertions.add(findClosingBracket(code, index + "make".length) + 1, ")");
  }
  return insertions.toString() + (await readGoRecorder("requests"));
}

/** Adds the recorder to the clerk and the handlers in a file of a service. The tests call those that are `isTested`. */
export function addRequestCalls(insertions: Insertions, code: string, isTested: boolean): void {
  for (const each of goFunctionsIn(code)) {
    const isSubmit = each.type === "RSM" && each.name === "Submit";
    const isOfClerk = each.type === "Clerk" && each.hasPointer && clerkMethods.includes(each.name);
    const call =
      isTested && (isSubmit || isOfClerk)
        ? requestCallFor(each, insertions, code)
        : (isSubmit || isHandler(each)) && "RaftLabLeft(raftlab.RaftLabEntered())";
    if (!call) continue;
    insertions.add(each.body + 1, ` defer raftlab.${call};`);
    for (const at of returnsOf(each, code)) {
      insertions.add(at, `raftlab.RaftLabExits(${code.slice(0, at).split("\n").length}); `);
    }
  }
}

function requestCallFor(method: GoFunction, insertions: Insertions, code: string) {
  const { self, type, name, parameters } = method;
  if (self === "_" || parameters.some((each) => each.name === "_" || each.type === ""))
    return undefined;
  const results = resultAddressesOf(method, undefined, insertions, code);
  if (results === undefined) return undefined;
  const values = [
    type === "Clerk" ? self : "nil",
    `"${name}"`,
    ...parameters.map((each) => each.name),
  ];
  return `RaftLabAnswer(raftlab.RaftLabRequest(${values.join(", ")}), ${results})`;
}

/** The offsets of a function's own return statements, without those of its function literals. */
function returnsOf({ body, end }: GoFunction, code: string): readonly number[] {
  const found: number[] = [];
  let literalEnd = body;
  for (const { 0: word, index } of code.slice(body, end).matchAll(/\b(?:return|func)\b/g)) {
    const at = body + index;
    if (at < literalEnd) continue;
    if (word === "return") found.push(at);
    else
      literalEnd = findClosingBracket(
        code,
        findBodyStart(code, findClosingBracket(code, code.indexOf("(", at))),
      );
  }
  return found;
}

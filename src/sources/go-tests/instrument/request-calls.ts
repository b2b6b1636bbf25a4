import { closing, codeOnly, goFunctionsIn, Insertions, type GoFunction } from "../lab/go-source.ts";
import { goRequestRecorder } from "./go-request-recorder.ts";
import { resultsOf } from "./service-calls.ts";

/** The methods of a clerk that the testers call. */
const clerkMethods = ["Get", "Put", "Append", "Join", "Leave", "Move", "Query"];

/** Takes labrpc.go with the recorder in it, and adds the part that follows requests. */
export function withRequests(text: string): string {
  const code = codeOnly(text);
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
    insertions.add(closing(code, index + "make".length) + 1, ")");
  }
  return insertions.toString() + goRequestRecorder;
}

/** Adds the recorder to the clerk and the handlers in a file of a service. The tests call those that are `isTested`. */
export function addRequestCalls(insertions: Insertions, code: string, isTested: boolean): void {
  for (const each of goFunctionsIn(code)) {
    const isSubmit = each.type === "RSM" && each.name === "Submit";
    const isOfClerk = each.type === "Clerk" && each.hasPointer && clerkMethods.includes(each.name);
    if (isTested && (isSubmit || isOfClerk)) addRequest(each, insertions, code);
    else if (isSubmit || hasFormOfHandler(each)) {
      insertions.add(each.body + 1, " defer raftlab.RaftLabLeft(raftlab.RaftLabEntered());");
    }
  }
}

function addRequest(method: GoFunction, insertions: Insertions, code: string): void {
  const { self, type, name, parameters, body } = method;
  if (self === "_" || parameters.some((each) => each.name === "_" || each.type === "")) return;
  const results = resultsOf(method, undefined, insertions, code);
  if (results === undefined) return;
  const values = [
    type === "Clerk" ? self : "nil",
    `"${name}"`,
    ...parameters.map((each) => each.name),
  ];
  const request = `raftlab.RaftLabRequest(${values.join(", ")})`;
  insertions.add(body + 1, ` defer raftlab.RaftLabAnswer(${request}, ${results});`);
}

function hasFormOfHandler({ type, name, parameters }: GoFunction): boolean {
  const takesReply = parameters.length === 2 && parameters[1]?.type.startsWith("*") === true;
  return type !== undefined && /^[A-Z]/.test(name) && takesReply;
}

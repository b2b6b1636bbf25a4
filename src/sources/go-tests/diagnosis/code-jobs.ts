import { unreachable } from "../../../raft/index.ts";
import type { Clue } from "../../../rules/index.ts";
import type { StudentCode } from "../lab/student-code.ts";
import type { GoStatement, StudentFunction } from "../lab/student-function.ts";

export type JobClue = Exclude<Clue, { readonly kind: "line" | "write" }>;

/** The function that does the job which a clue names; undefined if it is not known. */
export function functionFor(clue: JobClue, code: StudentCode): StudentFunction | undefined {
  switch (clue.kind) {
    case "handler":
      return workingHandlerOf(clue.method, code);
    case "caller":
    case "reply":
      return callerOf(clue.method, code);
    case "start":
      return code.start;
    case "snapshot":
      return code.named("Snapshot")[0];
    case "save":
      return saverIn(code);
    case "restart":
      return code.make;
    case "commit":
      return committers(code)[0];
    case "apply":
      // If entries are not applied, the mistake is hardly ever in the function that sends them.
      return undefined;
    default:
      return unreachable(clue);
  }
}

const setsCommitIndex = /\.(?:last)?commit\w{0,12}(?:=[^=]|\+\+)/i;

/** Some handlers only wrap the request and pass it through a channel. Another function then does the work. */
function workingHandlerOf(method: string, code: StudentCode): StudentFunction | undefined {
  const handler = code.named(method).find(({ type }) => type !== undefined);
  if (handler === undefined || !handler.code.includes("<-") || /\bif\b/.test(handler.code)) {
    return handler;
  }
  const wrappers = [...handler.code.matchAll(/\b([A-Za-z]\w*)\{/g)].map(([, type]) => type);
  const sending = sendersOf(method, code).flatMap((each) => [each, ...code.callersOf(each)]);
  const workers = [handler.parameters[0]?.type, ...wrappers]
    .flatMap((type) => takersOf(type, code))
    .filter((each) => each !== handler && !sending.includes(each));
  return workers[0] ?? handler;
}

function callerOf(method: string, code: StudentCode): StudentFunction | undefined {
  const [sender] = sendersOf(method, code);
  // The lab's skeleton wraps each call in a function that looks at no term.
  if (sender === undefined || /term\b/i.test(sender.code)) return sender;
  return code.callersOf(sender)[0] ?? sender;
}

function saverIn(code: StudentCode): StudentFunction | undefined {
  const savers = code.functions.filter((each) =>
    /\.Save(?:RaftState|StateAndSnapshot)?\(/.test(each.code),
  );
  // The lab's skeleton has a `persist` that saves nothing yet.
  return savers[0] ?? code.named("persist")[0];
}

/** The functions that name the method in a string, as in `Call("Raft.RequestVote", …)`. */
function sendersOf(method: string, code: StudentCode): readonly StudentFunction[] {
  return code.functions.filter(({ statements }) =>
    statements.some((each) => namesMethod(each, method)),
  );
}

export function namesMethod({ calls, strings }: GoStatement, method: string): boolean {
  return calls.length > 0 && strings.some((text) => `.${text}`.endsWith(`.${method}`));
}

function takersOf(type: string | undefined, code: StudentCode): readonly StudentFunction[] {
  if (type === undefined) return [];
  return code.functions.filter(({ parameters }) => {
    return parameters.some((parameter) => bare(parameter.type) === bare(type));
  });
}

function bare(type: string): string {
  return type.replace("*", "");
}

/** The code in which a leader advances its commit index. A follower does so without counting. */
function committers(code: StudentCode): readonly StudentFunction[] {
  const setters = code.functions.filter((each) => {
    return each !== code.make && setsCommitIndex.test(each.code);
  });
  const counts = ({ code: body }: StudentFunction) => /match|\/2\b|majority|quorum/i.test(body);
  const isLeaders = (each: StudentFunction) =>
    counts(each) && !/leaderCommit\b[^:]/i.test(each.code);
  const callers = setters.flatMap((setter) => code.callersOf(setter));
  const choices = [setters.filter(isLeaders), callers.filter(isLeaders), setters.filter(counts)];
  return choices.find(({ length }) => length > 0) ?? setters;
}

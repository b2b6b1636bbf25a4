import { unreachable } from "../../../raft/index.ts";
import type { Clue } from "../../../rules/index.ts";
import { anyMatches, isInBlockOf, statementsAfter } from "../lab/statements.ts";
import type { StudentCode } from "../lab/student-code.ts";
import type { GoStatement, StudentFunction } from "../lab/student-function.ts";

export type JobClue = Exclude<Clue, { readonly kind: "line" | "shape" | "write" }>;

/** Functions that do a job, each with its distance in calls from those that the job is named after. */
export type Scope = ReadonlyMap<StudentFunction, number>;

/** Helpers that are more calls away than this have another job. */
const farthest = 3;

/** The functions that do the job which a clue names. The most likely one comes first. */
export function scopeOf(clue: JobClue, code: StudentCode): Scope {
  const having = (pattern: RegExp) => code.functions.filter((each) => pattern.test(each.code));
  switch (clue.kind) {
    case "handler":
      return handlerScope(clue.method, code);
    case "caller":
      return callerScope(clue.method, code);
    case "reply":
      return replyScope(clue.method, code);
    case "start":
      return withHelpers(code.start === undefined ? [] : [code.start], code);
    case "snapshot":
      return withHelpers(code.named("Snapshot"), code);
    case "save":
      // The lab's skeleton has a `persist` that saves nothing yet.
      return withHelpers(
        [...having(/\.Save(?:RaftState|StateAndSnapshot)?\(/), ...code.named("persist")],
        code,
      );
    case "restart":
      // `Make` also starts the loops of the node, which are no part of a restart.
      return new Map([
        ...withHelpers([...having(/\.Decode\(/), ...code.named("readPersist")], code),
        ...(code.make === undefined ? [] : [[code.make, 0] as const]),
      ]);
    case "apply":
      return withHelpers(appliers(code), code);
    case "commit":
      return withHelpers(committers(code), code);
    default:
      return unreachable(clue);
  }
}

/** Matches the lines that are the heart of a job, if the job is often done inside a function for another. */
export function anchorOf({ kind }: JobClue): RegExp | undefined {
  if (kind === "apply") return /ApplyMsg|CommandIndex|lastApplied|apply\w{0,12}<-/i;
  return kind === "commit" ? setsCommitIndex : undefined;
}

export const setsCommandIndex = /\bCommandIndex[:=][^=]/;
export const setsCommitIndex = /\.(?:last)?commit\w{0,12}(?:=[^=]|\+\+)/i;

function handlersOf(method: string, code: StudentCode): readonly StudentFunction[] {
  return code.functions.filter(({ name, type }) => name === method && type !== undefined);
}

/** Some handlers only wrap the request and pass it through a channel. Another function then does the work. */
function handlerScope(method: string, code: StudentCode): Scope {
  const handlers = handlersOf(method, code);
  const [handler] = handlers;
  if (handler === undefined || !handler.code.includes("<-") || /\bif\b/.test(handler.code)) {
    return withHelpers(handlers, code);
  }
  const wrappers = [...handler.code.matchAll(/\b([A-Za-z]\w*)\{/g)].map(([, type]) => type);
  const sending = sendersOf(method, code).flatMap((each) => [each, ...code.callersOf(each)]);
  const workers = [handler.parameters[0]?.type, ...wrappers]
    .flatMap((type) => takersOf(type, code))
    .filter((each) => each !== handler && !sending.includes(each));
  return withHelpers([...workers, handler], code);
}

/** The functions that build the request, send it, and handle the reply. */
function callerScope(method: string, code: StudentCode): Scope {
  const handlers = handlersOf(method, code);
  const ofHandler = withHelpers(handlers, code, 1);
  const [request, reply] = (handlers[0]?.parameters ?? []).map(({ type }) => bare(type));
  const senders = sendersOf(method, code).flatMap((sender) => {
    // The lab's skeleton wraps each call in a function that looks at no term.
    const callers = /term\b/i.test(sender.code) ? [] : code.callersOf(sender);
    return callers.length > 0 ? callers : [sender];
  });
  const builders = code.functions.filter((each) => request && each.code.includes(`${request}{`));
  // A reply that travels through a channel has no type of its own at the other end. The name still tells.
  const readers = code.functions.filter(({ name }) => {
    return name.includes(`${method}Res`) || name.includes(`${method}Reply`);
  });
  const others = [...builders, ...takersOf(reply, code), ...readers];
  const roots = [...senders, ...others.filter((each) => !ofHandler.has(each))];
  const scope = new Map(withHelpers(roots, code));
  // The loop that decides when to send is often two calls above the call.
  const parents = roots.flatMap((root) => code.callersOf(root));
  for (const parent of parents) if (!scope.has(parent)) scope.set(parent, 1);
  for (const above of parents.flatMap((parent) => code.callersOf(parent))) {
    if (!scope.has(above) && above !== code.make && !ofHandler.has(above)) scope.set(above, 2);
  }
  for (const handler of handlers) scope.delete(handler);
  return scope;
}

/** The statement of a function that makes the call, itself or through the function that wraps the call. */
export function callStatementIn(
  owner: StudentFunction,
  method: string,
  code: StudentCode,
): GoStatement | undefined {
  const senders = sendersOf(method, code);
  return owner.statements.find((each) => {
    return namesMethod(each, method) || senders.some(({ name }) => each.calls.includes(name));
  });
}

/** The statements of a function that have nothing to do with the clue, although they may have its words. */
export function innocentIn(
  owner: StudentFunction,
  clue: JobClue,
  code: StudentCode,
): readonly GoStatement[] {
  if (clue.kind === "caller") return otherRequestsIn(owner, clue.method, code);
  if (clue.kind !== "handler" || clue.isRefused !== true) return [];
  // The function that resets the timer is sound. The mistake is in one of its calls.
  return /reset/i.test(owner.name) ? owner.statements : withGrantIn(owner);
}

/** One function may send several kinds of request. These statements build another one than the method's. */
function otherRequestsIn(owner: StudentFunction, method: string, code: StudentCode) {
  const own = handlersOf(method, code)[0]?.parameters[0]?.type;
  if (own === undefined) return [];
  const builders = owner.statements.filter((each) => {
    const type = /\b(\w{1,40}(?:Args|Request|Req))\{/.exec(each.code)?.[1];
    return type !== undefined && type !== bare(own);
  });
  return owner.statements.filter(({ node }) => {
    return builders.some((each) => each.node.start <= node.start && node.end <= each.node.end);
  });
}

/** The statements that run only if the vote is granted. */
function withGrantIn({ statements }: StudentFunction): readonly GoStatement[] {
  const grants = statements.filter(({ words }) => /grant\w{0,4}[=:]true$/.test(words));
  return statements.filter((each) =>
    grants.some((grant) => {
      const later = statementsAfter(each);
      const between = later.slice(0, Math.max(later.indexOf(grant), 0));
      return isInBlockOf(grant, each) && !anyMatches(between, /^return\b/);
    }),
  );
}

/** Helpers that are further away change the node's role, and set the same variables for another reason. */
function replyScope(method: string, code: StudentCode): Scope {
  const roots = [...callerScope(method, code)].filter(([, distance]) => distance === 0);
  return withHelpers(
    roots.map(([root]) => root),
    code,
    1,
  );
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

/** The code that hands entries to the service. Code that hands on only snapshots comes after it. */
function appliers({ functions }: StudentCode): readonly StudentFunction[] {
  const signs = [
    setsCommandIndex,
    /\blastApplied(?:\+\+|\+=)/i,
    /\bApplyMsg\{/,
    /apply\w{0,12}<-/i,
  ];
  // Some programs give the name lastApplied to the end of their log, and raise it when they append.
  const possible = functions.filter(({ code }) => {
    return !code.includes("append(") || /<-|commit|apply|CommandIndex/i.test(code);
  });
  return signs.flatMap((sign) => possible.filter(({ code }) => sign.test(code)));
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

function withHelpers(roots: readonly StudentFunction[], code: StudentCode, most = farthest): Scope {
  const scope = new Map(roots.map((root) => [root, 0]));
  // The loop also visits the functions that it adds, the nearest first.
  for (const [each, distance] of scope) {
    if (distance === most) break;
    for (const helper of code.calledIn(each.statements)) {
      if (!scope.has(helper)) scope.set(helper, distance + 1);
    }
  }
  return scope;
}

import type { StudentCode } from "../lab/student-code.ts";
import type { GoStatement, StudentFunction } from "../lab/student-function.ts";

/** The function that the lab's network calls. */
export function handlerNamed(method: string, code: StudentCode): StudentFunction | undefined {
  return code.named(method).find(({ type }) => type !== undefined);
}

/** Some handlers only wrap the request and pass it through a channel. Another function then does the work. */
export function workingHandlerOf(method: string, code: StudentCode): StudentFunction | undefined {
  const handler = handlerNamed(method, code);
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

/** The functions that name the method in a string, as in `Call("Raft.RequestVote", …)`. */
function sendersOf(method: string, code: StudentCode): readonly StudentFunction[] {
  return code.functions.filter(({ statements }) =>
    statements.some((each) => mentionsMethod(each, method)),
  );
}

export function mentionsMethod({ calls, strings }: GoStatement, method: string): boolean {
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

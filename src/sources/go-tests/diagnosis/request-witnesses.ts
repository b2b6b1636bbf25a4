import { goStatementsIn } from "../lab/statements.ts";
import type { GoStatement } from "../lab/student-function.ts";
import { closestApproach } from "./closest-approach.ts";
import { handlerNamed, mentionsMethod } from "./handlers.ts";
import type { NodeTrail } from "./node-trail.ts";
import type { Witness } from "./witnesses.ts";

/** The statement that has sent the request of the event, or else the node's last request of this method. */
export function requestSender(trail: NodeTrail, method: string): Witness | undefined {
  const sites = stackOfCall(trail, method);
  // A function such as the skeleton's `sendRequestVote` only passes the request on.
  const [wrapper] = trail.code.named(trail.lines.statements[sites[0] ?? -1]?.function ?? "");
  const isWrapped = sites.length > 1 && wrapper !== undefined && wrapper.statements.length <= 2;
  return sites.length === 0 ? undefined : { kind: "sent", sites: sites.slice(Number(isWrapped)) };
}

/** The statement that has filled in the request. Often another goroutine sends it. */
export function requestBuilder(trail: NodeTrail, method: string): Witness | undefined {
  const type = handlerNamed(method, trail.code)?.parameters[0]?.type.replace("*", "");
  if (type === undefined) return undefined;
  const builds = ({ code }: GoStatement) =>
    code.includes(`${type}{`) ||
    code.includes(`new(${type})`) ||
    (code.startsWith("var ") && code.endsWith(` ${type}`));
  const site = trail.onlySite(builds, stackOfCall(trail, method));
  return site === undefined ? undefined : { kind: "builtRequest", sites: [site] };
}

/** The condition that has asked whether the reply says yes, or where the program has turned away before it. */
export function replyReader(trail: NodeTrail, method: string): Witness | undefined {
  if (/snap/i.test(method)) return undefined;
  const flag = /vote/i.test(method) ? /\.\w{0,8}grant/ : /\.\w{0,8}succe/;
  const reads = ({ words, owner }: GoStatement) =>
    owner.name !== method && words.endsWith("{") && flag.test(words);
  const site = trail.onlySite(reads, stackOfCall(trail, method));
  return site === undefined ? closestApproach(trail, reads) : { kind: "readReply", sites: [site] };
}

function stackOfCall(trail: NodeTrail, method: string): readonly number[] {
  const { at, acts, code } = trail;
  const calls = goStatementsIn(code)
    .filter((each) => mentionsMethod(each, method))
    .map((each) => trail.siteOf(each));
  const sends = acts.filter(({ act, sites }) => {
    return act === "sent" && sites.some((site) => calls.includes(site));
  });
  return (sends.findLast(({ step }) => step === at.step) ?? sends.at(-1))?.sites ?? [];
}

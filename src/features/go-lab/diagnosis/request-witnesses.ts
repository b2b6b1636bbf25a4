import { goStatementsIn } from "../lab/statements.ts";
import type { GoStatement } from "../lab/student-function.ts";
import { findDivergingBranch } from "./find-diverging-branch.ts";
import { handlerNamed, mentionsMethod } from "./handlers.ts";
import type { NodeExecutionHistory } from "./node-execution-history.ts";
import type { Witness } from "./witnesses.ts";

/** The statement that has sent the request of the event, or else the node's last request of this method. */
export function findRequestSendWitness(
  history: NodeExecutionHistory,
  method: string,
): Witness | undefined {
  const sites = stackOfCall(history, method);
  // A function such as the skeleton's `sendRequestVote` only passes the request on.
  const [wrapper] = history.code.named(history.lines.statements[sites[0] ?? -1]?.function ?? "");
  const isWrapped = sites.length > 1 && wrapper !== undefined && wrapper.statements.length <= 2;
  return sites.length === 0 ? undefined : { kind: "sent", sites: sites.slice(Number(isWrapped)) };
}

/** The statement that has filled in the request. Often another goroutine sends it. */
export function findRequestBuildWitness(
  history: NodeExecutionHistory,
  method: string,
): Witness | undefined {
  const type = handlerNamed(method, history.code)?.parameters[0]?.type.replace("*", "");
  if (type === undefined) return undefined;
  const builds = ({ code }: GoStatement) =>
    code.includes(`${type}{`) ||
    code.includes(`new(${type})`) ||
    (code.startsWith("var ") && code.endsWith(` ${type}`));
  const site = history.onlySite(builds, stackOfCall(history, method));
  return site === undefined ? undefined : { kind: "builtRequest", sites: [site] };
}

/** The condition that has asked whether the reply says yes, or where the program has turned away before it. */
export function findReplyCheckWitness(
  history: NodeExecutionHistory,
  method: string,
): Witness | undefined {
  if (/snap/i.test(method)) return undefined;
  const flag = /vote/i.test(method) ? /\.\w{0,8}grant/ : /\.\w{0,8}succe/;
  const reads = ({ words, owner }: GoStatement) =>
    owner.name !== method && words.endsWith("{") && flag.test(words);
  const site = history.onlySite(reads, stackOfCall(history, method));
  return site === undefined
    ? findDivergingBranch(history, reads)
    : { kind: "readReply", sites: [site] };
}

function stackOfCall(history: NodeExecutionHistory, method: string): readonly number[] {
  const { at, acts, code } = history;
  const calls = goStatementsIn(code)
    .filter((each) => mentionsMethod(each, method))
    .map((each) => history.siteOf(each));
  const sends = acts.filter(({ act, sites }) => {
    return act === "sent" && sites.some((site) => calls.includes(site));
  });
  const own = sends.findLast(({ step }) => step === at.step);
  // Another request of the node may come from another line.
  const isOwnRequest =
    at.kind === "sent" &&
    at.node === history.node &&
    at.original?.method === method &&
    !at.message.kind.endsWith("Reply");
  return (isOwnRequest ? own : (own ?? sends.at(-1)))?.sites ?? [];
}

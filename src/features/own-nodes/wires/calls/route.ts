import type { MessageId } from "../../../../trace/index.ts";
import { fieldsOfMessage } from "../../message-reading/index.ts";
import { setupName } from "../../setup/index.ts";
import {
  displayNameOfNodeId,
  handlerFailureTopic,
  messageBytesLimit,
  selfCallTopic,
  type WireMessage,
  type WireRouter,
} from "../../wire.ts";
import type { CalleeRegistry } from "./callees.ts";
import type { ListeningPort } from "./listening-ports.ts";

/** Who calls whom, and what carries the call. */
export interface CallRoute {
  readonly from: number;
  readonly to: ListeningPort;
  readonly callees: CalleeRegistry;
  readonly router: WireRouter;
}

/** A request or a reply. Both have the name of their call. */
export interface CallMessage extends Pick<
  WireMessage,
  "name" | "values" | "bytes" | "lose" | "repeat"
> {
  readonly replyTo?: MessageId | undefined;
  deliver(id: MessageId | undefined): boolean;
}

/** A request that we repeat has no caller. Its receiver gets this long for it. */
export const repeatedRequestTimeoutMillis = 5000;

export type CallDirection = "request" | "reply";

/** Gives a message to the router. A call of a node to itself crosses no network, so it arrives at once. */
export function passToRouter(
  route: CallRoute,
  direction: CallDirection,
  message: CallMessage,
): void {
  const { replyTo, ...rest } = message;
  const [from, to] =
    direction === "request" ? [route.from, route.to.node] : [route.to.node, route.from];
  if (direction === "request") route.callees.countCallBy(from);
  if (from === to) {
    if (direction === "request" && fieldsOfMessage(message.values).numbers.has("term"))
      warnOfSelfCall(route, message.name);
    message.deliver(undefined);
    return;
  }
  route.router.pass({
    ...rest,
    from,
    to,
    isOfCall: true,
    ...(replyTo !== undefined && { replyTo }),
  });
}

function warnOfSelfCall({ from, callees, router }: CallRoute, name: string): void {
  router.warn(
    from,
    selfCallTopic,
    `${displayNameOfNodeId(callees.ids[from] ?? "")} sends ${name.slice(0, 100)} to itself, so it may count itself twice. Findings about votes and majorities are therefore only hints. If it does not recognise its own address, correct "address" or "id" in ${setupName}, or give it {peers} in place of {all}.`,
  );
}

export function warnOfSize(route: CallRoute, direction: CallDirection, name: string): void {
  const sender = direction === "request" ? route.from : route.to.node;
  route.router.warn(
    sender,
    "too large",
    `${displayNameOfNodeId(route.callees.ids[sender] ?? "")} sent a ${direction} of more than ${messageBytesLimit / 2 ** 20} MB in ${name}. The call was ended.`,
  );
}

/** Says that a handler has failed. Such a response is no reply of Raft, so no rule may read it as one. */
export function warnOfFailure(route: CallRoute, name: string, failure: string): void {
  const { node } = route.to;
  route.router.warn(
    node,
    handlerFailureTopic(name),
    `${displayNameOfNodeId(route.callees.ids[node] ?? "")} answered ${name} with ${failure.slice(0, 300)}.`,
  );
}

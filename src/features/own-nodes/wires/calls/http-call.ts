import type { IncomingMessage, ServerResponse } from "node:http";
import type { MessageId } from "../../../../trace/index.ts";
import { beginHttpRequest, readWholeBody, sendHttpRequest } from "./http-exchange.ts";
import { proxyHttpReply } from "./http-reply.ts";
import { readHttpRequest } from "./http-values.ts";
import { passToRouter, repeatedRequestTimeoutMillis, warnOfSize, type CallRoute } from "./route.ts";

/** Carries one call of HTTP. If the request or the reply is lost, the caller's connection breaks. */
export async function proxyHttpCall(
  route: CallRoute,
  path: string,
  caller: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const { callees, to } = route;
  const left = new AbortController();
  response.on("close", () => {
    if (!response.writableEnded) left.abort();
  });
  const lose = () => void response.destroy();
  const body = await readWholeBody(caller);
  if (body === "tooLarge") warnOfSize(route, "request", path.slice(0, 100));
  if (!Buffer.isBuffer(body)) return lose();
  const request = { method: caller.method ?? "GET", path, headers: caller.headers, body };
  const { name, values } = await readHttpRequest(request);
  await callees.look(to);

  const send = async (host: string, replyTo: MessageId | undefined): Promise<void> => {
    const reply = await beginHttpRequest(host, to.port, request, left.signal);
    if (reply === "refused") callees.refused(to);
    if (typeof reply === "string") return void response.destroy();
    const call = { route, name, replyTo, response, left: left.signal, lose };
    return proxyHttpReply(call, reply).finally(() => reply.destroy());
  };

  // A request also arrives if its caller has stopped waiting: many programs never wait for the reply.
  const deliver = (id: MessageId | undefined) => {
    const host = callees.hostOf(to);
    if (host === undefined) lose();
    else send(host, id).catch(() => response.destroy());
    return host !== undefined;
  };
  const repeat = () => {
    const host = callees.hostOf(to);
    if (host !== undefined)
      void sendHttpRequest(
        host,
        to.port,
        request,
        AbortSignal.timeout(repeatedRequestTimeoutMillis),
      );
    return host !== undefined;
  };
  return passToRouter(route, "request", {
    repeat,
    name,
    values,
    bytes: body.length + path.length,
    deliver,
    lose,
  });
}

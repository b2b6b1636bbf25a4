import type { IncomingMessage, ServerResponse } from "node:http";
import type { MessageId } from "../../../../trace/index.ts";
import { messageBytesLimit } from "../../wire.ts";
import { headersToSend, readWholeBody } from "./http-exchange.ts";
import { readHttpReply } from "./http-values.ts";
import { announcesStream, mayBeStreamed, ReplyStreamSplitter } from "./reply-parts.ts";
import { passToRouter, warnOfFailure, warnOfSize, type CallRoute } from "./route.ts";
import { OrderedSendQueue } from "./stream-order.ts";

/** A call of HTTP whose request has arrived. */
export interface DeliveredHttpCall {
  readonly route: CallRoute;
  readonly name: string;
  readonly replyTo: MessageId | undefined;
  /** The way back to the caller. */
  readonly response: ServerResponse;
  /** Aborts when the caller has stopped waiting. */
  readonly left: AbortSignal;
  /** The router has lost a message of the reply. */
  readonly lose: () => void;
}

/** Carries a reply to its caller. Each message of a stream goes through the router as soon as it is whole. */
export async function proxyHttpReply(
  call: DeliveredHttpCall,
  reply: IncomingMessage,
): Promise<void> {
  if (mayBeStreamed(reply)) return proxyStream(call, reply);
  const { route, name, response } = call;
  const body = await readWholeBody(reply);
  if (body === "tooLarge") warnOfSize(route, "reply", name);
  if (!Buffer.isBuffer(body)) return void response.destroy();
  const headers = headersToSend({ headers: reply.headers, body });
  return pass(call, reply, body, () =>
    response.writeHead(reply.statusCode ?? 0, headers).end(body),
  );
}

async function proxyStream(call: DeliveredHttpCall, reply: IncomingMessage): Promise<void> {
  const { route, name, response } = call;
  const [parts, order] = [new ReplyStreamSplitter(reply), new OrderedSendQueue()];
  const { "content-length": _, ...headers } = headersToSend({
    headers: reply.headers,
    body: parts.rest,
  });
  // A caller may not understand chunks if its peers never send them.
  if (!("transfer-encoding" in reply.headers)) response.useChunkedEncodingByDefault = false;
  // Any other head waits for the first message: a caller may take the status alone for the response.
  response.writeHead(200, headers);
  if (announcesStream(reply)) response.flushHeaders();
  const inTurn = (bytes: Buffer) => order.add(() => response.write(bytes));
  let hasBegun = announcesStream(reply);
  let blanks: Buffer = Buffer.alloc(0);
  const chunks: AsyncIterable<Buffer> = reply;
  for await (const chunk of chunks) {
    for (const { bytes, body } of parts.take(chunk)) {
      hasBegun ||= body !== undefined;
      const due = Buffer.concat([blanks, bytes]);
      blanks = hasBegun ? Buffer.alloc(0) : due;
      if (body !== undefined) await pass(call, reply, body, inTurn(due));
      else if (hasBegun) inTurn(due)();
    }
    const isTooLarge = blanks.length + parts.rest.length > messageBytesLimit;
    if (isTooLarge) warnOfSize(route, "reply", name);
    // If the caller has stopped reading, we would keep all that follows.
    if (isTooLarge || response.writableLength > 2 * messageBytesLimit) {
      return void response.destroy();
    }
  }
  if (parts.rest.length > 0 || !hasBegun) {
    await pass(call, reply, parts.rest, inTurn(Buffer.concat([blanks, parts.rest])));
  }
  return order.add(() => response.end())();
}

async function pass(
  { route, name, replyTo, left, lose }: DeliveredHttpCall,
  { statusCode: status = 0, headers }: IncomingMessage,
  body: Buffer,
  send: () => void,
): Promise<void> {
  const deliver = () => {
    if (left.aborted) return false;
    send();
    return true;
  };
  const read = await readHttpReply({ status, headers, body });
  if (read.kind === "reply") {
    const { values } = read;
    return passToRouter(route, "reply", {
      name,
      values,
      bytes: body.length,
      replyTo,
      deliver,
      lose,
    });
  }
  warnOfFailure(route, name, read.text);
  return void deliver();
}

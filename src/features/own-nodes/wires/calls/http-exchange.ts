import { request, type IncomingHttpHeaders, type IncomingMessage } from "node:http";
import { messageBytesLimit } from "../../wire.ts";

export interface HttpContent {
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
}

export interface HttpRequest extends HttpContent {
  readonly method: string;
  readonly path: string;
}

export type HttpResult =
  | ({ readonly kind: "answered"; readonly status: number } & HttpContent)
  /** Nobody listens, so the request was not sent. */
  | { readonly kind: "refused" }
  | { readonly kind: "broken" }
  | { readonly kind: "tooLarge" };

/** These headers are about one connection, and not about the message. */
const ofConnection =
  /^(?:connection|keep-alive|proxy-[a-z]+|transfer-encoding|te|trailer|upgrade|http2-settings|expect)$/;

/** Sends one request, and reads the whole reply. */
export async function sendHttpRequest(
  host: string,
  port: number,
  content: HttpRequest,
  signal: AbortSignal,
): Promise<HttpResult> {
  const reply = await beginHttpRequest(host, port, content, signal);
  if (typeof reply === "string") return { kind: reply };
  const body = await readWholeBody(reply);
  reply.destroy();
  if (!Buffer.isBuffer(body)) return { kind: body };
  return { kind: "answered", status: reply.statusCode ?? 0, headers: reply.headers, body };
}

/**
 * Sends one request on a connection of its own, and waits for the head of the reply. A connection that stayed
 * open would block a server with one thread. `signal` closes the connection, but not before the request has left.
 */
export function beginHttpRequest(
  host: string,
  port: number,
  content: HttpRequest,
  signal: AbortSignal,
): Promise<IncomingMessage | "refused" | "broken"> {
  return new Promise<IncomingMessage | "refused" | "broken">((resolve) => {
    const { method, path, body } = content;
    const headers = headersToSend(content);
    const call = request({ host, port, method, path, headers, agent: false }, (reply) => {
      // Node reads any three digits, but would throw if we sent these on.
      if ((reply.statusCode ?? 0) >= 200) return resolve(reply);
      call.destroy();
      return resolve("broken");
    });
    const cancel = () => call.destroy();
    call.on("error", (error) => {
      resolve("code" in error && error.code === "ECONNREFUSED" ? "refused" : "broken");
    });
    call.on("close", () => signal.removeEventListener("abort", cancel));
    call.end(body, () => {
      if (signal.aborted) cancel();
      else signal.addEventListener("abort", cancel);
    });
    // Node throws for a path or a header that is not valid.
  }).catch(() => "broken");
}

/** The headers with which a message goes on, now that its whole body is known. */
export function headersToSend({ headers, body }: HttpContent): IncomingHttpHeaders {
  const kept = Object.entries(headers).filter(([name]) => !ofConnection.test(name));
  const hasLength = body.length > 0 || "transfer-encoding" in headers;
  return { ...Object.fromEntries(kept), ...(hasLength && { "content-length": `${body.length}` }) };
}

export function readWholeBody(message: IncomingMessage): Promise<Buffer | "broken" | "tooLarge"> {
  return new Promise((resolve) => {
    const chunks: Buffer[] = [];
    let length = 0;
    message.on("data", (chunk: Buffer) => {
      length += chunk.length;
      if (length > messageBytesLimit) resolve("tooLarge");
      else chunks.push(chunk);
    });
    message.on("end", () => resolve(Buffer.concat(chunks)));
    message.on("error", () => resolve("broken"));
    message.on("close", () => resolve("broken"));
  });
}

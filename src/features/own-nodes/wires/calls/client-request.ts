import { constants, type ClientHttp2Session, type IncomingHttpHeaders } from "node:http2";
import { unescape } from "node:querystring";
import { isJsonObject } from "../../is-json-object.ts";
import type { WireResponse } from "./client-response.ts";
import type { ClientCall } from "./client-calls.ts";
import { grpcFrameOf, GrpcFrameSplitter, messageInFrame } from "./grpc-frames.ts";
import type { GrpcMethod } from "./grpc-methods.ts";
import { sendHttpRequest, type HttpRequest } from "./http-exchange.ts";
import { textOfBody } from "./http-values.ts";
import { jsonIn, plainValues } from "./plain-values.ts";
import { readXmlRpc, xmlRpcCall } from "./xml-rpc.ts";

export interface KeyAndValue {
  readonly key: string;
  readonly value: string;
  /** A number that no other call has, for a program that drops repeated requests. */
  readonly serial?: string;
}

export type ClientResult =
  | { readonly kind: "answered"; readonly response: WireResponse }
  | { readonly kind: "notSent" }
  | { readonly kind: "unanswered" };

export const notListening: ClientResult = { kind: "notSent" };

export async function sendHttpClientRequest(
  endpoint: { readonly host: string; readonly port: number },
  call: Exclude<ClientCall, { kind: "grpc" }>,
  keyAndValue: KeyAndValue,
  signal: AbortSignal,
): Promise<ClientResult> {
  const result = await sendHttpRequest(
    endpoint.host,
    endpoint.port,
    contentOf(call, keyAndValue),
    signal,
  );
  if (result.kind === "refused") return notListening;
  if (result.kind !== "answered") return { kind: "unanswered" };
  const text = await textOfBody(result);
  const xml = readXmlRpc(text);
  const decoded = xml === undefined ? jsonIn(text) : (xml.values ?? null);
  const values = decoded === undefined ? text.trim() : plainValues(decoded);
  const status = xml?.isFault === true ? "failed" : statusOf(result.status);
  const { location } = result.headers;
  return {
    kind: "answered",
    response: { protocol: "http", status, code: result.status, values, location },
  };
}

function contentOf(
  call: Exclude<ClientCall, { kind: "grpc" }>,
  keyAndValue: KeyAndValue,
): HttpRequest {
  if (call.kind === "xmlRpc") {
    const text = xmlRpcCall(
      call.method,
      call.request.map((each) => filled(each, keyAndValue)),
    );
    return {
      method: "POST",
      path: "/RPC2",
      headers: { "content-type": "text/xml" },
      body: Buffer.from(text),
    };
  }
  const { request, verb } = call;
  // A text with a pair such as `key={key}` is a form. Any other text is the body itself.
  const isForm = typeof request === "string" && /^\w{1,40}=/.test(request);
  const [type, body] =
    typeof request === "string"
      ? isForm
        ? [
            "application/x-www-form-urlencoded",
            filledText(request, keyAndValue, encodeURIComponent),
          ]
        : ["text/plain; charset=utf-8", filledText(request, keyAndValue)]
      : ["application/json", JSON.stringify(filled(request, keyAndValue)) ?? ""];
  const headers = request === undefined ? {} : { "content-type": type };
  const path = filledText(call.path, keyAndValue, encodeURIComponent);
  return { method: verb, path, headers, body: Buffer.from(body) };
}

function statusOf(status: number): WireResponse["status"] {
  if (status === 202) return "accepted";
  if (status < 300) return "ok";
  // After 303, and often after 302, the request has been carried out.
  return [301, 307, 308].includes(status) ? "redirected" : "failed";
}

export async function sendGrpcClientRequest(
  session: ClientHttp2Session,
  { method, request }: Extract<ClientCall, { kind: "grpc" }>,
  keyAndValue: KeyAndValue,
  signal: AbortSignal,
): Promise<ClientResult> {
  const values = filled(request, keyAndValue);
  const bytes = isJsonObject(values) ? method.request.encode(values) : undefined;
  if (bytes === undefined || !fitsNumbers(method, values)) {
    return { kind: "notSent" };
  }
  const headers = {
    ":method": "POST",
    ":path": method.path,
    "content-type": "application/grpc",
    te: "trailers",
  };
  const stream = session.request(headers);
  const frames = new GrpcFrameSplitter();
  const cancel = () => stream.close(constants.NGHTTP2_CANCEL);
  let ending: IncomingHttpHeaders = {};
  let frame: Buffer | undefined;
  signal.addEventListener("abort", cancel);
  await new Promise((resolve) => {
    stream.on("error", () => {}).on("close", resolve);
    stream.on("response", (first) => (ending = first));
    stream.on("trailers", (last: IncomingHttpHeaders) => (ending = last));
    stream.on("data", (chunk: Buffer) => {
      const complete = frames.take(chunk);
      if (complete === undefined) cancel();
      frame ??= complete?.[0];
    });
    stream.end(grpcFrameOf(bytes));
  });
  signal.removeEventListener("abort", cancel);
  const status = ending["grpc-status"];
  if (status !== undefined && status !== "0") {
    const text = unescape(String(ending["grpc-message"] ?? `status ${String(status)}`));
    return {
      kind: "answered",
      response: { protocol: "grpc", status: "failed", code: Number(status), values: text },
    };
  }
  const message = status === "0" && frame !== undefined ? await messageInFrame(frame) : undefined;
  const reply = message && method.reply.decode(message);
  if (reply === undefined) return { kind: "unanswered" };
  return { kind: "answered", response: { protocol: "grpc", status: "ok", values: reply } };
}

/** The library would send 0 for a text that is no number, and two keys would become one. */
function fitsNumbers({ request }: GrpcMethod, values: unknown): boolean {
  return Object.entries(isJsonObject(values) ? values : {}).every(
    ([name, value]) =>
      !/^(?:[su]?int|s?fixed)\d\d$/.test(request.fields.get(name) ?? "") ||
      typeof value !== "string" ||
      /^(?:0|[1-9]\d{0,8})$/.test(value),
  );
}

function filled(template: unknown, keyAndValue: KeyAndValue): unknown {
  if (typeof template === "string") return filledText(template, keyAndValue);
  if (Array.isArray(template)) return template.map((item) => filled(item, keyAndValue));
  if (!isJsonObject(template)) return template;
  return Object.fromEntries(
    Object.entries(template).map(([name, field]) => [
      filledText(name, keyAndValue),
      filled(field, keyAndValue),
    ]),
  );
}

function filledText(
  text: string,
  { key, value, serial = "" }: KeyAndValue,
  encode = (word: string) => word,
): string {
  const keyAndValue: Readonly<Record<string, string>> = { key, value, serial };
  return text.replaceAll(/\{(key|value|serial)\}/g, (_, name: string) =>
    encode(keyAndValue[name] ?? ""),
  );
}

import { isUtf8 } from "node:buffer";
import { isJsonObject } from "../../is-json-object.ts";
import { unzipped } from "./grpc-frames.ts";
import type { HttpContent, HttpRequest } from "./http-exchange.ts";
import { jsonIn, plainValues } from "./plain-values.ts";
import { readXmlRpc } from "./xml-rpc.ts";

export type HttpReply =
  | { readonly kind: "reply"; readonly values: unknown }
  /** The handler has failed, or does not exist. */
  | { readonly kind: "failure"; readonly text: string };

/** The name of a call, and its fields from the path, the query and the body. */
export async function readHttpRequest(
  request: HttpRequest,
): Promise<{ readonly name: string; readonly values: unknown }> {
  const text = await textOfBody(request);
  const isForm = request.headers["content-type"]?.includes("x-www-form-urlencoded") === true;
  const json = jsonIn(text);
  const call = json === undefined ? readXmlRpc(text) : jsonRpcCall(json);
  if (call?.method !== undefined) {
    const { method, values } = call;
    const only = Array.isArray(values) && values.length === 1 ? values[0] : values;
    return { name: method.slice(0, 100), values: plainValues(only) };
  }
  const [path = "", ...query] = request.path.split("?");
  const fields = formFields(query.join("?"));
  // A number in the path is a value. Otherwise each term would make a new kind of message.
  let numbers = 0;
  const parts = path.split("/").map((part) => {
    if (!/^-?\d{1,15}$/.test(part)) return part;
    fields[`path${++numbers}`] = Number(part);
    return `{path${numbers}}`;
  });
  const name = parts.join("/").slice(0, 100);
  const body = plainValues(json ?? (isForm || text === "" ? formFields(text) : text));
  if (Object.keys(fields).length === 0) return { name, values: body };
  return {
    name,
    values: Object.assign({}, plainValues(fields), isJsonObject(body) ? body : { body }),
  };
}

export async function readHttpReply(
  reply: HttpContent & { readonly status: number },
): Promise<HttpReply> {
  const { status } = reply;
  const text = await textOfBody(reply);
  const xml = readXmlRpc(text);
  const json = jsonIn(text);
  const isJsonRpc = isJsonObject(json) && "jsonrpc" in json;
  if (xml?.isFault === true || (isJsonRpc && !("result" in json))) {
    return {
      kind: "failure",
      text: `the error ${JSON.stringify(plainValues(xml?.values ?? json))}`,
    };
  }
  const result = isJsonRpc ? json["result"] : (xml?.values ?? json);
  const values = plainValues(result ?? (text === "" ? {} : scalarIn(text.trim())));
  if (status < 300) return { kind: "reply", values };
  // Some programs refuse a vote or an entry with a status such as 400, and still send their term.
  const hasTerm = isJsonObject(values) && Object.keys(values).some((name) => /term/i.test(name));
  if (!hasTerm && (status >= 500 || [404, 405, 415, 422].includes(status))) {
    // A page of HTML would fill the sentence with its head.
    const quote =
      text.trim() === "" || text.includes("</") ? "" : `: “${text.trim().slice(0, 200)}”`;
    return { kind: "failure", text: `the HTTP status ${status}${quote}` };
  }
  const fields = isJsonObject(values) ? values : { body: values };
  return { kind: "reply", values: { ...fields, httpStatus: status } };
}

/** The body as text. Other bytes, such as those of pickle, are only counted. */
export async function textOfBody({ headers, body }: HttpContent): Promise<string> {
  const bytes = headers["content-encoding"] === undefined ? body : ((await unzipped(body)) ?? body);
  return isUtf8(bytes) ? bytes.toString() : `(${bytes.length} bytes)`;
}

function jsonRpcCall(json: unknown): { method: string; values: unknown } | undefined {
  if (!isJsonObject(json) || !("jsonrpc" in json)) return undefined;
  const { method, params = {} } = json;
  return typeof method === "string" ? { method, values: params } : undefined;
}

function formFields(text: string): Record<string, unknown> {
  return Object.fromEntries(
    [...new URLSearchParams(text)].map(([name, value]) => [name, scalarIn(value)]),
  );
}

/** A form has only text, but the rules need terms as numbers and answers as true or false. */
function scalarIn(text: string): unknown {
  if (/^-?(?:0|[1-9]\d{0,14})$/.test(text)) return Number(text);
  return /^(?:true|false)$/i.test(text) ? text.toLowerCase() === "true" : text;
}

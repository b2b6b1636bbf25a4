import type { ClientCallSetup } from "../../setup/index.ts";
import { isJsonObject } from "../../is-json-object.ts";

/** A node's response to a client. */
export interface WireResponse {
  /** The fields of the reply, or its text. */
  readonly values: unknown;
  /** `failed` is a status of failure of gRPC or HTTP. With `accepted`, the node says that it is not done yet. */
  readonly status: "ok" | "accepted" | "redirected" | "failed";
  readonly protocol: "grpc" | "http";
  /** The status as a number. */
  readonly code?: number | undefined;
  /** Where a redirect of HTTP leads. */
  readonly location?: string | undefined;
}

const successFields = ["success", "succeeded", "successful", "ok", "committed", "status", "result"];
const valueFields = ["value", "val", "data", "result", "response"];
const successWords = /^(?:ok|true|success|successful|succeeded|committed|stored|done)$/i;

/** Whether the response says that the call has succeeded. Undefined if it says neither. */
export function indicatesSuccess(
  response: WireResponse,
  call: Pick<ClientCallSetup, "ok">,
): boolean | undefined {
  const { values, status } = response;
  if (status !== "ok") return status === "accepted" ? undefined : false;
  if (call.ok !== undefined) {
    const [path, expected] = fieldAndText(call.ok);
    const said = fieldAt(values, path);
    return expected === undefined
      ? flagIn(said)
      : JSON.stringify(said)?.replaceAll('"', "") === expected.trim();
  }
  const fields = fieldsOf(values);
  const error = fields.get("error") ?? fields.get("err");
  const isWrongNode = ["wrongleader", "notleader", "redirect"].some((name) =>
    Boolean(fields.get(name)),
  );
  if (isWrongNode || (Boolean(error) && flagIn(error) !== true) || error === true) return false;
  const flags = isJsonObject(values)
    ? successFields.map((name) => flagIn(fields.get(name)))
    : [flagIn(Array.isArray(values) ? values[0] : values)];
  if (flags.includes(false)) return false;
  return flags.includes(true) || flagIn(error) === true ? true : undefined;
}

/**
 * The texts that may be the value in the response to a read. There are several only if the value stands in a
 * sentence, and the words before it occur more than once.
 */
export function possibleValuesIn(
  response: WireResponse,
  call: Pick<ClientCallSetup, "value">,
  key: string,
): readonly string[] {
  const value = valueFieldIn(response, call, key);
  if (value === undefined) return [];
  const text = typeof value === "string" ? value : JSON.stringify(value);
  const [, sentence = "{value}"] = fieldAndText(call.value ?? "");
  const [before = "", after = ""] = sentence
    .split("{value}")
    .map((part) => part.replaceAll("{key}", () => key));
  const rests = before === "" ? [text] : text.split(before).slice(1);
  return rests.map((rest) => (after === "" ? rest : (rest.split(after)[0] ?? "")));
}

/** The field with the value in the response to a read. Undefined if the response has no such field. */
export function valueFieldIn(
  { values }: WireResponse,
  call: Pick<ClientCallSetup, "value">,
  key: string,
): unknown {
  if (call.value !== undefined) return fieldAt(values, fieldAndText(call.value)[0], key);
  if (!isJsonObject(values)) return values;
  const fields = fieldsOf(values);
  return fields.get(valueFields.find((name) => fields.has(name)) ?? "");
}

/** Whether the response says in words that the key does not exist. A bare 404 may mean a wrong path. */
export function saysNoSuchKey({ values }: WireResponse): boolean {
  return /key[ _]not[ _]found|no[ _]such[ _]key|key does not exist|ErrNoKey/i.test(
    quotedResponse(values),
  );
}

/** Whether the response sends the client to another node. */
export function saysNotLeader(response: WireResponse): boolean {
  const fields = fieldsOf(response.values);
  const words = /(?:not|no|wrong)[ _]?(?:the |a )?leader/i;
  const texts = isJsonObject(response.values) ? [...fields.values()] : [response.values];
  return (
    response.status === "redirected" ||
    [...fields].some(([name, value]) => value === true && words.test(name)) ||
    texts.some((text) => typeof text === "string" && words.test(text))
  );
}

/** The ids and addresses by which the response names the leader. */
export function leaderNamesIn({ values, location }: WireResponse): readonly string[] {
  const named = [...fieldsOf(values)].filter(
    ([name]) => /leader|redirect/.test(name) && !name.includes("term"),
  );
  return [location, ...named.map(([, value]) => value)].flatMap((value) =>
    typeof value === "number" || (typeof value === "string" && value !== "") ? [String(value)] : [],
  );
}

/** The beginning of a response, for a sentence. */
export function quotedResponse(values: unknown): string {
  return (typeof values === "string" ? values : (JSON.stringify(values) ?? "")).slice(0, 200);
}

function flagIn(value: unknown): boolean | undefined {
  if (typeof value === "boolean") return value;
  return typeof value === "string" && successWords.test(value.trim()) ? true : undefined;
}

/** The fields by their names in small letters and without underscores. */
function fieldsOf(values: unknown): ReadonlyMap<string, unknown> {
  const entries = isJsonObject(values) ? Object.entries(values) : [];
  return new Map(entries.map(([name, value]) => [name.toLowerCase().replaceAll("_", ""), value]));
}

/** Splits `field=text`. The text may have further equals signs. */
function fieldAndText(setting: string): readonly [string, string | undefined] {
  const at = setting.indexOf("=");
  return at === -1
    ? [setting.trim(), undefined]
    : [setting.slice(0, at).trim(), setting.slice(at + 1)];
}

/** The field at a path such as `result.value`. An empty path is the whole reply. */
function fieldAt(values: unknown, path: string, key = ""): unknown {
  return (path === "" ? [] : path.split(".")).reduce<unknown>((outer, name) => {
    const entries = typeof outer === "object" && outer !== null ? Object.entries(outer) : [];
    return entries.find(([each]) => each === (name === "{key}" ? key : name))?.[1];
  }, values);
}

import { readJson } from "../../../../trace/index.ts";
import { isJsonObject } from "../../is-json-object.ts";
import { messageBytesLimit } from "../../wire.ts";

export type JsonObject = Readonly<Record<string, unknown>>;

/** The value, if it is an object of JSON. A list is none. */
export function jsonObjectOf(value: unknown): JsonObject | undefined {
  return isJsonObject(value) ? value : undefined;
}

const excerptLength = 80;

/** The beginning of something that a node has sent, in quotes, for a sentence. */
export function quotedStartOf(text: string): string {
  const shown = text.slice(0, excerptLength).replaceAll(/\p{Cc}/gu, " ");
  return `“${shown}${text.length > excerptLength ? "…" : ""}”`;
}

/** The sentences for a text that we did not read because of its depth. Undefined for any other text. */
export function tooDeepText(text: string): string | undefined {
  const json = readJson(text, messageBytesLimit);
  if (json.kind === "json" || json.isTooDeep !== true) return undefined;
  return `It was not delivered, because its JSON is ${json.reason}. Check whether your nodes forward a message in a loop.`;
}

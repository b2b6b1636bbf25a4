import { isJsonObject } from "../../is-json-object.ts";
import type { WireResponse } from "./client-response.ts";
import type { KeyAndValue } from "./client-request.ts";

/** In these fields, and in a reply that is only a number, each number has a meaning of its own. */
const codeField = /^$|code|status|result|err|succe|^ok$|^ret$/i;

/**
 * A reply without what differs from call to call: the key, the value, the ids of nodes, and words with digits.
 * Two replies with the same form say the same.
 */
export function normalizeReply(
  response: WireResponse,
  words: KeyAndValue,
  ids: readonly string[],
): string {
  const varying = new Set([words.key, words.value, ...ids]);
  const parts = leafValuesOf(response.values).map(([path, leaf]) => {
    const text = String(leaf);
    const isCode = typeof leaf === "number" && codeField.test(path) && text !== words.value;
    if (isCode) return [path, text];
    return [path, varying.has(text) ? "#" : text].map((each) =>
      each.replaceAll(/\w[\w-]{0,200}/g, (word) =>
        varying.has(word) || /\d/.test(word) ? "#" : word,
      ),
    );
  });
  return JSON.stringify([response.status, response.code, parts]);
}

/** Whether a reply says that the write is not done yet. */
export function saysPending({ status, values }: WireResponse): boolean {
  return status === "accepted" || says(values, /queued|pending|scheduled|will be|not yet/i);
}

/** Whether the words of a reply leave it open that the write is not committed yet. */
export function mayMeanAccepted(response: WireResponse): boolean {
  const { values } = response;
  const isAccepted = says(values, /accepted|received|submitted|proposed|appended/i);
  return saysPending(response) || (isAccepted && !says(values, /\bcommitted/i));
}

/** A reply says a word in a text, or as the name of a flag that is true. */
function says(values: unknown, word: RegExp): boolean {
  return leafValuesOf(values).some(([path, leaf]) =>
    word.test(leaf === true ? path : String(leaf)),
  );
}

/** Where a reply has the value, as `value` of the setup says it: a field, and the words around the value. */
export function findValueLocation(
  { values }: WireResponse,
  { key, value }: KeyAndValue,
): string | undefined {
  const holding = leafValuesOf(values).filter(([, leaf]) => String(leaf).includes(value));
  const [path, leaf] = holding.find(([, each]) => String(each) === value) ?? holding[0] ?? [];
  if (path === undefined) return undefined;
  const field = path.replaceAll(key, "{key}");
  if (String(leaf) === value && field !== "") return field;
  const [before = "", after = ""] = String(leaf).replaceAll(key, "{key}").split(value);
  // Other numbers in the sentence, such as a term, will change.
  const [start = "", end = ""] = [before.split(/\d/).at(-1), after.split(/\d/)[0]];
  return `${field}=${start.slice(-60)}{value}${end.slice(0, 60)}`;
}

/** A field with constant words that may stand for success, as `ok` of the setup says it. */
export function guessSuccessField({ values }: WireResponse): string | undefined {
  const [path, leaf] =
    leafValuesOf(values).find(
      ([name, each]) =>
        typeof each === "string" && /^[^\d"\\]{2,60}$/.test(each) && !/leader|node|id$/i.test(name),
    ) ?? [];
  return path === undefined ? undefined : `${path}=${String(leaf)}`;
}

/** Each text, number and flag of a reply, with its path. The path of a reply without fields is empty. */
export function leafValuesOf(values: unknown, path = ""): readonly (readonly [string, unknown])[] {
  if (!isJsonObject(values) && !Array.isArray(values)) return [[path, values]];
  return Object.entries(values).flatMap(([name, inner]) =>
    leafValuesOf(inner, path === "" ? name : `${path}.${name}`),
  );
}

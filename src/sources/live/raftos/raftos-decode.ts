import { isJson, commandLimit, memberTextsOf } from "../../../cluster/index.ts";
import type { Entry } from "../../../raft/index.ts";
import type { RaftosStorage } from "./raftos-format.ts";

/** The value that a text holds, or the reason why we cannot use the text. */
export type RaftosDecodeResult<T> =
  | { readonly kind: "good"; readonly value: T }
  | { readonly kind: "bad"; readonly reason: string };

/**
 * Decodes a line of a `.log`, without its newline. The JSON may have any layout, because raftos may use any
 * JSON library. Never throws.
 */
export function decodeLogLine(line: string): RaftosDecodeResult<Entry> {
  if (line.trim() === "") return bad("a blank line");
  const members = readMembers(line);
  if (members.kind === "bad") return members;
  const [termText, command] = [members.value.get("term"), members.value.get("command")];
  if (termText === undefined || command === undefined || members.value.size !== 2) {
    return bad("not a raftos entry, which needs a term and a command");
  }
  const term = countIn(termText);
  if (term === undefined || term === 0) return bad(`not a term: ${shown(termText)}`);
  if (!command.startsWith("{")) return bad(`not a command: ${shown(command)} is not an object`);
  if (command === "{}") return { kind: "good", value: { kind: "noOp", term } };
  if (command.length > commandLimit)
    return bad(`a command of more than ${commandLimit} characters`);
  return { kind: "good", value: { kind: "command", term, command } };
}

/** Decodes the text of a `.storage`. An empty file means term 0, as in raftos. */
export function decodeStorage(text: string): RaftosDecodeResult<RaftosStorage> {
  if (text.trim() === "") return { kind: "good", value: { term: 0, votedFor: null } };
  const members = readMembers(text);
  if (members.kind === "bad") return members;
  const fields = new Map(members.value);
  // Before its first election, raftos writes only the term.
  const [termText, vote = "null"] = [fields.get("term"), fields.get("voted_for")];
  fields.delete("term");
  fields.delete("voted_for");
  if (termText === undefined || fields.size > 0) {
    return bad("not a raftos storage file, which needs a term and a vote");
  }
  const term = countIn(termText);
  if (term === undefined) return bad(`not a term: ${shown(termText)}`);
  const votedFor: unknown = JSON.parse(vote);
  if (votedFor !== null && typeof votedFor !== "string") return bad(`not a vote: ${shown(vote)}`);
  return { kind: "good", value: { term, votedFor } };
}

function readMembers(text: string): RaftosDecodeResult<ReadonlyMap<string, string>> {
  const members = memberTextsOf(text);
  if (members !== undefined) return { kind: "good", value: members };
  if (!isJson(text)) {
    // Python writes NaN, Infinity and -Infinity, but JSON has no such numbers.
    const hasOnlyOddNumbers = isJson(text.replace(/-?\b(?:NaN|Infinity)\b/g, "0"));
    return bad(
      hasOnlyOddNumbers ? "contains NaN or Infinity, which is not valid JSON" : "not JSON",
    );
  }
  const isObject = text.trimStart().startsWith("{");
  return bad(isObject ? "nested too deeply, or a number is too large" : "not a JSON object");
}

/** Reads a whole number from 0 on that JavaScript can hold exactly. Does not accept `1.0` or `"1"`. */
function countIn(json: string): number | undefined {
  const count = Number(json);
  return /^\d+$/.test(json) && Number.isSafeInteger(count) ? count : undefined;
}

function shown(json: string): string {
  return json.length > 40 ? `${json.slice(0, 39)}…` : json;
}

function bad(reason: string): { readonly kind: "bad"; readonly reason: string } {
  return { kind: "bad", reason };
}

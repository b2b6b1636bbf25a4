import { invariant } from "../raft/index.ts";

/** JSON may be nested this deep. `[]` is one level deep. */
export const depthLimit = 64;

/**
 * The longest JSON text that is read, in characters. This limits the time, the memory and the size of the
 * result.
 */
export const lengthLimit = 4 * 1024 * 1024;

/**
 * Writes JSON as Python does: the result is that of `json.dumps(json.loads(text))`.
 *
 * Python wrote the files of raftos, and students compare them by eye and by diff. So the same value must
 * always be exactly the same text. That is why numbers are taken from the text and not from JSON.parse, which
 * rounds long integers and turns `100.0` into `100`.
 *
 * The result is `undefined` for text that is no strict JSON, or that exceeds one of the two limits. It is
 * also `undefined` for a float that is too large for a double: Python reads 1e400 as infinity and writes
 * `Infinity`, which is no JSON and could not be read again. Integers may have any length, as in the versions
 * of Python that raftos runs on.
 *
 * Never throws. A command of 64 characters takes one to five microseconds. The time grows linearly with the
 * length.
 */
export function reformat(text: string): string | undefined {
  if (isOneSimpleMember(text)) return text;
  const reader = readerOf(text);
  const value = reader?.value();
  return reader?.overflowed === true ? undefined : value;
}

/**
 * The members of a JSON object, in the order in which their keys first appear. Each value is reformatted. If
 * a key appears twice, it keeps its first position and gets its last value, as in a Python dict. `undefined` for
 * text that `reformat` refuses, and for JSON that is no object.
 */
export function memberTextsOf(text: string): ReadonlyMap<string, string> | undefined {
  const simple = simpleMembersOf(text);
  if (simple !== undefined) return simple;
  const reader = readerOf(text);
  const members = reader?.isAtObject() === true ? reader.members() : undefined;
  return reader?.overflowed === true ? undefined : members;
}

/** A name, its value and what follows: another member or the end. In Python's form, and without escapes. */
const simpleMember =
  /"([ !#-[\]-~]*)": ("[ !#-[\]-~]*"|0|-?[1-9]\d*|true|false|null)(?:, (?=")|\}$)/y;

/**
 * The members of an object that is in Python's form already, if all its values are simple, as in nearly
 * every command. This takes a seventh of the time of a `Reader`.
 */
function simpleMembersOf(text: string): ReadonlyMap<string, string> | undefined {
  if (text.length > lengthLimit || !text.startsWith("{")) return undefined;
  const members = new Map<string, string>();
  simpleMember.lastIndex = 1;
  do {
    const found = simpleMember.exec(text);
    if (found?.[1] === undefined || found[2] === undefined) return undefined;
    members.set(found[1], found[2]);
  } while (simpleMember.lastIndex < text.length);
  return members;
}

/**
 * Whether the text is an object with one simple value, in Python's form. With several members, a name could
 * appear twice.
 */
function isOneSimpleMember(text: string): boolean {
  if (text.length > lengthLimit || !text.startsWith("{")) return false;
  simpleMember.lastIndex = 1;
  return simpleMember.test(text) && simpleMember.lastIndex === text.length;
}

/** Makes a JSON object from values that are JSON texts already. */
export function objectText(members: ReadonlyMap<string, string>): string {
  return `{${Array.from(members, ([key, value]) => `${stringText(key)}: ${value}`).join(", ")}}`;
}

/** A JSON string as Python writes it, in ASCII only. Lone surrogates are kept as escapes. */
export function stringText(text: string): string {
  // Most names and values need no escapes. This takes a third of the time.
  if (/^[ !#-[\]-~]*$/.test(text)) return `"${text}"`;
  return JSON.stringify(text).replace(
    /[\u007f-\uffff]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

/**
 * Whether the brackets of a JSON text are nested deeper than `levels`. For text that is no JSON, the result
 * is only a guess. Call this before parsing, because a parser may run out of stack.
 */
export function isDeeperThan(levels: number, text: string): boolean {
  let depth = 0;
  for (let at = 0; at < text.length; at += 1) {
    const unit = text[at];
    if (unit === '"') at = afterString(text, at) - 1;
    else if (unit === "[" || unit === "{") depth += 1;
    else if (unit === "]" || unit === "}") depth -= 1;
    if (depth > levels) return true;
  }
  return false;
}

function readerOf(text: string): Reader | undefined {
  if (text.length > lengthLimit || isDeeperThan(depthLimit, text)) return undefined;
  return isJson(text) ? new Reader(text) : undefined;
}

export function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/**
 * The index after the string that starts here with a quote; the end of the text if the string does not end.
 */
function afterString(text: string, start: number): number {
  for (let at = start + 1; at < text.length; at += 1) {
    if (text[at] === "\\") at += 1;
    else if (text[at] === '"') return at + 1;
  }
  return text.length;
}

/**
 * Reads text that JSON.parse has accepted and that is not nested too deeply. So this class checks nothing
 * again, and may call itself recursively. It skips commas and colons like white space.
 */
class Reader {
  /** True if a number was too large for a float. Then the result must not be used. */
  overflowed = false;
  readonly #text: string;
  readonly #literal = /[-+.\w]+/y;
  #at = 0;

  constructor(text: string) {
    this.#text = text;
  }

  isAtObject(): boolean {
    return this.#peekToken() === "{";
  }

  value(): string {
    switch (this.#peekToken()) {
      case "{":
        return objectText(this.members());
      case "[":
        return `[${this.#items().join(", ")}]`;
      case '"':
        return stringText(this.#string());
      default:
        return this.#numberOrKeyword();
    }
  }

  members(): ReadonlyMap<string, string> {
    // This is a Map, because in an object the key `__proto__` would have a special meaning.
    const members = new Map<string, string>();
    this.#at += 1;
    while (this.#peekToken() !== "}") members.set(this.#string(), this.value());
    this.#at += 1;
    return members;
  }

  #items(): readonly string[] {
    const items: string[] = [];
    this.#at += 1;
    while (this.#peekToken() !== "]") items.push(this.value());
    this.#at += 1;
    return items;
  }

  #string(): string {
    const start = this.#at;
    this.#at = afterString(this.#text, start);
    const value: unknown = JSON.parse(this.#text.slice(start, this.#at));
    invariant(typeof value === "string", "what starts with a quote is a string");
    return value;
  }

  #numberOrKeyword(): string {
    this.#literal.lastIndex = this.#at;
    const token = this.#literal.exec(this.#text)?.[0];
    invariant(token !== undefined, "a value is where JSON.parse found one");
    this.#at += token.length;
    if (!/\d/.test(token)) return token;
    // Python's integers have no negative zero.
    if (!/[.eE]/.test(token)) return token === "-0" ? "0" : token;

    const value = Number(token);
    if (!Number.isFinite(value)) this.overflowed = true;
    return floatText(value);
  }

  /** Moves `#at` to the start of the next token, and returns the first character there. */
  #peekToken(): string {
    while (" \n\r\t,:".includes(this.#text[this.#at] ?? "the end")) this.#at += 1;
    return this.#text[this.#at] ?? "";
  }
}

/**
 * Writes a float as Python's `repr` does. Python and JavaScript both write the fewest digits that identify
 * the number. But they change to an exponent at different sizes, and write the exponent differently.
 */
function floatText(value: number): string {
  const sign = value < 0 || Object.is(value, -0) ? "-" : "";
  const magnitude = Math.abs(value);
  const [digits = "", power = ""] = magnitude.toExponential().split("e");
  const exponent = Number(power);
  if (exponent < -4 || exponent >= 16) {
    const exponentDigits = String(Math.abs(exponent)).padStart(2, "0");
    return `${sign}${digits}e${exponent < 0 ? "-" : "+"}${exponentDigits}`;
  }
  return `${sign}${magnitude}${Number.isInteger(magnitude) ? ".0" : ""}`;
}

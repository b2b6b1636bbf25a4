/** A Go function with a body. Its offsets are positions in the text of the file. */
export interface GoFunction {
  /** The name of its receiver, such as `rn`; undefined for a plain function. */
  readonly self: string | undefined;
  /** The type of its receiver, without the star. */
  readonly type: string | undefined;
  /** Whether its receiver is a pointer. */
  readonly hasPointer: boolean;
  readonly name: string;
  readonly parameters: readonly GoParameter[];
  /** The offset of the brace that opens the body. */
  readonly body: number;
  readonly end: number;
}

export interface GoParameter {
  readonly name: string;
  readonly type: string;
}

/** Replaces comments, strings and runes by spaces, so that every brace left belongs to the code. */
export function blankCommentsAndStrings(text: string): string {
  const pieces: string[] = [];
  let done = 0;
  for (let at = 0; at < text.length;) {
    const end = endOfQuoted(text, at);
    if (end === at) at++;
    else {
      pieces.push(text.slice(done, at), text.slice(at, end).replace(/[^\n]/g, " "));
      [at, done] = [end, end];
    }
  }
  return pieces.join("") + text.slice(done);
}

/** The end of the comment, string or rune that begins at `at`; `at` itself if none begins there. */
function endOfQuoted(text: string, at: number): number {
  const quote = text.charAt(at);
  if (quote === "/") {
    if (text.startsWith("//", at)) return after(text, "\n", at) - 1;
    return text.startsWith("/*", at) ? after(text, "*/", at + 2) : at;
  }
  if (quote === "`") return after(text, "`", at + 1);
  if (quote !== '"' && quote !== "'") return at;
  let end = at + 1;
  while (end < text.length && text.charAt(end) !== quote) end += text.charAt(end) === "\\" ? 2 : 1;
  return end + 1;
}

function after(text: string, what: string, from: number): number {
  const found = text.indexOf(what, from);
  return found === -1 ? text.length + 1 : found + what.length;
}

/** The offset of the bracket that closes the one at `open`; the end of the text if no bracket does. */
export function findClosingBracket(code: string, open: number): number {
  let depth = 0;
  for (let at = open; at < code.length; at++) {
    const character = code.charAt(at);
    if ("([{".includes(character)) depth++;
    else if (")]}".includes(character) && --depth === 0) return at;
  }
  return code.length;
}

export function goFunctionsIn(code: string): readonly GoFunction[] {
  const header = /^func[ \t]*(?:\([ \t]*(\w+)[ \t]+(\*)?(\w+)[ \t]*\)[ \t]*)?(\w+)[ \t]*\(/gm;
  return [...code.matchAll(header)].map((found) => {
    const open = found.index + found[0].length - 1;
    const close = findClosingBracket(code, open);
    const body = findBodyStart(code, close);
    return {
      self: found[1],
      type: found[3],
      hasPointer: found[2] !== undefined,
      name: found[4] ?? "",
      parameters: parametersIn(code.slice(open + 1, close)),
      body,
      end: findClosingBracket(code, body),
    };
  });
}

/** Finds the brace that opens the body. Result types may have braces, too, as in `interface{}`. */
export function findBodyStart(code: string, close: number): number {
  let brace = code.indexOf("{", close);
  while (brace !== -1 && /\b(?:interface|struct)\s?$/.test(code.slice(close, brace))) {
    brace = code.indexOf("{", findClosingBracket(code, brace));
  }
  return brace === -1 ? code.length : brace;
}

/** In `a, b int`, the type of `a` is written only after `b`, so we read the list from its end. */
function parametersIn(list: string): readonly GoParameter[] {
  let type = "";
  const parts = list.split(",").map((part) => part.trim());
  return parts
    .filter((part) => part !== "")
    .toReversed()
    .map((part) => {
      const [name = "", ...rest] = part.split(/\s+/);
      if (rest.length > 0) type = rest.join(" ");
      return { name, type };
    })
    .toReversed();
}

/** Inserts text into a file. Every line keeps its line number. */
export class Insertions {
  readonly #text: string;
  readonly #list: { readonly at: number; readonly text: string }[] = [];

  constructor(text: string) {
    this.#text = text;
  }

  get count(): number {
    return this.#list.length;
  }

  add(at: number, text: string): void {
    this.#list.push({ at, text });
  }

  /** Imports packages on the line of the package clause; `imports` maps each name to its path. */
  addImports(code: string, imports: Readonly<Record<string, string>>): void {
    const clause = /^package[ \t]+\w+/m.exec(code);
    if (clause === null) return;
    const list = Object.entries(imports).map(([name, path]) => `; import ${name} "${path}"`);
    this.add(clause.index + clause[0].length, list.join(""));
  }

  toString(): string {
    const pieces: string[] = [];
    let done = 0;
    for (const { at, text } of this.#list.toSorted((one, other) => one.at - other.at)) {
      pieces.push(this.#text.slice(done, at), text);
      done = at;
    }
    return pieces.join("") + this.#text.slice(done);
  }
}

/** Finds the name of each test in code without comments, as `go test` does. */
export const testFunctionPattern = /^func[ \t]+(Test\w*)[ \t]*\([ \t]*\w+[ \t]+\*testing\.T\b/gm;

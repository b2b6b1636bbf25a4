/** What the reader of one function needs to know about the others. */
export interface KnownNames {
  /** The student's packages. After such a name and a dot stands a variable, not a field. */
  readonly packages: ReadonlySet<string>;
  /** The variables that hold a generator of random numbers. Each of its methods changes it. */
  readonly generators: ReadonlySet<string>;
  /** The methods that change their receiver. */
  readonly methods: ReadonlySet<string>;
}

export interface GoVariableChange {
  readonly name: string;
  /** The offset in the code. */
  readonly at: number;
}

const token = /\w+|(?:<<|>>|&\^|[-+*/%&|^<>=!:])=|<-|\+\+|--|&&|\S|\n/g;

/**
 * The places at which a Go function changes a variable that it has not declared itself. `code` has no
 * comments and strings. A change through another variable, such as a copy of a map, is not found.
 */
export function variableChangesIn(code: string, known: KnownNames): readonly GoVariableChange[] {
  const found = [...code.matchAll(token)];
  const words = found.map(([word]) => word);
  const changes: GoVariableChange[] = [];
  const scopes = new Scopes(words);
  for (const [place, { 0: name, index: at }] of found.entries()) {
    scopes.pass(place);
    if (!isName(name)) continue;
    const hasDot = words[place - 1] === ".";
    if (hasDot ? !known.packages.has(words[place - 2] ?? "") : scopes.has(name)) continue;
    if (isChanged(words, hasDot ? place - 2 : place, place, known)) changes.push({ name, at });
  }
  return changes;
}

/** `first` is the place of the name, or of the package before it. */
function isChanged(words: readonly string[], first: number, place: number, known: KnownNames) {
  const [before = "", call = ""] = [words[first - 1], words[first - 2]];
  const end = endOfOperand(words, place);
  if (words[end] === "(") {
    if (words[end - 2] !== ".") return false;
    return known.methods.has(words[end - 1] ?? "") || known.generators.has(words[place] ?? "");
  }
  if (before === "(" && ["delete", "clear", "copy", "close"].includes(call)) return true;
  // Whoever gets the address may write to it, but `atomic.LoadInt32(&level)` does not.
  if (before === "&" && !endsOperand(call)) return !words[first - 3]?.startsWith("Load");
  if (before === "<-" ? !endsOperand(call) : words[end] === "<-") return true;
  return /^(?:(?:<<|>>|&\^|[-+*/%&|^])?=|\+\+|--)$/.test(words[endOfList(words, end)] ?? "");
}

function isName(word: string): boolean {
  return /^[a-z_]/i.test(word);
}

function endsOperand(word: string): boolean {
  return /^[\w)\]]/.test(word) && !["return", "case", "range", "if"].includes(word);
}

/** The place after a name with its fields and indexes, as in `counts[me].sent`. */
function endOfOperand(words: readonly string[], place: number): number {
  let end = place + 1;
  while (words[end] === "." || words[end] === "[") {
    end = words[end] === "." ? end + 2 : closingWord(words, end) + 1;
  }
  return end;
}

/** The place after the other operands of a list, as in `first, second = 1, 2`. */
function endOfList(words: readonly string[], place: number): number {
  let end = place;
  // An assignment has few targets, but a literal may have thousands of names.
  for (let count = 0; count < 8 && words[end] === ","; count++) {
    if (!isName(words[end + 1] ?? "")) break;
    end = endOfOperand(words, end + 1);
  }
  return end;
}

function closingWord(words: readonly string[], open: number): number {
  let depth = 0;
  for (let at = open; at < words.length; at++) {
    if ("([{".includes(words[at] ?? "")) depth++;
    else if (")]}".includes(words[at] ?? "") && --depth === 0) return at;
  }
  return words.length;
}

/** The local names at a place in a function. Each hides a package variable until its block ends. */
class Scopes {
  readonly #words: readonly string[];
  readonly #open: Set<string>[] = [new Set()];
  /** The names that the head of the next block declares, such as parameters or the `i` of a loop. */
  #ofHead: Set<string> | undefined;
  #isSignature = false;

  constructor(words: readonly string[]) {
    this.#words = words;
  }

  has(name: string): boolean {
    return this.#ofHead?.has(name) === true || this.#open.some((names) => names.has(name));
  }

  /** Must be called for each place, in order. */
  pass(place: number): void {
    const words = this.#words;
    const [before = "", word = ""] = [words[place - 1], words[place]];
    const isType = ["interface", "struct"].includes(before);
    if (["func", "if", "for", "switch"].includes(word)) {
      this.#ofHead ??= new Set();
      this.#isSignature = word === "func";
    } else if (word === "{" && isType) this.#open.push(new Set());
    else if (word === "{") {
      this.#open.push(this.#ofHead ?? new Set());
      [this.#ofHead, this.#isSignature] = [undefined, false];
    } else if (word === "}" && this.#open.length > 1) this.#open.pop();
    else if (word === "\n" && this.#isSignature && before !== "," && before !== "(") {
      // This `func` has no body: it is the type of a variable.
      [this.#ofHead, this.#isSignature] = [undefined, false];
    } else if (isName(word) && this.#isDeclaration(place)) {
      (this.#ofHead ?? this.#open.at(-1))?.add(word);
    }
  }

  #isDeclaration(place: number): boolean {
    const words = this.#words;
    if (this.#isSignature || words[endOfList(words, place + 1)] === ":=") return true;
    let first = place;
    while (words[first - 1] === "," && first > place - 16) first -= 2;
    return words[first - 1] === "var";
  }
}

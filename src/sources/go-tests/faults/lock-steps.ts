/** What a piece of Go does with locks, and how control flows through it. `at` is an offset in the file. */
export type LockStep =
  | { readonly kind: "lock" | "unlock" | "deferUnlock"; readonly lock: string; readonly at: number }
  /** `stop` ends the program, or jumps to a place that we do not follow. */
  | { readonly kind: "return" | "break" | "continue" | "stop"; readonly at: number }
  /** The place that the caller has asked about. */
  | { readonly kind: "mark" }
  /** One of the branches runs. `break` leaves a `switch`, but not an `if`. */
  | { readonly kind: "if" | "switch"; readonly branches: readonly (readonly LockStep[])[] }
  | { readonly kind: "loop"; readonly body: readonly LockStep[]; readonly isEndless: boolean };

/** The body of a function, or of a function literal in it. */
export interface Body {
  readonly steps: readonly LockStep[];
  readonly end: number;
  readonly isLiteral: boolean;
}

export interface LockCall {
  readonly kind: "lock" | "unlock";
  /** The lock with the type that has it, such as `Raft.mu`. */
  readonly lock: string;
}

/** What the names in the student's code stand for. */
export interface CodeNames {
  /** The type of each receiver, such as `Raft` for `rf`. */
  readonly types: ReadonlyMap<string, string>;
  /** Functions that take or release a lock for their caller, such as `Raft.lock`. */
  readonly wrappers: ReadonlyMap<string, LockCall>;
}

/** The calls in a piece of code that take or release a lock. */
export function lockCallsIn(code: string, names: CodeNames): readonly LockCall[] {
  return [...code.matchAll(words)].flatMap(([word]) => lockCallOf(word, names) ?? []);
}

const words = /[\w.]+\(?|[{}]/g;

function lockCallOf(word: string, names: CodeNames): LockCall | undefined {
  if (!word.endsWith("(")) return undefined;
  const [first = "", ...rest] = word.slice(0, -1).split(".");
  const parts = [names.types.get(first) ?? first, ...rest];
  const [lock, name] = [parts.slice(0, -1).join("."), parts.at(-1)];
  const wrapper = names.wrappers.get(parts.join("."));
  if (wrapper !== undefined) return wrapper;
  if (name === "Lock" || name === "RLock") return { kind: "lock", lock };
  return name === "Unlock" || name === "RUnlock" ? { kind: "unlock", lock } : undefined;
}

/**
 * Reads the function whose braces are at `body` and `end`. Its own body comes last, after those of its
 * literals. The code must be free of comments and strings. The first statement from `mark` on is marked.
 */
export function bodiesOf(
  code: string,
  { body, end }: { readonly body: number; readonly end: number },
  names: CodeNames,
  mark = Number.POSITIVE_INFINITY,
): readonly Body[] {
  const tokens = [...code.slice(body + 1, end).matchAll(words)].map((found) => {
    return {
      word: found[0].replace(/^(func|if|for|switch|return)\($/, "$1"),
      at: body + 1 + found.index,
    };
  });
  const marked = tokens.findIndex(({ word, at }) => {
    return at >= mark && !["}", "else", "case", "default"].includes(word);
  });
  if (marked !== -1) tokens.splice(marked, 0, { word: "", at: mark });
  const reader = new StepReader(code, tokens, names);
  const steps = reader.block();
  return [...reader.literals, { steps, end, isLiteral: false }];
}

interface Token {
  /** Empty for the mark. */
  readonly word: string;
  readonly at: number;
}

class StepReader {
  readonly literals: Body[] = [];
  readonly #code: string;
  readonly #tokens: readonly Token[];
  readonly #names: CodeNames;
  #next = 0;

  constructor(code: string, tokens: readonly Token[], names: CodeNames) {
    this.#code = code;
    this.#tokens = tokens;
    this.#names = names;
  }

  /** Reads up to the closing brace, and past it. */
  block(): readonly LockStep[] {
    const steps = this.#until(({ word }) => word === "}");
    this.#next++;
    return steps;
  }

  #until(isEnd: (token: Token) => boolean): readonly LockStep[] {
    const steps: LockStep[] = [];
    for (let token = this.#peek(); token !== undefined && !isEnd(token); token = this.#peek()) {
      this.#next++;
      steps.push(...this.#statement(token));
    }
    return steps;
  }

  #peek(): Token | undefined {
    return this.#tokens[this.#next];
  }

  #statement({ word, at }: Token): readonly LockStep[] {
    switch (word) {
      case "":
        return [{ kind: "mark" }];
      case "{":
        return this.block();
      case "if":
        return this.#if();
      case "for": {
        const isEndless = this.#peek()?.word === "{";
        return [...this.#header(), { kind: "loop", body: this.block(), isEndless }];
      }
      case "switch":
      case "select":
        return [...this.#header(), this.#cases(word === "select")];
      case "func":
        this.#literal(at);
        return [];
      case "defer":
        return this.#defer(at);
      case "return":
        return [...this.#restOfLine(at), { kind: "return", at }];
      case "break":
      case "continue":
        return [{ kind: this.#isOnLine(at) && this.#peek()?.word !== "}" ? "stop" : word, at }];
      default: {
        if (/^(?:goto$|panic\(|os\.Exit\(|log\.(?:Fatal|Panic))/.test(word))
          return [{ kind: "stop", at }];
        const call = lockCallOf(word, this.#names);
        return call === undefined ? [] : [{ ...call, at }];
      }
    }
  }

  /** Reads up to the brace that opens the block, and past it. */
  #header(): readonly LockStep[] {
    const steps = this.#until(({ word, at }) => word === "{" && this.#opensBlock(at));
    this.#next++;
    return steps;
  }

  /** A header may have other braces, as in `range []int{1, 2}`. They follow a type, and end in their line. */
  #opensBlock(at: number): boolean {
    const rest = this.#code.slice(at, this.#code.indexOf("\n", at));
    return !/[\w\]}]/.test(this.#code.charAt(at - 1)) || !rest.includes("}");
  }

  #if(): readonly LockStep[] {
    const header = this.#header();
    const branches = [this.block(), this.#else()];
    return [...header, { kind: "if", branches }];
  }

  #else(): readonly LockStep[] {
    if (this.#peek()?.word !== "else") return [];
    this.#next++;
    const mark = this.#until(({ word }) => word !== "");
    const isIf = this.#peek()?.word === "if";
    this.#next++;
    return [...mark, ...(isIf ? this.#if() : this.block())];
  }

  #cases(isSelect: boolean): LockStep {
    const branches: (readonly LockStep[])[] = [];
    let isTotal = isSelect;
    for (
      let token = this.#peek();
      token !== undefined && token.word !== "}";
      token = this.#peek()
    ) {
      this.#next++;
      isTotal ||= token.word === "default";
      branches.push(this.#until(({ word }) => ["case", "default", "}"].includes(word)));
    }
    this.#next++;
    return { kind: "switch", branches: isTotal ? branches : [...branches, []] };
  }

  #literal(at: number): readonly LockStep[] {
    this.#until(
      (token) => !this.#isOnLine(at) || (token.word === "{" && this.#opensBlock(token.at)),
    );
    // The type of a function has no body.
    if (!this.#isOnLine(at)) return [];
    this.#next++;
    const steps = this.block();
    this.literals.push({ steps, end: this.#tokens[this.#next - 1]?.at ?? at, isLiteral: true });
    return steps;
  }

  #defer(at: number): readonly LockStep[] {
    const isLiteral = this.#peek()?.word === "func";
    if (isLiteral) this.#next++;
    const steps = isLiteral ? this.#literal(at) : this.#restOfLine(at);
    const first = steps.find((step) => "lock" in step);
    return first?.kind === "unlock" ? [{ ...first, kind: "deferUnlock" }] : [];
  }

  #restOfLine(at: number): readonly LockStep[] {
    return this.#until(({ word }) => word === "}" || !this.#isOnLine(at));
  }

  /** Whether the next token is in the line of this offset. */
  #isOnLine(at: number): boolean {
    const token = this.#peek();
    return token !== undefined && token.at < this.#code.indexOf("\n", at);
  }
}

import { isMakeFunction, type ParsedFunction } from "./go-declarations.ts";
import {
  childByField,
  codeOf,
  isString,
  joinTokens,
  namedChildren,
  nodesWithin,
  type GoNode,
} from "./go-syntax.ts";

/** A function that the student has written. */
export interface StudentFunction extends ParsedFunction {
  /** The path from the folder of the tests. */
  readonly file: string;
  /** The line with its name. */
  readonly line: StudentLine;
  /** In the order of the text, with those of its function literals, and without those that only print. */
  readonly statements: readonly GoStatement[];
  /** The code of its statements, one in each line. */
  readonly code: string;
}

export interface StudentLine {
  /** Counted from 1. */
  readonly number: number;
  readonly text: string;
}

/**
 * A statement, written so that its layout does not matter. The head of a block, such as `if a{`, is one
 * statement. So is each field of a literal, such as `Term:term`, and each pair of `a, b = 1, 2`.
 */
export interface GoStatement {
  readonly owner: StudentFunction;
  readonly node: GoNode;
  /** The line on which it begins. */
  readonly line: StudentLine;
  /** The numbers of all lines that have a part of it. */
  readonly lines: readonly number[];
  /** The statements that open the blocks around it, the innermost first. */
  readonly heads: readonly GoStatement[];
  /** As `joinTokens` writes it. The inside of a literal is left out: `{}`. */
  readonly code: string;
  /** As `normalizeNames` writes it. The receiver of its method is always `rf`. */
  readonly words: string;
  /** The two sides of an assignment or of a field, written like `words`. Both are empty in other statements. */
  readonly target: string;
  readonly value: string;
  /** The names of the functions that it calls. */
  readonly calls: readonly string[];
  /** Its strings, without their quotes. */
  readonly strings: readonly string[];
}

/** Writes the usual spellings of a name in the same way: `next_idx` and `NextIndex` become `nextindex`. */
export function normalizeNames(text: string): string {
  return text
    .toLowerCase()
    .replaceAll(/_|\B | (?=\W)/g, "")
    .replaceAll("idx", "index")
    .replaceAll(/previous|pre(?=log)/g, "prev")
    .replaceAll(/committed|commited/g, "commit")
    .replaceAll("voted", "vote")
    .replaceAll("included", "include");
}

interface FileEnvironment {
  readonly file: string;
  /** The text of each line of the file. */
  readonly texts: readonly string[];
  /** The names of the fields of each struct. */
  readonly structs: ReadonlyMap<string, readonly string[]>;
}

export function studentFunctionOf(
  parsed: ParsedFunction,
  around: FileEnvironment,
): StudentFunction {
  const statements: GoStatement[] = [];
  const line = lineOf(parsed.node, around);
  const owner = { ...parsed, file: around.file, line, statements, code: "" };
  new StatementReader(owner, around, statements).read(childByField(parsed.node, "body"), []);
  owner.code = statements.map(({ code }) => code).join("\n");
  return owner;
}

type Heads = readonly GoStatement[];
/** A piece of a statement: a node, or a token that we supply. */
type Part = GoNode | string;

class StatementReader {
  readonly #owner: StudentFunction;
  readonly #around: FileEnvironment;
  readonly #statements: GoStatement[];
  /** The variable that holds the node. */
  readonly #self: string | undefined;

  constructor(owner: StudentFunction, around: FileEnvironment, statements: GoStatement[]) {
    this.#owner = owner;
    this.#around = around;
    this.#statements = statements;
    const nodes = isMakeFunction(owner) ? nodesWithin(owner.node) : [];
    const result = nodes.findLast(({ type }) => type === "return_statement")?.children[1];
    this.#self = owner.self ?? codeOf(result).replace("&", "");
  }

  read(node: GoNode | undefined, heads: Heads): void {
    if (node === undefined || node.type === "label_name" || isPrint(node)) return;
    if (groups.has(node.type)) for (const each of namedChildren(node)) this.read(each, heads);
    else if (node.type === "if_statement") this.#readIf(node, heads);
    else if (/^for_|switch_|^select_|_case$/.test(node.type)) this.#readBlock(node, heads);
    else if (!this.#readAssignment(node, heads)) this.#add(node, [node], heads);
  }

  #readIf(node: GoNode, heads: Heads): void {
    this.read(childByField(node, "initializer"), heads);
    let condition = childByField(node, "condition");
    while (condition?.type === "parenthesized_expression") [condition] = namedChildren(condition);
    const word = node.field === "alternative" ? "else if" : "if";
    const head = this.#add(node, [word, condition ?? "", "{"], heads);
    this.read(childByField(node, "consequence"), [head, ...heads]);
    const other = childByField(node, "alternative");
    const isElse = other?.type === "block";
    this.read(other, isElse ? [this.#add(other, ["else{"], heads), ...heads] : heads);
  }

  #readBlock(node: GoNode, heads: Heads): void {
    const open = node.children.findIndex(({ type }) => ["block", "{", ":"].includes(type));
    const sign = node.type.endsWith("_case") ? ":" : "{";
    const head = this.#add(node, [...node.children.slice(0, open), sign], heads);
    for (const each of node.children.slice(open)) {
      if (each.isNamed) this.read(each, [head, ...heads]);
    }
  }

  /** False if the node does not give one value to each of its targets. */
  #readAssignment(node: GoNode, heads: Heads): boolean {
    const isVar = node.type === "var_spec";
    const sign = node.children.find(({ type }) => type === "=" || type === ":=")?.type;
    const targets = isVar
      ? namedChildren(node).filter(({ field }) => field === "name")
      : namedChildren(childByField(node, "left"));
    const values = namedChildren(childByField(node, isVar ? "value" : "right"));
    if (sign === undefined || targets.length !== values.length) {
      if (isVar) this.#add(node, ["var", node], heads);
      return isVar;
    }
    for (const [at, target] of targets.entries()) {
      this.#add(node, [target, isVar ? ":=" : sign, values[at] ?? ""], heads, true);
    }
    return true;
  }

  /** `isPair`: the parts are a target, a sign and a value. */
  #add(node: GoNode, parts: readonly Part[], heads: Heads, isPair = false): GoStatement {
    const isLeftOut = (each: GoNode) => each.type === "block" || this.#fieldsOf(each).length > 0;
    const nodesOf = (part: Part) =>
      typeof part === "string" ? [] : nodesWithin(part, (each) => !isLeftOut(each));
    const tokensOf = (part: Part): readonly Part[] =>
      typeof part === "string"
        ? [part]
        : nodesOf(part).flatMap<Part>((each) => {
            if (isLeftOut(each)) return "{}";
            return each.children.length === 0 ? each : [];
          });
    const [nodes, tokens] = [parts.flatMap(nodesOf), parts.map(tokensOf)];
    const [target = "", , value = ""] = isPair ? tokens.map((each) => this.#wordsOf(each)) : [];
    const statement = {
      owner: this.#owner,
      node,
      line: lineOf(node, this.#around),
      lines: [...new Set([node, ...nodes].map(({ line }) => line))],
      heads,
      code: joinTokens(tokens.flat()),
      words: this.#wordsOf(tokens.flat()),
      target,
      value,
      calls: nodes.flatMap((each) => nameCalledBy(each) ?? []),
      strings: nodes.filter(isString).map(({ text }) => text.slice(1, -1)),
    };
    this.#statements.push(statement);
    for (const inner of nodes) {
      if (inner.type === "block") this.read(inner, [statement, ...heads]);
      for (const field of this.#fieldsOf(inner)) this.#add(field.node, field.parts, heads, true);
    }
    return statement;
  }

  /** The fields of a literal. If it gives only their values, its struct has their names. */
  #fieldsOf(node: GoNode): readonly { node: GoNode; parts: readonly Part[] }[] {
    if (node.type !== "literal_value") return [];
    const elements = namedChildren(node);
    if (elements.every(({ type }) => type === "keyed_element")) {
      return elements.map((each) => ({ node: each, parts: each.children }));
    }
    const names = this.#around.structs.get(codeOf(childByField(node.parent, "type"))) ?? [];
    if (names.length !== elements.length) return [];
    return elements.map((each, at) => ({ node: each, parts: [names[at] ?? "", ":", each] }));
  }

  #wordsOf(tokens: readonly Part[]): string {
    const named = tokens.map((each) => {
      const isSelf = typeof each !== "string" && each.type === "identifier";
      return isSelf && each.text === this.#self ? "rf" : each;
    });
    return normalizeNames(joinTokens(named)).replaceAll(
      /\brf\.(?:logs|logentries|entries)\b/g,
      "rf.log",
    );
  }
}

/** These nodes only hold statements. */
const groups = new Set([
  "block",
  "statement_list",
  "labeled_statement",
  "empty_statement",
  "var_declaration",
  "var_spec_list",
]);

function lineOf({ line }: GoNode, { texts }: FileEnvironment): StudentLine {
  return { number: line, text: texts[line - 1]?.trim() ?? "" };
}

function nameCalledBy(node: GoNode | undefined): string | undefined {
  // Without types, `first[int](list)` cannot be told from a conversion, or from a call of an element.
  if (node?.type === "type_conversion_expression") {
    return childByField(childByField(node, "type"), "type")?.text;
  }
  const called = childByField(node, "function");
  const plain = called?.type === "index_expression" ? childByField(called, "operand") : called;
  return plain?.type === "identifier" ? plain.text : childByField(plain, "field")?.text;
}

const printing = /print|debug|trace|^(?:log|logf|logger|dlog|info|infof|warn|warnf|errorf)$/i;

/** A print names the same variables as the statement with the mistake, and must not be taken for it. */
function isPrint({ type, children }: GoNode): boolean {
  return type === "expression_statement" && printing.test(nameCalledBy(children[0]) ?? "");
}

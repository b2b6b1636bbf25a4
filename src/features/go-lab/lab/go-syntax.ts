import type { Parser, TreeCursor } from "web-tree-sitter";
import { getOrInsert, runInTimeSlices } from "../../../platform/index.ts";

/**
 * A part of a Go file: a declaration, a statement, an expression or a single token. Comments are left out.
 * `src/node-types.json` in the package tree-sitter-go lists all types and their fields.
 */
export interface GoNode {
  /** Such as `if_statement`. A keyword or an operator is its own type, and `ERROR` is what could not be read. */
  readonly type: string;
  /** Its role in its parent, such as `condition`. */
  readonly field: string | undefined;
  /** False for keywords, operators and punctuation. */
  readonly isNamed: boolean;
  /** `start` and `end` are offsets in the string that was parsed. */
  readonly start: number;
  readonly end: number;
  /** The line on which it begins, counted from 1. */
  readonly line: number;
  readonly lastLine: number;
  readonly text: string;
  readonly parent: GoNode | undefined;
  readonly children: readonly GoNode[];
}

export interface GoSyntax {
  readonly text: string;
  /** Its children are the declarations of the file. */
  readonly root: GoNode;
  /** If so, the tree has what could be read, and must not be used to change the file. */
  readonly hasErrors: boolean;
}

/** All readers of a lab share the trees of its files, and a run that is repeated parses only what has changed. */
const parsed = new Map<string, Promise<GoSyntax>>();
const maxKept = 64;

let loaded: ReturnType<typeof loadGoParser> | undefined;

/** Parses a Go file, in slices. The first call loads the parser. */
export function parseGo(text: string): Promise<GoSyntax> {
  for (const oldest of [...parsed.keys()].slice(0, -maxKept)) parsed.delete(oldest);
  return getOrInsert(parsed, text, async () => {
    const parse = await (loaded ??= loadGoParser());
    return await runInTimeSlices(parse(text));
  });
}

/** The parsed files of a program, by their paths. */
export type GoFiles = ReadonlyMap<string, GoSyntax>;

/** Returns a function that parses a file in short steps. */
export async function loadGoParser(): Promise<(text: string) => Generator<void, GoSyntax>> {
  const { loadParserWasm } = await import("./parser-wasm.ts");
  const { runtime, grammar } = await loadParserWasm();
  const treeSitter = await import("web-tree-sitter");
  await treeSitter.Parser.init({ wasmBinary: runtime });
  const go = await treeSitter.Language.load(grammar);
  // Each file gets a parser of its own, because a parser that pauses remembers its file.
  return (text) => stepsOfParse(new treeSitter.Parser().setLanguage(go), text);
}

/** The parser reports its progress after every hundred operations. So many reports make one step. */
const reportsPerStep = 10;

function* stepsOfParse(parser: Parser, text: string): Generator<void, GoSyntax> {
  let reports = 0;
  const options = { progressCallback: () => ++reports % reportsPerStep === 0 };
  // Go needs no line end after the last declaration, but the grammar does.
  const ended = text.endsWith("\n") ? text : `${text}\n`;
  let tree = parser.parse(ended, null, options);
  for (; tree === null; tree = parser.parse(ended, null, options)) yield;
  const cursor = tree.walk();
  try {
    return { text, root: yield* copyOfTree(cursor, text), hasErrors: tree.rootNode.hasError };
  } finally {
    // No garbage collector frees the memory of WebAssembly.
    for (const each of [cursor, tree, parser]) each.delete();
  }
}

interface GrowingNode extends GoNode {
  readonly parent: GrowingNode | undefined;
  readonly children: GoNode[];
}

function* copyOfTree(cursor: TreeCursor, text: string): Generator<void, GoNode> {
  const root = nodeAt(cursor, text, undefined);
  let parent = cursor.gotoFirstChild() ? root : undefined;
  while (parent !== undefined) {
    const node = nodeAt(cursor, text, parent);
    // The grammar has tokens for the ends of lines, and makes up empty ones where one is missing.
    const isBlank = !node.isNamed && /^[\s\0]*$/.test(node.text);
    if (node.type !== "comment" && !isBlank) parent.children.push(node);
    if (!isString(node) && cursor.gotoFirstChild()) parent = node;
    else {
      while (parent !== undefined && !cursor.gotoNextSibling()) {
        cursor.gotoParent();
        parent = parent.parent;
      }
    }
    yield;
  }
  return root;
}

function nodeAt(cursor: TreeCursor, text: string, parent: GrowingNode | undefined): GrowingNode {
  const [start, end] = [cursor.startIndex, cursor.endIndex];
  return {
    type: cursor.nodeType,
    field: cursor.currentFieldName ?? undefined,
    isNamed: cursor.nodeIsNamed,
    start,
    end,
    line: cursor.startPosition.row + 1,
    lastLine: cursor.endPosition.row + 1,
    text: text.slice(start, end),
    parent,
    children: [],
  };
}

/** The first child with this role, such as the `condition` of an `if_statement`. */
export function childByField(node: GoNode | undefined, field: string): GoNode | undefined {
  return node?.children.find((child) => child.field === field);
}

/** The children without keywords and punctuation, such as the arguments in an `argument_list`. */
export function namedChildren(node: GoNode | undefined): readonly GoNode[] {
  return node?.children.filter(({ isNamed }) => isNamed) ?? [];
}

/** The node and all nodes inside it, in the order of the text. `enters` can keep the search out of a node. */
export function nodesWithin(
  node: GoNode | undefined,
  enters: (node: GoNode) => boolean = () => true,
): readonly GoNode[] {
  const [found, waiting]: [GoNode[], GoNode[]] = [[], node === undefined ? [] : [node]];
  for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
    found.push(next);
    if (enters(next)) for (const child of next.children.toReversed()) waiting.push(child);
  }
  return found;
}

/** The nodes around this one, the innermost first. */
export function ancestorNodes(node: GoNode): readonly GoNode[] {
  const found: GoNode[] = [];
  for (let outer = node.parent; outer !== undefined; outer = outer.parent) found.push(outer);
  return found;
}

export function isString({ type }: GoNode): boolean {
  return type.endsWith("string_literal");
}

export function goTokensIn(node: GoNode | undefined): readonly GoNode[] {
  return nodesWithin(node).filter(({ children }) => children.length === 0);
}

/** The code of a node, as `joinTokens` writes it. */
export function codeOf(node: GoNode | undefined): string {
  return joinTokens(goTokensIn(node));
}

/** Writes code in one way, whatever its layout: a space only between two words, no last comma, strings empty. */
export function joinTokens(tokens: readonly (GoNode | string)[]): string {
  const texts = tokens.map((token) => {
    if (typeof token === "string") return token;
    return isString(token) || token.type === "rune_literal" ? '""' : token.text;
  });
  return texts
    .join(" ")
    .replaceAll(/\B | (?=\W)/g, "")
    .replaceAll(/,(?=[)\]}])/g, "");
}

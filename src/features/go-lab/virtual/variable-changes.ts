import { namesDeclaredBy } from "../lab/go-declarations.ts";
import {
  ancestorNodes,
  childByField,
  codeOf,
  namedChildren,
  nodesWithin,
  type GoNode,
} from "../lab/go-syntax.ts";

/** What the reader of one function needs to know about the others. */
export interface KnownNames {
  /** The student's packages. After such a name and a dot stands a variable, not a field. */
  readonly packages: ReadonlySet<string>;
  /** The variables that hold a generator of random numbers. Each of its methods changes it. */
  readonly generators: ReadonlySet<string>;
  /** The methods that change their receiver. */
  readonly methods: ReadonlySet<string>;
}

/**
 * The names of the variables that a piece of Go changes and has not declared itself. A change through another
 * variable, such as a copy of a map, is not found.
 */
export function variableChangesIn(code: GoNode | undefined, known: KnownNames): readonly GoNode[] {
  const nodes = nodesWithin(code);
  const locals = nodes.flatMap((node) => localsOf(node));
  const isLocal = ({ text, start }: GoNode) =>
    locals.some(({ name, from, to }) => name === text && from <= start && start < to);
  return nodes
    .flatMap((node) => changedBy(node, known))
    .flatMap((operand) => variableOf(operand, known) ?? [])
    .filter((name) => name.type === "field_identifier" || !isLocal(name));
}

/** The operands that a statement or an expression changes. */
function changedBy(node: GoNode, known: KnownNames): readonly (GoNode | undefined)[] {
  const [first, second] = node.children;
  if (node.type === "assignment_statement" || second?.type === "=") {
    return first?.field === "left" ? namedChildren(first) : [];
  }
  if (["inc_statement", "dec_statement", "send_statement"].includes(node.type)) return [first];
  if (node.type === "unary_expression") {
    // Whoever gets the address may write to it, but `atomic.LoadInt32(&level)` does not.
    const isLoaded = codeOf(childByField(node.parent?.parent, "function")).includes(".Load");
    return first?.type === "<-" || (first?.type === "&" && !isLoaded) ? [second] : [];
  }
  if (node.type !== "call_expression") return [];
  if (["delete", "clear", "copy", "close"].includes(first?.text ?? "")) {
    return namedChildren(second).slice(0, 1);
  }
  const [receiver, method] = [childByField(first, "operand"), childByField(first, "field")];
  const isGenerator = known.generators.has(variableOf(receiver, known)?.text ?? "");
  return isGenerator || known.methods.has(method?.text ?? "") ? [receiver] : [];
}

/** The `counts` of `counts[me].sent`, and of `notes.counts` if `notes` is a package. */
function variableOf(operand: GoNode | undefined, known: KnownNames): GoNode | undefined {
  if (operand === undefined || operand.type === "identifier") return operand;
  const isBracketed = operand.type === "parenthesized_expression";
  const inner = isBracketed ? namedChildren(operand)[0] : childByField(operand, "operand");
  const isOfPackage =
    operand.type === "selector_expression" && known.packages.has(inner?.text ?? "");
  return isOfPackage ? childByField(operand, "field") : variableOf(inner, known);
}

const scopes = /^block$|^(?:if|for)_|switch_|_case$|^func|^method_/;

/** The local names that a node declares. Each hides a package variable between two offsets. */
function localsOf(node: GoNode) {
  const isShort = node.children[1]?.type === ":=";
  if (!isShort && !/^var_spec$|parameter_declaration$/.test(node.type)) return [];
  const names = isShort ? namedChildren(node.children[0]) : namesDeclaredBy(node);
  const scope = ancestorNodes(node).find(({ type }) => scopes.test(type)) ?? node;
  return names.map(({ text }) => ({ name: text, from: node.end, to: scope.end }));
}

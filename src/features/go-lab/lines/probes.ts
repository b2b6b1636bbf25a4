import { posix } from "node:path";
import { Insertions } from "../lab/go-source.ts";
import { childByField, namedChildren, nodesWithin, type GoNode } from "../lab/go-syntax.ts";
import type { ProbedStatement } from "./probed-statement.ts";

/**
 * Puts a probe before each statement of a Go file, and one around each function. `virtual/go/insight/probes.go`
 * has their code. Every line keeps its line number. The file may have the recorder in it already.
 *
 * The statements are appended to `statements`, and a probe has its statement's index in that list. Undefined
 * if the file has no function.
 */
export function withProbes(
  root: GoNode,
  source: ProbedFile,
  statements: ProbedStatement[],
): string | undefined {
  const probes = new Probes(root, source, statements);
  return probes.textWithImport(posix.join(source.module, "labrpc"));
}

interface ProbedFile {
  readonly text: string;
  readonly file: string;
  readonly module: string;
  /** False for the service on top of Raft. */
  readonly isOfRaft: boolean;
}

const alias = "raftlabLines";

/** What a statement may do before the next probe. `probes.go` has the same numbers. */
const does = { onlyReads: 0, mayWrite: 1, mayWriteMap: 2, mayWait: 3, applies: 4 } as const;

/** What is around a statement. */
interface StatementEnvironment {
  /** The declared function; empty in the value of a package variable. */
  readonly name: string;
  /** Those of the innermost function. */
  readonly parameters: readonly string[];
  readonly guard: ProbedStatement["guard"];
}

class Probes {
  readonly #root: GoNode;
  readonly #insertions: Insertions;
  readonly #file: string;
  readonly #isOfRaft: boolean;
  readonly #statements: ProbedStatement[];
  /** The fields, parameters and variables that the file declares as channels. `C` is that of a ticker. */
  readonly #channels: ReadonlySet<string>;
  /** Those of `ApplyMsg`, and the usual names, because another file may declare the channel. */
  readonly #applyChannels: ReadonlySet<string>;

  constructor(root: GoNode, { text, file, isOfRaft }: ProbedFile, statements: ProbedStatement[]) {
    [this.#root, this.#file, this.#isOfRaft, this.#statements] = [root, file, isOfRaft, statements];
    this.#insertions = new Insertions(text);
    const types = nodesWithin(root).filter(({ type }) => type === "channel_type");
    this.#channels = new Set(["C", "Tick", ...types.flatMap(({ parent }) => namesIn(parent))]);
    const ofService = types.filter((type) => type.text.endsWith("ApplyMsg"));
    const declared = ofService.flatMap(({ parent }) => namesIn(parent));
    this.#applyChannels = new Set(["applyCh", "applyChan", ...declared]);
  }

  textWithImport(path: string): string | undefined {
    for (const declaration of this.#root.children) {
      if (childByField(declaration, "body") === undefined) this.#addToLiterals(declaration, "");
      else this.#addToFunction(declaration, childByField(declaration, "name")?.text ?? "");
    }
    const clause = this.#root.children.find(({ type }) => type === "package_clause");
    if (clause === undefined || this.#insertions.count === 0) return undefined;
    this.#insertions.add(clause.end, `; import ${alias} "${path}"`);
    return this.#insertions.toString();
  }

  #addToFunction(declared: GoNode, name: string): void {
    const body = childByField(declared, "body");
    if (body === undefined) return;
    const all = statementsIn(body);
    // The recorder's first calls tell for which node the goroutine works, so they stay outside.
    const firstOwn = all.find((statement) => !isOfRecorder(statement));
    const [probe, value] = this.#isOfRaft
      ? ["RaftLabAnswers", replyOf(declared)]
      : ["RaftLabServes", receiverOf(declared)];
    const own = value === undefined ? "" : `${alias}.${probe}(${value}); `;
    const entry = `${alias}.RaftLabCalled(); defer ${alias}.RaftLabReturns(); ${own}`;
    const hasOnlyRecorder = firstOwn === undefined && all.length > 0;
    const end = hasOnlyRecorder ? `;${entry}` : entry;
    this.#insertions.add(firstOwn?.start ?? body.end - 1, end);
    const parameters = namedChildren(childByField(declared, "parameters")).flatMap(namesIn);
    this.#addToBlock(body, { name, parameters, guard: undefined });
  }

  #addToLiterals(node: GoNode, name: string): void {
    for (const part of headOf(node)) {
      if (part.type === "func_literal") this.#addToFunction(part, name);
    }
  }

  #addToBlock(block: GoNode | undefined, around: StatementEnvironment): void {
    for (const statement of statementsIn(block)) this.#addToStatement(statement, around);
  }

  #addToStatement(outer: GoNode, around: StatementEnvironment): void {
    let statement: GoNode | undefined = outer;
    while (statement?.type === "labeled_statement") statement = namedChildren(statement)[1];
    if (statement === undefined || statement.type === "empty_statement") return;
    if (isOfRecorder(statement)) return;
    // `break` and `continue` need their label directly before the loop, but a `goto` should pass the probe.
    const keepsLabel = /^for_|switch_|^select_/.test(statement.type);
    this.#insertions.add((keepsLabel ? outer : statement).start, this.#probe(statement, around));
    this.#addInside(statement, around);
  }

  #addInside(statement: GoNode, around: StatementEnvironment): void {
    this.#addToLiterals(statement, around.name);
    const under = ({ line }: GoNode, isElse = false) => ({ ...around, guard: { line, isElse } });
    switch (statement.type) {
      case "block":
        return this.#addToBlock(statement, around);
      case "for_statement":
        return this.#addToLoop(statement, around);
      case "if_statement": {
        this.#addToBlock(childByField(statement, "consequence"), under(statement));
        const other = childByField(statement, "alternative");
        if (other?.type !== "if_statement") return this.#addToBlock(other, under(statement, true));
        // `else if` has no room for a statement, so it becomes `else { probe; if … }`.
        this.#insertions.add(other.start, "{");
        this.#addToStatement(other, under(statement, true));
        return this.#insertions.add(other.end, "}");
      }
      default:
        for (const each of statement.children.filter(({ type }) => type.endsWith("_case"))) {
          this.#addToBlock(each, under(each));
        }
    }
  }

  #addToLoop(loop: GoNode, around: StatementEnvironment): void {
    const [clause, body] = [namedChildren(loop)[0], childByField(loop, "body")];
    const update = childByField(clause, "update");
    // Without a probe of its own, `rf.lastApplied++` would count as the last statement of the body.
    if (update !== undefined && targetsOf(update).some(({ type }) => type !== "identifier")) {
      this.#insertions.add(update.start, `func() { ${this.#probe(update, around)}`);
      this.#insertions.add(update.end, " }()");
    }
    const source = clause?.type === "range_clause" ? childByField(clause, "right") : undefined;
    if (body !== undefined && this.#channels.has(lastNameOf(source))) {
      this.#insertions.add(body.start + 1, `${alias}.RaftLabWoke(); `);
    }
    this.#addToBlock(body, around);
  }

  #probe(statement: GoNode, { name, parameters, guard }: StatementEnvironment): string {
    const head = headOf(statement);
    const opening = head.find(({ type }) => type === "func_literal" || hasStatements(type));
    const values = namedChildren(childByField(statement, "right"));
    const isGiven = values.length > 0 && values.every(({ text }) => parameters.includes(text));
    const otherKind = head.some((part) => this.#applies(part)) ? "apply" : "other";
    const site = this.#statements.length;
    this.#statements.push({
      file: this.#file,
      line: statement.line,
      lastLine: lastLineOfHead(statement, opening),
      function: name,
      kind: statement.type === "return_statement" ? "return" : isGiven ? "setter" : otherKind,
      guard,
    });
    // A `select` may take another case, so only a plain send is known to apply.
    const isPlainSend = this.#isOfRaft && this.#applies(statement);
    const effect = isPlainSend ? "applies" : effectOf(statement, head);
    return `${alias}.RaftLabRuns(${site}, ${does[effect]}); `;
  }

  #applies(part: GoNode): boolean {
    if (part.type !== "send_statement") return false;
    return this.#applyChannels.has(lastNameOf(childByField(part, "channel")));
  }
}

function statementsIn(block: GoNode | undefined): readonly GoNode[] {
  const list = block?.children.find(({ type }) => type === "statement_list");
  return namedChildren(list).filter(({ type }) => type !== "empty_statement");
}

function hasStatements(type: string): boolean {
  return type === "block" || type === "statement_list";
}

/** The parts of a statement that run before the next probe. Blocks and functions are there, but not their parts. */
function headOf(statement: GoNode): readonly GoNode[] {
  return nodesWithin(statement, (part) => {
    const isElseIf = part !== statement && part.field === "alternative";
    return !isElseIf && part.type !== "func_literal" && !hasStatements(part.type);
  });
}

/** The line of a `case` belongs to no statement. */
function lastLineOfHead(statement: GoNode, opening: GoNode | undefined): number {
  const hasCases = statement.children.some(({ type }) => type.endsWith("_case"));
  return hasCases ? statement.line : (opening?.line ?? statement.lastLine);
}

function isOfRecorder({ text }: GoNode): boolean {
  return /^(?:if \w{1,80} != nil \{ )?(?:defer )?raftlab\w{0,20}\./.test(text);
}

/** The names that a declaration of fields, parameters or variables declares. */
function namesIn(declaration: GoNode | undefined): readonly string[] {
  return namedChildren(declaration).flatMap(({ field, text }) => (field === "name" ? [text] : []));
}

/** The name of the parameter for the reply, if the function has the form that labrpc asks of a handler. */
function replyOf(declared: GoNode): string | undefined {
  const isExported = /^\p{Lu}/u.test(childByField(declared, "name")?.text ?? "");
  const hasResult = childByField(declared, "result") !== undefined;
  if (declared.type !== "method_declaration" || !isExported || hasResult) return undefined;
  const parameters = namedChildren(childByField(declared, "parameters"));
  const [, reply, third] = parameters.flatMap(namesIn);
  const last = parameters.at(-1);
  const isPointer =
    last?.type === "parameter_declaration" && childByField(last, "type")?.type === "pointer_type";
  return isPointer && reply !== "_" && third === undefined ? reply : undefined;
}

/** The name of a method's receiver, if that is a pointer. */
function receiverOf(declared: GoNode): string | undefined {
  const [receiver] = namedChildren(childByField(declared, "receiver"));
  const isPointer = childByField(receiver, "type")?.type === "pointer_type";
  return namesIn(receiver).find((name) => isPointer && name !== "_");
}

/** What an assignment, `++` or `--` changes. */
function targetsOf(node: GoNode): readonly GoNode[] {
  if (node.type === "assignment_statement") return namedChildren(childByField(node, "left"));
  return node.type === "inc_statement" || node.type === "dec_statement" ? namedChildren(node) : [];
}

/** `Sleep` for `time.Sleep(1)`, `ch` for `rf.ch`; empty for most other expressions. */
function lastNameOf(node: GoNode | undefined): string {
  if (node?.type === "call_expression") return lastNameOf(childByField(node, "function"));
  if (node?.type === "selector_expression") return childByField(node, "field")?.text ?? "";
  if (node?.type === "index_expression") return lastNameOf(childByField(node, "operand"));
  return node?.type === "identifier" ? node.text : "";
}

function effectOf(statement: GoNode, head: readonly GoNode[]): keyof typeof does {
  const calls = head.filter(({ type }) => type === "call_expression").map(lastNameOf);
  const targets = head.flatMap(targetsOf).filter(({ type }) => type !== "identifier");
  if (mayWait(statement, head, calls)) return "mayWait";
  const removes = calls.includes("delete") || calls.includes("clear");
  if (removes || targets.some(({ type }) => type === "index_expression")) return "mayWriteMap";
  const isSelect = statement.type === "select_statement";
  const callsOther = calls.some((name) => name !== "len" && name !== "cap");
  return isSelect || callsOther || targets.length > 0 ? "mayWrite" : "onlyReads";
}

/** A send does not count: handlers send on channels in the middle of their work, and mostly need not wait. */
function mayWait(statement: GoNode, head: readonly GoNode[], calls: readonly string[]): boolean {
  if (statement.type === "go_statement" || statement.type === "defer_statement") return false;
  if (statement.type === "select_statement") {
    return statement.children.every(({ type }) => type !== "default_case");
  }
  const receives = head.some((part) => {
    return part.type === "unary_expression" && childByField(part, "operator")?.text === "<-";
  });
  return receives || calls.some((name) => name === "Sleep" || name === "Wait" || name === "Call");
}

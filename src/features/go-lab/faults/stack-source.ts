import { basename } from "node:path";
import { getOrInsert } from "../../../platform/index.ts";
import type { ProgramLine, LockLeak } from "../../message-checks/index.ts";
import { functionsDeclaredIn, packageNameIn, type ParsedFunction } from "../lab/go-declarations.ts";
import { parseFolders } from "../lab/go-package.ts";
import {
  ancestorNodes,
  childByField,
  codeOf,
  goTokensIn,
  isString,
  joinTokens,
  namedChildren,
  nodesWithin,
  type GoFiles,
  type GoNode,
  type GoSyntax,
} from "../lab/go-syntax.ts";
import type { StackFrame } from "../output/goroutines.ts";
import type { GoLab } from "../lab/lab.ts";
import { lockCallsIn, type LockCall, type LockNameTable } from "./lock-calls.ts";
import { analyzeLockFlow, callsBeforeUnpairedUnlock, type LockPath } from "./lock-flow.ts";

/** Reads the Go files of Raft, and those of the service on top of it. */
export async function readStackSource({ raftFolder, serviceFolders }: GoLab): Promise<StackSource> {
  return new StackSource(new Map(await parseFolders([raftFolder, ...serviceFolders])));
}

/** Whether a goroutine holds a lock. `perhaps`: it does on some paths through its code. */
export type LockHoldStatus =
  | { readonly kind: "free" }
  | { readonly kind: "surely" | "perhaps"; readonly taken: ProgramLine };

export interface Loop {
  readonly head: ProgramLine;
  readonly lastLine: number;
  /** Whether it has a counter or a `range`. Such a loop hardly ever goes on for ever. */
  readonly isCounted: boolean;
}

export interface GoSourceFile {
  readonly path: string;
  readonly syntax: GoSyntax;
  readonly isStudents: boolean;
  readonly packageName: string | undefined;
  readonly functions: readonly ParsedFunction[];
}

/** Says what the lines in a stack do, and which locks they hold. `StudentCode` finds lines without a stack. */
export class StackSource {
  readonly #files: GoFiles;
  #read: ReturnType<typeof read> | undefined;
  /** Thousands of goroutines may have the same stack. */
  readonly #holdings = new Map<string, LockHoldStatus>();
  readonly #locations = new Map<string, FrameLocation | undefined>();

  constructor(files: GoFiles = new Map()) {
    this.#files = files;
  }

  /** Most runs have no fault, so the locks are looked for only when they are needed. */
  get #source() {
    return (this.#read ??= read(this.#files));
  }

  get files(): readonly GoSourceFile[] {
    return [...this.#source.files.values()];
  }

  /** The frames in the student's own code. */
  own(frames: readonly StackFrame[]): readonly StackFrame[] {
    return frames.filter((frame) => this.#fileOf(frame)?.isStudents === true);
  }

  /** Whether the frame is in the service on top of Raft. */
  isInService(frame: StackFrame): boolean {
    return (this.#fileOf(frame)?.packageName ?? "raft") !== "raft";
  }

  lineOf(frame: StackFrame): ProgramLine {
    const file = this.#fileOf(frame);
    if (file !== undefined) return programLine(file, frame.line);
    return {
      name: frame.name.slice(frame.name.lastIndexOf(".") + 1),
      file: frame.file,
      line: frame.line,
    };
  }

  /** The code in the frame's line; empty if we do not have the file. */
  statementOf(frame: StackFrame): string {
    return this.#locationOf(frame)?.statement ?? "";
  }

  /** The code of the frame's function; empty if we do not have the file. */
  functionOf(frame: StackFrame): string {
    return this.#locationOf(frame)?.functionCode ?? "";
  }

  /** Like `functionOf`, but if the frame is of a function literal, only the code of that literal. */
  bodyOf(frame: StackFrame): string {
    return this.#locationOf(frame)?.bodyCode ?? "";
  }

  /** How many lines the frame's function has, without those that are empty or have only a comment. */
  lengthOf(frame: StackFrame): number {
    return new Set(goTokensIn(this.#locationOf(frame)?.owner.node).map(({ line }) => line)).size;
  }

  /** The loops of the frame's function, in the order in which they begin. */
  loopsOf(frame: StackFrame): readonly Loop[] {
    const location = this.#locationOf(frame);
    if (location === undefined) return [];
    const loops = nodesWithin(location.owner.node).filter(({ type }) => type === "for_statement");
    return loops.map(({ line, lastLine, children }) => {
      const isCounted = children.some((head) => {
        return head.type === "range_clause" || childByField(head, "update") !== undefined;
      });
      return { head: programLine(location.file, line), lastLine, isCounted };
    });
  }

  /** Go's compiler assigns the jump of an empty `for {}` to line 1. Returns the frame with the loop's real line. */
  withEmptyLoopLine(frame: StackFrame): StackFrame {
    if (frame.line !== 1) return frame;
    const names = frame.name.split(".");
    const loop = this.#fileOf(frame)
      ?.functions.filter(({ name }) => names.includes(name))
      .flatMap(({ node }) => nodesWithin(node))
      .find((node) => node.type === "for_statement" && /^for(?: true)?\{\}$/.test(codeOf(node)));
    return loop === undefined ? frame : { ...frame, line: loop.line };
  }

  /** The lock that the frame's line takes. */
  lockTakenBy(frame: StackFrame): string | undefined {
    const location = this.#locationOf(frame);
    const calls = lockCallsIn(location?.calls ?? [], this.#source.namesIn(location?.file));
    return calls.find(({ kind }) => kind === "lock")?.lock;
  }

  /** Whether the frame's function only takes or releases a lock for its caller. */
  isWrapper(frame: StackFrame): boolean {
    const location = this.#locationOf(frame);
    if (location === undefined) return false;
    return this.#source.namesIn(location.file).wrappers.has(fullNameOf(location.owner));
  }

  /** Whether a goroutine with this stack holds any of the student's locks. */
  mayHoldLock(frames: readonly StackFrame[]): boolean {
    return this.#source.locks.some((lock) => this.holding(frames, lock).kind !== "free");
  }

  /** Whether a goroutine with this stack holds the lock when it begins its innermost line. */
  holding(frames: readonly StackFrame[], lock: string): LockHoldStatus {
    const own = this.own(frames);
    const key = [lock, ...own.map(({ name, line }) => `${name}:${line}`)].join(" ");
    return getOrInsert(this.#holdings, key, () => this.#follow(own, lock));
  }

  #follow(frames: readonly StackFrame[], lock: string): LockHoldStatus {
    let paths: readonly LockPath[] = [{ taken: null, isDeferred: false }];
    let taken: ProgramLine | undefined;
    for (const frame of frames.toReversed()) {
      const location = this.#locationOf(frame);
      if (location?.mark === undefined || location.body === undefined) continue;
      const { file, body, mark } = location;
      const { marked } = analyzeLockFlow(
        body,
        { lock, names: this.#source.namesIn(file), mark },
        paths,
      );
      if (marked.length === 0) continue;
      const at = marked.map((path) => path.taken).find((each) => typeof each === "number");
      if (at !== undefined) taken = programLine(file, at);
      paths = marked.map((path) => ({
        taken: path.taken === null ? null : "byCaller",
        isDeferred: false,
      }));
    }
    const held = paths.filter((path) => path.taken !== null).length;
    if (held === 0 || taken === undefined) return { kind: "free" };
    return { kind: held === paths.length ? "surely" : "perhaps", taken };
  }

  /** The locations at which the student's code can leave the lock taken. */
  leaksOf(lock: string): readonly LockLeak[] {
    const { namesIn } = this.#source;
    const free = [{ taken: null, isDeferred: false }];
    const bodiesOf = ({ node }: ParsedFunction) => [...nodesWithin(node).filter(isLiteral), node];
    const files = this.files.filter(({ isStudents }) => isStudents);
    const lockingForCaller = files.flatMap((file) =>
      file.functions
        .flatMap(bodiesOf)
        .flatMap((body) => callsBeforeUnpairedUnlock(body, { lock, names: namesIn(file) })),
    );
    const leaksIn = (file: GoSourceFile, found: ParsedFunction) =>
      bodiesOf(found)
        .flatMap((body) => analyzeLockFlow(body, { lock, names: namesIn(file) }, free).leaks)
        .filter(({ left }) => !isAfterKill(left))
        .map(({ taken, left, by }) => ({
          taken: programLine(file, taken),
          left: programLine(file, left.line),
          by,
        }));
    const leaks = files.flatMap((file) => {
      return file.functions
        .filter((found) => !namesIn(file).wrappers.has(fullNameOf(found)))
        .filter(({ name }) => !lockingForCaller.includes(name))
        .flatMap((found) => leaksIn(file, found));
    });
    return [
      ...new Map(leaks.map((leak) => [`${leak.left.file}:${leak.left.line}`, leak])).values(),
    ];
  }

  #locationOf(frame: StackFrame): FrameLocation | undefined {
    const key = `${frame.file}:${frame.line} ${frame.name}`;
    return getOrInsert(this.#locations, key, () => locationOf(frame, this.#fileOf(frame)));
  }

  #fileOf({ file }: StackFrame): GoSourceFile | undefined {
    return this.#source.files.get(keyOf(file));
  }
}

/** What stands in the line of a frame. */
interface FrameLocation {
  readonly file: GoSourceFile;
  readonly owner: ParsedFunction;
  /** The function or the function literal that the frame runs. */
  readonly body: GoNode | undefined;
  /** The first token from the line on that runs. */
  readonly mark: GoNode | undefined;
  readonly calls: readonly GoNode[];
  readonly statement: string;
  readonly functionCode: string;
  readonly bodyCode: string;
}

function locationOf(frame: StackFrame, file: GoSourceFile | undefined): FrameLocation | undefined {
  const owner = file && functionAt(file, frame.line);
  if (file === undefined || owner === undefined) return undefined;
  const block = childByField(owner.node, "body");
  const inLine = nodesWithin(block).filter((node) => hasLine(node, frame.line));
  const body = isOfLiteral(frame) ? inLine.findLast(isLiteral) : owner.node;
  return {
    file,
    owner,
    body,
    mark: goTokensIn(childByField(body, "body")).find(({ line, type }) => {
      return line >= frame.line && type !== "}" && type !== "else";
    }),
    calls: inLine.filter(({ type }) => type === "call_expression"),
    statement: joinTokens(inLine.filter(({ children }) => children.length === 0)),
    functionCode: codeOf(block),
    bodyCode: codeOf(childByField(body, "body")),
  };
}

function read(parsed: GoFiles) {
  const files = new Map([...parsed].map(([path, each]) => [keyOf(path), fileOf(path, each)]));
  const own = [...files.values()].filter(({ isStudents }) => isStudents);
  // Raft and its service may give their receivers the same name, but their locks are different ones.
  const packages = new Set(own.map(({ packageName }) => packageName));
  const names = new Map(
    [...packages].map((name) => [name, namesOf(own.filter((file) => file.packageName === name))]),
  );
  const namesIn = (file: GoSourceFile | undefined) => names.get(file?.packageName) ?? namesOf([]);
  const locks = own.flatMap((file) =>
    lockCallsIn(nodesWithin(file.syntax.root), namesIn(file)).map(({ lock }) => lock),
  );
  return { files, namesIn, locks: [...new Set(locks)] };
}

/** `own` has the student's files of one package. */
function namesOf(own: readonly GoSourceFile[]): LockNameTable {
  const all = own.flatMap(({ functions }) => functions);
  const types = new Map(all.flatMap(({ self, type }) => (self && type ? [[self, type]] : [])));
  const wrappers = new Map<string, LockCall>();
  for (const found of all) {
    const [first, ...rest] = lockCallsIn(nodesWithin(found.node), { types, wrappers: new Map() });
    if (first === undefined || rest.some(({ kind }) => kind !== first.kind)) continue;
    // A function with another name that only takes the lock has forgotten to release it.
    if (first.kind === "unlock" || /(?<!b)lock|acquire/i.test(found.name))
      wrappers.set(fullNameOf(found), first);
  }
  return { types, wrappers };
}

/** Whether only a node that is killed gets here. Many solutions keep the lock then, without harm. */
function isAfterKill(node: GoNode): boolean {
  const block = ancestorNodes(node).find(({ type }) => type === "block");
  const condition =
    block?.field === "consequence" ? childByField(block.parent, "condition") : undefined;
  return /^\(?\w+\.killed\(\)(?:==true)?\)?$/.test(codeOf(condition));
}

function isLiteral({ type }: GoNode): boolean {
  return type === "func_literal";
}

/** Go names a literal after its function: `ticker.func1`, and `ticker.func1.2` inside that. */
function isOfLiteral({ name }: StackFrame): boolean {
  return /\.(?:func|gowrap|deferwrap)?\d+$/.test(name);
}

function fullNameOf({ type, name }: ParsedFunction): string {
  return type === undefined ? name : `${type}.${name}`;
}

/** Go may print another path than ours, because of links or `-trimpath`. The last two parts are the same. */
function keyOf(path: string): string {
  return path.split(/[\\/]/).slice(-2).join("/");
}

function fileOf(path: string, syntax: GoSyntax): GoSourceFile {
  const functions = functionsDeclaredIn(syntax.root);
  // In Raft's own package, only the tester makes nodes.
  const makesNodes =
    nodesWithin(syntax.root).some(({ field, text }) => field === "function" && text === "Make") &&
    !functions.some(({ name }) => name === "Make");
  const isTesters =
    makesNodes || /(?:^(?:config|persister|proxy|test)|_test)\.go$/.test(basename(path));
  const packageName = packageNameIn(syntax.root);
  return { path, syntax, isStudents: !isTesters, packageName, functions };
}

function hasLine(node: GoNode, line: number): boolean {
  return node.line <= line && line <= node.lastLine;
}

function functionAt({ functions }: GoSourceFile, line: number): ParsedFunction | undefined {
  return functions.find(({ node }) => hasLine(node, line));
}

export function programLine(file: GoSourceFile, line: number): ProgramLine {
  return { name: functionAt(file, line)?.name ?? "the code", file: file.path, line };
}

/** The calls of a file whose function matches the pattern, and whose first argument is a string. */
export function callsWithStringArgument(file: GoSourceFile, called: RegExp) {
  return nodesWithin(file.syntax.root).flatMap((node) => {
    const [first] = namedChildren(childByField(node, "arguments"));
    if (first === undefined || !called.test(codeOf(childByField(node, "function")))) return [];
    const [text] = goTokensIn(first);
    if (text === undefined || !isString(text)) return [];
    return { at: programLine(file, node.line), text: text.text.slice(1, -1) };
  });
}

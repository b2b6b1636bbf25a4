import { readdir, readFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { getOrInsert } from "../../../platform/index.ts";
import type { ProgramLine, LockLeak } from "../../../rules/observed/index.ts";
import { closing, codeOnly, goFunctionsIn, type GoFunction } from "../lab/go-source.ts";
import type { StackFrame } from "../output/goroutines.ts";
import type { GoLab } from "../lab/lab.ts";
import { flowOf, type LockPath } from "./lock-flow.ts";
import { bodiesOf, lockCallsIn, type LockCall, type CodeNames } from "./lock-steps.ts";

/** Reads the Go files of Raft, and those of the service on top of it. */
export async function readStackSource({ raftFolder, serviceFolders }: GoLab): Promise<StackSource> {
  const texts = new Map<string, string>();
  for (const each of [raftFolder, ...serviceFolders]) {
    for (const name of await readdir(each).catch(() => [])) {
      const path = join(each, name);
      if (name.endsWith(".go")) texts.set(path, await readFile(path, "utf8").catch(() => ""));
    }
  }
  return new StackSource(texts);
}

/** Whether a goroutine holds a lock. `perhaps`: it does on some ways through its code. */
export type Holding =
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
  readonly text: string;
  /** The text without comments and strings. */
  readonly code: string;
  readonly isStudents: boolean;
  readonly packageName: string | undefined;
  readonly functions: readonly GoFunction[];
  /** The offset at which each line begins. */
  readonly lines: readonly number[];
}

/** Says what the lines in a stack do, and which locks they hold. `StudentCode` finds lines without a stack. */
export class StackSource {
  readonly #texts: ReadonlyMap<string, string>;
  #read: ReturnType<typeof read> | undefined;
  /** Thousands of goroutines may have the same stack. */
  readonly #holdings = new Map<string, Holding>();
  readonly #literals = new Map<string, string>();

  /** `texts` has the text of each file, by its path. */
  constructor(texts: ReadonlyMap<string, string> = new Map()) {
    this.#texts = texts;
  }

  /** Most runs have no fault, so the texts are taken apart only when they are needed. */
  get #source() {
    return (this.#read ??= read(this.#texts));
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
    if (file !== undefined) return lineAt(file, endOfLine(file, frame.line));
    return {
      name: frame.name.slice(frame.name.lastIndexOf(".") + 1),
      file: frame.file,
      line: frame.line,
    };
  }

  /** The code in the frame's line; empty if we do not have the file. */
  statementOf(frame: StackFrame): string {
    const file = this.#fileOf(frame);
    return file?.code.slice(file.lines[frame.line - 1], endOfLine(file, frame.line)) ?? "";
  }

  /** The code of the frame's function; empty if we do not have the file. */
  functionOf(frame: StackFrame): string {
    const file = this.#fileOf(frame);
    const found = file && functionAt(file, endOfLine(file, frame.line));
    return found === undefined ? "" : (file?.code.slice(found.body, found.end) ?? "");
  }

  /** Like `functionOf`, but if the frame is of a function literal, only the code of that literal. */
  bodyOf(frame: StackFrame): string {
    const file = this.#fileOf(frame);
    if (file === undefined || !isOfLiteral(frame)) return this.functionOf(frame);
    const key = `${file.path}:${frame.line}`;
    return getOrInsert(this.#literals, key, () => literalAt(file, frame.line));
  }

  /** The loops of the frame's function, in the order in which they begin. */
  loopsOf(frame: StackFrame): readonly Loop[] {
    const file = this.#fileOf(frame);
    const found = file && functionAt(file, endOfLine(file, frame.line));
    if (file === undefined || found === undefined) return [];
    const { code } = file;
    return [...code.slice(found.body, found.end).matchAll(/\bfor\b/g)].map(({ index }) => {
      const begin = found.body + index;
      const head = code.slice(begin, code.indexOf("\n", begin));
      // The head of a loop may hold other braces, but its body opens with the last one.
      const end = closing(code, begin + head.lastIndexOf("{"));
      const isCounted = /;|\brange\b/.test(head) && !head.replaceAll(" ", "").includes(";{");
      return { head: lineAt(file, begin), lastLine: lineAt(file, end).line, isCounted };
    });
  }

  /** The lock that the frame's line takes. */
  lockTakenBy(frame: StackFrame): string | undefined {
    const calls = lockCallsIn(this.statementOf(frame), this.#source.namesIn(this.#fileOf(frame)));
    return calls.find(({ kind }) => kind === "lock")?.lock;
  }

  /** Whether the frame's function only takes or releases a lock for its caller. */
  isWrapper(frame: StackFrame): boolean {
    const file = this.#fileOf(frame);
    const found = file && functionAt(file, endOfLine(file, frame.line));
    return found !== undefined && this.#source.namesIn(file).wrappers.has(fullNameOf(found));
  }

  /** Whether a goroutine with this stack holds any of the student's locks. */
  mayHoldLock(frames: readonly StackFrame[]): boolean {
    return this.#source.locks.some((lock) => this.holding(frames, lock).kind !== "free");
  }

  /** Whether a goroutine with this stack holds the lock when it begins its innermost line. */
  holding(frames: readonly StackFrame[], lock: string): Holding {
    const own = this.own(frames);
    const key = [lock, ...own.map(({ name, line }) => `${name}:${line}`)].join(" ");
    return getOrInsert(this.#holdings, key, () => this.#follow(own, lock));
  }

  #follow(frames: readonly StackFrame[], lock: string): Holding {
    let ways: readonly LockPath[] = [{ taken: null, isDeferred: false }];
    let taken: ProgramLine | undefined;
    for (const frame of frames.toReversed()) {
      const file = this.#fileOf(frame);
      const found = file && functionAt(file, endOfLine(file, frame.line));
      if (file === undefined || found === undefined) continue;
      const isLiteral = isOfLiteral(frame);
      const marked = bodiesOf(
        file.code,
        found,
        this.#source.namesIn(file),
        file.lines[frame.line - 1],
      )
        .filter((body) => body.isLiteral === isLiteral)
        .flatMap((body) => flowOf(body, lock, ways).marked);
      if (marked.length === 0) continue;
      const at = marked.map((way) => way.taken).find((each) => typeof each === "number");
      if (at !== undefined) taken = lineAt(file, at);
      ways = marked.map((way) => ({
        taken: way.taken === null ? null : "byCaller",
        isDeferred: false,
      }));
    }
    const held = ways.filter((way) => way.taken !== null).length;
    if (held === 0 || taken === undefined) return { kind: "free" };
    return { kind: held === ways.length ? "surely" : "perhaps", taken };
  }

  /** The places at which the student's code can leave the lock taken. */
  leaksOf(lock: string): readonly LockLeak[] {
    const { namesIn } = this.#source;
    const leaksIn = (file: GoSourceFile, found: GoFunction) =>
      bodiesOf(file.code, found, namesIn(file))
        .flatMap((body) => flowOf(body, lock, [{ taken: null, isDeferred: false }]).leaks)
        .filter(({ left }) => !isAfterKill(file, left))
        .map(({ taken, left, by }) => ({
          taken: lineAt(file, taken),
          left: lineAt(file, left),
          by,
        }));
    const leaks = this.files
      .filter(({ isStudents }) => isStudents)
      .flatMap((file) => {
        return file.functions
          .filter((found) => !namesIn(file).wrappers.has(fullNameOf(found)))
          .flatMap((found) => leaksIn(file, found));
      });
    return [
      ...new Map(leaks.map((leak) => [`${leak.left.file}:${leak.left.line}`, leak])).values(),
    ];
  }

  #fileOf({ file }: StackFrame): GoSourceFile | undefined {
    return this.#source.files.get(keyOf(file));
  }
}

function read(texts: ReadonlyMap<string, string>) {
  const files = new Map([...texts].map(([path, text]) => [keyOf(path), fileOf(path, text)]));
  const own = [...files.values()].filter(({ isStudents }) => isStudents);
  // Raft and its service may give their receivers the same name, but their locks are different ones.
  const packages = new Set(own.map(({ packageName }) => packageName));
  const names = new Map(
    [...packages].map((name) => [name, namesOf(own.filter((file) => file.packageName === name))]),
  );
  const namesIn = (file: GoSourceFile | undefined) => names.get(file?.packageName) ?? namesOf([]);
  const locks = own.flatMap((file) =>
    lockCallsIn(file.code, namesIn(file)).map(({ lock }) => lock),
  );
  return { files, namesIn, locks: [...new Set(locks)] };
}

/** `own` has the student's files of one package. */
function namesOf(own: readonly GoSourceFile[]): CodeNames {
  const all = own.flatMap(({ functions }) => functions);
  const types = new Map(all.flatMap(({ self, type }) => (self && type ? [[self, type]] : [])));
  const wrappers = new Map<string, LockCall>();
  for (const { code, functions } of own) {
    for (const found of functions) {
      const [first, ...rest] = lockCallsIn(code.slice(found.body, found.end), {
        types,
        wrappers: new Map(),
      });
      if (first === undefined || rest.some(({ kind }) => kind !== first.kind)) continue;
      // A function with another name that only takes the lock has forgotten to release it.
      if (first.kind === "unlock" || /(?<!b)lock|acquire/i.test(found.name))
        wrappers.set(fullNameOf(found), first);
    }
  }
  return { types, wrappers };
}

/** Whether only a node that is killed reaches this offset. Many solutions keep the lock then, without harm. */
function isAfterKill({ code }: GoSourceFile, at: number): boolean {
  const open = code.lastIndexOf("{", at);
  const condition = code.slice(code.lastIndexOf("\n", open), open).trim();
  return /^if \w+\.killed\(\)(?: == true)?$/.test(condition) && !code.slice(open, at).includes("}");
}

/** Go names a literal after its function: `ticker.func1`, and `ticker.func1.2` inside that. */
function isOfLiteral({ name }: StackFrame): boolean {
  return /\.(?:func|gowrap|deferwrap)?\d+$/.test(name);
}

function fullNameOf({ type, name }: GoFunction): string {
  return type === undefined ? name : `${type}.${name}`;
}

/** Go may print another path than ours, because of links or `-trimpath`. The last two parts are the same. */
function keyOf(path: string): string {
  return path.split(/[\\/]/).slice(-2).join("/");
}

function fileOf(path: string, text: string): GoSourceFile {
  const code = `${codeOnly(text)}\n`;
  const lines = [0, ...[...code.matchAll(/\n/g)].map(({ index }) => index + 1)];
  // In Raft's own package, only the tester makes nodes.
  const makesNodes = /=[ ]?Make\(/.test(code) && !/^func Make\(/m.test(code);
  const isTesters =
    makesNodes || /(?:^(?:config|persister|proxy|test)|_test)\.go$/.test(basename(path));
  const packageName = /^package[ \t]+(\w+)/m.exec(code)?.[1];
  return {
    path,
    text,
    code,
    isStudents: !isTesters,
    packageName,
    functions: goFunctionsIn(code),
    lines,
  };
}

function endOfLine({ lines, code }: GoSourceFile, line: number): number {
  return (lines[line] ?? code.length) - 1;
}

/** The function that has a part of the line with this offset. */
function functionAt({ functions, code }: GoSourceFile, at: number): GoFunction | undefined {
  return functions.find(({ body, end }) => body <= at && at <= code.indexOf("\n", end));
}

/** The code of the innermost function literal that has a part of this line; empty if there is none. */
function literalAt(file: GoSourceFile, line: number): string {
  const { code, lines } = file;
  const literals = [...code.slice(0, endOfLine(file, line)).matchAll(/\bfunc\(/g)].map(
    ({ index }) => {
      return { index, end: closing(code, code.indexOf("{", index)) };
    },
  );
  const found = literals.findLast(({ end }) => end >= (lines[line - 1] ?? 0));
  return found === undefined ? "" : code.slice(found.index, found.end);
}

export function lineAt(file: GoSourceFile, at: number): ProgramLine {
  const line = file.lines.findLastIndex((begin) => begin <= at) + 1;
  return { name: functionAt(file, at)?.name ?? "the code", file: file.path, line };
}

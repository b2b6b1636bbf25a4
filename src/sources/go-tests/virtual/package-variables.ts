import { readdir } from "node:fs/promises";
import { join, relative, sep } from "node:path";
import { readPackage, goFileText } from "../lab/go-package.ts";
import { closing, codeOnly, goFunctionsIn, type GoFunction } from "../lab/go-source.ts";
import type { GoLab } from "../lab/lab.ts";
import { variableChangesIn } from "./variable-changes.ts";

/** A package variable that the student's code changes while a node runs. Places read like `raft.go:12`. */
export interface ChangedVariable {
  readonly name: string;
  readonly declaredAt: string;
  /** The first place that changes it. */
  readonly changedAt: string;
}

const mostNamed = 5;

/**
 * In the edition of 2026 each life of a node has package variables of its own, but not in virtual time.
 * Names those for which that may matter; undefined if there are none.
 */
export async function sharedVariablesNotice(lab: GoLab): Promise<string | undefined> {
  const found = changedVariablesIn(await studentFilesOf(lab));
  if (found.length === 0) return undefined;
  const named = found.slice(0, mostNamed).map(({ name, declaredAt, changedAt }) => {
    return `${name} (${declaredAt}, changed at ${changedAt})`;
  });
  const more = found.length > mostNamed ? `, and ${found.length - mostNamed} more` : "";
  const [which, them] = found.length === 1 ? ["variable", "it"] : ["variables", "them"];
  return (
    `In virtual time all nodes share your package ${which} ${named.join(", ")}${more}, and a crash does not reset ${them}. ` +
    "In real time each node is a process with variables of its own, so confirm a failure with a real run."
  );
}

/** The files of Raft and of the student's own packages that it imports, by their paths from the tests. */
async function studentFilesOf(lab: GoLab): Promise<ReadonlyMap<string, string>> {
  const files = new Map<string, string>();
  const folders = new Set([lab.raftFolder]);
  for (const folder of folders) {
    const names = await readdir(folder).catch((): string[] => []);
    for (const name of names.toSorted()) {
      if (!/^[^._].*\.go$/.test(name) || /(?:^|_)test\.go$/.test(name)) continue;
      const path = join(folder, name);
      files.set(relative(lab.folder, path).replaceAll(sep, "/"), await goFileText(path));
    }
    for (const path of (await readPackage(folder)).imports) {
      const inside = path.startsWith(`${lab.module}/`) ? path.slice(lab.module.length + 1) : "";
      if (!/^(?:$|(?:labgob|labrpc|raftapi|tester1)\b)/.test(inside)) {
        folders.add(join(lab.root, inside));
      }
    }
  }
  return files;
}

/**
 * The package variables that are changed after the program's initialisation. `files` has the text of each
 * file by its path. We know variables and functions by name alone.
 */
export function changedVariablesIn(files: ReadonlyMap<string, string>): readonly ChangedVariable[] {
  const codes = [...files].map(([file, text]) => ({ file, code: codeOnly(text) }));
  const functions = codes.flatMap(({ file, code }) =>
    goFunctionsIn(code).map((each): PlacedFunction => {
      const begin = code.lastIndexOf("\nfunc", each.body) + 1;
      return { ...each, file, code, begin };
    }),
  );
  const declared = new Map<string, string>();
  const generators = new Set<string>();
  for (const { file, code } of codes) {
    for (const { name, at, line } of variablesIn(code)) {
      declared.set(name, placeOf(file, code, at));
      if (/\brand\.(?:New|Rand)\b/.test(line)) generators.add(name);
    }
  }
  const packages = new Set(codes.flatMap(({ code }) => /^package (\w+)/m.exec(code)?.[1] ?? []));
  const known = { packages, generators, methods: changingMethodsIn(functions) };
  const changed = new Map<string, string>();
  for (const { file, code, begin, end } of runningLater(functions)) {
    for (const { name, at } of variableChangesIn(code.slice(begin, end), known)) {
      if (declared.has(name) && !changed.has(name)) {
        changed.set(name, placeOf(file, code, begin + at));
      }
    }
  }
  return [...declared].flatMap(([name, declaredAt]) => {
    const changedAt = changed.get(name);
    return changedAt === undefined ? [] : [{ name, declaredAt, changedAt }];
  });
}

interface PlacedFunction extends GoFunction {
  readonly file: string;
  /** The code of the whole file. */
  readonly code: string;
  /** The offset of the word `func`. */
  readonly begin: number;
}

function placeOf(file: string, code: string, at: number): string {
  return `${file}:${code.slice(0, at).split("\n").length}`;
}

/** The variables that `var` declares outside all functions, each with the line that declares it. */
function variablesIn(code: string) {
  const begins = [...code.matchAll(/^var\b[ \t]*(\(?)/gm)].flatMap((found) => {
    const after = found.index + found[0].length;
    return found[1] === "" ? [after] : linesOfGroup(code, after - 1);
  });
  return begins.flatMap((at) => {
    const end = code.indexOf("\n", at);
    const line = code.slice(at, end === -1 ? undefined : end).trim();
    const names = /^\w+(?:, ?\w+)*/.exec(line)?.[0].split(",") ?? [];
    return names
      .map((name) => ({ name: name.trim(), at, line }))
      .filter(({ name }) => name !== "_");
  });
}

/** Where the lines of `var (…)` begin, apart from those inside a type or a value. */
function linesOfGroup(code: string, open: number): readonly number[] {
  const begins = [open + 1];
  const close = closing(code, open);
  for (let at = open + 1; at < close; at++) {
    if ("([{".includes(code.charAt(at))) at = closing(code, at);
    else if (code.charAt(at) === "\n") begins.push(at + 1);
  }
  return begins;
}

/** The methods, `Make`, and the functions that these use. The others run in `init`, if at all. */
function runningLater(functions: readonly PlacedFunction[]): readonly PlacedFunction[] {
  const reached = new Set(
    functions.filter(({ type, name }) => type !== undefined || name === "Make"),
  );
  for (const { code, body, end } of reached) {
    const words = new Set(code.slice(body, end).match(/\w+/g));
    // Nothing can call the function `init`, so that word means a method.
    words.delete("init");
    for (const each of functions) if (words.has(each.name)) reached.add(each);
  }
  return functions.filter((each) => reached.has(each));
}

/** The methods of Go's atomics, locks, maps and buffers that change them, and those of the student that do. */
function changingMethodsIn(functions: readonly PlacedFunction[]): ReadonlySet<string> {
  const methods = new Set(
    "Add Store Swap CompareAndSwap LoadOrStore Delete Lock RLock Do PushBack Reset".split(" "),
  );
  const known = { packages: new Set<string>(), generators: new Set<string>(), methods };
  const own = functions.filter(({ hasPointer, self, code, body, end }) => {
    if (!hasPointer) return false;
    return variableChangesIn(code.slice(body, end), known).some(({ name }) => name === self);
  });
  return new Set([...methods, ...own.map(({ name }) => name)]);
}

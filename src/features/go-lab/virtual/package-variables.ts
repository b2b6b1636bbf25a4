import { posix, relative, sep } from "node:path";
import {
  functionsDeclaredIn,
  isMakeFunction,
  namesDeclaredBy,
  outsideFunctions,
  packageNameIn,
  type ParsedFunction,
} from "../lab/go-declarations.ts";
import { parseFolders } from "../lab/go-package.ts";
import { childByField, codeOf, goTokensIn, type GoFiles } from "../lab/go-syntax.ts";
import type { GoLab } from "../lab/lab.ts";
import { serverFoldersOf } from "../lab/server-programs.ts";
import { isPersister } from "../instrument/service-calls.ts";
import { variableChangesIn } from "./variable-changes.ts";

/** A package variable that the student's code changes while a node runs. Locations read like `raft.go:12`. */
export interface ChangedVariable {
  readonly name: string;
  readonly declaredAt: string;
  /** The first location that changes it. */
  readonly changedAt: string;
}

const maxNamed = 5;

/**
 * In the edition of 2026 each life of a node has package variables of its own, but not in virtual time.
 * Names those for which that may matter; undefined if there are none.
 */
export async function sharedVariablesNotice(lab: GoLab): Promise<string | undefined> {
  const found = changedVariablesIn(await studentFilesOf(lab));
  if (found.length === 0) return undefined;
  const named = found.slice(0, maxNamed).map(({ name, declaredAt, changedAt }) => {
    return `${name} (${declaredAt}, changed at ${changedAt})`;
  });
  const more = found.length > maxNamed ? `, and ${found.length - maxNamed} more` : "";
  const [which, them] = found.length === 1 ? ["variable", "it"] : ["variables", "them"];
  return (
    `In virtual time all nodes share your package ${which} ${named.join(", ")}${more}, and a crash does not reset ${them}. ` +
    "In real time each node is a process with variables of its own, so confirm a failure with a real run."
  );
}

/** The student's files that run in the servers, by their paths from the tests. */
async function studentFilesOf(lab: GoLab): Promise<GoFiles> {
  const folders = await serverFoldersOf(lab);
  const files = await parseFolders(folders, (name) => !/(?:^|_)test\.go$/.test(name));
  const pathOf = (path: string) => relative(lab.folder, path).replaceAll(sep, "/");
  return new Map(files.map(([path, syntax]) => [pathOf(path), syntax]));
}

/**
 * The package variables that are changed after the program's initialisation. We know functions by name
 * alone. A variable belongs to the package that changes it, unless only another one declares it.
 */
export function changedVariablesIn(files: GoFiles): readonly ChangedVariable[] {
  const functions = [...files].flatMap(([file, { root }]) =>
    functionsDeclaredIn(root).map((each) => ({ ...each, file })),
  );
  const declared: { name: string; folder: string; declaredAt: string; changedAt?: string }[] = [];
  const generators = new Set<string>();
  for (const [file, { root }] of files) {
    for (const spec of outsideFunctions(root).filter(({ type }) => type === "var_spec")) {
      for (const { text: name, line } of namesDeclaredBy(spec)) {
        if (name !== "_")
          declared.push({ name, folder: posix.dirname(file), declaredAt: `${file}:${line}` });
        if (/\brand\.(?:New|Rand)\b/.test(codeOf(spec))) generators.add(name);
      }
    }
  }
  const packages = new Set([...files.values()].flatMap(({ root }) => packageNameIn(root) ?? []));
  const known = { packages, generators, methods: changingMethodsIn(functions) };
  for (const { file, node } of runningLater(functions)) {
    for (const { text: name, line } of variableChangesIn(node, known)) {
      const named = declared.filter((each) => each.name === name);
      const variable = named.find(({ folder }) => folder === posix.dirname(file)) ?? named[0];
      if (variable !== undefined) variable.changedAt ??= `${file}:${line}`;
    }
  }
  return declared.flatMap(({ name, declaredAt, changedAt }) => {
    return changedAt === undefined ? [] : [{ name, declaredAt, changedAt }];
  });
}

/**
 * The methods, the functions that make a node or its service, and the functions that these use. The others run
 * in `init`, if at all. The clerks share the test's process in real time, too.
 */
function runningLater<Each extends ParsedFunction>(functions: readonly Each[]): readonly Each[] {
  const reached = new Set(
    functions.filter((each) =>
      each.type === undefined
        ? isMakeFunction(each) || each.parameters.some(({ type }) => isPersister(type))
        : each.type !== "Clerk",
    ),
  );
  for (const { node } of reached) {
    const words = new Set(goTokensIn(childByField(node, "body")).map(({ text }) => text));
    // Nothing can call the function `init`, so that word means a method.
    words.delete("init");
    for (const each of functions) if (words.has(each.name)) reached.add(each);
  }
  return functions.filter((each) => reached.has(each));
}

/** The methods of Go's atomics, locks, maps and buffers that change them, and those of the student that do. */
function changingMethodsIn(functions: readonly ParsedFunction[]): ReadonlySet<string> {
  const methods = new Set(
    "Add Store Swap CompareAndSwap LoadOrStore Delete Lock RLock Do PushBack Reset".split(" "),
  );
  const known = { packages: new Set<string>(), generators: new Set<string>(), methods };
  const own = functions.filter(({ hasPointer, self, node }) => {
    if (!hasPointer) return false;
    return variableChangesIn(childByField(node, "body"), known).some(({ text }) => text === self);
  });
  return new Set([...methods, ...own.map(({ name }) => name)]);
}
